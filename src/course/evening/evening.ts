import type { Sent } from "../../engine/sim/index.ts";
import {
  createRandom,
  nodes,
  type NodeId,
  type Random,
  type Transition,
} from "../../protocols/core/index.ts";
import { answersTo, proposeOwnValue, isRequest, type Paxos, type Pending } from "./answers.ts";
import {
  eveningFormat,
  gameLimits,
  plans,
  scripts,
  type Answer,
  type GameMove,
  type GameSetup,
  type Press,
  type Reply,
  type SavedGame,
} from "./moves.ts";
import { GameCluster, pickPreferred } from "./cluster.ts";

/** A message that is waiting for its recipient to answer. */
export interface InboxItem {
  /** A sequence number per recipient. A global message id would reveal how many messages the others have sent. */
  readonly number: number;
  readonly sent: Sent<Paxos>;
}

/** In `asking`, play has ended and the players guess the outcome. In `told`, the result has been revealed. */
export type Phase = "playing" | "asking" | "told";

/**
 * A game of single-decree Paxos in which players act as nodes ("wards") and bots play the remaining ones. A prepare or
 * accept request waits in its recipient's inbox, `calls`, until the player answers it or a bot does. After each move,
 * `#settle` runs the simulation until only players can make progress.
 *
 * Invariant: the state is a deterministic function of the setup and the accepted moves. Saved games and workshop rooms
 * store nothing else, so any change in behaviour, including the order of random draws, needs a new
 * {@link eveningFormat}.
 */
export class Game {
  readonly setup: GameSetup;
  readonly wards: GameCluster;
  /** Each node's inbox. Its player sees only the first message. */
  readonly calls: InboxItem[][];
  readonly liars = new Set<NodeId>();
  /** Each seat's guess about the outcome. */
  readonly beliefs = new Map<number, string>();
  /** A counter per node, incremented whenever its players' view may have changed. A long poll waits for it to change. */
  readonly revisions: number[];
  phase: Phase = "playing";
  /** The number of human players. Each has a seat, numbered from 0. */
  people: number;
  /** The number of messages that players have answered. */
  answered = 0;
  readonly #moves: GameMove[] = [];
  readonly #random: Random;
  /** The nodes, in the order in which they are assigned to players. */
  readonly #seats: readonly NodeId[];
  readonly #inboxCounters: number[];
  readonly #proposers: NodeId[] = [];
  /** The number of rival proposers started by the script rather than by the instructor. */
  #scripted = 0;

  constructor({ kind, wards, people, seed }: GameSetup) {
    this.setup = { kind, wards, people, seed };
    this.wards = new GameCluster(wards);
    this.people = people;
    this.calls = nodes(wards).map(() => []);
    this.#inboxCounters = nodes(wards).map(() => 0);
    this.revisions = nodes(wards).map(() => 0);
    this.#random = createRandom(seed, "evening");
    // Node 0 proposes first, so that any rival's ballot in the same round is higher.
    this.#seats = [...this.#random.shuffle(nodes(wards).slice(1)), 0];
    this.#propose(0);
    this.#settle();
  }

  get saved(): SavedGame {
    const chosen = this.wards.chosen.map(({ plan }) => plan);
    return { format: eveningFormat, ...this.setup, moves: [...this.#moves], chosen };
  }

  /** Whether the game has reached its length limit, after which nothing is delivered and it can only be ended. */
  get isFull(): boolean {
    return this.wards.cluster.events.length + this.#moves.length > gameLimits.events;
  }

  /** The node that a seat controls. Seats share nodes if there are more players than nodes. */
  wardAt(seat: number): NodeId {
    return this.#seats[seat % this.#seats.length]!;
  }

  get wardsOfPeople(): readonly NodeId[] {
    return this.#seats.slice(0, this.people);
  }

  /** Applies a move and returns true, or returns false and changes nothing if the move is stale or a duplicate. */
  take(move: GameMove): boolean {
    if (this.#moves.length >= gameLimits.moves) return false;
    if (move.kind === "sit") this.people++;
    else if (!(move.kind === "reply" ? this.#reply(move.seat, move.reply) : this.#applyAction(move.kind)))
      return false;
    this.#moves.push(move);
    for (const nodeId of move.kind === "reply" ? [this.wardAt(move.seat)] : this.#seats)
      this.revisions[nodeId]!++;
    if (this.phase === "playing") this.#settle();
    return true;
  }

  /** The possible answers to a message, each with its transition. */
  answersTo(sent: Sent<Paxos>): ReadonlyMap<Answer, Transition<Paxos>> {
    const input = { kind: "message", from: sent.node, message: sent.message } as const;
    return answersTo(this.wards.pending(sent.to, input), this.wards.protocol);
  }

  #reply(seat: number, reply: Reply): boolean {
    if (seat >= this.people) return false;
    if (reply.kind === "believe") {
      if (this.phase !== "asking" || this.beliefs.has(seat)) return false;
      this.beliefs.set(seat, reply.belief);
      return true;
    }
    const calls = this.calls[this.wardAt(seat)]!;
    if (this.phase !== "playing" || this.isFull || calls[0]?.number !== reply.call) return false;
    const transition = this.answersTo(calls[0].sent).get(reply.answer);
    if (transition === undefined) return false;
    this.answered++;
    this.#deliver(calls.shift()!.sent, transition);
    return true;
  }

  #applyAction(press: Press): boolean {
    if (this.phase !== (press === "tell" ? "asking" : "playing")) return false;
    if (this.isFull && press !== "ask" && press !== "tell") return false;
    const { wards } = this;
    switch (press) {
      case "flood":
        wards.flood(true);
        break;
      case "lose":
        wards.isLossy = true;
        break;
      case "crash":
      case "forget":
        return this.#crash(press === "forget");
      case "rival":
      case "liar":
        return this.#startRival(press === "liar");
      case "mend":
        wards.flood(false);
        wards.isLossy = false;
        for (const { node, isUp } of wards.cluster.hosts) if (!isUp) this.#restart(node);
        break;
      case "retry":
        for (const nodeId of this.#proposers.filter(
          (candidate) => wards.cluster.host(candidate).state?.proposer.task,
        ))
          this.#startBallot(nodeId, { kind: "timer", timer: "retry" });
        break;
      case "hurry":
        for (const calls of this.calls)
          while (calls.length > 0 && !this.isFull) this.#answerAsBot(calls.shift()!.sent);
        break;
      case "ask":
      case "tell":
        this.phase = press === "ask" ? "asking" : "told";
    }
    return true;
  }

  /** Crashes a node, preferably one that is not a proposer and has an accepted value to lose. */
  #crash(losesDisk: boolean): boolean {
    const { cluster } = this.wards;
    const nodeId = pickPreferred(this.#random.shuffle(this.#liveNodes()), [
      (candidate) => !this.#proposers.includes(candidate),
      (candidate) => Boolean(cluster.host(candidate).disk?.acceptor.accepted),
    ]);
    if (nodeId === undefined) return false;
    cluster.now++;
    cluster.crash(cluster.host(nodeId));
    for (const { sent } of this.calls[nodeId]!.splice(0)) cluster.drop(sent, "crashed");
    if (!losesDisk) return true;
    cluster.host(nodeId).disk = null;
    this.#restart(nodeId);
    return true;
  }

  #restart(nodeId: NodeId): void {
    const { cluster } = this.wards;
    cluster.now++;
    cluster.start(cluster.host(nodeId));
  }

  #liveNodes(): readonly NodeId[] {
    return this.#seats.filter((nodeId) => this.wards.cluster.host(nodeId).isUp);
  }

  #startRival(isLiar: boolean): boolean {
    const nodeId = pickPreferred(
      this.#liveNodes().filter((candidate) => !this.#proposers.includes(candidate)),
      [
        // A solo player should remain an acceptor.
        (candidate) => this.people !== 1 || candidate !== this.wardAt(0),
        // Prefer a node with an empty inbox, so that a slow player does not hold up the room.
        (candidate) => this.calls[candidate]!.length === 0,
        // A lie has an effect only if the liar's ballot wins.
        (candidate) => !isLiar || candidate > Math.max(...this.#proposers),
        // Alternate sides, so that a partition separates the rivals and every second rival's ballot is too low to win.
        (candidate) => this.wards.isNorth(candidate) === (this.#proposers.length % 2 === 1),
      ],
    );
    if (nodeId === undefined) return false;
    if (isLiar) this.liars.add(nodeId);
    this.#propose(nodeId);
    return true;
  }

  #propose(nodeId: NodeId): void {
    this.revisions[nodeId]!++;
    const index = this.#proposers.push(nodeId) - 1;
    const preferred = plans[index === 0 ? 0 : 2 - (index % 2)]!;
    // A rival never proposes the value that is already chosen.
    const value = preferred === this.wards.chosen[0]?.plan ? plans[0] : preferred;
    this.#startBallot(nodeId, { kind: "request", request: { kind: "propose", value } });
  }

  /** Starts a ballot. In the `free` game, which has no rules, the proposer skips phase 1. */
  #startBallot(nodeId: NodeId, input: Pending["input"] & { readonly kind: "request" | "timer" }): void {
    const { transition } = this.wards.pending(nodeId, input);
    this.wards.step(nodeId, input, this.setup.kind === "free" ? proposeOwnValue(transition) : transition);
    this.#dropStalePromise(nodeId);
  }

  #deliver(sent: Sent<Paxos>, instead?: Transition<Paxos>): void {
    this.wards.step(sent.to, { kind: "arrival", sent }, instead);
    this.#dropStalePromise(sent.to);
  }

  /**
   * Discards a queued promise that no longer offers a choice, because its proposer has moved on or learned the value.
   */
  #dropStalePromise(nodeId: NodeId): void {
    const calls = this.calls[nodeId]!;
    const idle = calls.findIndex(({ sent }) => !isRequest(sent.message) && this.answersTo(sent).size === 0);
    if (idle !== -1) calls.splice(idle, 1);
  }

  #answerAsBot(sent: Sent<Paxos>): void {
    const lies = this.liars.has(sent.to) && sent.message.kind === "promise";
    this.#deliver(sent, lies ? this.answersTo(sent).get("hide") : undefined);
  }

  /** Runs the simulation until only a player can make progress. */
  #settle(): void {
    while (!this.isFull) {
      const sent = this.wards.inFlight.shift();
      if (sent !== undefined) this.#arrive(sent);
      else if (!this.#startNextProposer() && !this.#letBotAnswer()) return;
    }
  }

  #arrive(sent: Sent<Paxos>): void {
    this.revisions[sent.to]!++;
    const calls = this.calls[sent.to]!;
    const isPromise = sent.message.kind === "promise";
    // A majority of promises is already waiting for the proposer's player to pick a value, so ignore further ones.
    if (isPromise && calls.some((call) => !isRequest(call.sent.message))) return;
    const waits = isPromise
      ? this.#seats.indexOf(sent.to) < this.people && this.answersTo(sent).size > 0
      : isRequest(sent.message) && sent.node !== sent.to;
    // A new message overtakes all but the one being read, so that slow players see ballots out of order.
    if (waits) calls.splice(1, 0, { number: ++this.#inboxCounters[sent.to]!, sent });
    else this.#answerAsBot(sent);
  }

  #startNextProposer(): boolean {
    const next = scripts[this.setup.kind].callers[this.#scripted];
    if (next === undefined || this.wards.ballotsWon <= this.#scripted || !this.#startRival(next === "liar"))
      return false;
    this.#scripted++;
    return true;
  }

  /** Lets one bot answer, unless over half of the players have messages waiting: the bots would then decide without them. */
  #letBotAnswer(): boolean {
    const hasMessages = (nodeId: NodeId): boolean => this.calls[nodeId]!.length > 0;
    const bot = this.#seats.find((nodeId, seat) => seat >= this.people && hasMessages(nodeId));
    if (bot === undefined || 2 * this.wardsOfPeople.filter(hasMessages).length > this.people) return false;
    this.#answerAsBot(this.calls[bot]!.shift()!.sent);
    return true;
  }
}
