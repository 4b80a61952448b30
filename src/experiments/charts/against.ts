import type { Data } from "plotly.js";
import { formatCount } from "../../text/index.ts";
import type { Against, Measures, Point, PowerLaw, Sweep, Value } from "../sweeps/index.ts";
import {
  type PlotlyFigure,
  neutralInk,
  styleIndices,
  chart,
  withNote,
  panels,
  wrapText,
} from "../../figures/index.ts";
import {
  requireDrawable,
  estimateOf,
  seriesOf,
  formatParameter,
  withUnit,
  type EstimateName,
  describeSeries,
  bars,
  line,
  maxErrorBars,
} from "./series.ts";

/** The options of a chart that plots measures against a parameter. */
export type AgainstOptions<P extends string, M extends string> = Omit<
  Against<P, M>,
  "kind" | "y" | "title"
> & {
  /** One measure, or several in panels below each other. */
  readonly y: M | readonly M[];
  readonly title?: string;
  /** The parameter that gets a line for each of its values. Default: all other parameters that vary. */
  readonly by?: P;
  /** Returns the name of the line for a value of `by`. */
  readonly names?: (value: Value) => string;
  readonly xTitle?: string;
  /** A theoretical curve for the first measure, drawn dashed. It returns null where it is undefined. */
  readonly expected?: Expected;
  /** The series names of an earlier chart, in order. Series with the same names keep their colours. */
  readonly sameColoursAs?: readonly string[];
};

/** A predicted curve to draw beside the measured ones. `at` returns null where it predicts nothing. */
interface Expected {
  readonly name: string;
  readonly at: (x: number) => number | null;
}

/**
 * Plots the means or medians of measures against a numeric parameter, with 95% confidence intervals. Each
 * combination of the other varying parameters gets its own line.
 *
 * @throws RangeError for an unknown parameter or measure, or if there is nothing to draw.
 */
export function sweepLines<P extends Point, M extends Measures>(
  sweep: Sweep<P, M>,
  options: AgainstOptions<keyof P & string, keyof M & string>,
): PlotlyFigure {
  return plotAgainst(sweep, options, "lines");
}

/** Like {@link sweepLines}, but draws the means as bars, so the parameter need not be numeric. */
export function sweepBars<P extends Point, M extends Measures>(
  sweep: Sweep<P, M>,
  options: AgainstOptions<keyof P & string, keyof M & string>,
): PlotlyFigure {
  return plotAgainst(sweep, options, "bars");
}

function plotAgainst(
  sweep: Sweep,
  options: AgainstOptions<string, string>,
  kind: Against["kind"],
): PlotlyFigure {
  const { x, y, by, estimate = "mean", words = {}, expected, laws = [] } = options;
  const names = typeof y === "string" ? [y] : y;
  requireDrawable(sweep, [x], names, kind === "lines");
  if (by !== undefined) requireDrawable(sweep, [by], names, false);
  const nameOf = options.names ?? ((value: Value) => formatParameter(by as string, value, words));
  const series = seriesOf(sweep, x, (name, value) =>
    name === by ? nameOf(value) : formatParameter(name, value, words),
  );
  // Next to the expected values, a single line needs a name too.
  const only = expected === undefined ? "" : sweep.measures[names[0]!]!.title;
  const lines = series.map((entry) => (entry.name === "" ? { ...entry, name: only } : entry));
  const styleIndex = styleIndices(
    options.sameColoursAs ?? [],
    lines.map(({ name }) => name),
  );
  const isLogY = options.yScale === "log";
  const titles = names.map((name) => `${withUnit(sweep.measures[name]!)}${isLogY ? ", logarithmic" : ""}`);
  const { axes, layout } = panels(titles, {
    ...(isLogY ? { type: "log", dtick: 1 } : { rangemode: "tozero" }),
    exponentformat: "none",
    separatethousands: true,
  });
  const draw = kind === "lines" ? line : bars;
  const shared = { isAlone: series.length === 1 && expected === undefined };
  const xName = options.xTitle ?? withUnit(words[x] ?? { title: x });
  const xTitle = options.xScale === "log" && kind === "lines" ? `${xName}, logarithmic` : xName;
  return chart({
    title: options.title ?? `${names.map((name) => sweep.measures[name]!.title).join(", ")} by ${xName}`,
    alt: describeSeries(sweep, series, names, estimate, { kind, x: xTitle }),
    data: [
      ...names.flatMap((name, panel) =>
        lines.flatMap((entry, index) =>
          draw(entry, {
            placeOf: dodge(sweep.parameters[x]!, index - (lines.length - 1) / 2, options.xScale === "log"),
            ...shared,
            estimate: estimateOf(sweep, name, estimate),
            name,
            nth: styleIndex(entry.name),
            axis: axes[panel] as string,
            panel,
          }),
        ),
      ),
      ...(expected === undefined ? [] : [dashed(expected, sweep.parameters[x] as readonly number[])]),
      ...laws.flatMap((law, position) => {
        const panel = names.indexOf(law.measure);
        const values = sweep.parameters[x] as readonly number[];
        return panel < 0
          ? []
          : [{ ...dashed(asExpected(law), values, position), yaxis: axes[panel] as string }];
      }),
    ],
    xTitle: withNote(xTitle, describeEstimate(sweep, estimate) + describeOmissions(sweep, names)),
    yTitle: "",
    layout: {
      ...layout,
      xaxis: { anchor: axes.at(-1) as "y", ...xAxis(sweep, x, kind, options.xScale === "log") },
      ...(kind === "bars" ? { barmode: "group", bargap: 0.25, bargroupgap: 0.08 } : {}),
    },
  });
}

/** Offsets a series by `steps` percent of the x axis, so that the error bars of different series do not overlap. */
function dodge(values: readonly Value[], steps: number, isLog: boolean): (x: number) => number {
  const numbers = values.map(Number);
  const [min, max] = [Math.min(...numbers), Math.max(...numbers)];
  if (isLog) return (x) => x * (max / min) ** (steps / 100);
  return (x) => x + ((max - min) * steps) / 100;
}

function describeEstimate({ summary }: Sweep, estimate: EstimateName): string {
  // The number of runs may vary if the sweep was stopped, or for a shard.
  const counts = summary.map(({ runs }) => runs);
  const runs = [...new Set([Math.min(...counts), Math.max(...counts)])].map((count) =>
    count.toLocaleString("en"),
  );
  if (Math.max(...counts) === 1) return "one run at each point";
  const statistic = estimate === "p95" || estimate === "p99" ? `${estimate.slice(1)}th percentile` : estimate;
  return `${statistic} of ${runs.join(" to ")} runs at each point, with 95 % confidence intervals`;
}

/** A run that has failed or measured nothing leaves a gap, or is missing from a mean, which the reader must be told. */
function describeOmissions({ summary, runs }: Sweep, names: readonly string[]): string {
  const omitted = summary.reduce(
    (sum, point) => sum + point.runs - Math.min(...names.map((name) => point.measures[name]!.count)),
    0,
  );
  if (omitted === 0) return "";
  return `; no result in ${omitted.toLocaleString("en")} of the ${formatCount(runs.length, "run")}`;
}

function xAxis({ parameters }: Sweep, x: string, kind: Against["kind"], isLog: boolean): object {
  if (kind === "bars") {
    const labels = parameters[x]!.map(String);
    // Wrap long labels, which Plotly would otherwise rotate on a phone at the expense of the bars.
    const ticktext = labels.map((label) => wrapText(label, 13, 90).join("<br>"));
    return { type: "category", tickmode: "array", tickvals: labels, ticktext };
  }
  return numericAxis(parameters[x] as readonly number[], isLog);
}

export function numericAxis(values: readonly number[], isLog: boolean): object {
  const isSparse = values.length <= maxErrorBars;
  const ticks = isSparse ? ticksAt(values, isLog ? Math.log : (value) => value) : {};
  return isLog ? { type: "log", ...ticks } : { zeroline: false, ...ticks };
}

/** A tick for each value, except that values within 1% of the axis share one, since their labels would overlap. */
function ticksAt(values: readonly number[], positionOf: (value: number) => number): object {
  const sorted = values.toSorted((a, b) => a - b);
  const minGap = (positionOf(sorted.at(-1)!) - positionOf(sorted[0]!)) / 100;
  const groups: number[][] = [];
  for (const value of sorted) {
    const last = groups.at(-1);
    if (last !== undefined && positionOf(value) - positionOf(last[0]!) < minGap) last.push(value);
    else groups.push([value]);
  }
  return {
    tickmode: "array",
    tickvals: groups.map((group) => (group[0]! + group.at(-1)!) / 2),
    ticktext: groups.map((group) => group.join(", ")),
  };
}

function asExpected({ title, factor, power }: PowerLaw): Expected {
  return { name: title, at: (x) => factor * x ** power };
}

/** The dash styles of theoretical curves. */
const dashes = ["dash", "dot", "dashdot", "longdash"] as const;

function dashed({ name, at }: Expected, values: readonly number[], position = 0): Data {
  const x = values.toSorted((a, b) => a - b);
  const line = { color: neutralInk, width: 2, dash: dashes[position % dashes.length]! };
  return {
    type: "scatter",
    mode: "lines",
    name,
    x,
    y: x.map(at),
    line,
    hovertemplate: `${name}, %{x}: %{y:.4~s}<extra></extra>`,
    showlegend: true,
  };
}
