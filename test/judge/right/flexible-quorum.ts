import type { NodeSet } from "../../../src/protocols/core/index.ts";
import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { reference } from "../../../src/judge/exercises/flexible-quorum/mutants.ts";

/** All groups of these nodes, the smaller ones first. */
const groups = (among: NodeSet): readonly NodeSet[] =>
  among
    .reduce<readonly NodeSet[]>((all, node) => all.concat(all.map((group) => [...group, node])), [[]])
    .toSorted((a, b) => a.length - b.length);

/** Correct solutions that differ from the reference. */
export const variants = variationsOf(reference, {
  "tries one group after the other, and one size after the other": {
    tolerates(quorums) {
      const fatal = groups([...new Set(quorums.flat())]).find(
        (down) => !reference.isAvailable(quorums, down),
      );
      return (fatal?.length ?? 0) - 1;
    },
    smallestPhase2(count, phase1) {
      let phase2 = 1;
      while (!reference.areSafe(count, { phase1, phase2 })) phase2++;
      return phase2;
    },
    cheapest(count, { steady, takeover }) {
      for (let phase2 = 1; phase2 <= count - steady; phase2++) {
        for (let phase1 = 1; phase1 <= count - takeover; phase1++) {
          if (reference.areSafe(count, { phase1, phase2 })) return { phase1, phase2 };
        }
      }
      return null;
    },
  },
  "finds the last gap, and turns its quorums round": {
    findGap({ phase1, phase2 }) {
      const gap = reference.findGap({ phase1: phase1.toReversed(), phase2: phase2.toReversed() });
      return gap && { phase1: gap.phase1.toReversed(), phase2: gap.phase2.toReversed() };
    },
  },
  "fills the grid from a counter": {
    grid(rows, columns) {
      const phase1 = Array.from({ length: rows }, (): number[] => []);
      const phase2 = Array.from({ length: columns }, (): number[] => []);
      for (let node = 0; node < rows * columns; node++) {
        phase1[Math.floor(node / columns)]!.push(node);
        phase2[node % columns]!.push(node);
      }
      return { phase1, phase2 };
    },
  },
  "looks whether phase 2 fits among those whom phase 1 leaves out": {
    areSafe: (count, { phase1, phase2 }) => !(count - phase1 >= phase2),
    smallestPhase2: (count, phase1) => Math.max(1, 1 + (count - phase1)),
  },
  "counts how many two quorums share at least": {
    areSafe: (count, { phase1, phase2 }) => Math.max(0, phase1 + phase2 - count) >= 1,
  },
  "goes through phase 2 first, and says how far it has come": {
    findGap({ phase1, phase2 }) {
      for (const [nth, other] of phase2.entries()) {
        const asked = phase1.find((quorum) => quorum.every((node) => !other.includes(node)));
        if (asked !== undefined) return { phase2: other, phase1: asked, nth };
      }
      return null;
    },
  },
  "finds gaps by counting members together": {
    findGap: ({ phase1, phase2 }) =>
      phase1
        .flatMap((asked) => phase2.map((other) => ({ phase1: asked, phase2: other })))
        .find((pair) => new Set(Object.values(pair).flat()).size === Object.values(pair).flat().length) ??
      null,
  },
  "makes a row of columns out of rows": {
    grid(rows, columns) {
      const { phase1 } = reference.grid(rows, columns);
      return { rows, columns, phase1, phase2: phase1[0]!.map((_, nth) => phase1.map((row) => row[nth]!)) };
    },
  },
  "strikes all who are down, and looks for a quorum that has lost nobody": {
    isAvailable(quorums, down) {
      const gone = new Set(down);
      return quorums.map((quorum) => quorum.filter((node) => !gone.has(node))).some(isSameSize(quorums));
    },
  },
  "lets one more crash, until some such group is fatal": {
    tolerates(quorums) {
      const all = groups([...new Set(quorums.flat())]);
      let most = 0;
      while (all.every((down) => down.length !== most + 1 || reference.isAvailable(quorums, down))) most++;
      return most;
    },
  },
  "leaves out quorums that hold another one before it counts": {
    tolerates(quorums) {
      const least = quorums.filter(
        (quorum, nth) =>
          !quorums.some(
            (other, place) =>
              other.every((node) => quorum.includes(node)) &&
              (other.length < quorum.length || (other.length === quorum.length && place < nth)),
          ),
      );
      return reference.tolerates(least);
    },
  },
  "asks first whether the two targets go together": {
    cheapest: (count, { steady, takeover }) =>
      steady + takeover >= count ? null : { phase2: takeover + 1, phase1: count - takeover },
  },
  "says of its sizes what they bear": {
    cheapest(count, target) {
      const sizes = reference.cheapest(count, target);
      return sizes && { ...sizes, ...target };
    },
  },
});

/** Whether this is as long as the original quorum. */
const isSameSize =
  (quorums: readonly NodeSet[]) =>
  (left: NodeSet, nth: number): boolean =>
    left.length === quorums[nth]!.length;
