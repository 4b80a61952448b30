import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  experiment,
  planSweep,
  runSweep,
  sweepStepwise,
  type Experiment,
  type SweepOptions,
} from "../../../src/experiments/sweeps/index.ts";
import { coin } from "./coin.ts";

describe("planSweep", () => {
  it("lists every grid point, with the last parameter varying fastest and seeds ascending", () => {
    const { runs } = planSweep(coin, { set: { thrower: ["left, hand"] }, seeds: 2, firstSeed: 7 });
    expect(runs.map(({ parameters: { chance, patience }, seed }) => [chance, patience, seed])).toEqual([
      [0.5, 3, 7],
      [0.5, 3, 8],
      [0.5, 100, 7],
      [0.5, 100, 8],
      [0.25, 3, 7],
      [0.25, 3, 8],
      [0.25, 100, 7],
      [0.25, 100, 8],
    ]);
  });

  it("partitions the runs into shards whose sizes differ by at most one", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 30 }), fc.integer({ min: 1, max: 10 }), (count, seeds) => {
        const shards = Array.from({ length: count }, (_, index) => {
          return planSweep(coin, { seeds, shard: { index, count } }).runs;
        });
        const sizes = shards.map(({ length }) => length);
        expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThanOrEqual(1);
        const key = (run: object): string => JSON.stringify(run);
        expect(shards.flat().map(key).toSorted()).toEqual(
          planSweep(coin, { seeds }).runs.map(key).toSorted(),
        );
      }),
      { numRuns: 30 },
    );
  });
});

describe("planSweep validation", () => {
  it.each<[SweepOptions, RegExp]>([
    [{ seeds: 0 }, /^A sweep needs at least 1 seed for each point; got 0\.$/],
    [{ firstSeed: -1 }, /^Seeds must be integers from 0/],
    [{ firstSeed: 2 ** 32 - 2, seeds: 3 }, /^Seeds must be integers from 0 to 4294967295/],
    [{ seeds: 1_000_000 }, /^This sweep has 8,000,000 runs/],
    [{ shard: { index: 4, count: 4 } }, /^There is no shard 4\/4: shards are numbered from 0/],
    [{ set: { head: [1] } }, /^coin has no parameter head; it has chance, patience, thrower, fair\.$/],
    [{ set: { patience: [] } }, /^The parameter patience needs at least one value/],
    [{ set: { patience: [Number.NaN] } }, /^The parameter patience cannot be NaN/],
    [{ set: { patience: [3, 3] } }, /^The parameter patience lists the value 3 twice/],
    [{ set: { chance: [2] } }, /^Invalid parameters for coin: chance is from 0 to 1; got 2\.$/],
  ])("rejects the options %j", (options, sentence) => {
    expect(() => planSweep<never, never>(coin as never, options as never)).toThrow(sentence);
  });

  it.each([
    [{ name: "Coin" }, /lowercase letters, digits and hyphens/],
    [{ measures: {} }, /^coin needs `measures`/],
    [{ parameters: { seed: [1] } }, /cannot have a parameter or measure called "seed"/],
    [{ parameters: { throws: [1] } }, /both a parameter and a measure called "throws"/],
    [{ parameters: { chance: [1, "2"] } }, /must be a list of numbers, of strings or of booleans/],
    [{ parameters: { chance: [] } }, /must be a list of numbers/],
    [{ seeds: 1.5 }, /an integer of at least 1; got 1\.5/],
    [{ run: null }, /needs a `run` function/],
  ])("rejects a definition with %j", (change, sentence) => {
    expect(() => planSweep({ ...coin, ...change } as never)).toThrow(sentence);
  });
});

describe("an in-process sweep", () => {
  const sweep = runSweep(coin, { set: { thrower: ["left, hand"] }, seeds: 40 });

  it("runSweep summarises each point and counts absent measurements", () => {
    expect(sweep.missing).toBe(0);
    expect(sweep.runs).toHaveLength(160);
    for (const { parameters, runs, failed, measures } of sweep.summary) {
      expect([runs, failed]).toEqual([40, 0]);
      expect(measures.throws.count + measures.throws.absent).toBe(40);
      expect(measures.luck.absent).toBe(0);
      if (parameters.patience === 100) expect(measures.throws.absent).toBe(0);
      else expect(measures.throws.absent).toBeGreaterThan(0);
    }
    const [patient, hasty] = [sweep.summary[1], sweep.summary[0]];
    expect(patient?.measures.throws.mean?.value).toBeGreaterThan(
      hasty?.measures.throws.mean?.value as number,
    );
  });

  it("sweepStepwise yields progress after each run", () => {
    const steps = [...sweepStepwise(coin, { seeds: 1 })];
    expect(steps).toEqual(Array.from({ length: 8 }, (_, nth) => ({ done: nth + 1, total: 8 })));
  });
});

describe("runSweep with a failing run", () => {
  const broken = (run: (seed: number) => unknown): Experiment =>
    experiment({
      name: "broken",
      question: "What goes wrong?",
      parameters: {},
      measures: { gap: { title: "gap", unit: "ms" } },
      seeds: 3,
      run: (_, seed) => run(seed) as { gap: number },
    });

  it("records the exception and summarises the other runs", () => {
    const { runs, summary } = runSweep(
      broken((seed) => {
        if (seed === 2) throw new RangeError("no quorum");
        return { gap: seed };
      }),
    );
    expect(runs[1]).toEqual({ parameters: {}, seed: 2, error: "RangeError: no quorum" });
    expect(summary[0]).toMatchObject({
      runs: 3,
      failed: 1,
      measures: { gap: { count: 2, mean: { value: 2 } } },
    });
  });

  it.each([
    [{ gap: Number.NaN }, "The run measured gap as NaN, which is neither a finite number nor null."],
    [{ gap: "3" }, 'The run measured gap as "3", which is neither a finite number nor null.'],
    [{ gop: 3 }, "The run measured gap as undefined, which is neither a finite number nor null."],
    [undefined, "The run measured gap as undefined, which is neither a finite number nor null."],
  ])("records an error for the invalid measurement %j", (measured, error) => {
    expect(runSweep(broken(() => measured)).runs[0]).toEqual({ parameters: {}, seed: 1, error });
  });
});
