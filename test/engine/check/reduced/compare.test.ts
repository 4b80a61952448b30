import { expect, test } from "vitest";
import { compareSeeds } from "./compare.ts";

test("the reduced search agrees with the reference on a sample of random protocols", () => {
  expect(compareSeeds(1, 40, 100)["equal states"]).toBeGreaterThan(15);
});
