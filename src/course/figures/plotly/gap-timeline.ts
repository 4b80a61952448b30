import type { Data, Layout } from "plotly.js";
import { formatDuration, milliseconds, type Duration, type Time } from "../../../protocols/core/index.ts";
import type { Comparison } from "../../scenarios/index.ts";
import type { PlotlyFigure } from "../figure.ts";
import { okabeIto } from "../palette.ts";
import { unitFor } from "../words.ts";
import { chart, panels, steppedArea, withNote, shade } from "./chart.ts";

export interface GapTimelineOptions {
  readonly title?: string;
  /** The length of a window in which answers are counted. Default: 50 ms. */
  readonly window?: Duration;
  /** The period to draw. By default all. */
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
  const { schedule } = requireSame(runs);
  const { window = milliseconds(50), from = 0, to = schedule.until } = options;
  const unit = unitFor(to);
  const gaps = runs.map((run) => gapsIn(run, window).filter((gap) => gap.to > from && gap.from < to));
  const counted = runs.map(({ answers }) => countedIn(answers, window, from, to));
  const most = ceilingOf(counted.flatMap(({ counts }) => counts));
  const { axes, layout } = panels(
    runs.map(({ protocol }) => protocol),
    { range: [0, most], nticks: 3 },
    92,
  );
  const troubles = schedule.troubles.filter((trouble) => trouble.to > from && trouble.from < to);
  return chart({
    title: options.title ?? "Responses under the same faults",
    alt: tell(runs, gaps, schedule.troubles),
    data: runs.map(({ protocol }, nth): Data => {
      const { starts, counts } = counted[nth]!;
      return {
        ...steppedArea(
          {
            name: protocol,
            x: [...starts, to].map((time) => time / unit.size),
            y: [...counts, 0],
            yaxis: axes[nth] as string,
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
      `responses per ${formatDuration(window)}, clipped at ${most}; shaded: no responses; ` +
        "dashed: a fault begins; dotted: it ends",
    ),
    yTitle: "",
    layout: {
      ...layout,
      // Space for the labels above the first panel.
      height: (layout.height ?? 0) + wordsAbove,
      margin: { ...layout.margin, t: (layout.margin?.t ?? 0) + wordsAbove },
      xaxis: { anchor: axes.at(-1) as "y", range: [from / unit.size, to / unit.size], zeroline: false },
      shapes: [
        ...axes.flatMap((axis) => troubles.flatMap((trouble) => edges(trouble, axis as "y", unit.size))),
        ...gaps.flatMap((some, nth) =>
          some.map((gap) =>
            shade(gap.from / unit.size, gap.to / unit.size, `${axes[nth]} domain` as "y", 0.25),
          ),
        ),
      ],
      annotations: [
        // Raise the panel titles so that a long one does not cover the labels of the outages.
        ...(layout.annotations ?? []).map((title) => ({ ...title, yshift: 15 })),
        ...troubles.map((trouble, nth) => troubleWords(trouble, nth, unit.size)),
        ...gaps.flatMap((some, nth) => {
          const lines = linesOf(some, (to - from) / 6);
          return some.map((gap, index) => gapWords(gap, axes[nth] as "y", unit.size, lines[index]!));
        }),
      ],
    },
  });
}

const wordsAbove = 34;

/**
 * The upper limit of the y axis. It clips the burst of responses after an outage, which would dwarf everything else.
 */
function ceilingOf(counts: readonly number[]): number {
  const usual = counts.filter((count) => count > 0).toSorted((a, b) => a - b);
  const median = usual[Math.floor(usual.length / 2)] ?? 1;
  return Math.min(Math.max(1, ...usual), 5 * median);
}

function requireSame(runs: readonly ComparedRun[]): ComparedRun {
  const [first] = runs;
  if (first === undefined) throw new RangeError("gapTimeline: give at least one run.");
  const troubles = JSON.stringify(first.schedule);
  const other = runs.find(({ schedule }) => JSON.stringify(schedule) !== troubles);
  if (other === undefined) return first;
  throw new RangeError(`gapTimeline: ${first.protocol} and ${other.protocol} ran under different schedules.`);
}

interface Span {
  readonly from: Time;
  readonly to: Time;
}

/** The gaps between responses that exceed two windows, and so are too long to be the clients' think time. */
function gapsIn({ answers }: ComparedRun, window: Duration): readonly Span[] {
  return answers.flatMap(({ at }, nth) => {
    const before = answers[nth - 1]?.at ?? at;
    return at - before > 2 * window ? [{ from: before, to: at }] : [];
  });
}

function countedIn(answers: ComparedRun["answers"], window: Duration, from: Time, to: Time) {
  const counts = Array.from({ length: Math.ceil((to - from) / window) }, () => 0);
  for (const { at } of answers) {
    if (at >= from && at < to) counts[Math.floor((at - from) / window)]!++;
  }
  return { starts: counts.map((_, nth) => from + nth * window), counts };
}

type Trouble = ComparedRun["schedule"]["troubles"][number];

/** The labels for the start and the end of each kind of fault. */
const words: Readonly<Record<Trouble["kind"], readonly [string, string]>> = {
  crash: ["crash", "restart"],
  "cut off": ["cut off", "healed"],
  standstill: ["pause", "resume"],
  slow: ["slowdown", "recovery"],
  "bad links": ["bad links", "repaired"],
};

/**
 * Marks the start and the end of a fault within one panel, so that the lines do not cross the labels between panels.
 */
function edges({ from, to }: Trouble, axis: "y", unit: number): Partial<Layout["shapes"][number]>[] {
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
function troubleWords(trouble: Trouble, nth: number, unit: number): Partial<Layout["annotations"][number]> {
  return {
    x: trouble.from / unit,
    yref: "paper",
    y: 1,
    yanchor: "bottom",
    yshift: nth % 2 === 0 ? 46 : 33,
    text: words[trouble.kind][0],
    showarrow: false,
    font: { size: 11 },
  };
}

/** Assigns each gap's label to line 0 or 1, moving it up if it is within `near` of the previous label on line 0. */
function linesOf(gaps: readonly Span[], near: Duration): readonly number[] {
  const lines: number[] = [];
  for (const [nth, gap] of gaps.entries()) {
    const before = gaps[nth - 1];
    const isNear = before !== undefined && (gap.from + gap.to - before.from - before.to) / 2 < near;
    lines.push(isNear && lines[nth - 1] === 0 ? 1 : 0);
  }
  return lines;
}

function gapWords(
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

function tell(
  runs: readonly ComparedRun[],
  gaps: readonly (readonly Span[])[],
  troubles: readonly Trouble[],
): string {
  const schedule = troubles.map(
    ({ kind, from, to }) =>
      `${words[kind][0]} at ${formatDuration(from)}, ${words[kind][1]} at ${formatDuration(to)}`,
  );
  const told = runs.map(({ protocol }, nth) => {
    const silences = gaps[nth]!.map(
      ({ from, to }) => `${formatDuration(to - from)} from ${formatDuration(from)} on`,
    );
    return `${protocol}: ${silences.length === 0 ? "no unusual gap" : `no responses for ${silences.join(", for ")}`}.`;
  });
  return `Responses to clients over time, with a panel for each protocol. Fault schedule: ${schedule.join("; ")}. ${told.join(" ")}`;
}
