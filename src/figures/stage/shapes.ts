/** Pieces of SVG that know their size, so that the stage can be laid out without a browser. */
import { element, round, text } from "../space-time/svg.ts";
import { shortened } from "../words.ts";

/** A drawing whose top left corner is at the origin. */
export interface Shape {
  readonly width: number;
  readonly height: number;
  readonly svg: string;
}

export interface Rect {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** A dense card omits the captions of its plates. A slide's cards are dense too, and nothing on it is shrunk below 11 pixels. */
export type Density = "roomy" | "dense" | "slide";

/** How far a slide may shrink a glyph, whose smallest text has 11.5 pixels. */
export const minScaleOnSlide = 0.96;

export const moved = (x: number, y: number, svg: string, scale = 1): string =>
  element(
    "g",
    { transform: `translate(${round(x)} ${round(y)})${scale === 1 ? "" : ` scale(${scale.toFixed(3)})`}` },
    svg,
  );

export const box = (className: string, width: number, height: number, rx: number, x = 0, y = 0): string =>
  element("rect", { class: className, x, y, width, height, rx });

export const written = (className: string, x: number, y: number, content: string, size: number): string =>
  text(className, x, y, content, { "font-size": size });

/** Estimates the width of text. A glyph fits closely around its word, so narrow and wide letters are told apart. */
export function textWidth(content: string, size: number): number {
  const count = (pattern: RegExp): number => content.match(pattern)?.length ?? 0;
  return size * (0.56 * content.length - 0.23 * count(/[fijlrtI .,:;'()-]/g) + 0.3 * count(/[mwMW✓✕★]/g));
}

const minFontSize = 10;

/** Text that is set smaller, and in the end cut off, if it is wider than `width`. */
export function fitted(
  className: string,
  x: number,
  y: number,
  content: string,
  size: number,
  width: number,
): string {
  const fitting = Math.max(minFontSize, Math.min(size, width / textWidth(content, 1)));
  const maxLength = Math.floor((content.length * (width + 2)) / textWidth(content, fitting));
  return written(className, x, y, content && shortened(content, maxLength), fitting);
}

export function sideBySide(shapes: readonly Shape[], gap: number): Shape {
  const height = Math.max(0, ...shapes.map((shape) => shape.height));
  let x = 0;
  let svg = "";
  for (const shape of shapes) {
    svg += moved(x, (height - shape.height) / 2, shape.svg);
    x += shape.width + gap;
  }
  return { width: Math.max(0, x - gap), height, svg };
}
