/** Views of PBFT that are played by hand, and what they reveal about a program. */
import {
  isObject,
  nodes,
  protocolOf,
  type NodeId,
  type Protocol,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import type { ProcessClass } from "./class-source.ts";
import { Rehearsal, type Message } from "./rehearsal.ts";
import { changedKinds, decisionsLike, describeKind, fits, isNumber, isText, type Shapes } from "./shapes.ts";

type V = ProtocolTypes;

export const request = (value: string): Message => ({ kind: "request", value });

/** Lets these correct replicas leave their view, and gives the next primary a request. */
export function nextView(run: Rehearsal, correct: readonly NodeId[], primary: NodeId, value: string): void {
  run.lose();
  for (const node of correct) run.timer(node, "timeout");
  run.deliver(({ to }) => correct.includes(to));
  run.request(primary, request(value));
}

/** A cluster whose last `f` replicas lie, by sending what the caller supplies. */
export class Replicas extends Rehearsal {
  readonly correct: readonly NodeId[];
  readonly liars: readonly NodeId[];

  readonly #changed: readonly string[];

  constructor(
    { Class, changed = [] }: { readonly Class: ProcessClass; readonly changed?: readonly string[] },
    n: number,
    liars: readonly NodeId[] = nodes(n).slice(n - Math.floor((n - 1) / 3)),
  ) {
    super(protocolOf(Class, n), n);
    [this.liars, this.#changed] = [liars, changed];
    this.correct = nodes(n).filter((node) => !liars.includes(node));
  }

  /** Delivers the messages of one kind that these replicas have sent to those, and the same from each liar if it is given. */
  pass(kind: string, senders: readonly NodeId[], receivers: readonly NodeId[], lie?: object): void {
    this.deliver(
      ({ from, to, message }) => message.kind === kind && senders.includes(from) && receivers.includes(to),
    );
    for (const liar of lie === undefined || this.#changed.includes(kind) ? [] : this.liars)
      for (const to of receivers)
        this.supply(liar, to, { kind, ...lie, ...(kind === "viewChange" && { signer: liar }) });
  }
}

const vote = { view: isNumber, value: isText };
const report = {
  view: isNumber,
  signer: isNumber,
  certificate: (one: unknown) => one === null || fits(one, vote),
};
const shapes: Shapes = {
  prePrepare: { ...vote, reports: (all) => Array.isArray(all) && all.every((one) => fits(one, report)) },
  prepare: vote,
  commit: vote,
  viewChange: report,
};

/** Whether a message is one of the lesson's. An edited program may send others. */
export const isListed = (message: { readonly kind: string }): boolean =>
  Object.hasOwn(shapes, message.kind) && fits(message, shapes[message.kind]!);

/** What a program shows of itself among four correct replicas. */
export class Habits {
  readonly Class: ProcessClass;
  /** The kinds of message that the liar cannot send and the properties cannot read. */
  readonly changed: readonly string[];
  readonly withValues: (protocol: Protocol<V>) => Protocol<V>;
  /** How many replicas must support a request before one claims a certificate, and must claim one before it executes. */
  readonly quorums: { readonly prepares: number; readonly commits: number };

  constructor(Class: ProcessClass) {
    this.Class = Class;
    const run = new Replicas({ Class }, 4, []);
    run.request(0, request("drains"));
    run.deliver(() => true);
    this.withValues = decisionsLike(run, "drains");
    nextView(run, run.correct, 1, "pumps");
    run.deliver(() => true);
    this.changed = changedKinds(run, shapes, true);
    this.quorums = quorumsOf(Class);
  }

  get missing(): readonly string[] {
    return this.changed.map((kind) => describeKind(kind, shapes));
  }

  canSend({ kind }: { readonly kind: string }): boolean {
    return !this.changed.includes(kind);
  }
}

/** Counts what the backup 1 needs. Its own vote counts in any case, and so does the primary's pre-prepare. If no number is enough, the result is 0, which demands nothing. */
function quorumsOf(Class: ProcessClass): Habits["quorums"] {
  const run = new Replicas({ Class }, 4, []);
  run.request(0, request("drains"));
  run.deliver(({ to, message }) => message.kind === "prePrepare" || (message.kind === "prepare" && to !== 1));
  const countUntil = (kind: string, senders: readonly NodeId[], isDone: () => boolean): number => {
    const count = senders.findIndex((sender) => (run.pass(kind, [sender], [1]), isDone()));
    // A program that waits for all four is safe with three as well.
    return Math.min(3, count + 1);
  };
  const prepares = countUntil("prepare", [1, 0, 2, 3], () =>
    run.sentOf("commit").some(({ from }) => from === 1),
  );
  return { prepares, commits: countUntil("commit", [1, 0, 2, 3], () => run.decisions.length > 0) };
}

export const viewOf = (message: unknown): number | undefined =>
  isObject(message) && typeof message["view"] === "number" ? message["view"] : undefined;
