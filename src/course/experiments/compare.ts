import { groupedBy } from "../../protocols/core/index.ts";
import { SweepError, type Measures, type Point, type Value } from "./experiment.ts";
import type { RunResult } from "./plan.ts";
import { estimateMean, estimateShare, type Estimate } from "./statistics/summary.ts";
import type { Sweep } from "./sweep.ts";
import jStat from "jstat";

/** What two designs measured with the same seed. */
export type Pair = readonly [first: number, second: number];

const confidence = 0.95;

/**
 * The mean of second − first. What the seed does to both designs is not in it, so it is known better than each mean if the
 * two go up and down together. The interval is that of {@link estimateMean}, of the differences.
 */
export const estimateDifference = (pairs: readonly Pair[]): Estimate | null =>
  estimateMean(pairs.map(([first, second]) => second - first));

/**
 * The difference of two shares of runs that say yes (100), in percentage points, with Wald's interval after half a run more in
 * each of the four cells: so it has a width even if all pairs agree. (Agresti and Min, *Simple Improved Confidence Intervals
 * for Comparing Matched Proportions*, 2005.) If one design is never worse, some dozens of runs give it a confidence of only 90 %.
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
 * The mean of the second design divided by that of the first, with Fieller's interval for paired measurements. It is exact if
 * they are normally distributed, and good if the means are, which takes some dozens of runs. It has no ends if the first mean
 * may be zero: then no ratio can be excluded. (Fieller, *Some Problems in Interval Estimation*, 1954.)
 *
 * Null without runs, and if the first mean is zero.
 */
export function estimateRatio(pairs: readonly Pair[]): Estimate | null {
  const [first, second] = [pairs.map(([one]) => one), pairs.map(([, other]) => other)];
  const count = pairs.length;
  if (count === 0) return null;
  const [below, above] = [jStat.mean(first), jStat.mean(second)];
  if (below === 0) return null;
  const value = above / below;
  if (count === 1) return { value, low: null, high: null };
  const covariance = (one: readonly number[], other: readonly number[]): number => {
    const [left, right] = [jStat.mean(one), jStat.mean(other)];
    const sum = one.reduce((total, each, nth) => total + (each - left) * (other[nth]! - right), 0);
    return sum / (count - 1);
  };
  const t = jStat.studentt.inv((1 + confidence) / 2, count - 1);
  const reduced = (product: number, shared: number): number => product - (t ** 2 * shared) / count;
  // The ratios r for which a t test does not tell the mean of second − r·first from zero: a·r² − 2·b·r + c ≤ 0.
  const a = reduced(below ** 2, covariance(first, first));
  const b = reduced(below * above, covariance(first, second));
  const c = reduced(above ** 2, covariance(second, second));
  if (a <= 0) return { value, low: null, high: null };
  const width = Math.sqrt(Math.max(0, b ** 2 - a * c));
  return { value, low: (b - width) / a, high: (b + width) / a };
}

/** Two designs at one point of the grid: what each run of the one and the run of the other with the same seed measured. */
export interface Comparison<P extends Point = Point, M extends Measures = Measures> {
  /** The parameters that both have in common. */
  readonly parameters: Partial<P>;
  readonly measures: { readonly [K in keyof M]: MeasureComparison };
}

export interface MeasureComparison {
  /** The seeds with which both designs measured a number. */
  readonly pairs: number;
  /** The means over these pairs. */
  readonly first: Estimate | null;
  readonly second: Estimate | null;
  /** second − first, in the unit of the measure; for a measure that says yes or no, in percentage points. */
  readonly difference: Estimate | null;
  /** second / first; null for a measure that says yes or no. */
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
  const stranger = [first, second].find((value) => !values.includes(value));
  if (stranger !== undefined)
    throw new SweepError(
      `The sweep has no runs with ${by} = ${stranger}; it has ${values.join(", ") || "none"}.`,
    );
  const of = (design: Value): readonly RunResult<P, M>[] =>
    runs
      .filter((run) => run.parameters[by] === design)
      .map((run) => ({ ...run, parameters: without(run.parameters, by) }));
  return compared(measures, of(first), of(second));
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
    throw new SweepError(`It is of the experiment ${earlier.experiment}, and not of ${experiment}.`);
  const comparisons = compared(measures, earlier.runs, runs);
  if (comparisons.length > 0) return comparisons;
  throw new SweepError("It has no run in common with this sweep: other parameters, or other seeds.");
}

function without<P extends Point>(parameters: P, name: string): P {
  return Object.fromEntries(Object.entries(parameters).filter(([other]) => other !== name)) as P;
}

const placeOf = ({ parameters }: RunResult): string =>
  JSON.stringify(Object.entries(parameters).sort(([a], [b]) => (a < b ? -1 : 1)));

function compared<P extends Point, M extends Measures>(
  measures: M,
  first: readonly RunResult<P, M>[],
  second: readonly RunResult<P, M>[],
): readonly Comparison<P, M>[] {
  const others = groupedBy(second, placeOf);
  return [...groupedBy(first, placeOf)].flatMap(([place, runs]) => {
    const bySeed = new Map(others.get(place)?.map((run) => [run.seed, run]));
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

/** How far the ends of an interval may be from its middle. */
export interface Precision {
  /** In percent of the mean, or in the unit of the measure. */
  readonly margin: number;
  readonly isRelative: boolean;
  /** The measure that has to be known so well. */
  readonly measure: string;
}

/**
 * How many seeds each point needs until the mean of the measure is known as well as wanted; of a comparison, until the
 * difference is, in percent of the first mean. Infinity if a relative margin of zero is wanted, as that of a mean of zero.
 *
 * It looks at the width of the intervals only, and not at what they say. So runs can go on until they are enough, and the
 * intervals keep their confidence. (Chow and Robbins, *On the Asymptotic Theory of Fixed-Width Sequential Confidence Intervals
 * for the Mean*, 1965.) Whoever stops when a difference is significant finds one where there is none.
 */
export function seedsNeeded(
  sweep: Pick<Sweep, "summary" | "seeds" | "measures">,
  precision: Precision,
  comparisons?: readonly Comparison[],
): number {
  const { measure, margin, isRelative } = precision;
  // A share is in percent already.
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
    // What never happened gets no better known by more runs.
    if (estimate === null) return 0;
    if (estimate.low === null || estimate.high === null) return 10 * count;
    const half = (estimate.high - estimate.low) / 2;
    const wanted = isRelative && !isShare ? (margin / 100) * Math.abs(size) : margin;
    // Intervals become narrower with the square root of the number of runs.
    return half <= wanted ? 0 : Math.ceil(count * (half / wanted) ** 2);
  });
  return Math.max(count, ...needed);
}
