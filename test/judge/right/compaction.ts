import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { reference, type CompactionModule } from "../../../src/judge/exercises/compaction/mutants.ts";

/** Correct solutions that differ from the reference. */
export const variants = variationsOf<CompactionModule>(reference, {
  "looks for the first slot that must stay": {
    mayForget: ({ slot, snapshotBelow, needs }) =>
      slot < Math.min(snapshotBelow, ...needs.filter((first) => first !== null)),
  },
  "also requires a chosen slot, which is redundant": {
    mayForget: (entry) => entry.slot < entry.chosenBelow && reference.mayForget(entry),
  },
});
