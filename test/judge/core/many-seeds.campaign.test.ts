import { expect, it } from "vitest";
import { seedsUpTo } from "../../../src/course/scenarios/scenario.ts";
import { exercises } from "./all-exercises.ts";
import { stability } from "./stability.ts";

const seeds = seedsUpTo(20);

/** Each student has another seed, so the same file must earn the same points with all of them. */
it.each(exercises)(
  "every known solution of $slug scores the same with every seed",
  async (exercise) => {
    expect((await stability(exercise, seeds)).problems).toEqual([]);
  },
  1_800_000,
);
