import { SweepError, type Measures, type Point, type Value } from "./experiment.ts";
import type { RunResult } from "./plan.ts";
import { estimateMean, estimateShare, type Estimate } from "../statistics/summary.ts";
import type { Sweep } from "./sweep.ts";
import * as jStat from "jstat";

/** The measurements of two designs with the same seed. */
export type Pair = readonly [first: number, second: number];

const confidence = 0.95;

/**
 * The mean of the paired differences, second − first, with the interval of {@link estimateMean}. Pairing cancels the
 * effect that the seed has on both designs, so if they are positively correlated the interval is narrower than that of
 * two independent samples.
 */
export const estimateDifference = (pairs: readonly Pair[]): Estimate | null =>
  estimateMean(pairs.map(([first, second]) => second - first));

/**
 * The difference between two paired proportions, in percentage points, where each run measures 100 (yes) or 0 (no). The
 * Wald interval is computed after adding half an observation to each cell of the 2×2 table, so it has non-zero width
 * even if all pairs agree (Agresti and Min, *Simple Improved Confidence Intervals for Comparing Matched Proportions*,
 * 2005). If one design is never worse, its coverage with a few dozen runs is only about 90%.
 */
export function estimateShareDifference(pairs: readonly Pair[]): Estimate | null {
  if (pairs.length === 0) return null;
  const lost = pairs.filter(([first, second]) => first > second).length;
  const won = pairs.filter(([first, second]) => first < second).length;
  const count = pairs.length + 2;
  const centre = (won - lost) / count;
  const error = Math.sqrt((won + lost + 1 - (won - lost) ** 2 / count) / count ** 2);
  const margin = jStat.normal.inv((1 + confidence) / 2, 0, 1) * error;
  const inPoints = (share: number): number => 100 * Math.min(1, Math.max(-1, share));
  return {
    value: (100 * (won - lost)) / pairs.length,
    low: inPoints(centre - margin),
    high: inPoints(centre + margin),
  };
}

/**
 * The ratio of the second mean to the first, with Fieller's interval for paired samples (Fieller, *Some Problems in
 * Interval Estimation*, 1954). The interval is exact for normally distributed measurements and a good approximation
 * given a few dozen runs. It is unbounded if the first mean is not significantly different from zero.
 *
 * Returns null if there are no pairs or the first mean is zero.
 */
export function estimateRatio(pairs: readonly Pair[]): Estimate | null {
  const [first, second] = [pairs.map(([one]) => one), pairs.map(([, other]) => other)];
  const count = pairs.length;
  if (count === 0) return null;
  const [firstMean, secondMean] = [jStat.mean(first), jStat.mean(second)];
  if (firstMean === 0) return null;
  const value = secondMean / firstMean;
  if (count === 1) return { value, low: null, high: null };
  const covariance = (one: readonly number[], other: readonly number[]): number => {
    const [left, right] = [jStat.mean(one), jStat.mean(other)];
    const sum = one.reduce((total, each, index) => total + (each - left) * (other[index]! - right), 0);
    return sum / (count - 1);
  };
  const t = jStat.studentt.inv((1 + confidence) / 2, count - 1);
  const reduced = (product: number, shared: number): number => product - (t ** 2 * shared) / count;
  // The interval consists of the ratios r for which a t-test cannot distinguish mean(second − r·first) from zero. These are the
  // solutions of a·r² − 2·b·r + c ≤ 0.
  const a = reduced(firstMean ** 2, covariance(first, first));
  const b = reduced(firstMean * secondMean, covariance(first, second));
  const c = reduced(secondMean ** 2, covariance(second, second));
  if (a <= 0) return { value, low: null, high: null };
  const width = Math.sqrt(Math.max(0, b ** 2 - a * c));
  return { value, low: (b - width) / a, high: (b + width) / a };
}

/** A paired comparison of two designs at one grid point, in which runs with the same seed form a pair. */
export interface Comparison<P extends Point = Point, M extends Measures = Measures> {
  /** The parameters that both have in common. */
  readonly parameters: Partial<P>;
  readonly measures: { readonly [K in keyof M]: MeasureComparison };
}

/** How two designs differ in one measure, estimated from pairs of runs with the same seed. */
export interface MeasureComparison {
  /** The number of seeds for which both designs produced a value. */
  readonly pairs: number;
  /** The means over these pairs. */
  readonly first: Estimate | null;
  readonly second: Estimate | null;
  /** second − first, in the unit of the measure, or in percentage points for a yes/no measure. */
  readonly difference: Estimate | null;
  /** second / first; null for a yes/no measure. */
  readonly ratio: Estimate | null;
}

/**
 * Compares two values of one parameter by pairing the runs that agree on the seed and on all other parameters.
 *
 * @throws SweepError if the sweep has no such parameter or value.
 */
export function compareDesigns<P extends Point, M extends Measures>(
  { parameters, measures, runs }: Pick<Sweep<P, M>, "parameters" | "measures" | "runs">,
  by: keyof P & string,
  [first, second]: readonly [Value, Value],
): readonly Comparison<P, M>[] {
  const values: readonly Value[] = Object.hasOwn(parameters, by) ? parameters[by] : [];
  const unknownValue = [first, second].find((value) => !values.includes(value));
  if (unknownValue !== undefined)
    throw new SweepError(
      `The sweep has no runs with ${by} = ${unknownValue}; it has ${values.join(", ") || "none"}.`,
    );
  const of = (design: Value): readonly RunResult<P, M>[] =>
    runs
      .filter((run) => run.parameters[by] === design)
      .map((run) => ({ ...run, parameters: without(run.parameters, by) }));
  return compareRuns(measures, of(first), of(second));
}

/**
 * Compares a sweep with an earlier one by pairing their runs, for example to measure the effect of a code change.
 *
 * @throws SweepError if they have no run in common.
 */
export function compareSweeps<P extends Point, M extends Measures>(
  earlier: Pick<Sweep<P, M>, "experiment" | "runs">,
  { experiment, measures, runs }: Pick<Sweep<P, M>, "experiment" | "measures" | "runs">,
): readonly Comparison<P, M>[] {
  if (earlier.experiment !== experiment)
    throw new SweepError(
      `The earlier results are from the experiment ${earlier.experiment}, not ${experiment}.`,
    );
  const comparisons = compareRuns(measures, earlier.runs, runs);
  if (comparisons.length > 0) return comparisons;
  throw new SweepError("The two sweeps have no run in common, because their parameters or seeds differ.");
}

function without<P extends Point>(parameters: P, name: string): P {
  return Object.fromEntries(Object.entries(parameters).filter(([other]) => other !== name)) as P;
}

const pointKey = ({ parameters }: RunResult): string =>
  JSON.stringify(Object.entries(parameters).sort(([a], [b]) => (a < b ? -1 : 1)));

function compareRuns<P extends Point, M extends Measures>(
  measures: M,
  first: readonly RunResult<P, M>[],
  second: readonly RunResult<P, M>[],
): readonly Comparison<P, M>[] {
  const others = Map.groupBy(second, pointKey);
  return [...Map.groupBy(first, pointKey)].flatMap(([key, runs]) => {
    const bySeed = new Map(others.get(key)?.map((run) => [run.seed, run]));
    const both = runs.flatMap((run) => {
      const other = bySeed.get(run.seed);
      return other === undefined ? [] : [[run, other] as const];
    });
    if (both.length === 0) return [];
    const comparisons = Object.entries(measures).map(([name, { isYesOrNo }]) => {
      const pairs = both.flatMap(([one, other]): readonly Pair[] => {
        const [left, right] = [one, other].map((run) =>
          "error" in run ? null : (run.measures[name] ?? null),
        );
        return left === null || left === undefined || right === null || right === undefined
          ? []
          : [[left, right]];
      });
      return [name, compareMeasure(pairs, isYesOrNo === true)] as const;
    });
    return [
      {
        parameters: runs[0]!.parameters,
        measures: Object.fromEntries(comparisons) as Comparison<P, M>["measures"],
      },
    ];
  });
}

function compareMeasure(pairs: readonly Pair[], isYesOrNo: boolean): MeasureComparison {
  const mean = isYesOrNo ? estimateShare : estimateMean;
  return {
    pairs: pairs.length,
    first: mean(pairs.map(([first]) => first)),
    second: mean(pairs.map(([, second]) => second)),
    difference: isYesOrNo ? estimateShareDifference(pairs) : estimateDifference(pairs),
    ratio: isYesOrNo ? null : estimateRatio(pairs),
  };
}

/** The target half-width of a confidence interval. */
export interface Precision {
  /** A percentage of the mean if `isRelative`, otherwise in the unit of the measure. */
  readonly margin: number;
  readonly isRelative: boolean;
  /** The measure to which the target applies. */
  readonly measure: string;
}

/**
 * Estimates how many seeds each point needs for the mean of a measure to reach the target precision. For comparisons
 * the target applies to the difference, and a relative one refers to the first mean. Returns Infinity if the target is
 * unattainable, as a relative margin around a mean of zero is.
 *
 * The stopping rule depends only on the width of the intervals, so adding runs until it is met preserves their coverage
 * asymptotically (Chow and Robbins, *On the Asymptotic Theory of Fixed-Width Sequential Confidence Intervals for the
 * Mean*, 1965). Stopping as soon as a difference is significant would instead produce false positives.
 */
export function seedsNeeded(
  sweep: Pick<Sweep, "summary" | "seeds" | "measures">,
  precision: Precision,
  comparisons?: readonly Comparison[],
): number {
  const { measure, margin, isRelative } = precision;
  // A proportion is already a percentage, so its margin is absolute.
  const isShare = sweep.measures[measure]!.isYesOrNo === true;
  const known: readonly (readonly [estimate: Estimate | null, size: number])[] =
    comparisons === undefined
      ? sweep.summary.map(({ measures }) => {
          const { mean } = measures[measure]!;
          return [mean, mean?.value ?? 0];
        })
      : comparisons.map(({ measures }) => [
          measures[measure]!.difference,
          measures[measure]!.first?.value ?? 0,
        ]);
  const { count } = sweep.seeds;
  const needed = known.map(([estimate, size]) => {
    // No run produced a value, so there is no interval to narrow.
    if (estimate === null) return 0;
    if (estimate.low === null || estimate.high === null) return 10 * count;
    const half = (estimate.high - estimate.low) / 2;
    const wanted = isRelative && !isShare ? (margin / 100) * Math.abs(size) : margin;
    // Intervals become narrower with the square root of the number of runs.
    return half <= wanted ? 0 : Math.ceil(count * (half / wanted) ** 2);
  });
  return Math.max(count, ...needed);
}
