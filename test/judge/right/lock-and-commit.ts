import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { reference } from "../../../src/judge/exercises/lock-and-commit/mutants.ts";

/** Correct solutions that differ from the reference. */
export const variants = variationsOf(reference, {
  "locks only if the views of b1 and b2 are consecutive": {
    locks: ({ b2, b1 }) => (b1 !== null && b1.view + 1 === b2.view ? b1 : null),
  },
  "compares the first view with the last one": {
    commits: ({ b2, b0 }) => (b0 !== null && b2.view - b0.view === 2 ? b0 : null),
  },
});
