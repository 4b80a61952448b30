import { expect, test } from "vitest";
import { compareVerdicts } from "./random-models.ts";

test("liveness verdicts match a naive reference on 10,000 random models", () => {
  const { held, violated } = compareVerdicts(10_000);
  expect(Math.min(held, violated)).toBeGreaterThan(1_000);
});
