import { expect, test } from "vitest";
import { compareNetworks, compareVerdicts } from "./random-models.ts";

test("liveness verdicts match a naive reference on 10,000 random models", async () => {
  const { held, violated } = await compareVerdicts(10_000);
  expect(Math.min(held, violated)).toBeGreaterThan(330);
});

test("a liveness violation on an unordered network is also found on a message set, in 1,000 random models", async () => {
  expect(await compareNetworks(1_000)).toBeGreaterThan(33);
});
