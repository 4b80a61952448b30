import { formatDuration, type Duration } from "../../protocols/core/index.ts";
import type { Trace } from "../../engine/sim/index.ts";
import type { PlotlyFigure } from "../figure.ts";
import { okabeIto, lineStyle, styleIndices } from "../palette.ts";
import { percentile, roundStep, unitFor, type TimeUnit } from "../words.ts";
import { formatCount } from "../../text/index.ts";
import { chart, ruler } from "./chart.ts";

/** The options of `timeToDecide`. */
export interface CurvesOptions {
  readonly title?: string;
  /** With `log`, milliseconds and minutes fit on one axis, and the legend gives the share of undecided runs. */
  readonly timeAxis?: "linear" | "log";
  /** The series names of an earlier chart, in order. Series with the same names keep their colours. */
  readonly sameColoursAs?: readonly string[];
}

/** Draws a cumulative distribution for each set of runs. A curve ends below 100% if some runs never decided. */
function curves(sets: readonly Measured[], options: CurvesOptions): PlotlyFigure {
  const all = sets.flatMap(({ durations }) => durations);
  const styleIndex = styleIndices(
    options.sameColoursAs ?? [],
    sets.map(({ name }) => name),
  );
  const longest = all.reduce((max, duration) => Math.max(max, duration), 1);
  const isLog = options.timeAxis === "log";
  const unit = unitFor(longest);
  const shortest = isLog ? all.reduce((min, duration) => Math.min(min, Math.max(1, duration)), longest) : 0;
  return chart({
    title: options.title ?? "Share of runs that have decided, over time",
    alt: `Cumulative curves. ${sets.map(describeRuns).join(" ")}`,
    data: sets.map((set) => ({
      type: "scatter",
      mode: "lines",
      name: isLog ? `${set.name}${undecidedSuffix(set.durations.length, set.undecided)}` : set.name,
      ...cumulative(set, unit, shortest, isLog ? longest : null),
      line: {
        shape: "hv",
        width: 2.4,
        ...lineStyle(styleIndex(set.name)),
      },
      hovertemplate: `${set.name}: %{y:.0%} within %{x:.4~g} ${unit.name}<extra></extra>`,
    })),
    xTitle: `time to decide (${unit.name}${isLog ? ", logarithmic" : ""})`,
    yTitle: "share of runs decided",
    layout: {
      yaxis: { tickformat: ".0%", range: [0, 1.02] },
      ...(isLog
        ? { xaxis: { type: "log", ...readableTicks(shortest / unit.size, longest / unit.size) } }
        : {}),
    },
  });
}

/** Ticks for a logarithmic axis at 1, 2 and 5 times each power of ten (20, 50, 100, 200, …), labelled without exponents. */
export function readableTicks(
  from: number,
  to: number,
): { readonly tickmode: "array"; readonly tickvals: number[]; readonly ticktext: string[] } {
  const powers = Array.from(
    { length: Math.ceil(Math.log10(to)) - Math.floor(Math.log10(from)) + 1 },
    (_, index) => Math.floor(Math.log10(from)) + index,
  );
  const tickvals = powers
    .flatMap((power) => [1, 2, 5].map((factor) => Number(`${factor}e${power}`)))
    .filter((tick) => tick >= from && tick <= to);
  return { tickmode: "array", tickvals, ticktext: tickvals.map((tick) => tick.toLocaleString("en")) };
}

/** A suffix for a series name that gives the share of runs which ended without a decision. */
export const undecidedSuffix = (decided: number, undecided: number, word = "undecided"): string =>
  undecided === 0 ? "" : `: ${percent(undecided / (undecided + decided))} ${word}`;

/** Writes "> 99 %" and "< 1 %" instead of rounding to 100 % or 0 %. */
function percent(share: number): string {
  if (share > 0.99 && share < 1) return "> 99 %";
  return share < 0.01 ? "< 1 %" : `${Math.round(share * 100)} %`;
}

/** @param end - Extends the curve to this time; null ends it at the last decision. */
function cumulative(
  { durations, undecided }: Measured,
  unit: TimeUnit,
  start: number,
  end: number | null,
): { readonly x: number[]; readonly y: number[] } {
  const total = durations.length + undecided;
  const rest = end === null ? [] : [end];
  return {
    x: [start, ...durations, ...rest].map((duration) => duration / unit.size),
    y: [0, ...durations.map((_, index) => (index + 1) / total), ...rest.map(() => durations.length / total)],
  };
}

/** Runs, each given as a trace, as its time to decide, or as null if it ended without a decision. */
export type TimesToDecide = readonly (Trace | Duration | null)[];

/** A named set of runs with their durations. */
interface Measured {
  readonly name: string;
  /** In ascending order. */
  readonly durations: readonly Duration[];
  readonly undecided: number;
}

const shares = [0.5, 0.9, 0.99] as const;

function measure(name: string, runs: TimesToDecide): Measured {
  const times = runs.map((run) => (typeof run === "object" && run !== null ? firstDecision(run) : run));
  const durations = times.filter((time) => time !== null).sort((a, b) => a - b);
  return { name, durations, undecided: runs.length - durations.length };
}

/** The time from the first request (or from the start, if there is none) to the first decision. */
function firstDecision({ events }: Trace): Duration | null {
  const decision = events.find(({ kind }) => kind === "decide");
  const request = events.find(({ kind }) => kind === "request");
  return decision === undefined ? null : decision.at - (request?.at ?? 0);
}

/** Summarises a set of runs for the alt text. */
function describeRuns({ name, durations, undecided }: Measured): string {
  if (durations.length === 0) return `${name}: none of ${undecided} decided.`;
  const [p50, p90, p99] = shares.map((share) => formatDuration(percentile(durations, share)));
  return (
    `${name}: ${durations.length} decided${undecidedNote(undecided)}; half of them within ${p50}, ` +
    `90 % within ${p90}, 99 % within ${p99}, the slowest after ${formatDuration(durations.at(-1) ?? 0)}.`
  );
}

const undecidedNote = (undecided: number): string =>
  undecided === 0 ? "" : ` (${undecided} more were still undecided)`;

/**
 * Charts the distribution of the time to the first decision over many runs, marking the median and the 90th and 99th
 * percentiles. Several named sets of runs are drawn as cumulative curves.
 *
 * @throws RangeError if no run reached a decision.
 */
export function timeToDecide(
  runs: TimesToDecide | Readonly<Record<string, TimesToDecide>>,
  options: CurvesOptions = {},
): PlotlyFigure {
  if (Array.isArray(runs)) {
    const measured = measure("the runs", runs as TimesToDecide);
    requireDecision([measured]);
    return histogram(measured, options.title);
  }
  const named = Object.entries(runs as Readonly<Record<string, TimesToDecide>>);
  const sets = named.map(([name, set]) => measure(name, set));
  requireDecision(sets);
  return curves(sets, options);
}

/** Requires at least one decision overall. Individual sets may have none. */
function requireDecision(sets: readonly Measured[]): void {
  if (sets.length === 0) throw new RangeError("timeToDecide: give at least one named set of runs.");
  if (sets.some(({ durations }) => durations.length > 0)) return;
  const all = sets.reduce((total, { undecided }) => total + undecided, 0);
  throw new RangeError(
    `timeToDecide: there is nothing to draw, because none of the runs (${all}) reached a decision.`,
  );
}

function histogram({ durations, undecided }: Measured, title?: string): PlotlyFigure {
  const longest = durations.at(-1) as Duration;
  const unit = unitFor(Math.max(1, longest));
  const bin = roundStep(Math.max(1, longest) / 40 / unit.size);
  const counts = Array.from({ length: Math.floor(longest / unit.size / bin) + 1 }, () => 0);
  for (const duration of durations) counts[Math.floor(duration / unit.size / bin)]! += 1;
  const rulers = shares.map((share, index) => {
    const value = percentile(durations, share);
    const words = `p${share * 100} ${formatDuration(value)}`;
    return ruler("vertical", value / unit.size, words, okabeIto.vermillion, index * 0.08);
  });
  return chart({
    title:
      title ??
      `Time to the first decision in ${formatCount(durations.length, "run")}${undecidedNote(undecided)}`,
    alt: `Histogram. ${describeRuns({ name: "All runs", durations, undecided })}`,
    data: [
      {
        type: "bar",
        x: counts.map((_, index) => (index + 0.5) * bin),
        y: counts,
        width: bin,
        marker: { color: okabeIto.blue },
        hovertemplate: `%{y} runs around %{x} ${unit.name}<extra></extra>`,
        showlegend: false,
      },
    ],
    xTitle: `time to decide (${unit.name})`,
    yTitle: `runs per ${formatDuration(bin * unit.size)}`,
    rulers,
    layout: { bargap: 0.04 },
  });
}
