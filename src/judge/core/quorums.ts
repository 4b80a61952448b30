/** Operations on sets of nodes, for the exercises that deal with quorums. */
import { nodes, type NodeSet, type QuorumSystem } from "../../protocols/core/index.ts";

/** Something for each of the two phases: a list of quorums, one quorum, or a size. */
export interface ByPhase<T> {
  readonly phase1: T;
  readonly phase2: T;
}

/** The nodes from `start` up to, but not including, `end`. */
export const range = (start: number, end: number): NodeSet =>
  Array.from({ length: end - start }, (_, nth) => start + nth);

export const common = (...[first = [], ...others]: readonly NodeSet[]): NodeSet =>
  first.filter((node) => others.every((set) => set.includes(node)));

export const intersect = (...sets: readonly NodeSet[]): boolean => common(...sets).length > 0;

export const sameMembers = (one: NodeSet, other: NodeSet): boolean =>
  one.length === other.length && one.every((node) => other.includes(node));

/** All subsets of a few nodes, starting with the empty set. */
export const subsets = (among: NodeSet): readonly NodeSet[] =>
  range(0, 2 ** among.length).map((mask) => among.filter((_, bit) => (mask >> bit) % 2 === 1));

/** The first pair of a phase-1 and a phase-2 quorum that are disjoint. Planted bugs pass a faulty test as `areDisjoint`. */
export function firstDisjoint(
  phase1: readonly NodeSet[],
  phase2: readonly NodeSet[],
  areDisjoint = (first: NodeSet, second: NodeSet): boolean => !intersect(first, second),
): ByPhase<NodeSet> | null {
  for (const first of phase1) {
    const second = phase2.find((quorum) => areDisjoint(first, quorum));
    if (second !== undefined) return { phase1: first, phase2: second };
  }
  return null;
}

/** A smallest set of nodes that contains a member of every quorum: a minimum hitting set. */
export function smallestBlockingSet([first, ...others]: readonly NodeSet[]): NodeSet {
  if (first === undefined) return [];
  return first
    .map((node) => [node, ...smallestBlockingSet(others.filter((quorum) => !quorum.includes(node)))])
    .reduce((best, set) => (set.length < best.length ? set : best))
    .toSorted((a, b) => a - b);
}

/** `{0, 2, 5}`. In a large set, the middle of a run of consecutive nodes is left out: `{0, …, 113}`. */
export function setText(members: NodeSet): string {
  const isInside = (nth: number): boolean =>
    members.length > 15 && members[nth - 1] === members[nth]! - 1 && members[nth + 1] === members[nth]! + 1;
  const items = members.flatMap((node, nth) =>
    isInside(nth) ? (isInside(nth - 1) ? [] : "…") : String(node),
  );
  return `{${items.join(", ")}}`;
}

/** Quorums of these sizes. Unlike the library's own `flexible`, it accepts quorums that need not intersect. */
export const bySize = (count: number, phase1: number, phase2: number): QuorumSystem => ({
  name: `${phase1} and ${phase2} of ${count}`,
  acceptors: nodes(count),
  sizes: { phase1, phase2 },
  isPhase1Quorum: (members) => members.length >= phase1,
  isPhase2Quorum: (members) => members.length >= phase2,
});
