import { expect, test } from "vitest";
import { compareVerdicts } from "./random-models.ts";

test("the same on many more random models", () => {
  const { held, violated } = compareVerdicts(10_000);
  expect(Math.min(held, violated)).toBeGreaterThan(1_000);
});
