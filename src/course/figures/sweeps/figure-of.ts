import type { Data } from "plotly.js";
import { groupedBy } from "../../../protocols/core/index.ts";
import type { Measures, Plot, Point, Spread, Sweep } from "../../experiments/index.ts";
import type { Cell, PlotlyFigure, TableFigure } from "../figure.ts";
import { lineStyle, translucent } from "../palette.ts";
import { chart, panels } from "../plotly/chart.ts";
import { neverWords, readableTicks } from "../plotly/decision-curves.ts";
import { table } from "../table.ts";
import { percentile } from "../words.ts";
import { formatCount } from "../../../text/index.ts";
import { sweepBars, sweepLines, type AgainstOptions } from "./against.ts";
import { drawable, valueInWords, varyingIn, withUnit, type WordsOf } from "./series.ts";

/**
 * Draws a sweep with the plot that its experiment specifies. If there is none, or its parameter has only one value
 * in this sweep, it plots the first measures against the first parameter that varies.
 *
 * @param options applies only to line and bar charts.
 * @throws RangeError if nothing varies, or nothing was measured.
 */
export function figureOf<P extends Point, M extends Measures>(
  result: Sweep<P, M>,
  options: Pick<AgainstOptions<string, string>, "sameColoursAs"> = {},
): PlotlyFigure {
  const sweep = result as unknown as Sweep;
  const plot = plotFor(sweep);
  switch (plot.kind) {
    case "lines":
      return sweepLines(sweep, { ...plot, ...options });
    case "bars":
      return sweepBars(sweep, { ...plot, ...options });
    case "distribution":
      return sweepDistribution(sweep, plot);
  }
}

function plotFor(sweep: Sweep): Plot {
  const { experiment, parameters, measures, plot } = sweep;
  const varying = varyingIn(parameters);
  if (plot !== null && varying.includes(plot.kind === "distribution" ? plot.by : plot.x)) {
    return plot.kind === "distribution" ? plot : { ...plot, y: measuredOf(sweep, plot.y) };
  }
  const x = varying[0];
  if (x === undefined) {
    throw new RangeError(
      `Cannot plot ${experiment}, because no parameter varies. Give one at least two values with \`set\` or --set.`,
    );
  }
  const y =
    plot === null
      ? Object.keys(measures).slice(0, 3)
      : plot.kind === "distribution"
        ? [plot.measure]
        : plot.y;
  const kind = parameters[x]!.every((value) => typeof value === "number") ? "lines" : "bars";
  const title = `${y.map((name) => measures[name]!.title).join(", ")} by ${plot?.words?.[x]?.title ?? x}`;
  return { kind, title, x, y, ...(plot?.words === undefined ? {} : { words: plot.words }) };
}

/**
 * Drops the measures for which no run has a value. If that leaves none, it keeps all so that the error can name one.
 */
function measuredOf({ summary }: Sweep, names: readonly string[]): readonly string[] {
  const measured = names.filter((name) => summary.some(({ measures }) => measures[name]!.count > 0));
  return measured.length === 0 ? names : measured;
}

/**
 * Tabulates the means of a sweep, with a row for each point.
 *
 * @param columns maps the title of each column to the parameter or measure that it shows.
 */
export function sweepTable<P extends Point, M extends Measures>(
  { summary }: Pick<Sweep<P, M>, "summary">,
  columns: Readonly<Record<string, (keyof P & string) | (keyof M & string)>>,
): TableFigure {
  return table(
    summary.map(({ parameters, measures }) =>
      Object.fromEntries(
        Object.entries(columns).map(([title, name]): [string, Cell] => {
          const value = parameters[name];
          if (value !== undefined) return [title, typeof value === "boolean" ? String(value) : value];
          const mean = measures[name]?.mean?.value;
          return [title, mean === undefined ? "–" : threeDigits(mean)];
        }),
      ),
    ),
  );
}

/** Rounds to three significant digits, or to an integer from 100 upwards. */
const threeDigits = (value: number): number =>
  value >= 100 ? Math.round(value) : Number(value.toPrecision(3));

export type SpreadOptions<P extends string, M extends string> = Omit<Spread<P, M>, "kind" | "title"> & {
  readonly title?: string;
};

/**
 * Plots the cumulative distribution of a measure, with a curve for each value of a parameter. Runs without a
 * measurement keep a curve below 100%. The band around a curve contains the entire true curve with 95% confidence
 * (Dvoretzky, Kiefer and Wolfowitz, with the constant of Massart, 1990).
 *
 * @throws RangeError for an unknown parameter or measure, or if there is nothing to draw.
 */
export function sweepDistribution<P extends Point, M extends Measures>(
  sweep: Sweep<P, M>,
  options: SpreadOptions<keyof P & string, keyof M & string>,
): PlotlyFigure;
export function sweepDistribution(sweep: Sweep, options: SpreadOptions<string, string>): PlotlyFigure {
  const { measure, by, xScale, title, words = {} } = options;
  drawable(sweep, [by], [measure], false);
  const sets = setsOf(sweep, measure, words);
  const { title: what, unit } = sweep.measures[measure]!;
  const all = sets.flatMap(({ values }) => values);
  const [least, most] = [Math.min(...all), Math.max(...all)];
  const isLog = xScale === "log" && least > 0;
  const from = isLog ? least : Math.min(0, least);
  const { layout } = panels(["share of runs, with 95 % confidence bands"], {
    tickformat: ".0%",
    range: [0, 1.02],
  });
  return chart({
    title: title ?? `${what} by ${words[by]?.title ?? by}`,
    alt: `Cumulative curves of ${what}. ${sets.map((set) => tell(set, unit)).join(" ")}`,
    data: sets.flatMap((set, nth) => curve(set, nth, from, most, unit)),
    xTitle: `${withUnit({ title: what, unit })}${isLog ? ", logarithmic" : ""}`,
    yTitle: "",
    layout: { ...layout, ...(isLog ? { xaxis: { type: "log", ...readableTicks(least, most) } } : {}) },
  });
}

interface Set {
  readonly name: string;
  /** In ascending order. */
  readonly values: readonly number[];
  readonly absent: number;
}

/** Groups the runs by all parameters that vary. */
function setsOf({ parameters, runs }: Sweep, measure: string, words: WordsOf): readonly Set[] {
  const varying = varyingIn(parameters);
  const groups = groupedBy(runs, (run) =>
    varying.map((name) => valueInWords(name, run.parameters[name]!, words)).join(", "),
  );
  return [...groups].map(([name, runs]) => {
    const measured = runs.flatMap((run) => ("error" in run ? [] : [run.measures[measure] ?? null]));
    const values = measured.filter((value) => value !== null).sort((a, b) => a - b);
    return { name, values, absent: measured.length - values.length };
  });
}

function curve(set: Set, nth: number, from: number, to: number, unit: string): readonly Data[] {
  const style = lineStyle(nth);
  const total = set.values.length + set.absent;
  // The true curve leaves a band of this half-width with a probability of at most 5 %.
  const margin = Math.sqrt(Math.log(2 / 0.05) / (2 * total));
  const steps = stepsOf(set.values, total, from, to);
  const x = steps.map(({ x }) => x);
  const edge = (by: number): number[] => steps.map(({ share }) => Math.min(1, Math.max(0, share + by)));
  const shared = { type: "scatter", mode: "lines", x, legendgroup: String(nth) } as const;
  const hidden = { line: { width: 0, shape: "hv" }, showlegend: false, hoverinfo: "skip" } as const;
  const name = `${set.name}${neverWords(set.values.length, set.absent, "never")}`;
  return [
    { ...shared, ...hidden, y: edge(margin) },
    { ...shared, ...hidden, y: edge(-margin), fill: "tonexty", fillcolor: translucent(style.color, 0.22) },
    {
      ...shared,
      name,
      y: edge(0),
      line: { shape: "hv", width: 2.2, ...style },
      hovertemplate: `%{y:.1%} within %{x:.4~g} ${unit}<extra>${set.name}</extra>`,
      showlegend: true,
    },
  ];
}

/** The maximum number of steps in a curve. More would enlarge the figure's data without visible effect. */
const mostSteps = 400;

function stepsOf(
  values: readonly number[],
  total: number,
  from: number,
  to: number,
): readonly { readonly x: number; readonly share: number }[] {
  const stride = Math.max(1, Math.ceil(values.length / mostSteps));
  const steps = values.flatMap((value, nth) => {
    const isDrawn = (nth + 1) % stride === 0 || nth === 0 || nth === values.length - 1;
    return isDrawn ? [{ x: value, share: (nth + 1) / total }] : [];
  });
  return [{ x: from, share: 0 }, ...steps, { x: to, share: values.length / total }];
}

function tell({ name, values, absent }: Set, unit: string): string {
  if (values.length === 0) return `${name}: no value in any of ${formatCount(absent, "run")}.`;
  const [half, most] = [0.5, 0.9].map((share) =>
    percentile(values, share).toLocaleString("en", { maximumSignificantDigits: 3 }),
  );
  const never = absent === 0 ? "" : ` (and ${absent} without a value)`;
  return `${name}: ${formatCount(values.length, "run")}${never}, half of them within ${half} ${unit}, 90 % within ${most} ${unit}.`;
}
