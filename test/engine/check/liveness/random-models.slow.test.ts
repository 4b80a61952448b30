import { expect, test } from "vitest";
import { compareNetworks, compareVerdicts } from "./random-models.ts";

test("verdicts on random models with random fairness are those of a naive reference", () => {
  const { held, violated, "cut off": cutOff } = compareVerdicts(2_600);
  expect(Math.min(held, violated)).toBeGreaterThan(200);
  expect(cutOff).toBeGreaterThan(10);
});

test("what is violated on an unordered network is violated on a message set", () => {
  expect(compareNetworks(1_000)).toBeGreaterThan(100);
});
