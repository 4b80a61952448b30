import { majoritySize, nodes, type NodeSet } from "../../../protocols/core/index.ts";
import { variationsOf, inPlaceOf } from "../../core/exercise.ts";
import { firstDisjoint, intersect, smallestBlockingSet } from "../../core/quorums.ts";
import type { FlexibleQuorumModule, Listed } from "./port.ts";

export const reference: FlexibleQuorumModule = {
  areSafe: (count, { phase1, phase2 }) => phase1 + phase2 > count,
  smallestPhase2: (count, phase1) => count - phase1 + 1,
  findGap: ({ phase1, phase2 }) => firstDisjoint(phase1, phase2),
  grid(rows, columns) {
    const [across, down] = [nodes(columns), nodes(rows)];
    return {
      phase1: down.map((row) => across.map((column) => row * columns + column)),
      phase2: across.map((column) => down.map((row) => row * columns + column)),
    };
  },
  isAvailable: (quorums, down) => quorums.some((quorum) => !intersect(quorum, down)),
  tolerates: (quorums) => smallestBlockingSet(quorums).length - 1,
  cheapest(count, { steady, takeover }) {
    const sizes = { phase1: count - takeover, phase2: takeover + 1 };
    return sizes.phase2 <= count - steady ? sizes : null;
  },
};

/** Builds a solution whose `findGap` uses `areDisjoint` to decide whether a phase-1 and a phase-2 quorum are disjoint. */
export const gaps = (
  areDisjoint: (asked: NodeSet, other: NodeSet) => boolean,
): Partial<FlexibleQuorumModule> => ({
  findGap: ({ phase1, phase2 }) => firstDisjoint(phase1, phase2, areDisjoint),
});

export const grids = (
  changed: (grid: Listed, rows: number, columns: number) => Listed,
): Partial<FlexibleQuorumModule> => ({
  grid: (rows, columns) => changed(reference.grid(rows, columns), rows, columns),
});

/** Wrong ideas about flexible quorums, function by function. */
export const mutants = variationsOf(reference, {
  ...inPlaceOf("areSafe", {
    "requires majorities in both phases": (count, { phase1, phase2 }) =>
      2 * phase1 > count && 2 * phase2 > count,
    "regards a majority in either phase as enough": (count, { phase1, phase2 }) =>
      2 * phase1 > count || 2 * phase2 > count,
    "accepts sizes that add up to exactly the number of acceptors": (count, { phase1, phase2 }) =>
      phase1 + phase2 >= count,
    "also requires two phase-2 quorums to intersect": (count, { phase1, phase2 }) =>
      phase1 + phase2 > count && 2 * phase2 > count,
    "also requires two phase-1 quorums to intersect": (count, { phase1, phase2 }) =>
      phase1 + phase2 > count && 2 * phase1 > count,
    "regards all sizes as safe": () => true,
  }),
  "uses a majority in phase 2, whatever the size of phase 1": { smallestPhase2: majoritySize },
  "makes phase 2 only as large as what phase 1 leaves out": {
    smallestPhase2: (count, phase1) => count - phase1,
  },
  "makes phase 2 one larger than needed": { smallestPhase2: (count, phase1) => count - phase1 + 2 },
  ...inPlaceOf("findGap", {
    "never finds a gap": () => null,
    "looks at the first of each list only": ({ phase1, phase2 }) =>
      reference.findGap({ phase1: phase1.slice(0, 1), phase2: phase2.slice(0, 1) }),
    "compares only quorums at the same index": ({ phase1, phase2 }) => {
      const place = phase1.findIndex((quorum, nth) => phase2[nth] && !intersect(quorum, phase2[nth]));
      return place < 0 ? null : { phase1: phase1[place]!, phase2: phase2[place]! };
    },
    "swaps the two quorums of a gap": (listed) => {
      const gap = reference.findGap(listed);
      return gap && { phase1: gap.phase2, phase2: gap.phase1 };
    },
    "reports two disjoint phase-2 quorums as a gap": ({ phase1, phase2 }) =>
      firstDisjoint(phase2, phase2) ?? firstDisjoint(phase1, phase2),
  }),
  "reports any two different quorums as a gap": gaps((asked, other) => other.join() !== asked.join()),
  "swaps rows and columns": grids(({ phase1, phase2 }) => ({ phase1: phase2, phase2: phase1 })),
  "uses rows in both phases": grids(({ phase1 }) => ({ phase1, phase2: phase1 })),
  ...inPlaceOf("isAvailable", {
    "regards a quorum as available while any member is up": (quorums, down) =>
      quorums.some((quorum) => quorum.some((node) => !down.includes(node))),
    "requires all quorums to be available": (quorums, down) =>
      quorums.every((quorum) => !intersect(quorum, down)),
    "gives up only if a whole quorum is down": (quorums, down) =>
      !quorums.some((quorum) => quorum.every((node) => down.includes(node))),
  }),
  "tolerates one crash fewer than there are quorums": { tolerates: (quorums) => quorums.length - 1 },
  "counts the crashes that are tolerated in the best case": {
    tolerates: (quorums) =>
      new Set(quorums.flat()).size - Math.min(...quorums.map((quorum) => quorum.length)),
  },
  "returns the number of crashes that block every quorum, instead of one fewer": {
    tolerates: (quorums) => reference.tolerates(quorums) + 1,
  },
  ...inPlaceOf("cheapest", {
    "regards majorities as the cheapest sizes": (count) => ({
      phase1: majoritySize(count),
      phase2: majoritySize(count),
    }),
    "minimises phase 1 instead of phase 2": (count, { steady, takeover }) => {
      const sizes = { phase1: steady + 1, phase2: count - steady };
      return sizes.phase1 <= count - takeover ? sizes : null;
    },
    "swaps steady and takeover": (count, { steady, takeover }) =>
      reference.cheapest(count, { steady: takeover, takeover: steady }),
    "assumes that every target can be reached": (count, { takeover }) => ({
      phase1: count - takeover,
      phase2: takeover + 1,
    }),
    "puts all acceptors into the cheapest phase 1": (count, target) => {
      const sizes = reference.cheapest(count, target);
      return sizes && { ...sizes, phase1: count };
    },
    "makes the cheapest phase 2 one too small": (count, target) => {
      const sizes = reference.cheapest(count, target);
      return sizes && { ...sizes, phase2: Math.max(1, sizes.phase2 - 1) };
    },
  }),
  // Mistakes from published texts and programs.
  "requires phase 1 to be at least as large as phase 2": {
    areSafe: (count, { phase1, phase2 }) => phase1 >= phase2 && phase1 + phase2 > count,
  },
  "multiplies the sizes, as if all quorums were rows and columns": {
    areSafe: (count, { phase1, phase2 }) => phase1 * phase2 >= count,
  },
  "never uses less than a majority in phase 2": {
    smallestPhase2: (count, phase1) => Math.max(majoritySize(count), count - phase1 + 1),
  },
  "divides the acceptors by the size of phase 1, as if they formed a grid": {
    smallestPhase2: (count, phase1) => Math.ceil(count / phase1),
  },
  "reports a gap unless one quorum is a subset of the other": gaps((asked, other) =>
    asked.some((node) => !other.includes(node)),
  ),
  // `find` returns 0 for acceptor 0, which is falsy.
  "overlooks acceptor 0 as a common member": gaps(
    (asked, other) => !asked.find((node) => other.includes(node)),
  ),
  "looks for gaps at the first phase-1 quorum only": {
    findGap: ({ phase1, phase2 }) => reference.findGap({ phase1: phase1.slice(0, 1), phase2 }),
  },
  "numbers acceptors from 1": grids(({ phase1, phase2 }) => ({
    phase1: phase1.map((row) => row.map((node) => node + 1)),
    phase2: phase2.map((column) => column.map((node) => node + 1)),
  })),
  ...inPlaceOf("isAvailable", {
    "regards a quorum as available while a majority of it is up": (quorums, down) =>
      quorums.some((quorum) => 2 * quorum.filter((node) => !down.includes(node)).length > quorum.length),
    "checks only whether the first quorum is available": (quorums, down) =>
      reference.isAvailable(quorums.slice(0, 1), down),
  }),
  "tolerates one crash fewer than the smallest quorum has members": {
    tolerates: (quorums) => Math.min(...quorums.map((quorum) => quorum.length)) - 1,
  },
  "never uses less than a majority in the cheapest phase 1": {
    cheapest(count, target) {
      const sizes = reference.cheapest(count, target);
      return sizes && { ...sizes, phase1: Math.max(sizes.phase1, majoritySize(count)) };
    },
  },
});
