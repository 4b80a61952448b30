import { expect, it } from "vitest";
import { exercises } from "../all-exercises.ts";
import { mutationScore } from "./score.ts";

it.each(exercises)(
  "every mutant of $slug is killed, equivalent, or allowed by the contract",
  async (exercise) => {
    const { problems, killed } = await mutationScore(exercise, 20);
    expect(problems).toEqual([]);
    expect(killed).toBeGreaterThan(0);
  },
  1_800_000,
);
