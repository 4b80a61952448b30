import { describe, expect, it } from "vitest";
import { createRandom } from "../../src/protocols/core/index.ts";
import { fastOrClassic } from "../../src/experiments/sweeps/index.ts";
import {
  estimateMean,
  estimateQuantile,
  estimateShare,
  type Estimate,
} from "../../src/experiments/statistics/summary.ts";
import { mean } from "../course/scenarios/support.ts";

const upTo = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index + 1);
const zeros = (runs: number): readonly number[] => Array.from({ length: runs }, () => 0);

describe("estimateMean", () => {
  it("returns Student’s interval: 3 ± 2.7764 · √2.5 / √5 for the values 1 to 5", () => {
    const { value, low, high } = estimateMean([1, 2, 3, 4, 5]) as Estimate;
    expect(value).toBe(3);
    expect(low).toBeCloseTo(3 - 1.96324, 4);
    expect(high).toBeCloseTo(3 + 1.96324, 4);
  });

  it("returns no bounds for one sample, and null for none", () => {
    expect(estimateMean([7])).toEqual({ value: 7, low: null, high: null });
    expect(estimateMean([])).toBeNull();
  });
});

describe("estimateShare", () => {
  it("returns Wilson’s interval: 1.10 to 13.46 % for 2 in 50", () => {
    const { value, low, high } = estimateShare([...zeros(48), 100, 100]) as Estimate;
    expect(value).toBe(4);
    expect(low).toBeCloseTo(1.1042, 3);
    expect(high).toBeCloseTo(13.4601, 3);
  });

  it("has a non-zero width even if all runs agree: 0 to 16 % for 0 in 20", () => {
    const none = zeros(20);
    expect(estimateShare(none)).toMatchObject({ value: 0, low: 0 });
    expect(estimateShare(none)!.high).toBeCloseTo(16.113, 2);
    expect(estimateShare([])).toBeNull();
  });
});

describe("estimateQuantile", () => {
  it("interpolates as R and NumPy do", () => {
    expect(estimateQuantile([1, 2, 3, 10], 0.5)?.value).toBe(2.5);
    expect(estimateQuantile(upTo(20), 0.95)?.value).toBeCloseTo(19.05, 12);
  });

  it("returns no bounds for one sample, and null for none", () => {
    expect(estimateQuantile([7], 0.95)).toEqual({ value: 7, low: null, high: null });
    expect(estimateQuantile([], 0.95)).toBeNull();
  });

  it("bounds the median of 20 samples by the 6th and the 15th, as the sign test does", () => {
    expect(estimateQuantile(upTo(20), 0.5)).toEqual({ value: 10.5, low: 6, high: 15 });
  });

  it("has no upper bound for the 95th percentile with fewer than 72 samples", () => {
    expect(estimateQuantile(upTo(71), 0.95)?.high).toBeNull();
    expect(estimateQuantile(upTo(72), 0.95)?.high).toBe(72);
  });
});

describe("95 % confidence intervals", () => {
  const random = createRandom(1);

  /** In how many of 500 experiments, in percent, the interval holds the true value. */
  const covered = (
    runs: number,
    draw: () => number,
    truth: number,
    estimate: (sorted: readonly number[]) => Estimate | null = (sorted) => estimateMean(sorted),
  ): number => {
    const hits = Array.from({ length: 500 }, () => {
      const sorted = Array.from({ length: runs }, draw).sort((a, b) => a - b);
      const { low, high } = estimate(sorted) as Estimate;
      return low! <= truth && truth <= high!;
    });
    return hits.filter((isHit) => isHit).length / 5;
  };

  it("cover the true value in about 95 of 100 experiments, or more", () => {
    const unit = (): number => random.unit();
    expect(covered(100, unit, 0.5)).toBeGreaterThan(93);
    expect(covered(100, unit, 0.5)).toBeLessThan(97);
    expect(covered(100, unit, 0.5, (sorted) => estimateQuantile(sorted, 0.5))).toBeGreaterThan(94);
    expect(covered(100, unit, 0.95, (sorted) => estimateQuantile(sorted, 0.95))).toBeGreaterThan(94);
  });

  it("cover the mean of a skewed (exponential) distribution", () => {
    expect(covered(20, () => -Math.log(1 - random.unit()), 1)).toBeGreaterThan(93);
  });

  // Uncoordinated recovery waits for a timeout of up to 400 ms in one of 300 runs, and in more if proposals come closer.
  const timesOf = (gap: number): readonly number[] => {
    const point = {
      gap,
      protocol: "fast, uncoordinated recovery",
      proposers: 3,
      acceptors: 5,
      jitter: 2,
    } as const;
    return Array.from({ length: 1_500 }, (_, nth) => fastOrClassic.run(point, nth + 1).time!);
  };

  it("cover the mean of simulated runs with rare, long outliers", () => {
    const times = timesOf(0.25);

    expect(covered(200, () => random.pick(times), mean(times))).toBeGreaterThan(93);
  });

  it("cover the median of heavy-tailed run times", () => {
    const times = timesOf(1).toSorted((a, b) => a - b);
    const median = estimateQuantile(times, 0.5)!.value;
    const ofMedian = (sorted: readonly number[]): Estimate | null => estimateQuantile(sorted, 0.5);
    expect(covered(200, () => random.pick(times), median, ofMedian)).toBeGreaterThan(93);
  });
});
