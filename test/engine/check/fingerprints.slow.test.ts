import { expect, test } from "vitest";
import { Search } from "../../../src/engine/check/engine/search.ts";
import type { NumberedStep, Space } from "../../../src/engine/check/engine/space.ts";

/** Where a state keeps the second number. What lies between makes it larger. */
const last = 60;

/** Walks on a square grid, one step east or north at a time; the far corner breaks a property. */
const grid = (size: number): Space<"east" | "north"> => ({
  bytes: 0,
  begin: (sink) => sink.offer(new Int32Array(last + 1), last + 1, -1, -1),
  expand(vector, length, sink) {
    for (const [actionCode, slot] of [0, last].entries()) {
      const next = vector.slice(0, length);
      const reached = vector[slot]! + 1;
      if (reached >= size) continue;
      next[slot] = reached;
      sink.offer(next, length, actionCode, 0);
      const steps = vector[0]! + vector[last]!;
      if (steps === 2 * size - 3) sink.broken("stay", "it is in the corner");
    }
  },
  script: (steps: readonly NumberedStep[]) =>
    steps.map(({ actionCode }) => (actionCode === 0 ? "east" : "north")),
});

function search(memory: number) {
  const found = new Search(grid(250), { memory });
  while (found.advance(1_000));
  return found;
}

test("a search low on memory switches to fingerprints, and reports the omission probability", () => {
  const whole = search(2 ** 31);
  expect(whole.omissionProbability).toBe(0);
  const short = search(whole.bytes / 2);
  expect(short).toMatchObject({
    states: 250 ** 2,
    depth: whole.depth,
    generated: whole.generated,
    ended: "violation",
  });
  expect(short.omissionProbability).toBeGreaterThan(0);
  expect(short.omissionProbability).toBeLessThan(1e-9);
  expect(short.bytes).toBeLessThan(whole.bytes / 2);

  const script = short.scriptTo(short.violation!.arrival);
  expect(script.filter((step) => step === "east")).toHaveLength(249);
  expect(script.filter((step) => step === "north")).toHaveLength(249);
});

test("when the fingerprints fill the memory too, the search ends", () => {
  const { ended, states } = search(700_000);
  expect(ended).toBe("memory limit");
  expect(states).toBeLessThan(250 ** 2);
});
