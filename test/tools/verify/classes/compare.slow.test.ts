import { expect, test } from "vitest";
import { product, tally } from "./compare.ts";

const seeds = Array.from({ length: 40 }, (_, index) => index + 1);

test("verify and play agree with plain JavaScript on generated classes, or refuse one that is not plain", async () => {
  const { counts, failures } = await tally(seeds);
  expect(failures.join("\n\n")).toBe("");
  expect(counts["right Held"]).toBeGreaterThanOrEqual(6);
  expect(counts["right Violated"]).toBeGreaterThanOrEqual(15);
  expect(counts.refused).toBeGreaterThanOrEqual(4);
  expect(counts["right play"]).toBeGreaterThanOrEqual(25);
});

test("a step that only reorders a collection is not mistaken for work after a handler has returned", async () => {
  expect((await tally([58, 84, 327, 472])).failures).toEqual([]);
});

test("the comparison notices a base class that changes every decision", async () => {
  abstract class Faulty extends product.Process<object> {
    override decide(decision: unknown) {
      super.decide([decision ?? null]);
    }
  }
  const { counts, failures } = await tally(seeds.slice(0, 15), { ...product, Process: Faulty });
  expect(Object.keys(counts)).toEqual(expect.arrayContaining(["wrong Held", "wrong Violated", "wrong play"]));
  expect(failures[0]).toMatch(/^Seed (\d+): wrong .*\nclass Node extends .*run\.ts \1$/s);
});
