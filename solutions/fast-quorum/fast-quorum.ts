import type { NodeSet } from "paxoslab/core";
import type { FastSizes } from "paxoslab/protocols/fast-paxos";

/** The smallest whole number q with `phase1 + 2q > 2 · count`. If phase 1 uses majorities, that is about three quarters. */
export function smallestFast(count: number, phase1: number): number {
  return Math.floor((2 * count - phase1) / 2) + 1;
}

/**
 * Sets can have an empty intersection exactly if each acceptor can be missing from one of them. For a phase-1 quorum and two fast
 * quorums, that means `(count - phase1) + 2 · (count - fast) >= count`, and the second condition below is its negation.
 */
export function areSafe(count: number, { phase1, classic, fast }: FastSizes): boolean {
  return phase1 + classic > count && phase1 + 2 * fast > 2 * count;
}

export interface Listed {
  readonly phase1: readonly NodeSet[];
  readonly classic: readonly NodeSet[];
  readonly fast: readonly NodeSet[];
}

export type Gap =
  | { readonly kind: "classic"; readonly phase1: NodeSet; readonly classic: NodeSet }
  | { readonly kind: "fast"; readonly phase1: NodeSet; readonly first: NodeSet; readonly second: NodeSet };

/**
 * Tries each phase-1 quorum with every classic quorum and every pair of fast quorums. A fast quorum is also paired with itself,
 * which finds one that is disjoint from the phase-1 quorum.
 */
export function findGap({ phase1, classic, fast }: Listed): Gap | null {
  for (const asked of phase1) {
    const disjoint = classic.find((quorum) => common(asked, quorum).length === 0);
    if (disjoint !== undefined) return { kind: "classic", phase1: asked, classic: disjoint };
    for (const first of fast) {
      const second = fast.find((other) => common(common(asked, first), other).length === 0);
      if (second !== undefined) return { kind: "fast", phase1: asked, first, second };
    }
  }
  return null;
}

const common = (a: NodeSet, b: NodeSet): NodeSet => a.filter((node) => b.includes(node));
