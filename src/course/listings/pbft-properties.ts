/** What the check of lesson 09's listing demands of the correct replicas. */
import { compareData, formatData, sameData, type NodeId, type Property } from "../../protocols/core/index.ts";
import { agreement } from "../../protocols/properties/index.ts";
import { formatList } from "../../text/index.ts";
import type { ListedPbft, Vote } from "./pbft-protocol.ts";

type V = ListedPbft;

export function executionsAgree(): Property<V> {
  const property: Property<V> = agreement();
  return {
    ...property,
    violation: (memory) => property.violation(memory)?.replaceAll("decided", "executed") ?? null,
  };
}

/** A commit claims a certificate. The memory is sorted, because the order of the commits is irrelevant. */
export const oneCertificateInAView = (liar: NodeId): Property<V, readonly Vote[]> => ({
  name: "a view has certificates for at most one request",
  initial: [],
  watches: ["send"],
  observe(known, node, event) {
    if (node === liar || event.kind !== "send" || event.message.kind !== "commit") return known;
    const { kind: _, ...vote } = event.message;
    return known.some((other) => sameData(other, vote)) ? known : [...known, vote].sort(compareData);
  },
  violation(known) {
    const views = known.map(({ view }) => view);
    const rivals = known.filter(({ view }) => views.indexOf(view) !== views.lastIndexOf(view));
    return rivals.length === 0
      ? null
      : `correct replicas claim certificates for both ${formatList(rivals.map(({ value }) => formatData(value)))} in view ${rivals[0]!.view}`;
  },
});

/** A false certificate may take many steps to do harm, so this checks each one. The liar is counted as supporting everything. */
export const certificatesAreSupported = (
  liar: NodeId,
  quorum: number,
): Property<V, readonly (Vote & { node: NodeId; isCommit: boolean })[]> => ({
  name: "a certificate has the votes of a quorum",
  initial: [],
  watches: ["send"],
  observe(sent, node, event) {
    if (node === liar || event.kind !== "send" || event.to !== node || event.message.kind === "viewChange")
      return sent;
    const { kind, view, value } = event.message;
    const vote = { node, view, value, isCommit: kind === "commit" };
    return sent.some((other) => sameData(other, vote)) ? sent : [...sent, vote].sort(compareData);
  },
  violation(sent) {
    const supporters = ({ view, value }: Vote): number =>
      new Set(
        sent.flatMap((one) => (!one.isCommit && one.view === view && one.value === value ? one.node : [])),
      ).size + 1;
    const claim = sent.find((one) => one.isCommit && supporters(one) < quorum);
    return claim
      ? `node ${claim.node} claims a certificate for ${formatData(claim.value)} in view ${claim.view}, which no quorum has supported`
      : null;
  },
});

/** Likewise, a hasty execution does harm only in a later view. */
export const executionsAreSupported = (
  liar: NodeId,
  quorum: number,
  inView: number,
): Property<V, { readonly commits: readonly Vote[]; readonly problem: string | null }> => ({
  name: "an executed request has the commits of a quorum",
  initial: { commits: [], problem: null },
  watches: ["send", "decide"],
  observe(memory, node, event) {
    if (node !== liar && event.kind === "send" && event.to === node && event.message.kind === "commit") {
      const { kind: _, ...vote } = event.message;
      return { ...memory, commits: [...memory.commits, vote] };
    }
    if (event.kind !== "decide" || event.decision.view !== inView) return memory;
    const { view, value } = event.decision;
    if (memory.commits.filter((vote) => sameData(vote, { view, value })).length + 1 >= quorum) return memory;
    return {
      ...memory,
      problem: `node ${node} executes ${formatData(value)} in view ${view}, without the commits of a quorum`,
    };
  },
  violation: ({ problem }) => problem,
});
