import { tracesBeyondCartesian } from "../../../text/index.ts";
import { plotlyMime } from "../../../kernel/worker/display/browser.ts";
import type { MimeBundle, Output } from "../../host/lessons.ts";
import type { LayoutAxis } from "plotly.js";

/** The MIME types that the page can render, richest first. */
const preference = [
  plotlyMime,
  "text/html",
  "image/svg+xml",
  "image/png",
  "image/jpeg",
  "image/gif",
  "image/webp",
  // After the images, because an image of a chart also has the data that the chart loads from files or the network.
  "application/vnd.vegalite.v6+json",
  "application/vnd.vegalite.v5+json",
  "application/vnd.vegalite.v4+json",
  "application/vnd.vegalite.v3+json",
  "application/vnd.vega.v6+json",
  "application/vnd.vega.v5+json",
  "application/vnd.vega.v4+json",
  "text/markdown",
  "text/latex",
  "application/json",
  "text/plain",
] as const;

export type ShownMime = (typeof preference)[number];

/** The MIME type to render for an output, or undefined if none is supported. */
export function bestMime(data: MimeBundle): ShownMime | undefined {
  // The page only bundles the cartesian build of plotly.js. Other figures use their HTML, which loads the full build.
  const skipped = tracesBeyondCartesian(data[plotlyMime]).length > 0 ? plotlyMime : null;
  return preference.find((mime) => mime !== skipped && data[mime] !== undefined);
}

/** Whether drawing the output may need a library or a frame. */
export const mayLoadLate = (output: Output): boolean =>
  "data" in output && /html|svg|latex|\+json/.test(bestMime(output.data) ?? "");

/** nbformat allows a text to be stored as a list of lines. */
export function mimeText(value: unknown): string {
  if (Array.isArray(value)) return value.join("");
  return typeof value === "string" ? value : JSON.stringify(value, null, 2);
}

/** A part of a traceback: a message or a code frame. */
export type TracebackPart =
  | { readonly kind: "headline" | "text"; readonly text: string }
  | { readonly kind: "frame"; readonly lines: readonly FrameLine[] };

/** A line of a code frame, such as `> 12 | const x: number = "1";`, or the one below it with the caret. */
export interface FrameLine {
  /** The line number, or an empty string on the caret's line. */
  readonly number: string;
  readonly code: string;
  /** Whether this is the line with the error. */
  readonly isMarked: boolean;
}

const frameLine = /^([> ]) {1,}(\d*) *\|(?: (.*))?$/;

/** A type error, such as `In [2]:1:7 TS2322: …`. */
const typeError = /^\S.*:\d+:\d+ TS\d+: /;

/** Splits the traceback of an error named `name` into headlines, code frames and other text. */
export function tracebackParts(traceback: string, name: string): readonly TracebackPart[] {
  const parts: TracebackPart[] = [];
  for (const line of traceback.split("\n")) {
    const last = parts.at(-1);
    const found = frameLine.exec(line);
    if (found) {
      const [, mark, number = "", code = ""] = found;
      const shown = { number, code, isMarked: mark === ">" };
      if (last?.kind === "frame") parts[parts.length - 1] = { ...last, lines: [...last.lines, shown] };
      else parts.push({ kind: "frame", lines: [shown] });
    } else if (typeError.test(line) || line.startsWith(`${name}: `)) {
      parts.push({ kind: "headline", text: line });
    } else if (last?.kind === "text") {
      parts[parts.length - 1] = { ...last, text: `${last.text}\n${line}` };
    } else {
      parts.push({ kind: "text", text: line });
    }
  }
  return parts;
}

/** In pixels: the approximate width of a character, and the gap between two labels. */
const [characterWidth, space] = [8, 6];

/**
 * Blanks the tick labels that would overlap, which Plotly would otherwise rotate, on an axis with explicit ticks (1, 2,
 * 4, 8 …). The first and last labels and all grid lines are kept.
 */
export function hideOverlappingTicks(axis: Partial<LayoutAxis>, width: number): Partial<LayoutAxis> {
  const { type, tickvals, ticktext } = axis;
  if (type === "category" || !isNumbers(tickvals) || !Array.isArray(ticktext)) return axis;
  const positions = tickvals.map((value) => (type === "log" ? Math.log(value) : value));
  const [min, max] = [Math.min(...positions), Math.max(...positions)];
  const labels = positions
    .map((position, index) => {
      const middle = ((position - min) / (max - min || 1)) * width;
      const half = (String(ticktext[index]).length * characterWidth + space) / 2;
      return { nth: index, from: middle - half, to: middle + half };
    })
    .toSorted((a, b) => a.from - b.from);
  const last = labels.pop();
  const kept = new Set([last?.nth]);
  let free = -Infinity;
  for (const { nth: index, from, to } of labels) {
    if (from < free || to > last!.from) continue;
    kept.add(index);
    free = to;
  }
  return { ...axis, ticktext: ticktext.map((text: string, index) => (kept.has(index) ? text : "")) };
}

const isNumbers = (values: unknown): values is readonly number[] =>
  Array.isArray(values) && values.every((value) => typeof value === "number");
