import type { Data } from "plotly.js";
import type { Measures, Plot, Point, Spread, Sweep } from "../sweeps/index.ts";
import {
  type Cell,
  type PlotlyFigure,
  type TableFigure,
  lineStyle,
  translucent,
  chart,
  panels,
  undecidedSuffix,
  readableTicks,
  table,
  percentile,
} from "../../figures/index.ts";
import { formatCount } from "../../text/index.ts";
import { sweepBars, sweepLines, type AgainstOptions } from "./against.ts";
import { requireDrawable, formatParameter, varyingIn, withUnit, type ParameterLabels } from "./series.ts";

/**
 * Draws a sweep with the plot that its experiment specifies. If that plot's parameter has only one value in this sweep,
 * the plot's measures are drawn against the first parameter that varies. If the experiment specifies no plot, its first
 * three measures are drawn that way.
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
 * Drops the measures for which no run has a value. If none would remain, all are kept, so that the later "nothing to
 * draw" error can name one.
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
    summary.map(({ parameters, runs, measures }) =>
      Object.fromEntries(
        Object.entries(columns).map(([title, name]): [string, Cell] => {
          const value = parameters[name];
          if (value !== undefined) return [title, typeof value === "boolean" ? String(value) : value];
          const { mean, count } = measures[name] ?? {};
          if (!mean) return [title, "–"];
          return [
            title,
            count === runs
              ? threeDigits(mean.value)
              : `${threeDigits(mean.value)}, in ${count} of ${runs} runs`,
          ];
        }),
      ),
    ),
  );
}

/** Rounds to three significant digits, or to an integer from 100 upwards. */
export const threeDigits = (value: number): number =>
  value >= 100 ? Math.round(value) : Number(value.toPrecision(3));

/** The options of `sweepDistribution`. */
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
  requireDrawable(sweep, [by], [measure], false);
  const samples = groupSamples(sweep, measure, words);
  const { title: measureTitle, unit } = sweep.measures[measure]!;
  const all = samples.flatMap(({ values }) => values);
  const [min, upper] = [Math.min(...all), Math.max(...all)];
  const isLog = xScale === "log" && min > 0;
  const from = isLog ? min : Math.min(0, min);
  const { layout } = panels(["share of runs, with 95 % confidence bands"], {
    tickformat: ".0%",
    range: [0, 1.02],
  });
  return chart({
    title: title ?? `${measureTitle} by ${words[by]?.title ?? by}`,
    alt: `Cumulative curves of ${measureTitle}. ${samples.map((sample) => describeSample(sample, unit)).join(" ")}`,
    data: samples.flatMap((sample, index) => curve(sample, index, from, upper, unit)),
    xTitle: `${withUnit({ title: measureTitle, unit })}${isLog ? ", logarithmic" : ""}`,
    yTitle: "",
    layout: { ...layout, ...(isLog ? { xaxis: { type: "log", ...readableTicks(min, upper) } } : {}) },
  });
}

interface Sample {
  readonly name: string;
  /** In ascending order. */
  readonly values: readonly number[];
  readonly absent: number;
}

/** Groups the runs by all parameters that vary. */
function groupSamples(
  { parameters, runs }: Sweep,
  measure: string,
  words: ParameterLabels,
): readonly Sample[] {
  const varying = varyingIn(parameters);
  const groups = Map.groupBy(runs, (run) =>
    varying.map((name) => formatParameter(name, run.parameters[name]!, words)).join(", "),
  );
  return [...groups].map(([name, runs]) => {
    const measured = runs.map((run) => ("error" in run ? null : (run.measures[measure] ?? null)));
    const values = measured.filter((value) => value !== null).sort((a, b) => a - b);
    return { name, values, absent: measured.length - values.length };
  });
}

function curve(sample: Sample, index: number, from: number, to: number, unit: string): readonly Data[] {
  const style = lineStyle(index);
  const total = sample.values.length + sample.absent;
  // The true curve leaves a band of this half-width with a probability of at most 5 %.
  const margin = Math.sqrt(Math.log(2 / 0.05) / (2 * total));
  const steps = stepsOf(sample.values, total, from, to);
  const x = steps.map(({ x }) => x);
  const edge = (by: number): number[] => steps.map(({ share }) => Math.min(1, Math.max(0, share + by)));
  const shared = { type: "scatter", mode: "lines", x, legendgroup: String(index) } as const;
  const hidden = { line: { width: 0, shape: "hv" }, showlegend: false, hoverinfo: "skip" } as const;
  const name = `${sample.name}${undecidedSuffix(sample.values.length, sample.absent, "never")}`;
  return [
    { ...shared, ...hidden, y: edge(margin) },
    { ...shared, ...hidden, y: edge(-margin), fill: "tonexty", fillcolor: translucent(style.color, 0.22) },
    {
      ...shared,
      name,
      y: edge(0),
      line: { shape: "hv", width: 2.2, ...style },
      hovertemplate: `%{y:.1%} within %{x:.4~g} ${unit}<extra>${sample.name}</extra>`,
      showlegend: true,
    },
  ];
}

/** The maximum number of steps in a curve. More would enlarge the figure's data without visible effect. */
const maxSteps = 400;

function stepsOf(
  values: readonly number[],
  total: number,
  from: number,
  to: number,
): readonly { readonly x: number; readonly share: number }[] {
  const stride = Math.max(1, Math.ceil(values.length / maxSteps));
  const steps = values.flatMap((value, index) => {
    const isDrawn = (index + 1) % stride === 0 || index === 0 || index === values.length - 1;
    return isDrawn ? [{ x: value, share: (index + 1) / total }] : [];
  });
  return [{ x: from, share: 0 }, ...steps, { x: to, share: values.length / total }];
}

function describeSample({ name, values, absent }: Sample, unit: string): string {
  if (values.length === 0) return `${name}: no value in any of ${formatCount(absent, "run")}.`;
  const [median, upper] = [0.5, 0.9].map((share) =>
    percentile(values, share).toLocaleString("en", { maximumSignificantDigits: 3 }),
  );
  const never = absent === 0 ? "" : ` (and ${absent} without a value)`;
  return `${name}: ${formatCount(values.length, "run")}${never}, half of them within ${median} ${unit}, 90 % within ${upper} ${unit}.`;
}
