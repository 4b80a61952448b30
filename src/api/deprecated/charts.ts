/** Charts of parameter sweeps that are kept for notebooks from earlier releases. */
import type { Data } from "plotly.js";
import type {
  Measures,
  Point,
  PointSummary,
  RunResult,
  Sweep,
  Value,
} from "../../experiments/sweeps/index.ts";
import type { PlotlyFigure } from "../../figures/figure.ts";
import { neutralInk, okabeIto, seriesStyle, translucent } from "../../figures/palette.ts";
import { chart, withNote } from "../../figures/plotly/chart.ts";
import {
  requireDrawable,
  formatEstimate as tellEstimate,
  seriesNames,
  seriesOf,
  describeSeries,
  formatParameter,
  withUnit,
  type Series,
} from "../../experiments/charts/series.ts";
import { formatCount } from "../../text/index.ts";

export interface StripOptions<P extends string, M extends string> {
  /** The parameter on the axis, of any kind. */
  readonly x: P;
  readonly y: M;
  readonly title?: string;
  /** The labels of parameters; by default their names in the code. */
  readonly words?: { readonly [K in P]?: { readonly title: string; readonly unit?: string } };
}

/**
 * A strip plot of a sweep: one dot per run, grouped by a parameter's value, with the mean and its 95%
 * confidence interval. Each combination of the other varying parameters is a separate series.
 *
 * @throws RangeError for an unknown parameter or measure, or if there is nothing to draw.
 */
export function sweepStrip<P extends Point, M extends Measures>(
  sweep: Sweep<P, M>,
  options: StripOptions<keyof P & string, keyof M & string>,
): PlotlyFigure;
export function sweepStrip(sweep: Sweep, options: StripOptions<string, string>): PlotlyFigure {
  const { x, y, title, words = {} } = options;
  requireDrawable(sweep, [x], [y], false);
  const formatValue = (name: string, value: Value): string => formatParameter(name, value, words);
  const series = seriesOf(sweep, x, formatValue);
  const nameOf = seriesNames(sweep, x, formatValue);
  const runs = Map.groupBy(sweep.runs, ({ parameters }) => nameOf(parameters));
  const values = sweep.parameters[x] as readonly Value[];
  const xTitle = withUnit(words[x] ?? { title: x });
  const lanes = series.map((entry, index): Lane => ({
    nth: index,
    name: entry.name,
    middle: ((index + 0.5) / series.length - 0.5) * 0.8,
    width: 0.8 / series.length,
    unit: sweep.measures[y]!.unit,
    placeOf: (point) => values.indexOf(point[x] as Value),
  }));
  return chart({
    title: title ?? `${sweep.measures[y]!.title} by ${xTitle}`,
    alt: describeSeries(sweep, series, [y], "mean", { kind: "bars", x: xTitle }).replace(
      /^Bars/,
      "A dot for each run, and marks",
    ),
    data: lanes.flatMap((lane, index) => [
      dots(runs.get(lane.name) ?? [], y, lane),
      means(series[index]!, x, y, lane, lanes.length > 1),
    ]),
    xTitle: withNote(
      xTitle,
      `a dot for each of ${sweep.seeds.count} runs; beside them their mean, with its 95 % interval`,
    ),
    yTitle: withUnit(sweep.measures[y]!),
    layout: {
      xaxis: {
        tickmode: "array",
        tickvals: values.map((_, index) => index),
        ticktext: values.map(String),
        range: [-0.55, values.length - 0.45],
        zeroline: false,
        showgrid: false,
      },
      yaxis: { rangemode: "tozero" },
    },
  });
}

/** The strip in which one series is drawn. `middle` is its offset from the centre of each x value, and `width` is its width. */
interface Lane {
  readonly nth: number;
  readonly name: string;
  readonly middle: number;
  readonly width: number;
  readonly unit: string;
  readonly placeOf: (point: Point) => number;
}

/** Spreads the dots from left to right in seed order, so that few overlap. */
function dots(
  runs: readonly RunResult[],
  y: string,
  { nth: index, name, middle, width, unit, placeOf }: Lane,
): Data {
  const { color, symbol } = seriesStyle(index);
  const seeds = runs.map(({ seed }) => seed);
  const [first, last] = [Math.min(...seeds), Math.max(...seeds)];
  const share = (seed: number): number => (last === first ? 0.5 : (seed - first) / (last - first));
  const measured = runs.flatMap((run) => {
    const value = "error" in run ? null : (run.measures[y] ?? null);
    return value === null ? [] : [{ run, value }];
  });
  return {
    type: "scatter",
    mode: "markers",
    name,
    legendgroup: String(index),
    showlegend: false,
    x: measured.map(({ run }) => placeOf(run.parameters) + middle + (share(run.seed) - 0.6) * 0.7 * width),
    y: measured.map(({ value }) => value),
    marker: { color: translucent(color, 0.7), symbol, size: 6 },
    text: measured.map(({ run }) => `seed ${run.seed}`),
    hovertemplate: `%{text}: %{y:.4~g} ${unit}<extra>${name}</extra>`,
  };
}

function means({ points }: Series, x: string, y: string, lane: Lane, hasLegend: boolean): Data {
  const { nth: index, name, middle, width, unit, placeOf } = lane;
  const { color, symbol } = seriesStyle(index);
  const known = points.flatMap(({ x: value, measures }) => {
    const estimate = measures[y]!.mean;
    return estimate === null ? [] : [{ place: placeOf({ [x]: value }), ...estimate }];
  });
  return {
    type: "scatter",
    mode: "markers",
    name,
    legendgroup: String(index),
    showlegend: hasLegend,
    x: known.map(({ place }) => place + middle + 0.42 * width),
    y: known.map(({ value }) => value),
    error_y: {
      type: "data",
      symmetric: false,
      array: known.map(({ value, high }) => (high ?? value) - value),
      arrayminus: known.map(({ value, low }) => value - (low ?? value)),
      color: neutralInk,
      thickness: 2,
      width: 5,
    },
    marker: { color, symbol, size: 11, line: { color: neutralInk, width: 1.5 } },
    text: known.map((estimate) => tellEstimate(estimate)),
    hovertemplate: `%{text} ${unit}<extra>${name}</extra>`,
  };
}

export interface SweepMapOptions<P extends Point, M extends Measures> {
  readonly title: string;
  /** Two parameters with numbers as values, and the measure whose mean is drawn. */
  readonly x: keyof P & string;
  readonly y: keyof P & string;
  readonly measure: keyof M & string;
  readonly xTitle: string;
  readonly yTitle: string;
}

/**
 * A heat map of a measure over two parameters. Each cell shows the mean, with the 95% interval in its
 * tooltip.
 *
 * @throws RangeError if there is nothing to draw, or if a third parameter has several values.
 */
export function sweepMap<P extends Point, M extends Measures>(
  { parameters, measures, summary, seeds }: Sweep<P, M>,
  { title, x, y, measure, xTitle, yTitle }: SweepMapOptions<P, M>,
): PlotlyFigure {
  if (summary.length === 0) throw new RangeError("sweepMap: the sweep has no runs to draw.");
  const other = Object.keys(parameters).find(
    (name) => name !== x && name !== y && parameters[name]!.length > 1,
  );
  if (other !== undefined) {
    throw new RangeError(
      `sweepMap can vary only ${x} and ${y}. Give "${other}" a single value, or draw one map for each of its values.`,
    );
  }
  const [xs, ys] = [x, y].map((name) =>
    (parameters[name] as readonly number[]).toSorted((a, b) => a - b),
  ) as [number[], number[]];
  const { unit, title: measureTitle } = measures[measure]!;
  const cells = ys.map((row) => xs.map((column) => cellOf(summary, { [x]: column, [y]: row }, measure)));
  return chart({
    title,
    alt:
      `A map of ${measureTitle} (${unit}), mean of ${formatCount(seeds.count, "run")} at each of ${formatCount(summary.length, "point")}: ${xTitle} across, ${yTitle} upwards. ` +
      ys.map((row, index) => `At ${row}: ${cells[index]!.map(({ value }) => value).join(", ")}.`).join(" "),
    data: [
      {
        type: "heatmap",
        // Use strings, so that all cells are the same size even if the values are unevenly spaced.
        x: xs.map(String),
        y: ys.map(String),
        z: cells.map((row) => row.map(({ value }) => value)),
        customdata: cells.map((row) => row.map(({ interval }) => interval)) as never,
        texttemplate: "%{z}",
        colorscale: [
          [0, "#EAF4FB"],
          [1, okabeIto.skyBlue],
        ],
        // Readable on every square, on light and dark pages.
        textfont: { color: "#12202b" },
        xgap: 2,
        ygap: 2,
        hovertemplate: `${xTitle}: %{x}<br>${yTitle}: %{y}<br>%{z} ${unit}, 95 %: %{customdata}<extra></extra>`,
        colorbar: { title: { text: unit }, thickness: 12 },
      },
    ],
    xTitle: withNote(xTitle, `mean of ${formatCount(seeds.count, "run")} at each point`),
    yTitle,
    layout: {
      height: 380,
      margin: { l: 64, r: 24, t: 56, b: 72 },
      xaxis: { type: "category", showgrid: false },
      yaxis: { type: "category", showgrid: false },
    },
  });
}

function cellOf(summary: readonly PointSummary[], at: Point, measure: string) {
  const point = summary.find(({ parameters }) =>
    Object.entries(at).every(([name, value]) => parameters[name] === value),
  );
  const mean = point?.measures[measure]?.mean ?? null;
  if (mean === null) return { value: null, interval: "" };
  const short = (value: number): number => Number(value.toPrecision(3));
  const { value, low, high } = mean;
  return {
    value: short(value),
    interval: low === null || high === null ? "too few runs" : `${short(low)} to ${short(high)}`,
  };
}
