import { expect, test } from "vitest";
import { compareNetworks, compareVerdicts } from "./random-models.ts";

test("liveness verdicts match a naive reference on random models with random fairness", async () => {
  const { held, violated, "cut off": cutOff } = await compareVerdicts(2_600);
  expect(Math.min(held, violated)).toBeGreaterThan(65);
  expect(cutOff).toBeGreaterThan(2);
});

test("a liveness violation on an unordered network is also found on a message set", async () => {
  expect(await compareNetworks(200)).toBeGreaterThan(5);
});
