import { formatDuration, type Time } from "../../protocols/core/index.ts";
import type { PlotlyFigure } from "../figure.ts";
import { okabeIto, hatched } from "../palette.ts";
import { period, unitFor } from "../words.ts";
import { formatCount } from "../../text/index.ts";
import { chart, timeBars } from "./chart.ts";

/** A time interval, such as a lease or a leader's term. */
export interface Span {
  /** The row in which it is drawn. */
  readonly row: string;
  readonly from: Time;
  readonly until: Time;
  /** Spans of one kind share a colour and an entry of the legend. */
  readonly kind: string;
}

/** An event at one moment. */
export interface SpanMark {
  readonly row: string;
  readonly at: Time;
  readonly kind: string;
  /** The tooltip. */
  readonly words?: string;
}

/** The options of `spanChart`. */
export interface SpansOptions {
  readonly title: string;
  readonly marks?: readonly SpanMark[];
  /** The kinds to draw in the colour of faults. */
  readonly faults?: readonly string[];
  /** The period to draw. Default: the period that covers all spans and marks. */
  readonly from?: Time;
  readonly to?: Time;
}

const colours = [
  okabeIto.skyBlue,
  okabeIto.orange,
  okabeIto.bluishGreen,
  okabeIto.reddishPurple,
  okabeIto.yellow,
  okabeIto.blue,
];

const patterns = ["", "/", "", "\\", "-", "."] as const;
const faultPatterns = ["x", "|"] as const;
const markColours = [okabeIto.blue, okabeIto.bluishGreen, okabeIto.reddishPurple];
const symbols = ["circle", "diamond", "square"] as const;

/**
 * Draws intervals of time as horizontal bars in rows, with optional markers for single events.
 *
 * @throws RangeError if there is nothing to draw.
 */
export function spanChart(spans: readonly Span[], options: SpansOptions): PlotlyFigure {
  const { title, marks = [], faults = [] } = options;
  if (spans.length === 0) throw new RangeError("spanChart: give at least one span.");
  const moments = [...spans.flatMap((span) => [span.from, span.until]), ...marks.map(({ at }) => at)];
  const from = options.from ?? Math.min(...moments);
  const to = options.to ?? Math.max(...moments);
  const unit = unitFor(to);
  // Pad the axis so that a marker at the edge does not cover the row labels.
  const edge = 0.02 * (to - from);
  const rows = [...new Set([...spans, ...marks].map(({ row }) => row))];
  const visibleSpans = spans
    .filter((span) => span.until > from && span.from < to)
    .map((span) => ({ ...span, from: Math.max(span.from, from), until: Math.min(span.until, to) }));
  const kinds = [...new Set(spans.map(({ kind }) => kind))];

  const markKinds = [...new Set(marks.map(({ kind }) => kind))];

  return chart({
    title,
    alt: describeSpans(visibleSpans, marks, rows),
    data: [
      ...kinds.map((kind) => barsOf(kind, visibleSpans, barStyle(kind, kinds, faults), unit.size)),
      ...markKinds.map((kind, index) =>
        marksOf(kind, index, options, { from, to, near: 2 * edge, unit: unit.size }),
      ),
    ],
    xTitle: `virtual time (${unit.name})`,
    yTitle: "",
    layout: {
      barmode: "overlay",
      xaxis: { range: [(from - edge) / unit.size, (to + edge) / unit.size] },
      yaxis: {
        type: "category",
        categoryorder: "array",
        categoryarray: rows.toReversed(),
        range: [-0.6, rows.length - 0.4],
        title: { text: "" },
        // Label every row, however little height it has.
        dtick: 1,
        // Keeps the names of the rows clear of marks at the axis.
        ticks: "outside",
        ticklen: 6,
        tickcolor: "rgba(0, 0, 0, 0)",
      },
      // On a phone, each entry of the legend has a line of its own.
      height: 160 + 38 * rows.length + 16 * Math.max(0, kinds.length + markKinds.length - 3),
    },
  });
}

function barStyle(
  kind: string,
  kinds: readonly string[],
  faults: readonly string[],
): ReturnType<typeof hatched> {
  const index = kinds.filter((other) => !faults.includes(other)).indexOf(kind);
  const [colour, pattern] = faults.includes(kind)
    ? [okabeIto.vermillion, cycle(faultPatterns, faults.indexOf(kind))]
    : [cycle(colours, index), cycle(patterns, index)];
  return hatched(colour, pattern, { opacity: 0.75, size: 7 });
}

function barsOf(kind: string, spans: readonly Span[], marker: ReturnType<typeof hatched>, unit: number) {
  const bars = spans
    .filter((span) => span.kind === kind)
    .map(({ row, from, until }) => ({ row, from, length: until - from, words: period(from, until) }));
  return {
    ...timeBars({ name: kind }, bars, unit, { width: bars.map(() => 0.62), marker }),
    hovertemplate: `%{y}: ${kind}, %{text}<extra></extra>`,
  };
}

/** Builds the markers of one kind. Markers less than `near` apart count as crowded. */
function marksOf(
  kind: string,
  index: number,
  { marks = [], faults = [] }: SpansOptions,
  { from, to, near, unit }: Readonly<Record<"from" | "to" | "near" | "unit", number>>,
) {
  const visibleMarks = marks.filter((mark) => mark.kind === kind && mark.at >= from && mark.at <= to);
  const isAlone = (mark: SpanMark): boolean =>
    !marks.some((other) => other !== mark && other.row === mark.row && Math.abs(other.at - mark.at) < near);
  return {
    type: "scatter" as const,
    mode: "markers" as const,
    name: kind,
    y: visibleMarks.map(({ row }) => row),
    x: visibleMarks.map(({ at }) => at / unit),
    marker: {
      size: 10,
      // An outline makes a marker visible on a bar of a similar colour, but would hide its neighbours if they are
      // crowded.
      line: { color: "#ffffff", width: visibleMarks.map((mark) => (isAlone(mark) ? 1.5 : 0)) },
      symbol: faults.includes(kind) ? "x" : cycle(symbols, index),
      color: faults.includes(kind) ? okabeIto.vermillion : cycle(markColours, index),
    },
    text: visibleMarks.map(({ at, words }) => `${words ?? kind}, at ${formatDuration(at)}`),
    cliponaxis: false,
    hovertemplate: "%{y}: %{text}<extra></extra>",
  };
}

const cycle = (styles: readonly string[], index: number): string => styles[index % styles.length]!;

function describeSpans(spans: readonly Span[], marks: readonly SpanMark[], rows: readonly string[]): string {
  const lines = rows.map((row) => {
    const intervals = spans
      .filter((span) => span.row === row)
      .map(({ kind, from, until }) => `${kind} from ${formatDuration(from)} to ${formatDuration(until)}`);
    const marksByKind = Map.groupBy(
      marks.filter((mark) => mark.row === row),
      ({ kind }) => kind,
    );
    const events = [...marksByKind].map(([kind, same]) => {
      const at = `at ${formatDuration(same.at(-1)!.at)}`;
      return same.length === 1 ? `${kind} ${at}` : `${kind} ${formatCount(same.length, "time")}, last ${at}`;
    });
    return `${row}: ${[...intervals, ...events].join(", ")}.`;
  });
  return `Timeline. ${lines.join(" ")}`;
}
