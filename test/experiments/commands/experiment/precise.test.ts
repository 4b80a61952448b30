import { expect, it } from "vitest";
import {
  formatJson,
  planSweep,
  runSweep,
  type Experiment,
  type Sweep,
} from "../../../../src/experiments/sweeps/index.ts";
import {
  resolvePrecision,
  runUntilPrecise,
} from "../../../../src/experiments/commands/experiment/precise.ts";
import type { SweepTask } from "../../../../src/experiments/commands/experiment/sweep.ts";
import { coin } from "../../sweeps/coin.ts";

const set = { chance: [0.5], patience: [100], thrower: ["left, hand"] } as const;
const tosses = coin as object as Experiment;

/** Runs the plan in this thread, and counts the runs that were not done earlier. */
async function run({ plan: { experiment, parameters, seeds }, earlier = [] }: SweepTask) {
  const sweep: Sweep = runSweep(experiment, { set: parameters, seeds: seeds.count, firstSeed: seeds.first });
  const total = sweep.runs.length;
  return { sweep, total, known: 0, computed: total - earlier.length, wasInterrupted: false };
}

const precise = async (margin: number) =>
  runUntilPrecise(
    { plan: planSweep(tosses, { set }), file: "", jobs: 1, cacheFolder: null },
    resolvePrecision(tosses, { margin, isRelative: true }),
    run,
    () => undefined,
  );

it("runUntilPrecise adds seeds until the mean is precise, and matches a plain sweep", async () => {
  const { sweep, computed, note } = await precise(10);
  const { value, low, high } = sweep.summary[0]!.measures["throws"]!.mean!;
  expect(high! - low!).toBeLessThanOrEqual(0.2 * value);
  expect(sweep.seeds.count).toBeGreaterThan(100);
  expect(computed).toBe(sweep.seeds.count);
  expect(formatJson(sweep)).toBe(formatJson(runSweep(tosses, { set, seeds: sweep.seeds.count })));
  expect(note).toBe(`Precise enough: “throws” to ± 10 %, with ${sweep.seeds.count} seeds at each point.`);
});

it("runUntilPrecise stops at 10,000 seeds and estimates how many are needed", async () => {
  const { sweep, note } = await precise(0.1);
  expect(sweep.seeds.count).toBe(10_000);
  expect(note).toMatch(
    /^Not precise enough: .* after 10,000 seeds at each point; it would take about [\d,]{7,}\.$/,
  );
});

it("resolvePrecision rejects an unknown measure", () => {
  expect(() =>
    resolvePrecision(tosses, { measure: "time", margin: 1, isRelative: true }),
  ).toThrowErrorMatchingInlineSnapshot(`[SweepError: coin does not measure time; it measures throws, luck.]`);
});
