import type { Data, Layout } from "plotly.js";
import { formatDuration, milliseconds, type Duration, type Time } from "../../../../protocols/core/index.ts";
import type { PlotlyFigure } from "../../../../figures/figure.ts";
import { okabeIto } from "../../../../figures/palette.ts";
import { unitFor } from "../../../../figures/words.ts";
import { chart, panels, steppedArea, withNote } from "../../../../figures/plotly/chart.ts";
import type { Comparison } from "../../scenarios/comparison/compare.ts";
import { shade } from "../messages.ts";

export interface GapTimelineOptions {
  readonly title?: string;
  /** The length of a window in which answers are counted. Default: 50 ms. */
  readonly window?: Duration;
  /** The period to draw. Default: the whole run. */
  readonly from?: Time;
  readonly to?: Time;
}

/** The result of one protocol under a schedule of faults. */
export type ComparedRun = Pick<Comparison, "protocol" | "answers" | "schedule">;

/**
 * Charts responses to clients over time, with a panel for each protocol under the same fault schedule. It marks when
 * each fault starts and ends, and how long the resulting outage lasts.
 *
 * @throws RangeError if there is nothing to draw, or if the schedules differ.
 */
export function gapTimeline(runs: readonly ComparedRun[], options: GapTimelineOptions = {}): PlotlyFigure {
  const { schedule } = requireSameSchedule(runs);
  const { window = milliseconds(50), from = 0, to = schedule.until } = options;
  const unit = unitFor(to);
  const gaps = runs.map((run) => gapsIn(run, window).filter((gap) => gap.to > from && gap.from < to));
  const histograms = runs.map(({ answers }) => countPerWindow(answers, window, from, to));
  const yMax = ceilingOf(histograms.flatMap(({ counts }) => counts));
  const { axes, layout } = panels(
    runs.map(({ protocol }) => protocol),
    { range: [0, yMax], nticks: 3 },
    92,
  );
  const faults = schedule.troubles.filter((fault) => fault.to > from && fault.from < to);
  return chart({
    title: options.title ?? "Responses under the same faults",
    alt: describeOutages(runs, gaps, schedule.troubles),
    data: runs.map(({ protocol }, position): Data => {
      const { starts, counts } = histograms[position]!;
      return {
        ...steppedArea(
          {
            name: protocol,
            x: [...starts, to].map((time) => time / unit.size),
            y: [...counts, 0],
            yaxis: axes[position] as string,
          },
          okabeIto.blue,
          1.5,
          0.2,
        ),
        showlegend: false,
        hovertemplate: `%{y} responses from %{x:.4~f} ${unit.name} on<extra>${protocol}</extra>`,
      };
    }),
    xTitle: withNote(
      `virtual time (${unit.name})`,
      `responses per ${formatDuration(window)}, clipped at ${yMax}; shaded: no responses; ` +
        "dashed: a fault begins; dotted: it ends",
    ),
    yTitle: "",
    layout: {
      ...layout,
      // Space for the labels above the first panel.
      height: (layout.height ?? 0) + labelMargin,
      margin: { ...layout.margin, t: (layout.margin?.t ?? 0) + labelMargin },
      xaxis: { anchor: axes.at(-1) as "y", range: [from / unit.size, to / unit.size], zeroline: false },
      shapes: [
        ...axes.flatMap((axis) => faults.flatMap((fault) => edges(fault, axis as "y", unit.size))),
        ...gaps.flatMap((runGaps, position) =>
          runGaps.map((gap) =>
            shade(gap.from / unit.size, gap.to / unit.size, `${axes[position]} domain` as "y", 0.25),
          ),
        ),
      ],
      annotations: [
        // Raise the panel titles so that a long one does not cover the labels of the outages.
        ...(layout.annotations ?? []).map((title) => ({ ...title, yshift: 15 })),
        ...faults.map((fault, position) => faultLabel(fault, position, unit.size)),
        ...gaps.flatMap((runGaps, position) => {
          const lines = linesOf(runGaps, (to - from) / 6);
          return runGaps.map((gap, index) => gapLabel(gap, axes[position] as "y", unit.size, lines[index]!));
        }),
      ],
    },
  });
}

const labelMargin = 34;

/**
 * The upper limit of the y axis. It clips the burst of responses after an outage, which would dwarf everything else.
 */
function ceilingOf(counts: readonly number[]): number {
  const nonZero = counts.filter((count) => count > 0).toSorted((a, b) => a - b);
  const median = nonZero[Math.floor(nonZero.length / 2)] ?? 1;
  return Math.min(Math.max(1, ...nonZero), 5 * median);
}

function requireSameSchedule(runs: readonly ComparedRun[]): ComparedRun {
  const [first] = runs;
  if (first === undefined) throw new RangeError("gapTimeline: give at least one run.");
  const faults = JSON.stringify(first.schedule);
  const other = runs.find(({ schedule }) => JSON.stringify(schedule) !== faults);
  if (other === undefined) return first;
  throw new RangeError(`gapTimeline: ${first.protocol} and ${other.protocol} ran under different schedules.`);
}

interface Span {
  readonly from: Time;
  readonly to: Time;
}

/** The gaps between responses that exceed two windows, and so are too long to be the clients' think time. */
function gapsIn({ answers }: ComparedRun, window: Duration): readonly Span[] {
  return answers.flatMap(({ at }, position) => {
    const before = answers[position - 1]?.at ?? at;
    return at - before > 2 * window ? [{ from: before, to: at }] : [];
  });
}

function countPerWindow(answers: ComparedRun["answers"], window: Duration, from: Time, to: Time) {
  const counts = Array.from({ length: Math.ceil((to - from) / window) }, () => 0);
  for (const { at } of answers) {
    if (at >= from && at < to) counts[Math.floor((at - from) / window)]!++;
  }
  return { starts: counts.map((_, position) => from + position * window), counts };
}

type Fault = ComparedRun["schedule"]["troubles"][number];

/** The labels for the start and the end of each kind of fault. */
const faultLabels: Readonly<Record<Fault["kind"], readonly [string, string]>> = {
  crash: ["crash", "restart"],
  "cut off": ["cut off", "healed"],
  standstill: ["pause", "resume"],
  slow: ["slowdown", "recovery"],
  "bad links": ["bad links", "repaired"],
};

/**
 * Marks the start and the end of a fault within one panel, so that the lines do not cross the labels between panels.
 */
function edges({ from, to }: Fault, axis: "y", unit: number): Partial<Layout["shapes"][number]>[] {
  const edge = (at: Time, dash: "dash" | "dot") => ({
    type: "line" as const,
    x0: at / unit,
    x1: at / unit,
    yref: `${axis} domain` as "y",
    y0: 0,
    y1: 1,
    line: { color: dash === "dash" ? okabeIto.vermillion : okabeIto.bluishGreen, width: 1.6, dash },
  });
  return [edge(from, "dash"), edge(to, "dot")];
}

/** Labels the start of a fault. Labels alternate between two lines so that they fit on a phone. */
function faultLabel(fault: Fault, position: number, unit: number): Partial<Layout["annotations"][number]> {
  return {
    x: fault.from / unit,
    yref: "paper",
    y: 1,
    yanchor: "bottom",
    yshift: position % 2 === 0 ? 46 : 33,
    text: faultLabels[fault.kind][0],
    showarrow: false,
    font: { size: 11 },
  };
}

/**
 * Chooses the lower (0) or upper (1) text line for each gap's label. A label goes on the upper line if the previous one
 * is on the lower line and less than `near` away, so that the two do not overlap.
 */
function linesOf(gaps: readonly Span[], near: Duration): readonly number[] {
  const lines: number[] = [];
  for (const [position, gap] of gaps.entries()) {
    const before = gaps[position - 1];
    const isNear = before !== undefined && (gap.from + gap.to - before.from - before.to) / 2 < near;
    lines.push(isNear && lines[position - 1] === 0 ? 1 : 0);
  }
  return lines;
}

function gapLabel(
  { from, to }: Span,
  axis: "y",
  unit: number,
  textLine: number,
): Partial<Layout["annotations"][number]> {
  return {
    x: (from + to) / 2 / unit,
    yref: `${axis} domain` as "y",
    y: 1,
    yanchor: "bottom",
    yshift: 12 * textLine,
    text: formatDuration(Math.round((to - from) / 1_000) * 1_000),
    showarrow: false,
    font: { size: 11, color: okabeIto.vermillion },
  };
}

function describeOutages(
  runs: readonly ComparedRun[],
  gaps: readonly (readonly Span[])[],
  faults: readonly Fault[],
): string {
  const schedule = faults.map(
    ({ kind, from, to }) =>
      `${faultLabels[kind][0]} at ${formatDuration(from)}, ${faultLabels[kind][1]} at ${formatDuration(to)}`,
  );
  const descriptions = runs.map(({ protocol }, position) => {
    const outages = gaps[position]!.map(
      ({ from, to }) => `${formatDuration(to - from)} from ${formatDuration(from)} on`,
    );
    return `${protocol}: ${outages.length === 0 ? "no unusual gap" : `no responses for ${outages.join(", for ")}`}.`;
  });
  return `Responses to clients over time, with a panel for each protocol. Fault schedule: ${schedule.join("; ")}. ${descriptions.join(" ")}`;
}
