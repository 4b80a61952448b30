import type { Measures, Point, Value } from "./experiment.ts";
import { estimateMean } from "../statistics/summary.ts";
import type { Sweep } from "./sweep.ts";

/** Selects the two curves of a sweep that `crossing` intersects. */
export interface CrossingOptions<P extends Point, M extends Measures> {
  /** `x` is a numeric parameter, and `y` is the measure to compare. */
  readonly x: keyof P & string;
  readonly y: keyof M & string;
  /** The parameter that distinguishes the curves. `between` gives its value for each of the two curves. */
  readonly by: keyof P & string;
  readonly between: { readonly first: Value; readonly second: Value };
}

/** The x value at which two curves cross: the estimate `at`, with the confidence bounds `low` and `high`. */
export interface Crossing {
  readonly at: number;
  readonly low: number;
  readonly high: number;
}

/** The first crossing, and any later ones at which the order of the curves changes again. */
export interface Crossings extends Crossing {
  readonly later: readonly Crossing[];
}

/** The paired difference between the two curves at one x value, with its confidence interval. */
interface Difference {
  readonly x: number;
  readonly value: number;
  readonly low: number;
  readonly high: number;
}

/**
 * Finds where the means of two curves of a sweep cross, or returns null if the data do not show a crossing. It pairs
 * runs by seed and interpolates linearly between grid points. A crossing requires one curve to be significantly
 * lower on one side and significantly higher on the other, using simultaneous 95% confidence intervals (Bonferroni).
 */
export function crossing<P extends Point, M extends Measures>(
  sweep: Sweep<P, M>,
  options: CrossingOptions<P, M>,
): Crossings | null {
  const differences = differencesOf(sweep, options);
  const significant = differences.flatMap((difference, i) =>
    difference.low > 0 || difference.high < 0 ? [i] : [],
  );
  const [first, ...later] = significant.flatMap((left, i) => {
    const right = significant[i + 1];
    const between = right === undefined ? [] : differences.slice(left, right + 1);
    return between.length > 0 && between[0]!.value < 0 !== between.at(-1)!.value < 0
      ? [crossingIn(between)]
      : [];
  });
  return first === undefined ? null : { ...first, later };
}

function differencesOf<P extends Point, M extends Measures>(
  { parameters, runs }: Sweep<P, M>,
  { x, y, by, between }: CrossingOptions<P, M>,
): readonly Difference[] {
  const xValues = [...new Set(parameters[x] as readonly number[])].sort((a, b) => a - b);
  return xValues.flatMap((xValue) => {
    const here = runs.filter((run) => run.parameters[x] === xValue);
    const measured = (line: Value): ReadonlyMap<number, number> =>
      new Map(
        here.flatMap((run) => {
          const value = run.parameters[by] === line && "measures" in run ? run.measures[y] : null;
          return value === null || value === undefined ? [] : [[run.seed, value] as const];
        }),
      );
    const [first, second] = [measured(between.first), measured(between.second)];
    const paired = [...first].flatMap(([seed, value]) =>
      second.has(seed) ? [value - second.get(seed)!] : [],
    );
    const mean = estimateMean(paired, 0.05 / xValues.length);
    return mean === null || mean.low === null || mean.high === null
      ? []
      : [{ x: xValue, value: mean.value, low: mean.low, high: mean.high }];
  });
}

/**
 * @param between - Consecutive differences, of which only the first and the last are significant, with opposite signs.
 */
function crossingIn(between: readonly Difference[]): Crossing {
  const isRising = between[0]!.value < 0;
  const zeros = (height: (of: Difference) => number): readonly Zero[] =>
    zerosOf(between.map((difference) => ({ x: difference.x, height: height(difference) })));
  const all = zeros(({ value }) => value);
  // Noise can make the difference change sign several times. The count is odd, so take the middle one.
  const { from, to } = all[(all.length - 1) / 2]!;
  return {
    at: (from + to) / 2,
    low: zeros(({ low, high }) => (isRising ? high : low))[0]!.from,
    high: zeros(({ low, high }) => (isRising ? low : high)).at(-1)!.to,
  };
}

/** The range in which a curve is zero while it changes sign. It is usually a single point. */
interface Zero {
  readonly from: number;
  readonly to: number;
}

function zerosOf(points: readonly { readonly x: number; readonly height: number }[]): readonly Zero[] {
  const others = points.flatMap((point, i) => (point.height === 0 ? [] : [{ ...point, nth: i }]));
  return others.flatMap(({ x: xValue, height, nth: i }, index) => {
    const next = others[index + 1];
    if (next === undefined || height < 0 === next.height < 0) return [];
    if (next.nth > i + 1) return [{ from: points[i + 1]!.x, to: points[next.nth - 1]!.x }];
    const zero = xValue + ((next.x - xValue) * height) / (height - next.height);
    return [{ from: zero, to: zero }];
  });
}
