/** Turns a run of a log into one act for each event, and supplies what its messages only imply. */
import {
  sameData,
  type LogAct,
  type LogSheetLens,
  type NodeId,
  type SheetAct,
} from "../../protocols/core/index.ts";
import { inOrderOfHues } from "../hues.ts";
import { formatValue } from "../words.ts";
import { compareSheetBallots, defaultLabel, type Log } from "./history.ts";
import { distinct } from "./sheet.ts";

/** Every promise has its `first`, and every vote its `value`. */
export type Act = Required<LogAct>;
type Vote = Extract<Act, { kind: "vote" }>;

export type LogEvent = { readonly node: NodeId } & (
  | { readonly kind: "send"; readonly message: Act }
  | { readonly kind: "deliver"; readonly from: NodeId; readonly message: Act }
  | { readonly kind: "decide"; readonly decision: { readonly slot: number; readonly value: string } }
  | { readonly kind: "crash" | "start" }
);

/** Of the deliveries, only those of the promises that a leader can have used remain. */
export function logEventsIn({ events }: Log, lens: LogSheetLens<unknown, unknown>): readonly LogEvent[] {
  const reader = new Reader(lens);
  for (const event of events) {
    if (event.kind !== "send") reader.beginStep();
    if (event.kind === "send") for (const act of lens.read(event.message)) reader.send(event.node, act);
    if (event.kind === "deliver")
      for (const act of lens.read(event.message)) reader.deliver(event.from, event.node, act);
    if (event.kind === "crash" || event.kind === "start")
      reader.events.push({ kind: event.kind, node: event.node });
    const applied = event.kind === "decide" ? lens.applied(event.decision) : undefined;
    if (event.kind === "decide" && applied !== undefined) {
      const decision = { slot: applied.slot, value: formatValue(applied.value, Infinity) };
      reader.events.push({ kind: "decide", node: event.node, decision });
    }
  }
  return reader.events;
}

/** What an act means on the sheet of one slot. A promise tells its leader nothing below the first slot that it reports on. */
export function actsInSlot(act: Act, slot: number): readonly SheetAct[] {
  const { ballot } = act;
  if (act.kind === "ask") return [{ kind: "ask", ballot }];
  if (act.kind === "promise")
    return slot < act.first
      ? []
      : [{ kind: "promise", ballot, last: act.votes.find((vote) => vote.slot === slot) ?? null }];
  return act.kind === "announce" || act.slot !== slot ? [] : [act];
}

/** The values that an event shows, each with its slot. */
export function entriesIn(event: LogEvent): readonly { readonly slot: number; readonly value: unknown }[] {
  if (event.kind !== "send") return event.kind === "decide" ? [event.decision] : [];
  const { message } = event;
  if (message.kind === "promise") return message.votes;
  return "value" in message ? [message] : [];
}

/** The values of a run, in the order of their hues. */
export function valuesIn(events: readonly LogEvent[]): readonly string[] {
  const entries = events.flatMap(entriesIn);
  const textsOf = (some: typeof entries) => distinct(some.map(({ value }) => formatValue(value, Infinity)));
  const bySlot = [...Map.groupBy(entries, ({ slot }) => slot).values()].map(textsOf);
  return inOrderOfHues(textsOf(entries), new Set(bySlot.filter((values) => values.length > 1).flat()));
}

/** The sheets of a log know only one set of members. */
export const changesMembers = (events: Log["events"], lens: LogSheetLens<unknown, unknown>): boolean =>
  events.some((event) => event.kind === "send" && lens.changesMembers?.(event.message));

/** Whether the nodes start with a log on their disks. A sheet would take what they apply from it for unchosen. */
export function beginsWithVotes(events: readonly LogEvent[]): boolean {
  const sent = events.flatMap((event) => (event.kind === "send" ? event.message : []));
  const begun = new Set(sent.map(({ ballot }) => defaultLabel(ballot)));
  const reported = sent.flatMap((act) => (act.kind === "promise" ? act.votes : []));
  const first = events.find(({ kind }) => kind === "send" || kind === "decide");
  return first?.kind === "decide" || reported.some(({ ballot }) => !begun.has(defaultLabel(ballot)));
}

const keyOf = (node: NodeId, act: LogAct): string =>
  `${node} ${defaultLabel(act.ballot)} ${"slot" in act ? act.slot : ""}`;

class Reader {
  readonly events: LogEvent[] = [];
  readonly #lens: LogSheetLens<unknown, unknown>;
  /** The latest request that each node has received in a ballot, and for a proposal in a slot. */
  readonly #requests = new Map<string, LogAct>();
  /** By ballot, the acceptors whose promises have arrived, and whether it has proposed in any slot. */
  readonly #phaseOne = new Map<string, { promisers: Set<NodeId>; hasProposed: boolean }>();
  /** What has been sent in this step, since the copies of a broadcast count once. */
  #sent: (readonly [NodeId, Act])[] = [];

  constructor(lens: LogSheetLens<unknown, unknown>) {
    this.#lens = lens;
  }

  beginStep(): void {
    this.#sent = [];
  }

  send(node: NodeId, given: LogAct): void {
    const act = this.#completed(node, given);
    if (act === undefined || this.#sent.some((other) => sameData(other, [node, act]))) return;
    this.#sent.push([node, act]);
    this.events.push({ kind: "send", node, message: act });
    if (act.kind === "propose") this.#phaseOneOf(act).hasProposed = true;
    const earlier = this.#requests.get(keyOf(node, act));
    // A liar that proposes two values votes for both.
    const isNew = earlier === undefined || (act.kind === "propose" && !sameData(earlier, act));
    if (this.#lens.isOwnReplySilent && isNew) this.#replyToSelf(node, act);
  }

  deliver(from: NodeId, node: NodeId, act: LogAct): void {
    if (act.kind === "ask" || act.kind === "propose") this.#requests.set(keyOf(node, act), act);
    if (act.kind !== "promise") return;
    const { promisers, hasProposed } = this.#phaseOneOf(act);
    const quorum = [...promisers].sort((a, b) => a - b);
    if (hasProposed && this.#lens.isChosenBy(quorum, act.ballot)) return;
    promisers.add(from);
    this.events.push({ kind: "deliver", node, from, message: this.#completed(from, act)! });
  }

  #replyToSelf(node: NodeId, act: Act): void {
    if (!this.#lens.voters.includes(node) || (act.kind !== "ask" && act.kind !== "propose")) return;
    const { ballot } = act;
    const reply: LogAct =
      act.kind === "ask" ? { kind: "promise", ballot, votes: this.#votesOf(node) } : { ...act, kind: "vote" };
    this.deliver(node, node, act);
    this.send(node, reply);
    this.deliver(node, node, reply);
  }

  /** The highest comes first. */
  #votesOf(voter: NodeId): readonly Vote[] {
    return this.events
      .flatMap((event) =>
        event.kind === "send" && event.node === voter && event.message.kind === "vote" ? event.message : [],
      )
      .sort((a, b) => compareSheetBallots(b.ballot, a.ballot));
  }

  /** Undefined for a vote whose value is unknown, because the run does not show its request. */
  #completed(node: NodeId, act: LogAct): Act | undefined {
    const request = this.#requests.get(keyOf(node, act));
    if (act.kind === "promise")
      return { ...act, first: Math.max(act.first ?? 0, request?.kind === "ask" ? request.first : 0) };
    if (act.kind !== "vote" || "value" in act) return act as Act;
    return request?.kind === "propose" ? { ...act, value: request.value } : undefined;
  }

  #phaseOneOf({ ballot }: LogAct): { promisers: Set<NodeId>; hasProposed: boolean } {
    const label = defaultLabel(ballot);
    if (!this.#phaseOne.has(label)) this.#phaseOne.set(label, { promisers: new Set(), hasProposed: false });
    return this.#phaseOne.get(label)!;
  }
}
