import { expect, it } from "vitest";
import { seedsInTurn } from "../../support/turns.ts";
import { exercises } from "./all-exercises.ts";
import { stability } from "./stability.ts";

// Every share is compared with seed 1, so the shares also agree with each other.
const seeds = seedsInTurn(20, { every: 7, kindOf: (seed) => seed === 1 });

/** Each student has another seed, so the same file must earn the same points with all of them. */
it.each(exercises)(
  "every known solution of $slug scores the same with every seed",
  async (exercise) => {
    expect((await stability(exercise, seeds)).problems).toEqual([]);
  },
  1_800_000,
);
