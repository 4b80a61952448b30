import { nodes as nodesOf, type NodeId, type NodeSet } from "paxoslab/core";

/** The largest f with n > 3f. */
export function maxFaults(nodes: number): number {
  return Math.floor((nodes - 1) / 3);
}

/**
 * Two sets of q out of n nodes can share as few as 2q - n, and consistency needs that to be more than f. Availability needs
 * q <= n - f, because the faulty nodes may stay silent. A size between these limits exists only if n > 3f.
 */
export function smallestQuorum(nodes: number, faults: number): number | null {
  const quorum = Math.floor((nodes + faults) / 2) + 1;
  return quorum <= nodes - faults ? quorum : null;
}

/** Any f witnesses can all be faulty, but f + 1 cannot. */
export function smallestWeakQuorum(faults: number): number {
  return faults + 1;
}

export interface Split {
  readonly first: NodeSet;
  readonly second: NodeSet;
  readonly liars: NodeSet;
}

/** A quorum is also paired with itself: if all its members can be faulty, it can back two digests on its own. */
export function findSplit(quorums: readonly NodeSet[], faults: number): Split | null {
  for (const first of quorums) {
    for (const second of quorums) {
      const liars = first.filter((node) => second.includes(node));
      if (liars.length <= faults) return { first, second, liars };
    }
  }
  return null;
}

/** Adding nodes to a set that blocks every quorum does not unblock any, so only the largest sets need to be tried. */
export function findStall(nodes: number, quorums: readonly NodeSet[], faults: number): NodeSet | null {
  const silent = groups(nodesOf(nodes), Math.min(faults, nodes));
  return (
    silent.find((group) => quorums.every((quorum) => quorum.some((node) => group.includes(node)))) ?? null
  );
}

function groups(among: NodeSet, size: number): readonly NodeSet[] {
  if (size === 0) return [[]];
  return among.flatMap((first, nth) =>
    groups(among.slice(nth + 1), size - 1).map((others) => [first, ...others]),
  );
}

export interface Vote {
  readonly sender: NodeId;
  readonly digest: string;
}

/** Counts senders rather than messages, since a faulty node can send any number of those. */
export function supporters(votes: readonly Vote[], digest: string): NodeSet {
  const senders = votes.filter((vote) => vote.digest === digest).map(({ sender }) => sender);
  return [...new Set(senders)].sort((a, b) => a - b);
}

export function believed(votes: readonly Vote[], enough: number): string | null {
  const found = votes.find(({ digest }) => supporters(votes, digest).length >= enough);
  return found === undefined ? null : found.digest;
}
