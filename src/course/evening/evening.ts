import type { Sent } from "../../engine/sim/index.ts";
import {
  createRandom,
  nodes,
  type NodeId,
  type Random,
  type Transition,
} from "../../protocols/core/index.ts";
import { answersTo, askingForOwnPlan, isCall, type Paxos, type Pending } from "./answers.ts";
import {
  eveningFormat,
  eveningLimits,
  plans,
  scripts,
  type Answer,
  type EveningMove,
  type EveningSetup,
  type Press,
  type Reply,
  type SavedEvening,
} from "./moves.ts";
import { Wards } from "./wards.ts";

/** A message that waits for its ward's answer. */
export interface Call {
  /** Each ward counts for itself: the number of a message would tell how many the others have sent. */
  readonly number: number;
  readonly sent: Sent<Paxos>;
}

export type Phase = "playing" | "asking" | "told";

/** An evening on which people are the wards of single-decree Paxos. Its state follows from its set-up and its moves. */
export class Evening {
  readonly setup: EveningSetup;
  readonly wards: Wards;
  /** By ward. A person sees the first one. */
  readonly calls: Call[][];
  readonly liars = new Set<NodeId>();
  /** By seat. */
  readonly beliefs = new Map<number, string>();
  /** By ward: grows with each move that may change what its people see. A page that waits compares only this. */
  readonly revisions: number[];
  phase: Phase = "playing";
  people: number;
  /** How many calls people have answered. */
  answered = 0;
  readonly #moves: EveningMove[] = [];
  readonly #random: Random;
  /** The wards in the order in which people take them. */
  readonly #seats: readonly NodeId[];
  readonly #callsSoFar: number[];
  readonly #callers: NodeId[] = [];
  /** How many of them the script has sent, and not the instructor. */
  #scripted = 0;

  constructor({ kind, wards, people, seed }: EveningSetup) {
    this.setup = { kind, wards, people, seed };
    this.wards = new Wards(wards);
    this.people = people;
    this.calls = nodes(wards).map(() => []);
    this.#callsSoFar = nodes(wards).map(() => 0);
    this.revisions = nodes(wards).map(() => 0);
    this.#random = createRandom(seed, "evening");
    // Ward 0 calls first, because each rival has a higher ballot then.
    this.#seats = [...this.#random.shuffle(nodes(wards).slice(1)), 0];
    this.#propose(0);
    this.#settle();
  }

  get saved(): SavedEvening {
    const chosen = this.wards.chosen.map(({ plan }) => plan);
    return { format: eveningFormat, ...this.setup, moves: [...this.#moves], chosen };
  }

  /** Whether play has reached its limit. Nothing is delivered any more, and the evening can only be ended. */
  get isFull(): boolean {
    return this.wards.cluster.events.length + this.#moves.length > eveningLimits.events;
  }

  /** With more people than wards, some share one. */
  wardAt(seat: number): NodeId {
    return this.#seats[seat % this.#seats.length]!;
  }

  get wardsOfPeople(): readonly NodeId[] {
    return this.#seats.slice(0, this.people);
  }

  /** @returns whether the move counts. One that comes too late, or twice, changes nothing. */
  take(move: EveningMove): boolean {
    if (this.#moves.length >= eveningLimits.moves) return false;
    if (move.kind === "sit") this.people++;
    else if (!(move.kind === "reply" ? this.#reply(move.seat, move.reply) : this.#press(move.kind)))
      return false;
    this.#moves.push(move);
    for (const ward of move.kind === "reply" ? [this.wardAt(move.seat)] : this.#seats)
      this.revisions[ward]!++;
    if (this.phase === "playing") this.#settle();
    return true;
  }

  /** What can be answered to a message, with what follows from each answer. */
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

  #press(press: Press): boolean {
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
        return this.#sendRival(press === "liar");
      case "mend":
        wards.flood(false);
        wards.isLossy = false;
        for (const { node, isUp } of wards.cluster.hosts) if (!isUp) this.#restart(node);
        break;
      case "retry":
        for (const ward of this.#callers.filter((one) => wards.cluster.host(one).state?.proposer.task))
          this.#call(ward, { kind: "timer", timer: "retry" });
        break;
      case "hurry":
        for (const calls of this.calls)
          while (calls.length > 0 && !this.isFull) this.#answerAsMachine(calls.shift()!.sent);
        break;
      case "ask":
      case "tell":
        this.phase = press === "ask" ? "asking" : "told";
    }
    return true;
  }

  /** Strikes a ward that does not call, if there is one; and of those, one that has something to forget. */
  #crash(losesNotebook: boolean): boolean {
    const { cluster } = this.wards;
    const ward = best(this.#random.shuffle(this.#wardsUp()), [
      (one) => !this.#callers.includes(one),
      (one) => Boolean(cluster.host(one).disk?.acceptor.accepted),
    ]);
    if (ward === undefined) return false;
    cluster.now++;
    cluster.crash(cluster.host(ward));
    for (const { sent } of this.calls[ward]!.splice(0)) cluster.drop(sent, "crashed");
    if (!losesNotebook) return true;
    cluster.host(ward).disk = null;
    this.#restart(ward);
    return true;
  }

  #restart(ward: NodeId): void {
    const { cluster } = this.wards;
    cluster.now++;
    cluster.start(cluster.host(ward));
  }

  #wardsUp(): readonly NodeId[] {
    return this.#seats.filter((ward) => this.wards.cluster.host(ward).isUp);
  }

  #sendRival(isLiar: boolean): boolean {
    const ward = best(
      this.#wardsUp().filter((one) => !this.#callers.includes(one)),
      [
        // Who plays alone shall be called.
        (one) => this.people !== 1 || one !== this.wardAt(0),
        // Somebody who answers, so that the room does not wait for them.
        (one) => this.calls[one]!.length === 0,
        // A lie needs a ballot that wins.
        (one) => !isLiar || one > Math.max(...this.#callers),
        // The halves take turns: a flood parts two rivals, and every other one has too low a ballot.
        (one) => this.wards.isNorth(one) === (this.#callers.length % 2 === 1),
      ],
    );
    if (ward === undefined) return false;
    if (isLiar) this.liars.add(ward);
    this.#propose(ward);
    return true;
  }

  #propose(ward: NodeId): void {
    this.revisions[ward]!++;
    const nth = this.#callers.push(ward) - 1;
    const usual = plans[nth === 0 ? 0 : 2 - (nth % 2)]!;
    // A rival wants something else than what is chosen.
    const value = usual === this.wards.chosen[0]?.plan ? plans[0] : usual;
    this.#call(ward, { kind: "request", request: { kind: "propose", value } });
  }

  /** Without rules, nobody asks for promises. */
  #call(ward: NodeId, input: Pending["input"] & { readonly kind: "request" | "timer" }): void {
    const { transition } = this.wards.pending(ward, input);
    this.wards.step(ward, input, this.setup.kind === "free" ? askingForOwnPlan(transition) : transition);
    this.#forgetIdlePromise(ward);
  }

  #deliver(sent: Sent<Paxos>, instead?: Transition<Paxos>): void {
    this.wards.step(sent.to, { kind: "arrival", sent }, instead);
    this.#forgetIdlePromise(sent.to);
  }

  /** A caller that has gone on, or has learned the plan, has nothing to decide any more. */
  #forgetIdlePromise(ward: NodeId): void {
    const calls = this.calls[ward]!;
    const idle = calls.findIndex(({ sent }) => !isCall(sent.message) && this.answersTo(sent).size === 0);
    if (idle !== -1) calls.splice(idle, 1);
  }

  #answerAsMachine(sent: Sent<Paxos>): void {
    const lies = this.liars.has(sent.to) && sent.message.kind === "promise";
    this.#deliver(sent, lies ? this.answersTo(sent).get("hide") : undefined);
  }

  /** Goes on until only people can. */
  #settle(): void {
    while (!this.isFull) {
      const sent = this.wards.onTheWay.shift();
      if (sent !== undefined) this.#arrive(sent);
      else if (!this.#sendNextCaller() && !this.#letMachineAnswer()) return;
    }
  }

  #arrive(sent: Sent<Paxos>): void {
    this.revisions[sent.to]!++;
    const calls = this.calls[sent.to]!;
    const isPromise = sent.message.kind === "promise";
    // While a caller thinks about the promises of a majority, further ones are too slow.
    if (isPromise && calls.some((call) => !isCall(call.sent.message))) return;
    const waits = isPromise
      ? this.#seats.indexOf(sent.to) < this.people && this.answersTo(sent).size > 0
      : isCall(sent.message) && sent.node !== sent.to;
    // A call overtakes all but the one that is being read: so the slow get ballots out of order.
    if (waits) calls.splice(1, 0, { number: ++this.#callsSoFar[sent.to]!, sent });
    else this.#answerAsMachine(sent);
  }

  #sendNextCaller(): boolean {
    const next = scripts[this.setup.kind].callers[this.#scripted];
    if (next === undefined || this.wards.ballotsWon <= this.#scripted || !this.#sendRival(next === "liar"))
      return false;
    this.#scripted++;
    return true;
  }

  /** Machines wait for half of the people. Otherwise they would decide everything before anybody has read a word. */
  #letMachineAnswer(): boolean {
    const isCalled = (ward: NodeId): boolean => this.calls[ward]!.length > 0;
    const machine = this.#seats.find((ward, seat) => seat >= this.people && isCalled(ward));
    if (machine === undefined || 2 * this.wardsOfPeople.filter(isCalled).length > this.people) return false;
    this.#answerAsMachine(this.calls[machine]!.shift()!.sent);
    return true;
  }
}

/** The first ward that meets the wishes, each as far as the earlier ones leave a choice. */
function best(wards: readonly NodeId[], wishes: readonly ((ward: NodeId) => boolean)[]): NodeId | undefined {
  return wishes.reduce((left, wish) => (left.some(wish) ? left.filter(wish) : left), wards)[0];
}
