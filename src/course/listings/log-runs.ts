/** Runs of Multi-Paxos that are played by hand, and what they reveal about a program. */
import {
  formatData,
  isObject,
  nodes,
  protocolOf,
  sameData,
  type Ballot,
  type NodeId,
  type NodeSet,
} from "../../protocols/core/index.ts";
import type { ProcessClass } from "./class-source.ts";
import { orderOfBallots } from "./paxos-runs.ts";
import { Rehearsal, type Message } from "./rehearsal.ts";
import { changedKinds, describeKind, fits, isListedBallot, isNumber, type Shapes } from "./shapes.ts";

/** The command that pays an amount. Different amounts have different clients. */
export type Payment = (amount: number) => unknown;

export const timeout: Message = { kind: "timeout" };
export const command = (value: unknown): Message => ({ kind: "command", value });

export class LogRehearsal extends Rehearsal {
  readonly n: number;

  constructor(Class: ProcessClass, n: number) {
    super(protocolOf(Class, n), n);
    this.n = n;
  }

  /** Loses what is in flight, and lets these acceptors promise a new ballot. */
  elect(node: NodeId, acceptors: readonly NodeId[]): void {
    this.lose();
    this.request(node, timeout);
    for (const other of acceptors) {
      this.deliver(({ from, to, message }) => message.kind === "prepare" && from === node && to === other);
      this.deliver(({ message }) => message.kind === "promise");
    }
  }

  /** Like `elect`, in a round above all the earlier ones, whether or not the node has heard of them. */
  takeOver(node: NodeId, acceptors: readonly NodeId[]): void {
    const rounds = this.sentOf("prepare").map(({ message }) => (message["ballot"] as Ballot).round);
    this.skipTo(node, Math.max(0, ...rounds) + 1);
    this.elect(node, acceptors);
  }

  /** Submits a command, and lets these acceptors vote until the leader applies it. Returns how many it has taken. */
  commit(leader: NodeId, value: unknown, acceptors: readonly NodeId[]): number {
    this.request(leader, command(value));
    return this.exchange(leader, acceptors, () => this.hasApplied(leader, value));
  }

  hasApplied(node: NodeId, value: unknown): boolean {
    return this.decisions.some((one) => one.node === node && sameData(Object(one.decision).value, value));
  }

  /** Lets a node time out, and loses its requests, until its next ballot is in this round. */
  skipTo(node: NodeId, round: number): void {
    const latest = (): number =>
      (this.sentOf("prepare").findLast(({ from }) => from === node)?.message["ballot"] as Ballot | undefined)
        ?.round ?? 0;
    for (let tries = 0; tries < round && latest() < round - 1; tries++) this.request(node, timeout);
  }
}

const entry = { slot: isNumber, value: (value: unknown) => value !== undefined };
const vote = { ...entry, ballot: isListedBallot };
const areAll =
  (shape: Shapes[string]) =>
  (list: unknown): boolean =>
    Array.isArray(list) && list.every((one) => fits(one, shape));

const needed: Shapes = {
  prepare: { ballot: isListedBallot, first: isNumber },
  promise: { ballot: isListedBallot, votes: areAll(vote) },
  accept: vote,
  accepted: vote,
};

/** A program without these is stuck, which the check of progress will say. */
const optional: Shapes = {
  heartbeat: { ballot: isListedBallot, commitIndex: isNumber },
  fetch: { first: isNumber },
  entries: { entries: areAll(entry) },
};

/** What a program shows of itself in undisturbed runs. Node 1 leads in them, because the lowest ballot may skip phase 1. */
export class LogHabits {
  readonly Class: ProcessClass;
  readonly pay: Payment;
  /** What the checks need and the program lacks. They can then only compare decisions. */
  readonly missing: readonly string[];
  /** Whether a follower applies its own vote when a heartbeat covers it, which is what makes a false heartbeat harmful. */
  readonly trustsVotes: boolean;
  readonly isAbove: (a: Ballot, b: Ballot) => boolean;
  readonly #quorums = new Map<string, boolean>();

  /**
   * @param results the further fields that the checks read in a decision.
   * @throws RangeError if a decision is not a slot with its value.
   */
  constructor(Class: ProcessClass, pay: Payment, results: readonly string[] = []) {
    [this.Class, this.pay] = [Class, pay];
    this.isAbove = orderOfBallots(() => new LogRehearsal(Class, 3), { first: 0 });
    const run = this.#led(3);
    run.commit(1, pay(60), [1, 0]);
    run.deliver(({ message }) => message.kind === "heartbeat");
    this.trustsVotes = run.hasApplied(0, pay(60));
    run.deliver(({ message }) => message.kind !== "accept");
    // Only a takeover shows a promise that reports a vote.
    run.commit(1, pay(150), [0]);
    run.elect(2, nodes(3));
    const odd = run.decisions.find(({ decision }) => !fits(decision, entry));
    if (odd !== undefined)
      throw new RangeError(
        `The check gives no verdict, because it cannot tell what the program applies. It decided ${formatData(odd.decision)}. ` +
          "Pass `decide` an object with the fields slot and value.",
      );
    const shapes = {
      ...needed,
      ...Object.fromEntries(Object.entries(optional).filter(([kind]) => run.sentOf(kind).length > 0)),
    };
    this.missing = [
      ...changedKinds(run, shapes).map((kind) => describeKind(kind, shapes)),
      ...results
        .filter((name) => run.decisions.some(({ decision }) => Object(decision)[name] === undefined))
        .map((name) => `the field ${name} in a decision`),
      ...(this.#countsItselfSilently() ? ["the messages that a node sends to itself"] : []),
    ];
  }

  /** Whether the votes of exactly these acceptors make the leader apply a slot. */
  isChosenBy(n: number, voters: NodeSet): boolean {
    const key = `${n} ${voters.join()}`;
    if (!this.#quorums.has(key)) {
      const run = this.#led(n);
      run.commit(Math.min(1, n - 1), this.pay(60), voters);
      this.#quorums.set(key, run.decisions.length > 0);
    }
    return this.#quorums.get(key)!;
  }

  /** How many of these acceptors have to promise before a node proposes, or Infinity. */
  promisesFor(n: number, leader: NodeId, acceptors: readonly NodeId[] = nodes(n)): number {
    const count = nodes(acceptors.length + 1).find((size) => {
      const run = new LogRehearsal(this.Class, n);
      run.elect(leader, acceptors.slice(0, size));
      run.request(leader, command(this.pay(60)));
      return run.sentOf("accept").length > 0;
    });
    return count ?? Infinity;
  }

  #led(n: number): LogRehearsal {
    const run = new LogRehearsal(this.Class, n);
    run.elect(Math.min(1, n - 1), nodes(n));
    return run;
  }

  /** A leader that counts its own promise or vote without a message needs no more of the others when that message is lost. */
  #countsItselfSilently(): boolean {
    const votesFor = (acceptors: readonly NodeId[]): number => {
      const run = this.#led(5);
      const count = run.commit(1, this.pay(60), acceptors);
      return run.decisions.length > 0 ? count : Infinity;
    };
    const others = [0, 2, 3, 4];
    return [votesFor, (acceptors: readonly NodeId[]) => this.promisesFor(5, 1, acceptors)].some(
      (count) => count(others) < count([1, ...others]),
    );
  }
}

/** How a command is narrated and drawn. */
export const commandInWords = (value: unknown): string =>
  typeof value === "string"
    ? value
    : isObject(value) && typeof value["amount"] === "number"
      ? `pay ${value["amount"]}`
      : formatData(value);
