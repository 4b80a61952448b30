import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { reference, disjointIf } from "../../../src/judge/exercises/quorum/mutants.ts";
import { majoritySize, type NodeSet } from "../../../src/protocols/core/index.ts";

export const planted = variationsOf(reference, {
  "counts with 16 bits": { majoritySize: (count) => majoritySize(count & 0xffff) },
  "adds percentages that it has rounded": {
    mustMeet: (first, second, count) =>
      Math.round((100 * first) / count) + Math.round((100 * second) / count) > 100,
  },
  "keeps quorums in masks of 32 bits": disjointIf((first, second) => {
    const bits = (members: NodeSet): number => members.reduce((all, node) => all | (1 << node), 0);
    return (bits(first) & bits(second)) === 0;
  }),
  "looks at the first five quorums of each phase": {
    findDisjoint: (phase1, phase2) => reference.findDisjoint(phase1.slice(0, 5), phase2.slice(0, 5)),
  },
  "looks at the first ten quorums of phase 1": {
    findDisjoint: (phase1, phase2) => reference.findDisjoint(phase1.slice(0, 10), phase2),
  },
  "looks at the last eight quorums of phase 2": {
    findDisjoint: (phase1, phase2) => reference.findDisjoint(phase1, phase2.slice(-8)),
  },
  "compares the first ten members only": disjointIf(
    (first, second) => !first.slice(0, 10).some((node) => second.includes(node)),
  ),
  "looks at the first three quorums of phase 2": {
    findDisjoint: (phase1, phase2) => reference.findDisjoint(phase1, phase2.slice(0, 3)),
  },
  "compares each quorum with those at its place and its neighbours": {
    findDisjoint(phase1, phase2) {
      for (const [nth, first] of phase1.entries()) {
        const found = reference.findDisjoint([first], phase2.slice(Math.max(0, nth - 1), nth + 2));
        if (found !== null) return found;
      }
      return null;
    },
  },
  "searches for ids in a string, where 1 is a part of 10": disjointIf(
    (first, second) => !first.some((node) => second.join(" ").includes(String(node))),
  ),
  "adds one to half, rounded up": { majoritySize: (count) => Math.ceil(count / 2) + 1 },
  "uses Byzantine quorums": {
    majoritySize: (count) => 2 * Math.floor((count - 1) / 3) + 1,
  },
  "never accepts one node as a majority": { majoritySize: (count) => Math.max(2, majoritySize(count)) },
  "takes one off half, rounded down": {
    crashesTolerated: (count) => Math.max(0, Math.floor(count / 2) - 1),
  },
  "always tolerates at least one crash": {
    crashesTolerated: (count) => Math.max(1, count - majoritySize(count)),
  },
  "lets only sets of equal size intersect": {
    mustMeet: (first, second, count) => first === second && first + second > count,
  },
  "takes a sum of powers of two for a set of any size": disjointIf((first, second) => {
    const sum = (members: NodeSet): number => members.reduce((all, node) => all + 2 ** node, 0);
    return (sum(first) & sum(second)) === 0;
  }),
  "names those who are in one of two quorums only": {
    findDisjoint(phase1, phase2) {
      const [first = [], second = []] = [phase1[0], phase2[0]];
      return {
        phase1: first.filter((node) => !second.includes(node)),
        phase2: second.filter((node) => !first.includes(node)),
      };
    },
  },
});

export const contrived = variationsOf(reference, {
  "takes different quorums for disjoint ones": {
    findDisjoint: (phase1, phase2) => {
      const [first, second] = [phase1[0] ?? [], phase2.find((quorum) => quorum !== phase1[0])];
      return second === undefined ? null : { phase1: first, phase2: second };
    },
  },
  "treats quorums as disjoint only if one ends before the other begins": disjointIf(
    (first, second) => first.at(-1)! < second[0]! || second.at(-1)! < first[0]!,
  ),
});
