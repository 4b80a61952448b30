import type { NodeId, NodeSet } from "paxoslab/core";

/** The largest number of faulty nodes (f) for which this many nodes have consistent and available quorums. */
export function maxFaults(nodes: number): number {
  // TODO: "a third" is often quoted. Try it with three nodes.
  return Math.floor(nodes / 3);
}

/**
 * The smallest quorum size if `faults` nodes may be faulty. Any two quorums must share a correct node, and the correct nodes
 * alone must be enough for a quorum. Null if there is no such size.
 */
export function smallestQuorum(nodes: number, _faults: number): number | null {
  // TODO: two majorities may share only one node, which may be faulty.
  return Math.floor(nodes / 2) + 1;
}

/** The smallest number of nodes that is certain to include a correct one. */
export function smallestWeakQuorum(faults: number): number {
  // TODO: how many nodes can tell you the same lie?
  return faults;
}

/** Two quorums that can back different digests. `liars` lists all their common members, which have to lie for that to happen. */
export interface Split {
  readonly first: NodeSet;
  readonly second: NodeSet;
  readonly liars: NodeSet;
}

/** Two of these quorums, or the same one twice, whose common members can all be faulty. Null if there are none. */
export function findSplit(quorums: readonly NodeSet[], _faults: number): Split | null {
  // TODO: one common node is not enough.
  for (const first of quorums) {
    const second = quorums.find((other) => !other.some((node) => first.includes(node)));
    if (second !== undefined) return { first, second, liars: [] };
  }
  return null;
}

/** At most `faults` nodes whose silence blocks every quorum, because each contains one of them. Null if there are none. */
export function findStall(_nodes: number, _quorums: readonly NodeSet[], _faults: number): NodeSet | null {
  // TODO: try all sets of nodes that can be faulty.
  return null;
}

/** The digest stands for what the sender has voted for. */
export interface Vote {
  readonly sender: NodeId;
  readonly digest: string;
}

/** The nodes that voted for this digest, each once, in ascending order. */
export function supporters(votes: readonly Vote[], digest: string): NodeSet {
  // TODO: a node may vote twice, or a message may be duplicated.
  return votes.filter((vote) => vote.digest === digest).map(({ sender }) => sender);
}

/** Any digest for which at least `enough` different nodes voted, or null if there is none. */
export function believed(votes: readonly Vote[], enough: number): string | null {
  // TODO: what does this line count?
  return votes.length >= enough ? (votes[0]?.digest ?? null) : null;
}
