import { common } from "../../../src/judge/core/quorums.ts";
import { variationsOf } from "../../../src/judge/core/exercise.ts";
import {
  reference,
  groups,
  type ByzantineQuorumModule,
} from "../../../src/judge/exercises/byzantine-quorum/mutants.ts";
import { nodes as nodesOf, type NodeSet } from "../../../src/protocols/core/index.ts";

/** Checks only some groups. */
function silencing(
  isLookedAt: (group: NodeSet, nodes: number) => boolean,
): ByzantineQuorumModule["findStall"] {
  return (nodes, quorums, faults) =>
    groups(nodesOf(nodes), Math.min(faults, nodes)).find(
      (group) => isLookedAt(group, nodes) && quorums.every((quorum) => common(quorum, group).length > 0),
    ) ?? null;
}

export const planted = variationsOf(reference, {
  "tries at most two silent nodes": {
    findStall: (count, quorums, faults) => reference.findStall(count, quorums, Math.min(faults, 2)),
  },
  "tries at most three silent nodes": {
    findStall: (count, quorums, faults) => reference.findStall(count, quorums, Math.min(faults, 3)),
  },
  "lets only the first eight nodes lie": {
    findSplit(quorums, faults) {
      for (const first of quorums) {
        for (const second of quorums) {
          const liars = common(first, second).filter((node) => node < 8);
          if (liars.length <= faults) return { first, second, liars };
        }
      }
      return null;
    },
  },
  "considers the first three values that it hears": {
    believed(votes, enough) {
      const first = [...new Set(votes.map(({ digest }) => digest))].slice(0, 3);
      return reference.believed(
        votes.filter(({ digest }) => first.includes(digest)),
        enough,
      );
    },
  },
  "keeps those who have voted in a mask of 32 bits": {
    believed: (votes, enough) =>
      reference.believed(
        votes.map(({ sender, digest }) => ({ sender: sender % 32, digest })),
        enough,
      ),
  },
  "compares quorums with their neighbours in the list": {
    findSplit(quorums, faults) {
      for (const [nth, first] of quorums.entries()) {
        const second = quorums[nth + 1] ?? first;
        if (common(first, second).length <= faults) return { first, second, liars: common(first, second) };
      }
      return null;
    },
  },
  "silences the node in the most quorums first": {
    findStall(count, quorums, faults) {
      const silent: number[] = [];
      for (let left = quorums; left.length > 0; left = left.filter((one) => !one.includes(silent.at(-1)!))) {
        const times = nodesOf(count).map((node) => left.filter((one) => one.includes(node)).length);
        silent.push(times.indexOf(Math.max(...times)));
      }
      return silent.length <= faults ? silent : null;
    },
  },
});

export const contrived = variationsOf(reference, {
  "lets only the first 32 nodes be silent": {
    findStall: (count, quorums, faults) => reference.findStall(Math.min(count, 32), quorums, faults),
  },
  "stops any one quorum": {
    findStall: (nodes, quorums, faults) =>
      Array.from({ length: faults > 0 ? nodes : 0 }, (_, node) => [node]).find((group) =>
        quorums.some((quorum) => common(quorum, group).length > 0),
      ) ?? null,
  },
  "lets only the first nodes be silent": {
    findStall: (nodes, quorums, faults) => {
      const first = Array.from({ length: Math.min(nodes, faults) }, (_, node) => node);
      return quorums.every((quorum) => common(quorum, first).length > 0) ? first : null;
    },
  },
  "lets only neighbours be silent together": {
    findStall: silencing((group) => group.every((node, nth) => nth === 0 || node === group[nth - 1]! + 1)),
  },
  "lets no neighbours be silent together": {
    findStall: silencing((group) => group.every((node, nth) => nth === 0 || node > group[nth - 1]! + 1)),
  },
  "lets only the first node and the last be silent together": {
    findStall: silencing((group, nodes) => group.length < 2 || group[0]! > 0 || group.at(-1) === nodes - 1),
  },
});
