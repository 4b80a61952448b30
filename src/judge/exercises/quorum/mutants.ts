import { majoritySize, sameData, type NodeSet } from "../../../protocols/core/index.ts";
import { inPlaceOf, unchangedStub, variationsOf } from "../../core/exercise.ts";
import { firstDisjoint, intersect } from "../../core/quorums.ts";
import type { QuorumModule } from "./port.ts";

export const reference: QuorumModule = {
  majoritySize,
  crashesTolerated: (count) => count - majoritySize(count),
  mustMeet: (first, second, count) => first + second > count,
  findDisjoint: (phase1, phase2) => firstDisjoint(phase1, phase2),
};

const eitherIsMajority: QuorumModule["mustMeet"] = (first, second, count) =>
  first > count / 2 || second > count / 2;

/** Returns null if the two lists have the same length, and otherwise the first quorum of each, without looking at the members. */
const unlessOfOneLength: QuorumModule["findDisjoint"] = (phase1, phase2) =>
  phase1.length === phase2.length ? null : { phase1: phase1[0] ?? [], phase2: phase2[0] ?? [] };

/** Builds a solution whose `findDisjoint` uses `areDisjoint` to decide whether two quorums are disjoint. */
export const disjointIf = (
  areDisjoint: (first: NodeSet, second: NodeSet) => boolean,
): Partial<QuorumModule> => ({
  findDisjoint: (phase1, phase2) => firstDisjoint(phase1, phase2, areDisjoint),
});

/** Wrong ideas about quorums. */
export const mutants = variationsOf(reference, {
  [unchangedStub]: {
    majoritySize: (count) => Math.ceil(count / 2),
    crashesTolerated: (count) => Math.floor(count / 2),
    mustMeet: eitherIsMajority,
    findDisjoint: unlessOfOneLength,
  },
  // Mistakes about the size of a majority, the number of tolerated crashes, and the sizes that must intersect.
  "uses half, rounded up, as a majority": { majoritySize: (count) => Math.ceil(count / 2) },
  "assumes that half of the nodes may crash": { crashesTolerated: (count) => Math.floor(count / 2) },
  "uses half, rounded down, as a majority": {
    majoritySize: (count) => Math.max(1, Math.floor(count / 2)),
  },
  "requires two thirds for a majority": { majoritySize: (count) => Math.floor((2 * count) / 3) + 1 },
  "does not round the size of a majority": { majoritySize: (count) => count / 2 + 0.5 },
  "requires all nodes for a majority": { majoritySize: (count) => count },
  "tolerates crashes of less than a third of the nodes": {
    crashesTolerated: (count) => Math.floor((count - 1) / 3),
  },
  "assumes that a majority may crash": { crashesTolerated: majoritySize },
  ...inPlaceOf("mustMeet", {
    "assumes that two sets intersect if either is a majority": eitherIsMajority,
    "assumes that two sets intersect only if both are majorities": (first, second, count) =>
      first > count / 2 && second > count / 2,
    "assumes that two sets of 2 among 4 nodes must intersect": (first, second, count) =>
      first + second >= count,
    "requires two sets to share at least two nodes": (first, second, count) => first + second > count + 1,
  }),
  "uses 51% as a majority": { majoritySize: (count) => Math.ceil(0.51 * count) },
  "assumes that all nodes but one may crash": { crashesTolerated: (count) => count - 1 },
  "does not round the number of tolerated crashes": {
    crashesTolerated: (count) => (count - 1) / 2,
  },
  "requires the two sets to be majorities on average": {
    mustMeet: (first, second, count) => (first + second) / 2 >= majoritySize(count),
  },
  "assumes that any two sets intersect": { mustMeet: () => true },
  "multiplies the sizes, as if all sets were rows and columns": {
    mustMeet: (first, second, count) => first * second >= count,
  },
  ...inPlaceOf("findDisjoint", {
    // Mistakes in the search for two disjoint quorums.
    "assumes that lists of equal length have no disjoint pair": unlessOfOneLength,
    "compares only quorums at the same index": (phase1, phase2) => {
      const nth = phase1.findIndex((quorum, index) => !intersect(quorum, phase2[index] ?? quorum));
      return nth === -1 ? null : { phase1: phase1[nth]!, phase2: phase2[nth]! };
    },
    "skips the search if both lists are equal": (phase1, phase2) =>
      sameData(phase1, phase2) ? null : reference.findDisjoint(phase1, phase2),
    "looks at the first quorum of phase 1 only": (phase1, phase2) =>
      reference.findDisjoint(phase1.slice(0, 1), phase2),
    "also requires quorums of the same phase to intersect": (phase1, phase2) =>
      reference.findDisjoint(phase1, phase2) ?? reference.findDisjoint(phase1, phase1),
    "returns the first pair instead of the disjoint one": (phase1, phase2) =>
      reference.findDisjoint(phase1, phase2) === null ? null : { phase1: phase1[0]!, phase2: phase2[0]! },
    "looks at as many quorums of phase 2 as there are of phase 1": (phase1, phase2) =>
      reference.findDisjoint(phase1, phase2.slice(0, phase1.length)),
    "swaps the phases": (phase1, phase2) => reference.findDisjoint(phase2, phase1),
    "looks at the first quorum of phase 2 only": (phase1, phase2) =>
      reference.findDisjoint(phase1, phase2.slice(0, 1)),
  }),
  "treats two quorums as disjoint unless one is a subset of the other": disjointIf((first, second) =>
    first.some((node) => !second.includes(node)),
  ),
  // `find` returns 0 for acceptor 0, which is falsy.
  "overlooks acceptor 0 as a common member": disjointIf(
    (first, second) => !first.find((node) => second.includes(node)),
  ),
  "compares the first members only": disjointIf((first, second) => first[0] !== second[0]),
});
