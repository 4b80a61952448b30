/** Builds the messages that the suites ask about, and describes them. */
import { digestOf } from "../../../protocols/byzantine/index.ts";
import { nodes, type NodeId, type Random } from "../../../protocols/core/index.ts";
import { valueLabels } from "../../core/labels.ts";
import {
  primaryOf,
  votesFor,
  type Log,
  type Order,
  type Ordering,
  type PrePrepare,
  type Vote,
} from "./reference.ts";

export type Batch = readonly string[];

/** Three different batches, sorted so that the seed does not change the order of their digests. */
export const labels = (random: Random): readonly Batch[] =>
  valueLabels(random)
    .slice(0, 3)
    .map((request) => [request])
    .toSorted((a, b) => (digestOf(a) < digestOf(b) ? -1 : 1));

export const rotated = <Item>(items: readonly Item[], by: number): readonly Item[] => [
  ...items.slice(by % items.length),
  ...items.slice(0, by % items.length),
];

export const backupsIn = (view: number, faults: number): readonly NodeId[] =>
  nodes(3 * faults + 1).filter((replica) => replica !== primaryOf(view, faults));

export const prePrepare = (view: number, sequence: number, batch: Batch, faults: number): PrePrepare => ({
  kind: "pre-prepare",
  view,
  sequence,
  digest: digestOf(batch),
  batch,
  replica: primaryOf(view, faults),
});

export const votes = (
  kind: Vote["kind"],
  { view, sequence, digest }: Ordering,
  replicas: readonly NodeId[],
): readonly Vote[] => replicas.map((replica) => ({ kind, view, sequence, digest, replica }));

export const orderingText = ({ view, sequence, digest }: Ordering): string =>
  `digest "${digest}" at sequence number ${sequence} in view ${view}`;

export const orderText = (order: Order | undefined): string =>
  order === undefined
    ? "nothing"
    : `${order.digest === null ? "a no-op" : `digest "${order.digest}"`} at sequence number ${order.sequence}`;

export function replicasText(replicas: readonly NodeId[]): string {
  if (replicas.length === 0) return "no replica";
  return `${replicas.length === 1 ? "replica" : "replicas"} ${replicas.join(", ")}`;
}

/** What a log has for one ordering. A replica that has sent a vote twice is listed twice. */
export function evidenceText(log: Log, ordering: Ordering, faults: number): string {
  const from = (kind: Vote["kind"]): readonly string[] => {
    const matching = votesFor(log, kind, ordering).map(({ replica }) => replica);
    const others = log.filter((message) => message.kind === kind).length - matching.length;
    if (matching.length + others === 0 && kind === "commit") return [];
    const rest = others === 0 ? "" : ` (and ${others} for another view, sequence number or digest)`;
    return [`matching ${kind}s from ${replicasText(matching)}${rest}`];
  };
  const has = votesFor(log, "pre-prepare", ordering).length > 0 ? "a" : "no";
  const parts = [`${has} matching pre-prepare`, ...from("prepare"), ...from("commit")];
  return `the primary is replica ${primaryOf(ordering.view, faults)}, and the log has ${parts.join(" and ")}`;
}
