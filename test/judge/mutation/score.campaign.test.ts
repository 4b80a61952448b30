import { expect, it } from "vitest";
import { seedsUpTo } from "../../../src/course/scenarios/scenario.ts";
import { exercises } from "../core/all-exercises.ts";
import { mutationScore } from "./score.ts";

const corpora = seedsUpTo(20);

it.each(exercises)(
  "every mutant of $slug is killed, equivalent, or allowed by the contract",
  async (exercise) => {
    const { problems, killed } = await mutationScore(exercise, corpora);
    expect(problems).toEqual([]);
    expect(killed).toBeGreaterThan(0);
  },
  1_800_000,
);
