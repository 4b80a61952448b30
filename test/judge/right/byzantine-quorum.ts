import { nodes } from "../../../src/protocols/core/index.ts";
import { common } from "../../../src/judge/core/quorums.ts";
import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { reference, groups } from "../../../src/judge/exercises/byzantine-quorum/mutants.ts";

/** Correct solutions that differ from the reference. */
export const variants = variationsOf(reference, {
  "tries one size after the other": {
    maxFaults(count) {
      let faults = 0;
      while (3 * (faults + 1) < count) faults++;
      return faults;
    },
    smallestQuorum(count, faults) {
      for (let size = 1; size <= count - faults; size++) if (2 * size - count > faults) return size;
      return null;
    },
  },
  "finds the last split, and turns everything round": {
    findSplit(quorums, faults) {
      const found = reference.findSplit(quorums.toReversed(), faults);
      return (
        found && {
          first: found.second.toReversed(),
          second: found.first,
          liars: common(found.second, found.first).toReversed(),
        }
      );
    },
  },
  "lets as few as possible be silent": {
    findStall(count, quorums, faults) {
      const sizes = Array.from({ length: faults + 1 }, (_, size) => size);
      return (
        sizes
          .flatMap((size) => groups(nodes(count).toReversed(), size))
          .find((silent) => quorums.every((quorum) => common(quorum, silent).length > 0)) ?? null
      );
    },
  },
  "believes of several things that enough have said the last": {
    believed: (votes, enough) => reference.believed(votes.toReversed(), enough),
  },
});
