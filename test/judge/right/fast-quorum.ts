import { intersect } from "../../../src/judge/core/quorums.ts";
import { variationsOf } from "../../../src/judge/core/exercise.ts";
import type { Gap } from "../../../src/judge/exercises/fast-quorum/port.ts";
import { reference } from "../../../src/judge/exercises/fast-quorum/mutants.ts";

/** Correct solutions that differ from the reference. */
export const variants = variationsOf(reference, {
  "tries one size after the other": {
    smallestFast(count, phase1) {
      let fast = 1;
      while (count - phase1 + 2 * (count - fast) >= count) fast++;
      return fast;
    },
  },
  "finds the last gap, fast ones first, and turns its quorums round": {
    findGap({ phase1, classic, fast }) {
      const backwards = [phase1, classic, fast].map((list) => list.toReversed());
      const [asked = [], others = [], pairs = []] = backwards;
      const gap =
        reference.findGap({ phase1: asked, classic: [], fast: pairs }) ??
        reference.findGap({ phase1: asked, classic: others, fast: [] });
      if (gap === null || gap.kind === "classic") return gap;
      return { ...gap, first: gap.second.toReversed(), second: gap.first.toReversed() };
    },
  },
  "seats the quorums, and looks whether everybody can be missing from one": {
    areSafe(count, { phase1, classic, fast }) {
      const canMiss = (...sizes: readonly number[]): boolean =>
        sizes.reduce((missing, size) => missing + count - size, 0) >= count;
      return !canMiss(phase1, classic) && !canMiss(phase1, fast, fast);
    },
  },
  "takes off what may be missing": {
    smallestFast: (count, phase1) => count - Math.ceil(phase1 / 2) + 1,
  },
  "rounds up from one more": {
    smallestFast: (count, phase1) => Math.ceil((2 * count - phase1 + 1) / 2),
  },
  "goes down from everybody as long as it is safe": {
    smallestFast(count, phase1) {
      let fast = count;
      while (fast > 1 && reference.areSafe(count, { phase1, classic: count, fast: fast - 1 })) fast--;
      return fast;
    },
  },
  "asks its own functions whether sizes are safe": {
    areSafe: (count, { phase1, classic, fast }) =>
      classic >= count - phase1 + 1 && fast >= reference.smallestFast(count, phase1),
  },
  "counts how many are in all three at least": {
    areSafe: (count, { phase1, classic, fast }) =>
      Math.min(phase1 + classic - count, phase1 + fast + fast - 2 * count) >= 1,
  },
  "checks besides what follows from it: that phase 1 meets one fast quorum, and two fast ones meet": {
    areSafe: (count, sizes) =>
      sizes.phase1 + sizes.fast > count && 2 * sizes.fast > count && reference.areSafe(count, sizes),
  },
  "looks at each two fast quorums once, and at each beside itself": {
    findGap({ phase1, classic, fast }) {
      for (const asked of phase1) {
        for (const [nth, first] of fast.entries()) {
          const second = fast.slice(nth).find((other) => !intersect(asked, first, other));
          if (second !== undefined) return { kind: "fast", phase1: asked, first, second };
        }
      }
      return reference.findGap({ phase1, classic, fast: [] });
    },
  },
  "makes a list of all gaps, and takes the last": {
    findGap({ phase1, classic, fast }) {
      const gaps = phase1.flatMap((asked): readonly Gap[] => [
        ...classic.map((other) => ({ kind: "classic" as const, phase1: asked, classic: other })),
        ...fast.flatMap((first) =>
          fast.map((second) => ({ kind: "fast" as const, phase1: asked, first, second })),
        ),
      ]);
      const isGap = (gap: Gap): boolean =>
        gap.kind === "classic"
          ? !intersect(gap.phase1, gap.classic)
          : !intersect(gap.phase1, gap.first, gap.second);
      return gaps.findLast(isGap) ?? null;
    },
  },
  "names a gap by what the two have in common, too": {
    findGap(listed) {
      const gap = reference.findGap(listed);
      if (gap === null || gap.kind === "classic") return gap;
      return { ...gap, common: gap.first.filter((node) => gap.second.includes(node)) };
    },
  },
  "counts in how many of the three each acceptor is": {
    findGap({ phase1, classic, fast }) {
      for (const asked of phase1) {
        for (const first of fast) {
          for (const second of fast) {
            const all = [...asked, ...first, ...second];
            const isInAll = all.some((node) => all.filter((other) => other === node).length === 3);
            if (!isInAll) return { kind: "fast", phase1: asked, first, second };
          }
        }
      }
      return reference.findGap({ phase1, classic, fast: [] });
    },
  },
});
