import type { NodeSet } from "paxoslab/core";

export interface Sizes {
  readonly phase1: number;
  readonly phase2: number;
}

export interface Listed {
  readonly phase1: readonly NodeSet[];
  readonly phase2: readonly NodeSet[];
}

export interface Gap {
  readonly phase1: NodeSet;
  readonly phase2: NodeSet;
}

export interface Target {
  readonly steady: number;
  readonly takeover: number;
}

/**
 * A new leader must hear of what was chosen, so each phase-1 quorum has to intersect each phase-2 quorum. Two phase-2 quorums
 * may be disjoint, because a ballot has only one value, and phase 1 keeps different ballots consistent.
 */
export function areSafe(count: number, { phase1, phase2 }: Sizes): boolean {
  return phase1 + phase2 > count;
}

/** One more than a phase-1 quorum leaves out. */
export function smallestPhase2(count: number, phase1: number): number {
  return count - phase1 + 1;
}

export function findGap({ phase1, phase2 }: Listed): Gap | null {
  for (const asked of phase1) {
    const disjoint = phase2.find((quorum) => !quorum.some((node) => asked.includes(node)));
    if (disjoint !== undefined) return { phase1: asked, phase2: disjoint };
  }
  return null;
}

/** Each row crosses each column in exactly one acceptor. */
export function grid(rows: number, columns: number): Listed {
  const across = Array.from({ length: columns }, (_, column) => column);
  const down = Array.from({ length: rows }, (_, row) => row);
  return {
    phase1: down.map((row) => across.map((column) => row * columns + column)),
    phase2: across.map((column) => down.map((row) => row * columns + column)),
  };
}

export function isAvailable(quorums: readonly NodeSet[], down: NodeSet): boolean {
  return quorums.some((quorum) => !quorum.some((node) => down.includes(node)));
}

/** One fewer than it takes to block every quorum. */
export function tolerates(quorums: readonly NodeSet[]): number {
  return fewestToBlock(quorums) - 1;
}

/** The size of a minimum hitting set. It has to contain some member of the first quorum, so each of those is tried. */
function fewestToBlock([first, ...others]: readonly NodeSet[]): number {
  if (first === undefined) return 0;
  const sizes = first.map((node) => 1 + fewestToBlock(others.filter((quorum) => !quorum.includes(node))));
  return Math.min(...sizes);
}

/**
 * Phase 1 can have at most `count - takeover` members, and using all of them allows the smallest phase 2, `takeover + 1`. That
 * many must be left when `steady` acceptors are down.
 */
export function cheapest(count: number, { steady, takeover }: Target): Sizes | null {
  const sizes = { phase1: count - takeover, phase2: takeover + 1 };
  return sizes.phase2 <= count - steady ? sizes : null;
}
