import type { NodeId } from "./nodes.ts";

/**
 * A proposal number (*Paxos Made Simple*), or ballot number (*The Part-Time Parliament*). Ballots are unique because
 * each contains its proposer's id, and they are ordered first by round and then by node.
 */
export interface Ballot {
  readonly round: number;
  readonly node: NodeId;
}

/**
 * Orders ballots by round and then by node. The result is negative if `a` is lower than `b`, positive if it is
 * higher, and 0 if they are equal.
 */
export function compareBallots(a: Ballot, b: Ballot): number {
  return a.round === b.round ? a.node - b.node : a.round - b.round;
}

/** Whether two ballots have the same round and node. */
export function sameBallot(a: Ballot, b: Ballot): boolean {
  return a.round === b.round && a.node === b.node;
}

/** Whether `a` is strictly higher than `b`. Every ballot is higher than `null`, which stands for no ballot. */
export function isAbove(a: Ballot, b: Ballot | null): boolean {
  return b === null || compareBallots(a, b) > 0;
}

/** Returns the higher of two ballots, treating `null` as lower than any ballot. */
export function highestBallot(a: Ballot | null, b: Ballot | null): Ballot | null {
  if (a === null) return b;
  if (b === null) return a;
  return compareBallots(a, b) >= 0 ? a : b;
}

/**
 * Returns a ballot for `node` in the round after `seen`, the highest ballot that it knows of.
 *
 * @example
 * nextBallot(2, { round: 4, node: 0 }); // { round: 5, node: 2 }
 */
export function nextBallot(node: NodeId, seen: Ballot | null): Ballot {
  return { round: (seen?.round ?? 0) + 1, node };
}

/** Formats a ballot for display: `2:1` is round 2 of node 1. Do not sort by this string, because "9:0" > "10:0". */
export function formatBallot(ballot: Ballot | null): string {
  return ballot === null ? "none" : `${ballot.round}:${ballot.node}`;
}
