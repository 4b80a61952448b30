import { majoritySize, type NodeSet } from "../../../protocols/core/index.ts";
import {
  smallestFastQuorum as smallestFast,
  explainUnsafeSizes,
} from "../../../protocols/fast-paxos/index.ts";
import { variationsOf, inPlaceOf } from "../../core/exercise.ts";
import { intersect } from "../../core/quorums.ts";
import type { FastQuorumModule, Gap, Listed } from "./port.ts";

export const reference: FastQuorumModule = {
  smallestFast,
  areSafe: (count, sizes) => explainUnsafeSizes(count, sizes) === null,
  findGap: (listed) => firstGap(listed, intersect),
};

export type Intersects = (...sets: readonly [NodeSet, ...NodeSet[]]) => boolean;

/** Searches all pairs and triples. */
export function firstGap({ phase1, classic, fast }: Listed, intersects: Intersects): Gap | null {
  for (const asked of phase1) {
    const apart = classic.find((quorum) => !intersects(asked, quorum));
    if (apart !== undefined) return { kind: "classic", phase1: asked, classic: apart };
    for (const first of fast) {
      const second = fast.find((other) => !intersects(asked, first, other));
      if (second !== undefined) return { kind: "fast", phase1: asked, first, second };
    }
  }
  return null;
}

/**
 * Builds a solution whose `findGap` uses `areDisjoint` to decide whether a phase-1 quorum and two fast quorums have no common
 * member. It handles classic quorums correctly.
 */
const threes = (
  areDisjoint: (asked: NodeSet, first: NodeSet, second: NodeSet) => boolean,
): Partial<FastQuorumModule> => ({
  findGap: (listed) =>
    firstGap({ ...listed, classic: [] }, (asked, first, second) => !areDisjoint(asked, first, second)) ??
    reference.findGap({ ...listed, fast: [] }),
});

/** Wrong ideas about fast quorums, the most common ones first. */
export const mutants = variationsOf(reference, {
  ...inPlaceOf("smallestFast", {
    "uses three quarters as a fast quorum, whatever the size of phase 1": (count) =>
      Math.ceil((3 * count) / 4),
    "uses more than three quarters as a fast quorum": (count) => Math.floor((3 * count) / 4) + 1,
    "uses a majority as a fast quorum": majoritySize,
    "uses more than two thirds as a fast quorum": (count) => Math.floor((2 * count) / 3) + 1,
    "requires all acceptors in a fast round": (count) => count,
    "rounds up where the inequality is strict": (count, phase1) => Math.ceil((2 * count - phase1) / 2),
    "rounds up, and then adds one": (count, phase1) => Math.ceil((2 * count - phase1) / 2) + 1,
    "intersects phase 1 with one fast quorum instead of two": (count, phase1) => count - phase1 + 1,
  }),
  ...inPlaceOf("areSafe", {
    "forgets the classic rounds": (count, { phase1, fast }) => phase1 + 2 * fast > 2 * count,
    "forgets the fast rounds": (count, { phase1, classic }) => phase1 + classic > count,
    "uses >= instead of > in the condition for fast quorums": (count, { phase1, classic, fast }) =>
      phase1 + classic > count && phase1 + 2 * fast >= 2 * count,
    "uses >= instead of > in the condition for classic quorums": (count, { phase1, classic, fast }) =>
      phase1 + classic >= count && phase1 + 2 * fast > 2 * count,
    "requires classic quorums to be majorities": (count, given) =>
      2 * given.classic > count && reference.areSafe(count, given),
    "requires phase-1 quorums to be majorities": (count, given) =>
      2 * given.phase1 > count && reference.areSafe(count, given),
    "requires any three fast quorums to intersect": (count, given) =>
      3 * given.fast > 2 * count && reference.areSafe(count, given),
    "checks only that the sizes intersect in pairs": (count, { phase1, classic, fast }) =>
      phase1 + classic > count && phase1 + fast > count && 2 * fast > count,
    "swaps the classic and the fast size": (count, { phase1, classic, fast }) =>
      phase1 + fast > count && phase1 + 2 * classic > 2 * count,
  }),
  ...inPlaceOf("findGap", {
    "never finds a gap": () => null,
    "looks for gaps at classic quorums only": (listed) => reference.findGap({ ...listed, fast: [] }),
    "looks for gaps at fast quorums only": (listed) => reference.findGap({ ...listed, classic: [] }),
    "checks only that listed quorums intersect in pairs": ({ phase1, classic, fast }) => {
      for (const asked of phase1) {
        const apart = classic.find((other) => !intersect(asked, other));
        if (apart !== undefined) return { kind: "classic", phase1: asked, classic: apart };
        const missed = fast.find((other) => !intersect(asked, other));
        if (missed !== undefined) return { kind: "fast", phase1: asked, first: missed, second: missed };
        for (const first of fast) {
          const second = fast.find((other) => !intersect(first, other));
          if (second !== undefined) return { kind: "fast", phase1: asked, first, second };
        }
      }
      return null;
    },
    "never pairs a fast quorum with itself": ({ phase1, classic, fast }) => {
      const found = reference.findGap({ phase1, classic, fast: [] });
      if (found !== null) return found;
      for (const asked of phase1) {
        for (const [nth, first] of fast.entries()) {
          const second = fast.find((other, place) => place !== nth && !intersect(asked, first, other));
          if (second !== undefined) return { kind: "fast", phase1: asked, first, second };
        }
      }
      return null;
    },
    "looks at the first phase-1 quorum only": ({ phase1, ...others }) =>
      reference.findGap({ phase1: phase1.slice(0, 1), ...others }),
  }),
  // Mistakes from published texts and programs.
  "uses all acceptors but one as a fast quorum": { smallestFast: (count) => Math.max(1, count - 1) },
  "uses a majority and half of the rest, rounded down, as a fast quorum": {
    smallestFast: (count) => majoritySize(count) + Math.floor((count - majoritySize(count)) / 2),
  },
  "does not round the size of a fast quorum": {
    smallestFast: (count, phase1) => (2 * count - phase1 + 1) / 2,
  },
  "never uses less than three quarters as a fast quorum": {
    smallestFast: (count, phase1) =>
      Math.max(reference.smallestFast(count, phase1), Math.ceil((3 * count) / 4)),
  },
  ...inPlaceOf("areSafe", {
    "requires phase1 + fast to exceed 1.5 times the number of acceptors": (
      count,
      { phase1, classic, fast },
    ) => phase1 + classic > count && phase1 + fast > 1.5 * count,
    "requires fast quorums to be larger than classic ones": (count, sizes) =>
      sizes.fast > sizes.classic && reference.areSafe(count, sizes),
    "also requires a classic quorum to intersect any two fast ones": (count, sizes) =>
      sizes.classic + 2 * sizes.fast > 2 * count && reference.areSafe(count, sizes),
    "regards sizes as safe if they are all majorities": (count, { phase1, classic, fast }) =>
      Math.min(phase1, classic, fast) > count / 2,
  }),
  "intersects two fast quorums with each other, but not with phase 1": threes(
    (_, first, second) => !intersect(first, second),
  ),
  "reports a gap unless both fast quorums contain the whole phase-1 quorum": threes((asked, first, second) =>
    asked.some((node) => !first.includes(node) || !second.includes(node)),
  ),
  // `find` returns 0 for acceptor 0, which is falsy.
  "overlooks acceptor 0 as a common member": threes(
    (asked, first, second) => !asked.find((node) => first.includes(node) && second.includes(node)),
  ),
  "intersects phase 1 with each fast quorum separately": threes(
    (asked, first, second) => !intersect(asked, first) || !intersect(asked, second),
  ),
});
