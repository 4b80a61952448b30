import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { reference } from "../../../src/judge/exercises/compaction/mutants.ts";

export const planted = variationsOf(reference, {
  "looks at the first four nodes only": {
    mayForget: ({ needs, ...entry }) => reference.mayForget({ ...entry, needs: needs.slice(0, 4) }),
  },
});
