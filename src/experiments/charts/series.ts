import type { Estimate, Grid, MeasureSummary, ParameterWords, Point, Sweep, Value } from "../sweeps/index.ts";
import type { Data, ErrorBar } from "plotly.js";
import { lineStyle, seriesStyle, translucent } from "../../figures/index.ts";

/** One line, or the bars of one colour. */
export interface Series {
  /** Empty if it is the only series. */
  readonly name: string;
  readonly points: readonly SeriesPoint[];
}

export interface SeriesPoint {
  readonly x: Value;
  /** Including those that failed or measured nothing. */
  readonly runs: number;
  readonly measures: Readonly<Record<string, MeasureSummary>>;
}

/** The statistic of the runs at a point. */
export type EstimateName = "mean" | "median" | "p95" | "p99";

/** The statistic to plot. A yes/no measure has no quantiles, so it always uses the mean, which is its proportion. */
export function estimateOf(
  { measures }: Pick<Sweep, "measures">,
  name: string,
  asked: EstimateName,
): EstimateName {
  if (!["mean", "median", "p95", "p99"].includes(asked)) {
    throw new RangeError(
      `\`estimate\` must be "mean", "median", "p95" or "p99"; got ${JSON.stringify(asked)}. Draw one chart for each.`,
    );
  }
  return measures[name]!.isYesOrNo === true ? "mean" : asked;
}

/** The labels of parameters. */
export type ParameterLabels = Readonly<Record<string, ParameterWords | undefined>>;

/** One series for each combination of the varying parameters other than `x`. */
export function seriesOf(
  sweep: Sweep,
  x: string,
  formatEstimate: (name: string, value: Value) => string,
): readonly Series[] {
  const nameOf = seriesNames(sweep, x, formatEstimate);
  const groups = Map.groupBy(sweep.summary, ({ parameters }) => nameOf(parameters));
  return [...groups].map(([name, points]) => ({
    name,
    points: points.map(({ parameters, runs, measures }) => ({ x: parameters[x] as Value, runs, measures })),
  }));
}

/** The name of the series that a point belongs to. */
function seriesNames(
  { parameters }: Sweep,
  x: string,
  formatEstimate: (name: string, value: Value) => string,
): (point: Point) => string {
  const varying = varyingIn(parameters).filter((name) => name !== x);
  return (point) => varying.map((name) => formatEstimate(name, point[name] as Value)).join(", ");
}

/** Parameters with more than one value. */
export function varyingIn(parameters: Grid<Point>): readonly string[] {
  return Object.entries(parameters).flatMap(([name, values]) => (values.length > 1 ? [name] : []));
}

/** Formats a parameter value for a legend: `election timeout 200 ms`. A string without a title is shown by itself. */
export function formatParameter(name: string, value: Value, words: ParameterLabels): string {
  const label = words[name];
  const title = label?.title ?? (typeof value === "string" ? "" : name);
  const shown = typeof value === "number" ? value.toLocaleString("en") : String(value);
  return [title, shown, label?.unit ?? ""].filter((word) => word !== "").join(" ");
}

/** The label of an axis: `median latency (ms)`; omits the unit if the title contains it. */
export function withUnit({ title, unit = "" }: ParameterWords): string {
  return unit === "" || title.split(" ").includes(unit) ? title : `${title} (${unit})`;
}

/** @throws RangeError if the sweep lacks one of these parameters or measures, or has no values for them. */
export function requireDrawable(
  { experiment, parameters, measures, summary }: Sweep,
  drawnParameters: readonly string[],
  drawnMeasures: readonly string[],
  onlyNumbers: boolean,
): void {
  for (const name of drawnParameters) {
    requireKnown(`${experiment} has no parameter`, name, parameters);
    const text = parameters[name]!.find((value) => typeof value !== "number");
    if (!onlyNumbers || text === undefined) continue;
    throw new RangeError(
      `A line chart needs a numeric parameter, but ${name} has the value ${JSON.stringify(text)}. Use a bar chart.`,
    );
  }
  for (const name of drawnMeasures) {
    requireKnown(`${experiment} has no measure`, name, measures);
    if (summary.some(({ measures }) => measures[name]!.count > 0)) continue;
    throw new RangeError(`There is nothing to draw: no run of ${experiment} has measured ${name}.`);
  }
  if (drawnMeasures.length === 0)
    throw new RangeError(`Specify at least one measure of ${experiment} to draw.`);
}

function requireKnown(prefix: string, name: string, known: object): void {
  if (Object.hasOwn(known, name)) return;
  throw new RangeError(`${prefix} "${name}". Available: ${Object.keys(known).join(", ") || "none"}.`);
}

/** The chart's alt text. It lists every bar, or the first, last and highest point of each line. */
export function describeSeries(
  sweep: Sweep,
  series: readonly Series[],
  names: readonly string[],
  estimate: EstimateName,
  { kind, x }: { readonly kind: "lines" | "bars"; readonly x: string },
): string {
  const { measures, seeds } = sweep;
  const sentences = names.flatMap((name) =>
    series.map((entry) => {
      const known = entry.points.flatMap(({ x, measures }) => {
        const estimated = measures[name]![estimateOf(sweep, name, estimate)];
        return estimated === null ? [] : [{ x, estimate: estimated }];
      });
      const suffix = entry.name === "" ? "" : `, ${entry.name}`;
      const listed = kind === "bars" ? known : known.filter((point) => isNotable(point, known));
      const at = listed.map(({ x, estimate }) => `${formatEstimate(estimate)} at ${x}`).join("; ");
      const gaps = entry.points.flatMap((point) => {
        const { count } = point.measures[name]!;
        return count === point.runs
          ? []
          : `${point.runs === 1 ? "the run" : `${point.runs - count} of ${point.runs} runs`} at ${point.x}`;
      });
      const found =
        at === "" ? "never measured" : `${at}${gaps.length === 0 ? "" : `. No result in ${gaps.join("; ")}`}`;
      return `${withUnit(measures[name]!)}${suffix}: ${found}.`;
    }),
  );
  const what = kind === "lines" ? "Line chart" : "Bar chart";
  if (seeds.count === 1) return `${what} of a single run against ${x}. ${sentences.join(" ")}`;
  return (
    `${what} of the ${estimate} of ${seeds.count} runs against ${x}, with 95 % confidence intervals in brackets. ` +
    sentences.join(" ")
  );
}

function isNotable<T extends { readonly estimate: Estimate }>(point: T, all: readonly T[]): boolean {
  const max = Math.max(...all.map(({ estimate }) => estimate.value));
  return point === all[0] || point === all.at(-1) || point.estimate.value === max;
}

/** `12.3 [11.8, 12.9]`: the estimate with its interval, if there were enough runs to compute one. */
function formatEstimate({ value, low, high }: Estimate): string {
  if (low === null && high === null) return short(value);
  return `${short(value)} [${short(low)}, ${short(high)}]`;
}

const short = (number: number | null): string =>
  number === null ? "?" : number.toLocaleString("en", { maximumSignificantDigits: 4 });

/** The most points for which a line has error bars. With more, the bars would overlap, so a confidence band is drawn instead. */
export const maxErrorBars = 12;

/** Selects the measure (`name`) and statistic to plot for a series, its style (`nth`) and its panel. */
export interface SeriesOptions {
  readonly estimate: EstimateName;
  readonly isAlone: boolean;
  readonly name: string;
  readonly nth: number;
  readonly axis: string;
  readonly panel: number;
  /** Maps an x value to its drawn position, which is slightly offset so that error bars do not overlap. */
  readonly placeOf?: (x: number) => number;
}

export function line(series: Series, options: SeriesOptions): readonly Data[] {
  const { color, symbol } = seriesStyle(options.nth);
  const isDense = series.points.length > maxErrorBars;
  const trace: Data = {
    ...common(series, options),
    type: "scatter",
    mode: isDense ? "lines" : "lines+markers",
    connectgaps: false,
    line: { ...lineStyle(options.nth), width: 2.2 },
    marker: { color, symbol, size: 8 },
    ...(isDense ? {} : { error_y: errorBars(series, options, color) }),
  };
  if (isDense) return [...band(series, options, color), trace];
  const { placeOf = (x) => x } = options;
  return [{ ...trace, x: series.points.map(({ x }) => placeOf(x as number)) }];
}

export function bars(series: Series, options: SeriesOptions): readonly Data[] {
  const { color, pattern } = seriesStyle(options.nth);
  return [
    {
      ...common(series, options),
      type: "bar",
      marker: {
        color,
        pattern: { shape: pattern, fillmode: "overlay", fgcolor: "rgba(255,255,255,0.7)", size: 7 },
      },
      error_y: errorBars(series, options, "#808080"),
    },
  ];
}

/** The outline of the confidence band: along the high ends, and back along the low ones. */
function band(
  series: Series,
  { axis, name, estimate, nth: index }: SeriesOptions,
  color: string,
): readonly Data[] {
  const known = series.points.flatMap(({ x, measures }) => {
    const interval = intervalOf(measures[name]!, estimate);
    return interval === null ? [] : [{ x: x as number, ...interval }];
  });
  return [
    {
      type: "scatter",
      mode: "lines",
      x: [...known, ...known.toReversed()].map(({ x }) => x),
      y: [...known.map(({ high }) => high), ...known.toReversed().map(({ low }) => low)],
      yaxis: axis,
      fill: "toself",
      fillcolor: translucent(color, 0.25),
      line: { width: 0 },
      legendgroup: String(index),
      showlegend: false,
      hoverinfo: "skip",
    },
  ];
}

function common(
  { name: series, points }: Series,
  { name, estimate, axis, nth: index, panel, isAlone }: SeriesOptions,
) {
  return {
    name: series,
    x: points.map(({ x }) => (typeof x === "boolean" ? String(x) : x)),
    y: points.map(({ measures }) => measures[name]![estimate]?.value ?? null),
    yaxis: axis,
    legendgroup: String(index),
    showlegend: panel === 0 && !isAlone,
    text: points.map((point) => `${point.x}: ${hover(point, name, estimate)}`),
    hovertemplate: `%{text}<extra>${series}</extra>`,
    ...({ textposition: "none" } as object),
  };
}

function errorBars({ points }: Series, { name, estimate }: SeriesOptions, color: string): ErrorBar {
  const intervals = points.map(({ measures }) => intervalOf(measures[name]!, estimate));
  return {
    type: "data",
    symmetric: false,
    array: intervals.map((interval) => (interval === null ? 0 : interval.high - interval.value)),
    arrayminus: intervals.map((interval) => (interval === null ? 0 : interval.value - interval.low)),
    color,
    thickness: 1.4,
    width: 4,
  };
}

/** An estimate with its confidence interval. A missing bound is replaced by the estimate itself. */
function intervalOf(summary: MeasureSummary, which: EstimateName) {
  const estimate = summary[which];
  if (estimate === null) return null;
  const { value, low, high } = estimate;
  // The t interval may extend below 0 even if the measure cannot be negative.
  const floor = (summary.least ?? 0) >= 0 ? 0 : -Infinity;
  return { value, low: Math.max(floor, low ?? value), high: high ?? value };
}

function hover({ runs, measures }: SeriesPoint, name: string, which: EstimateName): string {
  const summary = measures[name] as MeasureSummary;
  const estimate = summary[which];
  if (estimate === null) return `no value in any of ${runs} runs`;
  const some = summary.count === runs ? "" : `, in ${summary.count} of ${runs} runs`;
  return `${formatEstimate(estimate)}${some}`;
}
