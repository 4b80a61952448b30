import { describe, expect, it } from "vitest";
import {
  compareDesigns,
  compareSweeps,
  experiment,
  mergeShards,
  seedsNeeded,
  runSweep,
  type Estimate,
} from "../../../src/experiments/sweeps/index.ts";
import {
  estimateDifference,
  estimateRatio,
  estimateShareDifference,
  type Pair,
} from "../../../src/experiments/sweeps/compare.ts";
import { createRandom, type Random } from "../../../src/protocols/core/index.ts";
import { mean, sum } from "../../course/scenarios/support.ts";

/** The slow design takes a millisecond more than the quick one, whatever the seed does to both. */
import { estimateShare } from "../../../src/experiments/statistics/summary.ts";

const designs = experiment({
  name: "designs",
  question: "Which design is quicker?",
  parameters: { design: ["quick", "slow", "quick, or not"], load: [1, 2] },
  measures: {
    time: { title: "time", unit: "ms" },
    isDone: { title: "done", unit: "% of runs", isYesOrNo: true },
  },
  seeds: 30,
  run({ design, load }, seed) {
    const random = createRandom(seed);
    const time = load * (100 + 10 * random.unit()) + (design === "slow" ? 1 : 0);
    return { time, isDone: random.unit() < 0.5 ? 100 : 0 };
  },
});

const sweep = runSweep(designs);

describe("paired comparison", () => {
  it("compareDesigns detects a difference even where the designs' own intervals overlap", () => {
    const [light] = compareDesigns(sweep, "design", ["quick", "slow"]);
    const { pairs, first, second, difference, ratio } = light!.measures.time;
    expect(light!.parameters).toEqual({ load: 1 });
    expect(pairs).toBe(30);
    expect(second!.low).toBeLessThan(first!.high!);
    for (const one of [difference!.value, difference!.low, difference!.high]) expect(one).toBeCloseTo(1, 6);
    expect(ratio!.low).toBeGreaterThan(1);
    expect(light!.measures.isDone.ratio).toBeNull();
  });

  it("compareDesigns rejects a value that the sweep lacks", () => {
    expect(() => compareDesigns(sweep, "design", ["quick", "none"])).toThrow("no runs with design = none");
  });

  it("compareSweeps pairs the runs that two sweeps share, and rejects unrelated sweeps", () => {
    const earlier = runSweep(designs, { set: { load: [2] }, seeds: 10 });
    const [comparison, ...others] = compareSweeps(earlier, sweep).filter(
      ({ parameters }) => parameters.design === "slow",
    );
    expect(others).toEqual([]);
    expect(comparison!.measures.time).toMatchObject({ pairs: 10, difference: { value: 0, low: 0, high: 0 } });
    const none = runSweep(designs, { firstSeed: 100, seeds: 2 });
    expect(() => compareSweeps(none, sweep)).toThrow("no run in common");
    expect(() => compareSweeps({ ...earlier, experiment: "other" }, sweep)).toThrow(
      "from the experiment other",
    );
  });
});

const paired = (firsts: readonly number[], seconds: readonly number[]) =>
  firsts.map((first, nth): Pair => [first, seconds[nth]!]);

describe("confidence intervals for paired runs", () => {
  it("estimateRatio returns Fieller's interval", () => {
    const pairs = paired([10, 12, 9, 11, 13], [21, 22, 19, 24, 25]);
    const { value, low, high } = estimateRatio(pairs) as Estimate;
    expect(value).toBeCloseTo(111 / 55, 12);
    for (const end of [low!, high!]) {
      const rest = pairs.map(([first, second]) => second - end * first);
      const variance = sum(rest.map((one) => (one - mean(rest)) ** 2)) / 4;
      // Student's t with 4 degrees of freedom, from a table.
      expect(Math.abs(mean(rest)) / Math.sqrt(variance / 5)).toBeCloseTo(2.7764, 3);
    }
  });

  it("estimateRatio returns no bounds if the first mean may be zero", () => {
    expect(estimateRatio(paired([-1, 1, 2], [3, 4, 5]))).toMatchObject({ low: null, high: null });
    expect(estimateRatio(paired([0, 0], [3, 4]))).toBeNull();
  });

  it("estimateShareDifference has a non-zero width even if all pairs agree", () => {
    const same = Array.from({ length: 20 }, (): Pair => [100, 100]);
    const { value, low, high } = estimateShareDifference(same) as Estimate;
    // 1.96 · √1 / 22
    expect([value, low, high].map((one) => one!.toFixed(2))).toEqual(["0.00", "-8.91", "8.91"]);
  });

  it("cover the true value in about 95 of 100 experiments", () => {
    const random = createRandom(7);
    const draw = (): Pair => {
      const shared = 50 * random.unit();
      return [100 + shared + 9 * random.unit(), 150 + shared + 30 * random.unit()];
    };
    const drawShares = (): Pair => {
      const luck = random.unit();
      // Both say yes in 30 % of runs, only the first in 20 %, only the second in 10 %.
      return [luck < 0.5 ? 100 : 0, luck < 0.3 || luck > 0.9 ? 100 : 0];
    };
    const covered = (
      of: (pairs: readonly Pair[]) => Estimate | null,
      one: () => Pair,
      truth: number,
    ): number =>
      Array.from({ length: 600 }, () => of(Array.from({ length: 40 }, one))!).filter(
        ({ low, high }) => low! <= truth && truth <= high!,
      ).length / 6;
    expect(covered(estimateDifference, draw, 60.5)).toBeGreaterThan(93);
    expect(covered(estimateRatio, draw, 190 / 129.5)).toBeGreaterThan(93);
    expect(covered(estimateShareDifference, drawShares, -10)).toBeGreaterThan(93);
  });
});

describe("seedsNeeded", () => {
  const dice = (random: Random) =>
    experiment({
      name: "dice",
      question: "What does a die show?",
      parameters: {},
      measures: { eyes: { title: "eyes", unit: "" } },
      seeds: 30,
      run: () => ({ eyes: random.integer(1, 6) }),
    });
  const precision = { measure: "eyes", margin: 10, isRelative: true };

  it("asks for enough runs to reach the precision, without losing coverage", () => {
    const random = createRandom(3);
    const counts: number[] = [];
    const hits = Array.from({ length: 300 }, () => {
      let count = 30;
      let rolled = runSweep(dice(random));
      for (
        let needed = seedsNeeded(rolled, precision);
        needed > count;
        needed = seedsNeeded(rolled, precision)
      ) {
        const more = runSweep(dice(random), { firstSeed: count + 1, seeds: needed - count });
        rolled = mergeShards([rolled, more].map((sweep) => ({ name: "dice", sweep }))) as typeof rolled;
        count = needed;
      }
      counts.push(count);
      const { low, high } = rolled.summary[0]!.measures.eyes.mean!;
      expect(high! - low!).toBeLessThanOrEqual(0.2 * rolled.summary[0]!.measures.eyes.mean!.value);
      return low! <= 3.5 && 3.5 <= high!;
    });
    expect(hits.filter(Boolean).length / 3).toBeGreaterThan(92);
    // 1.96² · 2.917 / 0.35² = 91
    expect(mean(counts)).toBeGreaterThan(80);
    expect(Math.max(...counts)).toBeLessThan(200);
  });

  it("returns Infinity for a relative precision if the mean is zero", () => {
    const zero = {
      ...dice(createRandom(1)),
      run: (_: object, seed: number) => ({ eyes: seed % 2 === 0 ? 1 : -1 }),
    };
    expect(seedsNeeded(runSweep(zero), precision)).toBe(Infinity);
  });
});

it("estimateShare ends at exactly 0 or 100 if all runs agree", () => {
  const [none, all] = [0, 100].map((share) => estimateShare(Array.from({ length: 1000 }, () => share))!);
  expect([none!.low, all!.high]).toEqual([0, 100]);
});
