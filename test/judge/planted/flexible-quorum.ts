import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { reference, gaps, grids } from "../../../src/judge/exercises/flexible-quorum/mutants.ts";
import type { NodeSet } from "../../../src/protocols/core/index.ts";
import { intersect } from "../../../src/judge/core/quorums.ts";

const maskOf = (quorum: NodeSet): number => quorum.reduce((mask, node) => mask | (1 << node), 0);

export const planted = variationsOf(reference, {
  "compares a quorum with its neighbours in the other list": {
    findGap({ phase1, phase2 }) {
      for (const [nth, asked] of phase1.entries()) {
        const near = phase2.slice(Math.max(0, nth - 1), nth + 2);
        const apart = near.find((quorum) => !intersect(asked, quorum));
        if (apart !== undefined) return { phase1: asked, phase2: apart };
      }
      return null;
    },
  },
  "looks at the first four quorums of each list": {
    findGap: ({ phase1, phase2 }) =>
      reference.findGap({ phase1: phase1.slice(0, 4), phase2: phase2.slice(0, 4) }),
  },
  "keeps quorums in masks of 32 bits": {
    ...gaps((asked, other) => (maskOf(asked) & maskOf(other)) === 0),
    isAvailable: (quorums, down) => quorums.some((quorum) => (maskOf(quorum) & maskOf(down)) === 0),
  },
  "searches for ids in a string": gaps(
    (asked, other) => !asked.some((node) => other.join().includes(String(node))),
  ),
  "goes on only with one of the first four quorums": {
    isAvailable: (quorums, down) => reference.isAvailable(quorums.slice(0, 4), down),
  },
  "tries at most three silent acceptors": {
    tolerates: (quorums) => Math.min(2, reference.tolerates(quorums)),
  },
  "tolerates what the first five quorums do": {
    tolerates: (quorums) => reference.tolerates(quorums.slice(0, 5)),
  },
  "makes as many columns as rows": { grid: (rows) => reference.grid(rows, rows) },
  "counts rows off by the number of rows": {
    grid: (rows, columns) => ({
      phase1: Array.from({ length: rows }, (_, row) =>
        Array.from({ length: columns }, (_, column) => row * rows + column),
      ),
      phase2: reference.grid(rows, columns).phase2,
    }),
  },
  "asks a row and a column in both phases": grids(({ phase1, phase2 }) => {
    const crosses = phase1.flatMap((row) =>
      phase2.map((column) => [...new Set([...row, ...column])].sort((a, b) => a - b)),
    );
    return { phase1: crosses, phase2: crosses };
  }),
  "leaves the last column out": grids(({ phase1, phase2 }) => ({
    phase1,
    phase2: phase2.slice(0, Math.max(1, phase2.length - 1)),
  })),
  "goes on while fewer are down than there are quorums": {
    isAvailable: (quorums, down) => down.length < quorums.length,
  },
  "counts disjoint quorums, and tolerates one crash fewer": {
    tolerates(quorums) {
      const apart: NodeSet[] = [];
      for (const quorum of quorums)
        if (apart.every((other) => !quorum.some((node) => other.includes(node)))) apart.push(quorum);
      return apart.length - 1;
    },
  },
  "greedily removes the acceptor that is in most quorums": {
    tolerates(quorums) {
      let [left, struck] = [quorums, 0];
      for (; left.length > 0; struck++) {
        const among = (node: number): number => left.filter((quorum) => quorum.includes(node)).length;
        const most = [...new Set(left.flat())]
          .toSorted((a, b) => a - b)
          .reduce((a, b) => (among(b) > among(a) ? b : a));
        left = left.filter((quorum) => !quorum.includes(most));
      }
      return struck - 1;
    },
  },
});
