import {
  element,
  fitText,
  text,
  textWidth,
  type Attributes,
  type Box,
  type Point,
  type Segment,
} from "./svg.ts";
import type { TimeScale } from "./time-scale.ts";
import { scaleOf, type SpaceTimeOptions, type View } from "./view.ts";

/** The layout of a diagram. Its coordinates always assume that time runs to the right; see {@link Flow}. */
export interface DiagramLayout extends Box {
  /** The direction in which time runs on the page. */
  readonly flow: Flow;
  readonly scale: TimeScale;
  /** The position of a node's lane, between top and bottom. */
  readonly laneOf: (node: number) => number;
}

/** The height of a row for the labels of partitions. */
const noteRowHeight = 14;

/** Lays out a horizontal lane for every node, starting at y = `below` and leaving `labelRows` rows for notes. */
export function layOutRows(
  view: View,
  options: SpaceTimeOptions,
  below: number,
  labelRows: number,
): DiagramLayout {
  const longest = Math.max(...view.nodes.map((node) => textWidth(view.trace.names[node] ?? "", 12)));
  const left = Math.min(170, longest + 38);
  const right = view.width - 28;
  const gap = laneGap(view.nodes.length);
  const top = below + 6;
  const first = top + 36 + noteRowHeight * Math.max(0, labelRows - 1);
  const lanes = new Map(view.nodes.map((node, row) => [node, first + gap * row]));
  // Space for marks at the ends of the lanes.
  const scale = scaleOf(view, options, { left: left + 14, right: right - 14 });
  const bottom = first + gap * (view.nodes.length - 1) + 34;
  return { flow: "right", left, right, top, bottom, scale, laneOf: (node) => lanes.get(node) ?? first };
}

/** Up to seven lanes share one height, at which a diagram of the default width has the proportions of a screen. */
const laneGap = (lanes: number): number => Math.max(36, Math.min(108, Math.floor(216 / (lanes - 1))));

/** The width of a figure on a phone, in pixels. */
export const narrowWidth = 350;

/** Estimates the width of a column before the width of the time labels is known. */
export const columnWidthOf = ({ width }: View, columns: number): number => (width - 48) / columns;

interface Columns {
  /** The nodes of each lane. */
  readonly groups: readonly (readonly number[])[];
  /** The y coordinate on the page at which the lanes begin, in pixels. */
  readonly below: number;
  /** The length of the lanes, in pixels. */
  readonly length: number;
  /** The position of a lane within its column, as a fraction of the width. Default: 0.5. */
  readonly laneAt?: number;
}

/** Lays out vertical lanes for narrow screens. */
export function layOutColumns(
  view: View,
  options: SpaceTimeOptions,
  { groups, below, length, laneAt = 0.5 }: Columns,
): DiagramLayout {
  const [left, right] = [below, below + length];
  // Leave room for labels above the first event.
  const scale = scaleOf(view, { scale: "compressed", ...options }, { left: left + 24, right: right - 14 });
  const times = scale.ticks.map(({ label }) => textWidth(label, 11));
  const [top, bottom] = [10 + Math.max(...times), view.width - 6];
  const gap = (bottom - top) / groups.length;
  const lanes = new Map(
    groups.flatMap((nodes, index) => nodes.map((node) => [node, top + gap * (index + laneAt)])),
  );
  return { flow: "down", left, right, top, bottom, scale, laneOf: (node) => lanes.get(node) ?? top };
}

/** Clips content to the plot area. It uses a nested SVG because a `clipPath` needs an id that is unique in the page. */
export function clip(
  { flow, ...layout }: Box & { readonly flow: Flow },
  lines: readonly string[],
  texts: readonly string[] = [],
  attributes: Attributes = {},
): string {
  const { left, top, right, bottom } = boxOnPage(flow, layout);
  const [width, height] = [right - left, bottom - top];
  const frame = { x: left, y: top, width, height, viewBox: `${left} ${top} ${width} ${height}` };
  return flow === "right"
    ? element("svg", { ...frame, ...attributes }, [...lines, ...texts])
    : element("svg", frame, [orient(flow, lines, attributes), ...texts]);
}

/**
 * The direction of time: to the right or, on narrow screens, downwards.
 *
 * Invariant: shapes are always computed with time running to the right, and the vertical layout transposes them as a
 * whole. Text must not be mirrored, so it is positioned in page coordinates, using the `…OnPage` functions. For
 * example, the point (x = 200, y = 50) appears at (50, 200) when time runs downwards.
 */
export type Flow = "right" | "down";

/** The transform that swaps x and y. It is its own inverse. */
const transpose = "matrix(0 1 1 0 0 0)";

/** Wraps shapes in a group that transposes them if time runs downwards. */
const orient = (flow: Flow, content: readonly string[], attributes: Attributes = {}): string =>
  element("g", { ...attributes, transform: flow === "down" ? transpose : undefined }, content);

/** Draws upright text inside a transposed group, offset from `point` by `right` and `below` pixels on the page. */
export function uprightText(
  flow: Flow,
  className: string,
  point: Point,
  [right, below]: readonly [right: number, below: number],
  words: string,
): string {
  const { x, y } = pointOnPage(flow, point);
  const transform = flow === "down" ? transpose : undefined;
  return text(className, x + right, y + below, words, { transform });
}

export const pointOnPage = (flow: Flow, { x, y }: Point): Point =>
  flow === "right" ? { x, y } : { x: y, y: x };

export const segmentOnPage = <S extends Segment>(flow: Flow, segment: S): S => {
  const { x1, y1, x2, y2 } = segment;
  return flow === "right" ? segment : { ...segment, x1: y1, y1: x1, x2: y2, y2: x2 };
};

export const boxOnPage = (flow: Flow, { left, top, right, bottom }: Box): Box =>
  flow === "right" ? { left, top, right, bottom } : { left: top, top: left, right: bottom, bottom: right };

/** A label for an instant or a period that concerns all lanes. */
export interface Note {
  /** The position of the moment, or of the beginning of the period. */
  readonly x: number;
  readonly words: string;
  readonly className: "fault" | "decision";
  /**
   * Whether the note labels a period rather than an instant. This matters when the label does not fit to the right of
   * `x`: a period's label is then aligned with the right edge of the plot, whereas an instant's is drawn to the left of
   * `x`.
   */
  readonly isPeriod: boolean;
}

interface DrawnNote {
  readonly svg: string;
  /** Its bounding box. */
  readonly box: Box;
}

/** Draws a note above the lanes. Each note has its own row, so that simultaneous ones do not overlap. */
export function drawNote(
  { x, words, className, isPeriod }: Note,
  { left, right, top }: DiagramLayout,
  row: number,
): DrawnNote {
  const label = fitText(words, 11, right - left - 20);
  const width = textWidth(label, 11);
  const isAtRight = x + width + 8 > right;
  const start = isAtRight ? (isPeriod ? right - 4 : x - 5) : x + 5;
  const y = top + 13 + noteRowHeight * row;
  const box = { left: isAtRight ? start - width : start, top: y - 11, right: start + width, bottom: y + 3 };
  const anchor = isAtRight ? "end" : "start";
  return { svg: text(`label ${className} halo`, start, y, label, { "text-anchor": anchor }), box };
}
