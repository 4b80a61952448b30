/** Draws the three kinds of Plotly traces that the course uses: lines and markers, bars, and heatmaps. */
import type { LegendEntry } from "../space-time/canvas.ts";
import { element, round, text, type Attributes } from "../space-time/svg.ts";
import type { Axis, Datum, Scale } from "./axis.ts";

/** Plotly takes either one value for a whole trace, or one for each of its points. */
type PerPoint<T> = T | readonly T[];

export interface LineSpec {
  readonly color?: string;
  readonly width?: number;
  readonly dash?: string;
  readonly shape?: string;
}

export interface TraceSpec {
  readonly type?: string;
  readonly name?: string;
  readonly showlegend?: boolean;
  readonly yaxis?: string;
  readonly x?: readonly Datum[];
  readonly y?: readonly Datum[];
  readonly mode?: string;
  readonly line?: LineSpec;
  readonly fill?: string;
  readonly fillcolor?: string;
  readonly marker?: {
    readonly color?: PerPoint<string>;
    readonly size?: PerPoint<number>;
    readonly symbol?: PerPoint<string | number>;
  };
  readonly error_y?: { readonly array?: readonly number[]; readonly arrayminus?: readonly number[] };
  readonly orientation?: string;
  readonly base?: PerPoint<number>;
  readonly width?: PerPoint<number>;
  readonly z?: readonly (readonly (number | null)[])[];
  readonly zmin?: number;
  readonly zmax?: number;
  readonly colorscale?: readonly (readonly [share: number, colour: string])[];
  readonly colorbar?: { readonly title?: { readonly text?: string } };
  readonly text?: readonly (readonly string[])[];
  readonly texttemplate?: string;
  readonly textfont?: { readonly color?: string };
}

/** A trace with its axes. */
export interface Series {
  readonly trace: TraceSpec;
  readonly x: Axis;
  readonly y: Axis;
}

/** A trace that has extended its axes, and can be drawn once all the others have. */
export interface Marks {
  readonly legend: readonly LegendEntry[];
  draw(x: Scale, y: Scale): string;
}

const defaultColour = "#0072b2";

const valueAt = <T>(values: PerPoint<T> | undefined, index: number): T | undefined =>
  Array.isArray(values) ? (values as readonly T[])[index] : (values as T | undefined);

const numbers = (axis: Axis, data: readonly Datum[] = []): readonly number[] =>
  data.map((datum) => axis.numberOf(datum));

const dashes: Readonly<Record<string, string>> = {
  dot: "2 4",
  dash: "8 5",
  dashdot: "8 4 2 4",
  longdash: "14 5",
};

export function stroke({ color = defaultColour, width = 2, dash = "" }: LineSpec = {}): Attributes {
  return { fill: "none", stroke: color, "stroke-width": width, "stroke-dasharray": dashes[dash] };
}

export function box(x0: number, y0: number, x1: number, y1: number, attributes: Attributes): string {
  if (!Number.isFinite(x0 + y0 + x1 + y1)) return "";
  const [width, height] = [Math.abs(x1 - x0), Math.abs(y1 - y0)];
  return element("rect", { x: Math.min(x0, x1), y: Math.min(y0, y1), width, height, ...attributes });
}

const legendOf = ({ name, showlegend }: TraceSpec, sample: string): readonly LegendEntry[] =>
  name === undefined || showlegend === false ? [] : [{ sample, words: name }];

const swatch = (fill: string): string => box(14, -6, 30, 6, { fill });

/** @param previous the trace before this one, up to which `fill: "tonexty"` fills. */
export function scatter(series: Series, previous: Series | undefined): Marks {
  const { trace } = series;
  const { mode = "lines", fill, fillcolor, error_y: error } = trace;
  const [xs, ys] = [numbers(series.x, trace.x), numbers(series.y, trace.y)];
  const lows = ys.map((value, index) => value - ((error?.arrayminus ?? error?.array)?.[index] ?? 0));
  const highs = ys.map((value, index) => value + (error?.array?.[index] ?? 0));
  series.x.include(xs);
  series.y.include([...lows, ...highs, ...(fill === "tozeroy" ? [0] : [])]);
  const [hasLines, hasMarkers] = [mode.includes("lines"), mode.includes("markers")];
  const sample =
    (hasLines ? element("path", { d: "M0 0H30", ...stroke(trace.line) }) : "") +
    (hasMarkers ? marker(trace, 0, 15, 0) : "");
  const draw = (x: Scale, y: Scale): string => {
    const pieces = polylines(series, x, y);
    const floor =
      fill === "tonexty" && previous !== undefined
        ? polylines(previous, x, y).flat().toReversed()
        : [xs.at(-1)!, xs[0]!].map((value) => point(x(value), y(0)));
    const points = xs.map((value, index) => {
      if (!Number.isFinite(value + ys[index]!)) return "";
      const ends = [lows, highs].map((values) => point(x(value), y(values[index]!)));
      const color = valueAt(trace.marker?.color, index) ?? trace.line?.color ?? defaultColour;
      const interval = error === undefined ? "" : polyline(ends, stroke({ color, width: 1.2 }));
      return interval + (hasMarkers ? marker(trace, index, x(value), y(ys[index]!)) : "");
    });
    return [
      fill === undefined || pieces.length === 0
        ? ""
        : polyline([...pieces.flat(), ...floor], { fill: fillcolor ?? "none" }),
      ...(hasLines ? pieces.map((piece) => polyline(piece, stroke(trace.line))) : []),
      ...points,
    ].join("");
  };
  return { legend: legendOf(trace, sample), draw };
}

const point = (x: number, y: number): string => `${round(x)},${round(y)}`;

const polyline = (points: readonly string[], attributes: Attributes): string =>
  element("polyline", { points: points.join(" "), ...attributes });

/** The points of a trace's line, in pieces that end at its gaps. */
function polylines({ trace, ...axes }: Series, x: Scale, y: Scale): readonly (readonly string[])[] {
  const ys = numbers(axes.y, trace.y).map(y);
  const pieces: string[][] = [[]];
  for (const [index, left] of numbers(axes.x, trace.x).map(x).entries()) {
    const piece = pieces.at(-1)!;
    if (!Number.isFinite(left + ys[index]!)) {
      pieces.push([]);
      continue;
    }
    if (trace.line?.shape === "hv" && piece.length > 0) piece.push(point(left, ys[index - 1]!));
    piece.push(point(left, ys[index]!));
  }
  return pieces.filter((piece) => piece.length > 0);
}

function marker(trace: TraceSpec, index: number, x: number, y: number): string {
  const color = valueAt(trace.marker?.color, index) ?? trace.line?.color ?? defaultColour;
  const symbol = String(valueAt(trace.marker?.symbol, index) ?? "circle");
  const r = (valueAt(trace.marker?.size, index) ?? 6) / 2;
  const paint = symbol.endsWith("-open") ? stroke({ color }) : { fill: color };
  if (symbol.startsWith("square")) return box(x - r, y - r, x + r, y + r, paint);
  if (!symbol.startsWith("x")) return element("circle", { cx: x, cy: y, r, ...paint });
  const d = `M${point(x - r, y - r)}L${point(x + r, y + r)}M${point(x - r, y + r)}L${point(x + r, y - r)}`;
  return element("path", { d, ...stroke({ color }) });
}

/** @param all the bar traces of the same panel, including this one, with which it is grouped or stacked. */
export function bars(series: Series, all: readonly Series[], barmode = "group"): Marks {
  const { trace } = series;
  const isHorizontal = trace.orientation === "h";
  const [along, across] = isHorizontal ? (["y", "x"] as const) : (["x", "y"] as const);
  const positionsOf = (one: Series): readonly number[] => numbers(one[along], one.trace[along]);
  const rank = all.indexOf(series);
  const stacked = new Map<number, number>();
  for (const below of barmode === "stack" ? all.slice(0, rank) : []) {
    for (const [index, position] of positionsOf(below).entries())
      stacked.set(position, (stacked.get(position) ?? 0) + Number(below.trace[across]?.[index] ?? 0));
  }
  const [slots, slot] = barmode === "group" ? [all.length, rank] : [1, 0];
  const slotWidth = (0.8 * smallestGap(all.flatMap(positionsOf))) / slots;
  const lengths = numbers(series[across], trace[across]);
  const rectangles = positionsOf(series).map((position, index) => {
    const middle = position + (slot - (slots - 1) / 2) * slotWidth;
    const half = (valueAt(trace.width, index) ?? slotWidth) / 2;
    const base = valueAt(trace.base, index) ?? stacked.get(position) ?? 0;
    const sides = [middle - half, middle + half] as const;
    const ends = [base, base + lengths[index]!] as const;
    return isHorizontal ? { xs: ends, ys: sides } : { xs: sides, ys: ends };
  });
  series.x.include(rectangles.flatMap(({ xs }) => xs));
  series.y.include(rectangles.flatMap(({ ys }) => ys));
  const fillAt = (index: number): string => valueAt(trace.marker?.color, index) ?? defaultColour;
  return {
    legend: legendOf(trace, swatch(fillAt(0))),
    draw: (x, y) =>
      rectangles
        .map(({ xs, ys }, index) => box(x(xs[0]), y(ys[0]), x(xs[1]), y(ys[1]), { fill: fillAt(index) }))
        .join(""),
  };
}

function smallestGap(values: readonly number[]): number {
  const sorted = [...new Set(values)].toSorted((a, b) => a - b);
  const gaps = sorted.slice(1).map((value, index) => value - sorted[index]!);
  return gaps.length === 0 ? 1 : gaps.reduce((a, b) => Math.min(a, b));
}

export function heatmap(series: Series): Marks {
  const { z = [], colorscale = [], colorbar, texttemplate, textfont, ...trace } = series.trace;
  const [columns, rows] = [edges(numbers(series.x, trace.x)), edges(numbers(series.y, trace.y))];
  series.x.include(columns);
  series.y.include(rows);
  const known = z
    .flat()
    .filter((value) => value !== null)
    .toSorted((a, b) => a - b);
  const { zmin = known[0] ?? 0, zmax = known.at(-1) ?? 0 } = trace;
  const colourOf = (value: number): string => colourAt(colorscale, (value - zmin) / (zmax - zmin || 1));
  const draw = (x: Scale, y: Scale): string => {
    const cell = (value: number | null, column: number, row: number): string => {
      if (value === null) return "";
      const [x0, x1, y0, y1] = [
        x(columns[column]!),
        x(columns[column + 1]!),
        y(rows[row]!),
        y(rows[row + 1]!),
      ];
      const label = texttemplate
        ?.replace("%{z}", `${value}`)
        .replace("%{text}", trace.text?.[row]?.[column] ?? "");
      return (
        box(x0, y0, x1, y1, { fill: colourOf(value), "shape-rendering": "crispEdges" }) +
        (label === undefined
          ? ""
          : text("middle", (x0 + x1) / 2, (y0 + y1) / 2 + 4, label, { fill: textfont?.color }))
      );
    };
    return z.flatMap((values, row) => values.map((value, column) => cell(value, column, row))).join("");
  };
  // Samples of the colour scale take the place of the colour bar.
  const samples = colorbar === undefined ? [] : [...new Set([zmin, Math.round((zmin + zmax) / 2), zmax])];
  const unit = colorbar?.title?.text ?? "";
  return {
    legend: samples.map((value) => ({ sample: swatch(colourOf(value)), words: `${value} ${unit}` })),
    draw,
  };
}

/** The boundaries of the cells with these centres. */
function edges(centres: readonly number[]): readonly number[] {
  const [first = 0, second = first + 1] = centres;
  const [last = 0, beforeLast = last - 1] = centres.toReversed();
  const inner = centres.slice(1).map((centre, index) => (centre + centres[index]!) / 2);
  return [first - (second - first) / 2, ...inner, last + (last - beforeLast) / 2];
}

function colourAt(scale: NonNullable<TraceSpec["colorscale"]>, share: number): string {
  const upper = scale.find(([stop]) => stop > share);
  const lower = scale.findLast(([stop]) => stop <= share);
  if (upper === undefined || lower === undefined) return (upper ?? lower)?.[1] ?? defaultColour;
  const percent = Math.round((100 * (share - lower[0])) / (upper[0] - lower[0]));
  return `color-mix(in srgb,${upper[1]} ${percent}%,${lower[1]})`;
}
