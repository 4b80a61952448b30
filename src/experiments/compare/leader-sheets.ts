/**
 * Vote sheets for the relatives of Multi-Paxos. Within one term, epoch or view, their leader proposes and their followers vote as
 * in phase 2. Their elections follow other rules than those that a sheet checks, so it cannot show a change of leader.
 */
import type { Trace } from "../../engine/sim/index.ts";
import { formatValue } from "../../figures/index.ts";
import {
  majority,
  nodes,
  type LogAct,
  type LogSheetLens,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import type { Raft } from "../../protocols/raft/index.ts";
import type { ViewstampedReplication } from "../../protocols/viewstamped-replication/index.ts";
import type { Zab } from "../../protocols/zab/index.ts";

type Reader<V extends { readonly message: unknown; readonly decision: unknown }> = Pick<
  LogSheetLens<V["message"], V["decision"]>,
  "read" | "applied"
>;

const valueOf = (entry: object): string => ("command" in entry ? formatValue(entry.command) : "no-op");

const propose = (ballot: number, slot: number, entry: object): LogAct => ({
  kind: "propose",
  ballot,
  slot,
  value: valueOf(entry),
});

/** An acknowledgement covers all earlier entries too. */
const votes = (ballot: number, count: number): readonly LogAct[] =>
  Array.from({ length: count }, (_, slot) => ({ kind: "vote", ballot, slot }));

const raft: Reader<Raft> = {
  read(message) {
    if (message.kind === "append-entries")
      return message.entries.map(({ content }, nth) =>
        propose(message.term, message.prevLogIndex + nth, content),
      );
    const isMatch = message.kind === "append-entries-reply" && message.outcome.kind === "matched";
    return isMatch ? votes(message.term, message.outcome.matchIndex) : [];
  },
  applied: (decision) =>
    decision.kind === "applied" ? { slot: decision.index - 1, value: valueOf(decision.content) } : undefined,
};

const zab: Reader<Zab> = {
  read(message) {
    if (message.kind === "propose")
      return [propose(message.epoch, message.transaction.zxid.counter - 1, message.transaction.command)];
    return message.kind === "ack" || message.kind === "ack-ld"
      ? votes(message.epoch, message.zxid.counter)
      : [];
  },
  applied: (decision) =>
    decision.kind === "delivered"
      ? { slot: decision.place, value: valueOf(decision.transaction.command) }
      : undefined,
};

const viewstamped: Reader<ViewstampedReplication> = {
  read(message) {
    if (message.kind === "prepare") return [propose(message.view, message.opNumber - 1, message.operation)];
    return message.kind === "prepare-ok" ? votes(message.view, message.opNumber) : [];
  },
  applied: (decision) =>
    decision.kind === "executed"
      ? { slot: decision.opNumber - 1, value: valueOf(decision.operation) }
      : undefined,
};

/**
 * Undefined for any other protocol.
 * @throws RangeError if two leaders propose in this run.
 */
export function leaderSheet(
  name: string,
  replicas: number,
  { events }: Trace,
): LogSheetLens<unknown, unknown> | undefined {
  const reader = { Raft: raft, Zab: zab, "Viewstamped Replication": viewstamped }[name] as
    | Reader<ProtocolTypes>
    | undefined;
  if (reader === undefined) return undefined;
  const quorums = majority(nodes(replicas));
  const lens = {
    ...reader,
    voters: quorums.acceptors,
    isChosenBy: (voters) => quorums.isPhase2Quorum(voters),
    isOwnReplySilent: true,
  } as LogSheetLens<unknown, unknown>;
  const acts = events.flatMap((event) => (event.kind === "send" ? lens.read(event.message) : []));
  if (new Set(acts.map(({ ballot }) => ballot)).size > 1)
    throw new RangeError(`A vote sheet cannot show how ${name} changes its leader.`);
  return lens;
}
