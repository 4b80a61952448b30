import { expect, it } from "vitest";
import { exercises } from "./all-exercises.ts";
import { stability } from "./stability.ts";

/** Each student has another seed, so the same file must earn the same points with all of them. */
it.each(exercises)(
  "every known solution of $slug scores the same with 20 seeds",
  async (exercise) => {
    expect((await stability(exercise, 20)).problems).toEqual([]);
  },
  1_800_000,
);
