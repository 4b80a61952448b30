import type { NodeSet } from "paxoslab/core";

/** The size of a quorum in each phase. */
export interface Sizes {
  readonly phase1: number;
  readonly phase2: number;
}

/** Quorums as lists of nodes. */
export interface Listed {
  readonly phase1: readonly NodeSet[];
  readonly phase2: readonly NodeSet[];
}

/** A phase-1 and a phase-2 quorum that have no acceptor in common. */
export interface Gap {
  readonly phase1: NodeSet;
  readonly phase2: NodeSet;
}

/** How many acceptors may be down, whichever they are. */
export interface Target {
  /** An established leader can still complete phase 2. */
  readonly steady: number;
  /** A new leader can still complete phase 1. */
  readonly takeover: number;
}

/** Whether quorums of these sizes among `count` acceptors always intersect as required. */
export function areSafe(count: number, { phase1, phase2 }: Sizes): boolean {
  // TODO: this is the usual requirement. Is all of it needed?
  return 2 * phase1 > count && 2 * phase2 > count;
}

/** The smallest safe size of phase-2 quorums among `count` acceptors, if phase-1 quorums have size `phase1`. */
export function smallestPhase2(count: number, _phase1: number): number {
  // TODO
  return Math.floor(count / 2) + 1;
}

/** Any disjoint pair of a phase-1 and a phase-2 quorum, or null if there is none. */
export function findGap(_listed: Listed): Gap | null {
  // TODO
  return null;
}

/**
 * Acceptors in a rectangle, numbered row by row from 0. Phase 1 needs a whole row, and phase 2 a whole column. List the rows
 * from the top and the columns from the left, each in ascending order.
 */
export function grid(_rows: number, _columns: number): Listed {
  // TODO: two rows of three are 0 1 2 and 3 4 5.
  return { phase1: [], phase2: [] };
}

/** Whether at least one of these quorums has no member that is down. */
export function isAvailable(_quorums: readonly NodeSet[], _down: NodeSet): boolean {
  // TODO
  return true;
}

/** The largest number of acceptors that can be down, *whichever* they are, while one of these quorums has all its members up. */
export function tolerates(quorums: readonly NodeSet[]): number {
  // TODO: the worst case counts, not the best one.
  return quorums.length - 1;
}

/**
 * The safe sizes among `count` acceptors that reach the target with the smallest phase 2, and then with the smallest phase 1.
 * Null if there are none.
 */
export function cheapest(count: number, _target: Target): Sizes | null {
  // TODO: for which targets are majorities the answer?
  const majority = Math.floor(count / 2) + 1;
  return { phase1: majority, phase2: majority };
}
