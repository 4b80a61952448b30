import type { Grid, Measure, Measures, Point } from "../sweeps/experiment.ts";
import { pointsOf, type RunResult } from "../sweeps/plan.ts";
import * as jStat from "jstat";

/** The summary of the runs at one point of the grid. */
export interface PointSummary<P extends Point = Point, M extends Measures = Measures> {
  readonly parameters: P;
  /** The number of runs at this point; `failed` counts those that ended in an error. */
  readonly runs: number;
  readonly failed: number;
  readonly measures: { readonly [K in keyof M]: MeasureSummary };
}

/** All numbers are in the measure's unit. */
export interface MeasureSummary {
  /** The number of runs that produced a value. The statistics cover only these. */
  readonly count: number;
  /** The number of runs that measured null. */
  readonly absent: number;
  readonly mean: Estimate | null;
  /** The quantiles are null for a yes/no measure. */
  readonly median: Estimate | null;
  readonly p95: Estimate | null;
  readonly p99: Estimate | null;
  readonly least: number | null;
  readonly most: number | null;
  /** The standard deviation of the sample. */
  readonly deviation: number | null;
}

/** Computes the summary statistics of each grid point that has runs. */
export function summarise<P extends Point, M extends Measures>(
  { parameters, measures }: { readonly parameters: Grid<P>; readonly measures: M },
  runs: readonly RunResult<P, M>[],
): readonly PointSummary<P, M>[] {
  const groups = Map.groupBy(runs, ({ parameters }) => JSON.stringify(Object.values(parameters)));
  return pointsOf(parameters).flatMap((point) => {
    const here = groups.get(JSON.stringify(Object.values(point)));
    return here === undefined ? [] : [summarisePoint(point, measures, here)];
  });
}

function summarisePoint<P extends Point, M extends Measures>(
  parameters: P,
  measures: M,
  runs: readonly RunResult<P, M>[],
): PointSummary<P, M> {
  const measured = runs.flatMap((run) => ("error" in run ? [] : [run.measures]));
  const summaries = Object.keys(measures).map((name) => {
    const values = measured.map((measures) => measures[name] as number | null);
    return [name, summariseMeasure(values, measures[name]!)] as const;
  });
  return {
    parameters,
    runs: runs.length,
    failed: runs.length - measured.length,
    measures: Object.fromEntries(summaries) as PointSummary<P, M>["measures"],
  };
}

function summariseMeasure(values: readonly (number | null)[], { isYesOrNo }: Measure): MeasureSummary {
  const sorted = values.filter((value) => value !== null).sort((left, right) => left - right);
  const quantile = (probability: number): Estimate | null =>
    isYesOrNo === true ? null : estimateQuantile(sorted, probability);
  return {
    count: sorted.length,
    absent: values.length - sorted.length,
    mean: isYesOrNo === true ? estimateShare(sorted) : estimateMean(sorted),
    median: quantile(0.5),
    p95: quantile(0.95),
    p99: quantile(0.99),
    least: sorted[0] ?? null,
    most: sorted.at(-1) ?? null,
    deviation: sorted.length < 2 ? null : jStat.stdev(sorted, true),
  };
}

/** An estimated value with the bounds of its confidence interval. */
export interface Estimate {
  readonly value: number;
  /** The ends of the 95 % confidence interval; null if there are too few runs for it. */
  readonly low: number | null;
  readonly high: number | null;
}

const confidence = 0.95;
const tail = (1 - confidence) / 2;

/**
 * Estimates the mean, or returns null for an empty sample. The confidence interval is Student's t interval corrected
 * for skewness, so a few long runs extend it further upwards than downwards (Hall, *On the Removal of Skewness by
 * Transformation*, 1992).
 *
 * No interval can account for outliers so rare that the sample contains none. Prefer the median in that case.
 *
 * @param alpha - The significance level: the probability that the interval misses the true mean.
 */
export function estimateMean(numbers: readonly number[], alpha = 1 - confidence): Estimate | null {
  const count = numbers.length;
  if (count === 0) return null;
  const value = jStat.mean(numbers);
  if (count === 1) return { value, low: null, high: null };
  const error = jStat.stdev(numbers, true) / Math.sqrt(count);
  const criticalValue = jStat.studentt.inv(1 - alpha / 2, count - 1);
  const correct = skewnessCorrection(numbers, value);
  return {
    value,
    low: value - error * correct(criticalValue),
    high: value - error * correct(-criticalValue),
  };
}

/**
 * Returns a function that converts a quantile of Student's t distribution into the corresponding quantile of the studentised
 * mean, allowing for the skewness of this sample.
 */
function skewnessCorrection(numbers: readonly number[], mean: number): (quantile: number) => number {
  const count = numbers.length;
  const differences = numbers.map((x) => x - mean);
  const variance = differences.reduce((sum, x) => sum + x * x, 0) / count;
  const skewness =
    differences.reduce((sum, x) => sum + x * x * x, 0) / count / (variance * Math.sqrt(variance));
  const root = Math.sqrt(count);
  // Without skewness there is nothing to correct, and the formula divides by zero.
  if (!(Math.abs(skewness) > 1e-6)) return (quantile) => quantile;
  return (quantile) =>
    ((cubeRoot(1 + skewness * (quantile / root - skewness / (6 * count))) - 1) * (3 * root)) / skewness;
}

/** Computes a cube root by Newton's method, because the rounding of `Math.cbrt` differs between JavaScript engines. */
function cubeRoot(x: number): number {
  if (x < 0) return -cubeRoot(-x);
  if (x === 0) return 0;
  // Starting above the root, the iterates decrease until rounding stops them.
  for (let root = Math.max(x, 1); ;) {
    const next = (2 * root + x / (root * root)) / 3;
    if (next >= root) return root;
    root = next;
  }
}

/**
 * The percentage of runs that measured yes (100), with Wilson's score interval: it stays between 0 and 100,
 * and has a width even if all runs agree. (Brown, Cai and DasGupta, *Interval Estimation for a Binomial
 * Proportion*, 2001.)
 */
export function estimateShare(numbers: readonly number[]): Estimate | null {
  const count = numbers.length;
  if (count === 0) return null;
  const value = jStat.mean(numbers);
  const share = value / 100;
  const z = jStat.normal.inv(1 - tail, 0, 1);
  const centre = share + z ** 2 / (2 * count);
  const margin = z * Math.sqrt((share * (1 - share)) / count + z ** 2 / (4 * count ** 2));
  const end = (sum: number): number => Math.min(100, Math.max(0, (100 * sum) / (1 + z ** 2 / count)));
  // If all runs agree, rounding would leave that end a hair's breadth from 0 or 100.
  return {
    value,
    low: value === 0 ? 0 : end(centre - margin),
    high: value === 100 ? 100 : end(centre + margin),
  };
}

/**
 * Estimates a quantile. The confidence interval comes from order statistics, so it assumes nothing about the distribution, which
 * often has a long tail (David and Nagaraja, *Order Statistics*, 3rd ed., section 7.1).
 * The number of runs below the true quantile is binomially distributed. The interval's ends are the two measurements chosen so
 * that the true quantile lies beyond each with a probability of at most 2.5 %.
 * @param sorted - The measurements, in ascending order.
 */
export function estimateQuantile(sorted: readonly number[], probability: number): Estimate | null {
  const count = sorted.length;
  if (count === 0) return null;
  const atMost = (below: number): number => jStat.binomial.cdf(below, count, probability);
  let lower = 0;
  while (lower < count && atMost(lower) <= tail) lower++;
  let upper = lower;
  while (upper < count && atMost(upper) < 1 - tail) upper++;
  return {
    // jStat returns NaN for one run.
    value: count === 1 ? sorted[0]! : (jStat.quantiles(sorted, [probability], 1, 1)[0] as number),
    low: sorted[lower - 1] ?? null,
    high: sorted[upper] ?? null,
  };
}
