/**
 * Notices a run in which one of Paxos's messages has another name, and would be missing from the sheet. That a kind never occurs
 * proves nothing, because a run may end early, lose messages or skip phase 1. The evidence is an unknown message in its place.
 */
import type { Trace } from "../../engine/sim/index.ts";
import type { NodeId, SheetAct, SheetLens } from "../../protocols/core/index.ts";
import { kindOf } from "../words.ts";
import { compareSheetBallots } from "./history.ts";
import type { PaxosKind } from "./messages.ts";

interface Reading {
  readonly message: unknown;
  /** Undefined for a message that the sheet leaves out. */
  readonly act: SheetAct | undefined;
}

/** A message that was sent, and the one that its sender was handling. */
interface Reaction {
  readonly node: NodeId;
  readonly cause: Reading & { readonly from: NodeId; readonly isOutdated: boolean };
  readonly effect: Reading & { readonly to: NodeId };
}

/** The kind of message that each act leads to. */
const successors = { ask: "promise", promise: "accept", propose: "accepted", vote: undefined } as const;

/** @param present the kinds that occur anywhere in the run. */
export function findRenamedKind(
  events: Trace["events"],
  read: SheetLens<unknown>["read"],
  present: ReadonlySet<string>,
): { readonly kind: PaxosKind; readonly message: unknown } | undefined {
  const reactions = reactionsIn(events, read);
  for (const reaction of reactions) {
    const { cause, effect } = reaction;
    if (cause.act !== undefined && isUnknown(effect) && !cause.isOutdated) {
      const kind = successors[cause.act.kind];
      if (kind !== undefined && !present.has(kind)) return { kind, message: effect.message };
    }
    if (!isUnknown(cause)) continue;
    const { message } = cause;
    const { act } = effect;
    if (act?.kind === "vote" && !present.has("accept")) return { kind: "accept", message };
    if (act?.kind === "propose" && !present.has("promise") && endsUnknownExchange(reaction, reactions))
      return { kind: "promise", message };
    // The sheet needs no prepare if the ballot's accept names its proposer, and the acceptor has a row.
    if (act?.kind === "promise" && !present.has("prepare") && !isAskedToAccept(reaction.node, act, reactions))
      return { kind: "prepare", message };
  }
  return undefined;
}

/** A refusal has no place on a sheet. */
const isUnknown = ({ act, message }: Reading): boolean =>
  act === undefined && !/nack|reject|refus/i.test(kindOf(message));

/** Whether the cause answers an unknown message of this node, unlike a client's request that another node forwards. */
function endsUnknownExchange({ node, cause }: Reaction, all: readonly Reaction[]): boolean {
  return all.some(
    (other) =>
      other.node === cause.from &&
      other.cause.from === node &&
      isUnknown(other.cause) &&
      other.effect.to === node &&
      kindOf(other.effect.message) === kindOf(cause.message),
  );
}

function isAskedToAccept(node: NodeId, { ballot }: SheetAct, all: readonly Reaction[]): boolean {
  const accepts = all.map(({ effect }) => effect).filter(({ act }) => act?.kind === "propose");
  return (
    accepts.some(({ to }) => to === node) &&
    accepts.some(({ act }) => compareSheetBallots(act!.ballot, ballot) === 0)
  );
}

function reactionsIn(events: Trace["events"], read: SheetLens<unknown>["read"]): readonly Reaction[] {
  const reactions: Reaction[] = [];
  const handling = new Map<NodeId, Reaction["cause"]>();
  const highest = new Map<NodeId, SheetAct["ballot"]>();
  for (const event of events) {
    if (event.kind === "start" || event.kind === "timer" || event.kind === "request")
      handling.delete(event.node);
    if (event.kind !== "send" && event.kind !== "deliver") continue;
    const { node, message } = event;
    const [act] = read(message);
    if (event.kind === "send") {
      const cause = handling.get(node);
      if (cause !== undefined) reactions.push({ node, cause, effect: { message, act, to: event.to } });
      continue;
    }
    // The answer to an outdated ballot is a refusal, whatever its name.
    const before = highest.get(node);
    const isOutdated =
      act !== undefined && before !== undefined && compareSheetBallots(act.ballot, before) < 0;
    if (act !== undefined && !isOutdated) highest.set(node, act.ballot);
    handling.set(node, { message, act, from: event.from, isOutdated });
  }
  return reactions;
}
