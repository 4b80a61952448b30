import type { Sent } from "../../engine/sim/index.ts";
import {
  createRandom,
  nodes,
  type NodeId,
  type Random,
  type Transition,
} from "../../protocols/core/index.ts";
import { answersTo, proposeOwnValue, isRequest, type Paxos } from "./answers.ts";
import {
  gameFormat,
  gameLimits,
  type Answer,
  type GameFormat,
  type GameMove,
  type GameSetup,
  type Press,
  type Reply,
  type SavedGame,
} from "./moves.ts";
import { GameCluster } from "./cluster.ts";
import { crashOne, repair, restartWithEmptyDisk } from "./faults.ts";
import { Race } from "./race.ts";
import { pickRival, scriptedRivals, wantedValue } from "./rivals.ts";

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
 * {@link gameFormat}.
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
  readonly #format: GameFormat;
  readonly #race: Race | undefined;
  readonly #moves: GameMove[] = [];
  readonly #random: Random;
  /** The nodes, in the order in which they are assigned to players. */
  readonly #seats: readonly NodeId[];
  readonly #inboxCounters: number[];
  readonly #proposers: NodeId[] = [];
  /** The number of rival proposers started by the script rather than by the instructor. */
  #scripted = 0;

  constructor({ kind, wards, people, seed }: GameSetup, format = gameFormat) {
    this.#format = format;
    this.setup = { kind, wards, people, seed };
    this.wards = new GameCluster(wards);
    this.people = people;
    this.calls = nodes(wards).map(() => []);
    this.#inboxCounters = nodes(wards).map(() => 0);
    this.revisions = nodes(wards).map(() => 0);
    this.#random = createRandom(seed, "evening");
    const others = this.#random.shuffle(nodes(wards).slice(1));
    const isRace = kind === "rules" && format !== "paxoslab evening 1";
    // Node 0 proposes first, so that any other ballot in the same round is higher. Only in a race does it face a choice.
    this.#seats = isRace ? [0, ...others] : [...others, 0];
    this.#race = isRace ? this.#newRace() : undefined;
    if (this.#race) this.#race.startBallot();
    else this.#propose(0);
    this.#settle();
  }

  get saved(): SavedGame {
    const chosen = this.wards.chosen.map(({ plan }) => plan);
    return { format: this.#format, ...this.setup, moves: [...this.#moves], chosen };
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
        repair(wards);
        break;
      case "retry":
        for (const nodeId of this.#proposers)
          if (wards.cluster.host(nodeId).state?.proposer.task && nodeId !== this.#race?.pausedProposer)
            this.#propose(nodeId);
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

  #crash(losesDisk: boolean): boolean {
    const nodeId = crashOne(this.wards, this.#random.shuffle(this.#liveNodes()), this.#proposers);
    if (nodeId === undefined) return false;
    for (const { sent } of this.calls[nodeId]!.splice(0)) this.wards.cluster.drop(sent, "crashed");
    if (losesDisk) restartWithEmptyDisk(this.wards, nodeId);
    return true;
  }

  #newRace(): Race {
    return new Race({
      wards: this.wards,
      seats: this.#seats,
      isPlayer: (nodeId) => this.#isPlayer(nodeId),
      waiting: () => this.calls.flat().map(({ sent }) => sent),
      propose: (nodeId, value) => this.#propose(nodeId, value),
    });
  }

  #isPlayer(nodeId: NodeId): boolean {
    return this.#seats.indexOf(nodeId) < this.people;
  }

  #liveNodes(): readonly NodeId[] {
    return this.#seats.filter((nodeId) => this.wards.cluster.host(nodeId).isUp);
  }

  #startRival(isLiar: boolean): boolean {
    const nodeId = pickRival(this, this.#liveNodes(), this.#proposers, isLiar);
    if (nodeId === undefined) return false;
    if (isLiar) this.liars.add(nodeId);
    this.#propose(nodeId);
    return true;
  }

  /** Starts a node's first or next ballot. In the `free` game, which has no rules, the proposer skips phase 1. */
  #propose(nodeId: NodeId, value = wantedValue(this.#proposers.length, this.wards.chosen[0]?.plan)): boolean {
    const { state, isUp } = this.wards.cluster.host(nodeId);
    if (!isUp || state!.learner.learned !== null) return false;
    if (!this.#proposers.includes(nodeId)) this.#proposers.push(nodeId);
    this.revisions[nodeId]!++;
    const input = state!.proposer.task
      ? ({ kind: "timer", timer: "retry" } as const)
      : ({ kind: "request", request: { kind: "propose", value } } as const);
    const { transition } = this.wards.pending(nodeId, input);
    this.wards.step(nodeId, input, this.setup.kind === "free" ? proposeOwnValue(transition) : transition);
    this.#dropStalePromise(nodeId);
    return true;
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
    this.#run();
    // At most one timeout for each move, because bots that cannot reach a majority would otherwise retry forever.
    if (!this.isFull && this.#race?.isStalled && this.#race.startBallot()) this.#run();
  }

  #run(): void {
    while (!this.isFull) {
      const sent = this.wards.inFlight.shift();
      if (sent !== undefined) this.#arrive(sent);
      else if (!(this.#race?.advance() ?? (this.#startNextProposer() || this.#letBotAnswer()))) return;
    }
  }

  #arrive(sent: Sent<Paxos>): void {
    if (this.#race?.intercepts(sent)) return;
    this.revisions[sent.to]!++;
    const calls = this.calls[sent.to]!;
    const isPromise = sent.message.kind === "promise";
    // A majority of promises is already waiting for the proposer's player to pick a value, so ignore further ones.
    if (isPromise && calls.some((call) => !isRequest(call.sent.message))) return;
    const waits =
      isPromise || this.#race
        ? this.#isPlayer(sent.to) && this.answersTo(sent).size > 0
        : isRequest(sent.message) && sent.node !== sent.to;
    // Outside a race, a new message overtakes all but the one being read, so that slow players see ballots out of order.
    const position = this.#race ? calls.length : 1;
    if (waits) calls.splice(position, 0, { number: ++this.#inboxCounters[sent.to]!, sent });
    else this.#answerAsBot(sent);
  }

  #startNextProposer(): boolean {
    const next = scriptedRivals[this.setup.kind][this.#scripted];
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
