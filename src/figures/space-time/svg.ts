/** Drawing primitives for diagrams and the player: SVG elements as strings, arrowheads and label placement. */

import { escapeXml } from "../../text/index.ts";

export type Attributes = Readonly<Record<string, string | number | undefined>>;

export function element(
  name: string,
  attributes: Attributes,
  content: string | readonly string[] = "",
): string {
  const inner = typeof content === "string" ? content : content.join("");
  const opening = `<${name}${formatAttributes(attributes)}`;
  return inner === "" ? `${opening}/>` : `${opening}>${inner}</${name}>`;
}

export const group = (className: string, content: readonly string[]): string =>
  element("g", { class: className }, content);

export const text = (
  className: string,
  x: number,
  y: number,
  content: string,
  extra: Attributes = {},
): string => element("text", { class: className, x, y, ...extra }, escapeXml(content));

export const line = (className: string, x1: number, y1: number, x2: number, y2: number): string =>
  element("path", { class: className, d: `M${round(x1)} ${round(y1)}L${round(x2)} ${round(y2)}` });

/** A native SVG tooltip, which the diagram's script replaces with a larger one that appears at once. */
export const tip = (content: string): string => `<title>${escapeXml(content)}</title>`;

/** Tenths of a pixel are enough. */
export const round = (value: number): number => Math.round(value * 10) / 10;

/** Estimates the width of a string in pixels. It cannot be measured, because fonts differ between hosts. */
export function textWidth(content: string, fontSize: number): number {
  return content.length * fontSize * 0.56;
}

/** Breaks a string into lines of at most `width` pixels. */
export function wrapText(content: string, fontSize: number, width: number): readonly string[] {
  const lines: string[] = [];
  for (const word of content.split(" ")) {
    const longer = lines.length === 0 ? word : `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && textWidth(longer, fontSize) <= width) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

/** Truncates a string to at most `width` pixels. */
export function fitText(content: string, fontSize: number, width: number): string {
  if (textWidth(content, fontSize) <= width) return content;
  return `${content.slice(0, Math.max(1, Math.floor(width / fontSize / 0.56) - 1))}…`;
}

/** The player formats thousands of attributes in each step, so this avoids intermediate arrays. */
function formatAttributes(attributes: Attributes): string {
  let formatted = "";
  for (const name in attributes) {
    const value = attributes[name];
    if (value !== undefined)
      formatted += ` ${name}="${typeof value === "number" ? round(value) : escapeXml(value)}"`;
  }
  return formatted;
}

export function drawCross(x: number, y: number, size = 4.5): string {
  return (
    line("cross", x - size, y - size, x + size, y + size) +
    line("cross", x - size, y + size, x + size, y - size)
  );
}

/** The triangle at the end of an arrow that comes from (x1, y1). */
export function drawHead(x1: number, y1: number, x2: number, y2: number, size = 8): string {
  const angle = Math.atan2(y2 - y1, x2 - x1);
  const corner = (turn: number): string =>
    `${round(x2 - size * Math.cos(angle + turn))} ${round(y2 - size * Math.sin(angle + turn))}`;
  return element("path", {
    class: "head",
    d: `M${round(x2)} ${round(y2)}L${corner(0.38)}L${corner(-0.38)}Z`,
  });
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Segment {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** Places labels greedily, in the order of the calls, so that they do not overlap. */
export class LabelPlacer {
  readonly #bounds: Box;
  readonly #obstacles: readonly Segment[];
  readonly #taken: Box[] = [];

  /** @param obstacles - Lines that labels should not cross. */
  constructor(bounds: Box, obstacles: readonly Segment[]) {
    this.#bounds = bounds;
    this.#obstacles = obstacles;
  }

  /** Reserves space, for example for a mark. */
  block(box: Box): void {
    this.#taken.push(box);
  }

  /**
   * Reserves and returns the free candidate position that crosses the fewest lines, preferring earlier candidates.
   * Returns null if each is occupied or crosses more than `maxCrossings` lines. A position is the left end of the baseline.
   */
  place(
    content: string,
    fontSize: number,
    candidates: readonly Point[],
    maxCrossings = Infinity,
  ): Point | null {
    let best: Point | null = null;
    let fewest = maxCrossings + 1;
    for (const candidate of candidates) {
      const box = boxOf(content, fontSize, candidate);
      if (!within(box, this.#bounds) || this.#taken.some((taken) => overlap(box, taken))) continue;
      const crossings = this.#obstacles.filter((segment) => crosses(segment, box)).length;
      if (crossings < fewest) [best, fewest] = [candidate, crossings];
      if (fewest === 0) break;
    }
    if (best !== null) this.#taken.push(boxOf(content, fontSize, best));
    return best;
  }
}

function boxOf(content: string, fontSize: number, { x, y }: Point): Box {
  return { left: x - 2, top: y - fontSize, right: x + textWidth(content, fontSize) + 2, bottom: y + 3 };
}

const within = (inner: Box, outer: Box): boolean =>
  inner.left >= outer.left &&
  inner.right <= outer.right &&
  inner.top >= outer.top &&
  inner.bottom <= outer.bottom;

const overlap = (a: Box, b: Box): boolean =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

/** Whether the segment intersects the box (Liang and Barsky, 1984). */
function crosses({ x1, y1, x2, y2 }: Segment, box: Box): boolean {
  let [enter, leave] = [0, 1];
  for (const [step, distance] of [
    [x1 - x2, x1 - box.left],
    [x2 - x1, box.right - x1],
    [y1 - y2, y1 - box.top],
    [y2 - y1, box.bottom - y1],
  ] as const) {
    if (step === 0) {
      if (distance < 0) return false;
    } else if (step < 0) {
      enter = Math.max(enter, distance / step);
    } else {
      leave = Math.min(leave, distance / step);
    }
  }
  return enter <= leave;
}
