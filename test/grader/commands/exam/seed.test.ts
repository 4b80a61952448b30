import { expect, test } from "vitest";
import { isGuessable } from "../../../../src/grader/commands/exam/seed.ts";

test.each([
  "1",
  "midterm",
  "20270312",
  "CS-425-Distributed-Systems-Midterm-2027",
  "a".repeat(24),
  "x7".repeat(20),
])("the seed %s is guessable", (seed) => {
  expect(isGuessable(seed)).toBe(true);
});

test.each(["3f9c01be77a45d20c8e6b194", "403918275566120938475abc", "q8Zr2LkP0vXw7TnB4sYd1g=="])(
  "the seed %s is not guessable",
  (seed) => {
    expect(isGuessable(seed)).toBe(false);
  },
);
