import { formatCount } from "../../../../text/index.ts";
import { majoritySize } from "../../../../protocols/core/index.ts";
import type { PlotlyFigure } from "../../../../figures/figure.ts";
import { okabeIto } from "../../../../figures/palette.ts";
import { chart } from "../../../../figures/plotly/chart.ts";

/** The outcome of one run, at the parameter values `x` and `y`. */
export interface MappedOutcome {
  readonly x: number;
  readonly y: number;
  /** Null if the run never ended. */
  readonly value: number | null;
}

export interface MapOptions {
  readonly title: string;
  readonly xTitle: string;
  readonly yTitle: string;
  /** The unit of the values: "ballots". */
  readonly unit: string;
}

/**
 * Draws a heat map of outcomes over two parameters, with a cell for each run and a cross where it never terminated.
 *
 * @throws RangeError if there is nothing to draw.
 */
export function outcomeMap(outcomes: readonly MappedOutcome[], options: MapOptions): PlotlyFigure {
  if (outcomes.length === 0) throw new RangeError("outcomeMap: give at least one outcome.");
  const { title, xTitle, yTitle, unit } = options;
  const xs = sortedDistinct(outcomes.map(({ x }) => x));
  const ys = sortedDistinct(outcomes.map(({ y }) => y));
  const ended = outcomes.flatMap(({ value }) => (value === null ? [] : [value]));
  const spread = Math.max(...ended) - Math.min(...ended);
  const endless = outcomes.filter(({ value }) => value === null);
  return chart({
    title,
    alt: describeOutcomes(outcomes, options),
    data: [
      {
        type: "heatmap",
        name: `${unit} needed`,
        x: xs,
        y: ys,
        z: ys.map((y) => xs.map((x) => valueAt(outcomes, x, y))),
        colorscale: [
          [0, "#D6ECF9"],
          [1, okabeIto.blue],
        ],
        zmin: Math.min(...ended),
        zmax: Math.max(...ended),
        xgap: 1,
        ygap: 1,
        hoverongaps: false,
        hovertemplate: `${xTitle}: %{x}<br>${yTitle}: %{y}<br>%{z} ${unit}<extra></extra>`,
        // Ticks at whole numbers only.
        colorbar: { title: { text: unit }, thickness: 12, dtick: Math.max(1, Math.ceil(spread / 6)) },
        showlegend: false,
      },
      {
        type: "scatter",
        mode: "markers",
        name: "never ends",
        x: endless.map(({ x }) => x),
        y: endless.map(({ y }) => y),
        marker: { symbol: "x", size: 8, color: okabeIto.vermillion },
        hovertemplate: `${xTitle}: %{x}<br>${yTitle}: %{y}<br>never ends<extra></extra>`,
        showlegend: true,
      },
    ],
    xTitle,
    yTitle,
    layout: { height: 460 },
  });
}

const sortedDistinct = (values: readonly number[]): number[] => [...new Set(values)].sort((a, b) => a - b);

const valueAt = (outcomes: readonly MappedOutcome[], x: number, y: number): number | null =>
  outcomes.find((outcome) => outcome.x === x && outcome.y === y)?.value ?? null;

function describeOutcomes(outcomes: readonly MappedOutcome[], { xTitle, yTitle, unit }: MapOptions): string {
  const endless = outcomes.filter(({ value }) => value === null);
  const ended = outcomes.flatMap(({ value }) => (value === null ? [] : [value]));
  const range = (values: readonly number[]): string => `${Math.min(...values)} to ${Math.max(...values)}`;
  return [
    `A map of ${formatCount(outcomes.length, "run")}: ${xTitle} on the x axis, ${yTitle} on the y axis.`,
    endless.length === 0
      ? "All of them end."
      : `${endless.length} never end: at x = ${range(endless.map(({ x }) => x))} and y = ${range(endless.map(({ y }) => y))}.`,
    ended.length === 0 ? "" : `The others need ${range(ended)} ${unit}.`,
  ].join(" ");
}

/** The largest number of acceptors for which the numbers fit into their cells. */
const maxLabelledAcceptors = 15;

/**
 * Draws the minimum intersection of a phase-1 and a phase-2 quorum for each pair of quorum sizes. Where it is 0, two
 * different values can be chosen.
 *
 * @param acceptors - From 1 to 300.
 * @throws RangeError for any other number.
 */
export function quorumIntersection(
  acceptors: number,
  options: { readonly title?: string } = {},
): PlotlyFigure {
  if (!Number.isInteger(acceptors) || acceptors < 1 || acceptors > 300) {
    throw new RangeError(`quorumIntersection draws 1 to 300 acceptors; got ${acceptors}.`);
  }
  const sizes = Array.from({ length: acceptors }, (_, index) => index + 1);
  const shared = sizes.map((phase2) => sizes.map((phase1) => Math.max(0, phase1 + phase2 - acceptors)));
  const majority = majoritySize(acceptors);
  const isLabelled = acceptors <= maxLabelledAcceptors;
  return chart({
    title: options.title ?? `Minimum quorum overlap, ${formatCount(acceptors, "acceptor")}`,
    alt:
      `Heat map over the sizes of phase-1 (x) and phase-2 (y) quorums. Quorums always intersect if their sizes add up ` +
      `to ${acceptors + 1} or more; two majorities of ${majority} share at least ${2 * majority - acceptors}.`,
    data: [
      {
        type: "heatmap",
        x: sizes,
        y: sizes,
        z: shared,
        // Marks 0 with a colour of its own.
        colorscale: unsafeThenSafe(acceptors),
        zmin: 0,
        zmax: acceptors,
        xgap: isLabelled ? 2 : 0,
        ygap: isLabelled ? 2 : 0,
        ...(isLabelled ? { texttemplate: "%{z}", textfont: { color: "#FFFFFF" } } : {}),
        hovertemplate: "phase 1: %{x}, phase 2: %{y}<br>share at least %{z}<extra></extra>",
        colorbar: { title: { text: "shared" }, thickness: 12 },
      },
      {
        type: "scatter",
        mode: "text+markers",
        x: [majority],
        y: [majority],
        marker: { symbol: "square-open", size: isLabelled ? 26 : 12, color: "#FFFFFF", line: { width: 2.5 } },
        hovertemplate: `majorities: ${majority} and ${majority}<extra></extra>`,
        showlegend: false,
      },
    ],
    xTitle: "size of a phase-1 quorum (acceptors)",
    yTitle: "size of a phase-2 quorum (acceptors)",
    layout: { height: 460, ...(isLabelled ? { xaxis: { dtick: 1 }, yaxis: { dtick: 1 } } : {}) },
  });
}

function unsafeThenSafe(acceptors: number): [number, string][] {
  const threshold = 0.5 / acceptors;
  return [
    [0, "#B45309"],
    [threshold, "#B45309"],
    [threshold, "#4A7391"],
    [1, "#0B4A75"],
  ];
}
