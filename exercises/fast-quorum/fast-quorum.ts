import type { NodeSet } from "paxoslab/core";
import type { FastSizes } from "paxoslab/protocols/fast-paxos";

/** The smallest safe size of fast quorums among `count` acceptors, if phase-1 quorums have size `phase1`. */
export function smallestFast(count: number, _phase1: number): number {
  // TODO: "three quarters" is often quoted. What does it assume about phase 1?
  return Math.ceil((3 * count) / 4);
}

/** Whether quorums of these sizes among `count` acceptors always intersect as required. */
export function areSafe(count: number, { phase1, classic, fast }: FastSizes): boolean {
  // TODO: which quorums must have a member in common, and how many of them at once?
  return phase1 + classic > count && phase1 + fast > count && 2 * fast > count;
}

/** Quorums as lists of nodes. */
export interface Listed {
  readonly phase1: readonly NodeSet[];
  readonly classic: readonly NodeSet[];
  readonly fast: readonly NodeSet[];
}

/** Quorums that must have an acceptor in common, but do not. */
export type Gap =
  | { readonly kind: "classic"; readonly phase1: NodeSet; readonly classic: NodeSet }
  | { readonly kind: "fast"; readonly phase1: NodeSet; readonly first: NodeSet; readonly second: NodeSet };

/** Any gap in these quorums, or null if there is none. */
export function findGap({ phase1, classic, fast }: Listed): Gap | null {
  // TODO: it is not enough to compare two quorums at a time.
  for (const asked of phase1) {
    for (const quorum of [...classic, ...fast]) {
      if (!quorum.some((node) => asked.includes(node))) {
        return { kind: "classic", phase1: asked, classic: quorum };
      }
    }
  }
  return null;
}
