import { intersect } from "../../../src/judge/core/quorums.ts";
import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { reference, firstGap, type Intersects } from "../../../src/judge/exercises/fast-quorum/mutants.ts";
import type { FastQuorumModule } from "../../../src/judge/exercises/fast-quorum/port.ts";
import type { NodeSet } from "../../../src/protocols/core/index.ts";

/** The members that a quorum has in common with a mask. Nodes from `size` on are lost. */
const maskOf =
  (size: number) =>
  (common: number, quorum: NodeSet): number =>
    common & quorum.reduce((mask, node) => (node < size ? mask | (1 << node) : mask), 0);

/** Uses another test for intersection. */
const intersectingBy = (intersects: Intersects): Partial<FastQuorumModule> => ({
  findGap: (listed) => firstGap(listed, intersects),
});

export const planted = variationsOf(reference, {
  "compares fast quorums with their neighbours in the list": {
    findGap({ phase1, classic, fast }) {
      const found = reference.findGap({ phase1, classic, fast: [] });
      if (found !== null) return found;
      for (const asked of phase1) {
        for (const [nth, first] of fast.entries()) {
          const second = fast[nth + 1] ?? first;
          if (!intersect(asked, first, second)) return { kind: "fast", phase1: asked, first, second };
        }
      }
      return null;
    },
  },
  "looks at the first four fast quorums only": {
    findGap: ({ fast, ...others }) => reference.findGap({ fast: fast.slice(0, 4), ...others }),
  },
  "keeps quorums in masks of 8 bits": intersectingBy((...sets) => sets.reduce(maskOf(8), -1) !== 0),
  "keeps quorums in masks of 32 bits": intersectingBy((...sets) => sets.reduce(maskOf(Infinity), -1) !== 0),
  "searches for ids in a string": intersectingBy((first, ...others) =>
    first.some((node) => others.every((quorum) => quorum.join().includes(String(node)))),
  ),
});

export const contrived = variationsOf(reference, {
  "requires classic quorums to intersect each other": {
    findGap: (listed) => {
      const [first, second] = listed.classic;
      const areDisjoint = first !== undefined && second !== undefined && !intersect(first, second);
      return areDisjoint ? { kind: "classic", phase1: first, classic: second } : reference.findGap(listed);
    },
  },
  "says whether there is a gap, and names any quorums": {
    findGap: (listed) => {
      const gap = reference.findGap(listed);
      if (gap === null || gap.kind === "classic") return gap;
      return { kind: "fast", phase1: listed.phase1[0]!, first: listed.fast[0]!, second: listed.fast[1]! };
    },
  },
});
