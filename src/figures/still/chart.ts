/**
 * Draws a Plotly figure without plotly.js, which needs a browser. The picture has the figure's data, axes, rulers and
 * legend, but no hatching and fewer marker shapes.
 */
import type { PlotlyFigure } from "../figure.ts";
import { drawHeading } from "../space-time/canvas.ts";
import { element, line, text, textWidth } from "../space-time/svg.ts";
import { Axis, type AxisSpec, type Datum, type Scale } from "./axis.ts";
import { onPaper } from "./image.ts";
import { bars, box, heatmap, scatter, stroke } from "./traces.ts";
import type { LineSpec, Marks, Series, TraceSpec } from "./traces.ts";

/** Each names an axis (`y2`), the extent of an axis (`y2 domain`) or the whole plot (`paper`). */
interface Anchored {
  readonly xref?: string;
  readonly yref?: string;
}

interface ShapeSpec extends Anchored, Readonly<Record<"x0" | "x1" | "y0" | "y1", Datum>> {
  readonly type: string;
  readonly line?: LineSpec;
  readonly fillcolor?: string;
}

interface AnnotationSpec extends Anchored {
  readonly text: string;
  readonly x: Datum;
  readonly y: Datum;
  readonly xanchor?: string;
  readonly yanchor?: string;
  readonly xshift?: number;
  readonly yshift?: number;
}

interface LayoutSpec {
  readonly height?: number;
  readonly title?: { readonly subtitle?: { readonly text?: string } };
  readonly showlegend?: boolean;
  readonly barmode?: string;
  readonly xaxis?: AxisSpec;
  readonly shapes?: readonly ShapeSpec[];
  readonly annotations?: readonly AnnotationSpec[];
}

/** An axis, or the whole plot, on the page. `start` is its left or bottom end, in pixels. */
interface Placed {
  readonly axis: Axis;
  readonly start: number;
  readonly end: number;
  readonly scale: Scale;
}

const width = 780;

/** A picture of more points would add megabytes to the notebook. */
const maxPoints = 50_000;

const style = `.title{font-size:15px;font-weight:600}.subtitle,.tick{fill:#59636e}.grid{stroke:#e1e4e8}
.middle{text-anchor:middle}.end{text-anchor:end}`;

/** The chart as an SVG document, or null if it is too large or has a kind of trace that the course does not use. */
export function drawStillChart(figure: PlotlyFigure): string | null {
  const traces = figure.data as readonly TraceSpec[];
  const layout = figure.layout as unknown as LayoutSpec;
  if (!traces.every(isSupported) || traces.flatMap(({ x = [] }) => x).length > maxPoints) return null;
  const x = new Axis(
    layout.xaxis ?? {},
    traces.flatMap((trace) => trace.x ?? []),
  );
  // Panels are stacked: they share the x axis, and each has its own y axis.
  const yAxes = new Map(
    [...new Set(["y", ...traces.map(panelOf)])].map((id) => {
      const data = traces.filter((trace) => panelOf(trace) === id).flatMap((trace) => trace.y ?? []);
      const spec = Reflect.get(layout, `yaxis${id.slice(1)}`) as AxisSpec | undefined;
      return [id, new Axis(spec ?? {}, data)];
    }),
  );
  const series = traces.map((trace): Series => ({ trace, x, y: yAxes.get(panelOf(trace))! }));
  const marks = series.map((one) => marksOf(one, series, layout));
  for (const { xref = "x", yref = "y", x0, x1, y0, y1 } of layout.shapes ?? []) {
    if (xref === "x") x.include([x0, x1].map(Number));
    yAxes.get(yref)?.include([y0, y1].map(Number));
  }
  const heading = headingOf(figure.title, layout, marks);
  const top = heading.bottom + 26;
  const bottom = top + Math.max(160, (layout.height ?? 400) - 150);
  const labels = [...yAxes.values()].flatMap((axis) => axis.ticks(6).map(({ label }) => plain(label)));
  const across = place(x, 44 + Math.max(0, ...labels.map((label) => textWidth(label, 12))), width - 24);
  const page = place(new Axis({ range: [0, 1] }, []), bottom, top);
  const panels = new Map(
    [...yAxes].map(([id, axis]) => {
      const [from = 0, to = 1] = axis.spec.domain ?? [];
      return [id, place(axis, page.scale(from), page.scale(to))];
    }),
  );
  const upwards = (ref = "y"): Placed => panels.get(ref.split(" ")[0]!) ?? page;
  return onPaper(width, bottom + 34 + 16 * linesOf(x.spec.title?.text).length, style, [
    heading.svg,
    drawXAxis(across, page),
    ...[...panels.values()].map((panel) => {
      const own = marks.filter((_, index) => series[index]!.y === panel.axis);
      return (
        drawYAxis(panel, across) +
        clip(
          across,
          panel,
          own.map((one) => one.draw(across.scale, panel.scale)),
        )
      );
    }),
    clip(
      across,
      page,
      (layout.shapes ?? []).map((shape) => drawShape(shape, across, upwards(shape.yref))),
    ),
    ...(layout.annotations ?? []).map((note) => drawAnnotation(note, across, upwards(note.yref))),
  ]);
}

const isSupported = ({ type = "scatter", x, y, colorscale = [] }: TraceSpec): boolean =>
  ["scatter", "bar", "heatmap"].includes(type) &&
  [x, y, colorscale].every((list) => Array.isArray(list)) &&
  // An axis has numbers or categories, but no dates.
  [x, y].flat().every((datum) => datum === null || typeof datum !== "object");

const panelOf = ({ yaxis = "y" }: TraceSpec): string => yaxis;

const place = (axis: Axis, start: number, end: number): Placed => ({
  axis,
  start,
  end,
  scale: axis.scale(start, end),
});

function marksOf(series: Series, all: readonly Series[], { barmode }: LayoutSpec): Marks {
  const { type } = series.trace;
  const alike = all.filter(({ trace, y }) => trace.type === type && y === series.y);
  if (type === "bar") return bars(series, alike, barmode);
  return type === "heatmap" ? heatmap(series) : scatter(series, alike[alike.indexOf(series) - 1]);
}

function headingOf(
  title: string,
  layout: LayoutSpec,
  marks: readonly Marks[],
): ReturnType<typeof drawHeading> {
  const entries = marks
    .flatMap(({ legend }) => legend)
    .map((entry) => ({ ...entry, words: plain(entry.words) }));
  const legend = entries.length > 1 || layout.showlegend === true ? entries : [];
  return drawHeading({ title, subtitle: layout.title?.subtitle?.text, legend }, width);
}

/** Plotly's labels may contain a few HTML tags. */
const linesOf = (label: Datum = ""): readonly string[] =>
  String(label)
    .split("<br>")
    .map((row) => row.replaceAll(/<\/?[a-z][^>]*>/g, ""));

const plain = (label: string | undefined): string => linesOf(label).join(" ");

function drawXAxis({ axis, start, end, scale }: Placed, page: Placed): string {
  let free = -Infinity;
  const ticks = axis.ticks(8).map(({ value, label }) => {
    const [at, half] = [scale(value), textWidth(plain(label), 11) / 2];
    const grid = line("grid", at, page.start, at, page.end);
    if (at - half < free) return grid;
    free = at + half;
    return grid + text("tick middle", at, page.start + 17, plain(label));
  });
  const title = linesOf(axis.spec.title?.text).map((row, index) =>
    text("middle", (start + end) / 2, page.start + 38 + 16 * index, row),
  );
  return [...ticks, ...title].join("");
}

function drawYAxis({ axis, start, end, scale }: Placed, across: Placed): string {
  let previous = Infinity;
  const ticks = axis.ticks(Math.min(6, (start - end) / 36)).map(({ value, label }) => {
    const at = scale(value);
    if (Math.abs(at - previous) < 12) return "";
    previous = at;
    return (
      line("grid", across.start, at, across.end, at) +
      text("tick end", across.start - 6, at + 4, plain(label))
    );
  });
  const transform = `translate(20 ${(start + end) / 2}) rotate(-90)`;
  return ticks.join("") + text("middle", 0, 0, plain(axis.spec.title?.text), { transform });
}

/** Hides what lies outside the ranges of the axes, except for the edge of a marker. */
function clip(x: Placed, y: Placed, content: readonly string[]): string {
  const frame = { x: x.start - 3, y: y.end - 3, width: x.end - x.start + 6, height: y.start - y.end + 6 };
  return element("svg", { ...frame, viewBox: Object.values(frame).join(" ") }, content);
}

const isShare = (ref = ""): boolean => ref === "paper" || ref.endsWith("domain");

function pixelOf(datum: Datum, ref: string | undefined, { axis, start, end, scale }: Placed): number {
  return isShare(ref) ? start + Number(datum) * (end - start) : scale(axis.numberOf(datum));
}

function drawShape(shape: ShapeSpec, x: Placed, y: Placed): string {
  const [x0, x1] = [pixelOf(shape.x0, shape.xref, x), pixelOf(shape.x1, shape.xref, x)];
  const [y0, y1] = [pixelOf(shape.y0, shape.yref, y), pixelOf(shape.y1, shape.yref, y)];
  return shape.type === "line"
    ? element("line", { x1: x0, y1: y0, x2: x1, y2: y1, ...stroke(shape.line) })
    : box(x0, y0, x1, y1, { fill: shape.fillcolor ?? "none" });
}

function drawAnnotation(note: AnnotationSpec, x: Placed, y: Placed): string {
  // Unlike a shape, an annotation on a logarithmic axis is positioned by its exponent.
  const at = (datum: Datum, ref: string | undefined, placed: Placed): number =>
    pixelOf(placed.axis.spec.type === "log" && !isShare(ref) ? 10 ** Number(datum) : datum, ref, placed);
  const left = at(note.x, note.xref, x) + (note.xshift ?? 0);
  const baseline = { top: 12, bottom: -4 }[note.yanchor ?? ""] ?? 4;
  const anchor = { left: "", right: "end" }[note.xanchor ?? ""] ?? "middle";
  return text(anchor, left, at(note.y, note.yref, y) - (note.yshift ?? 0) + baseline, plain(note.text));
}
