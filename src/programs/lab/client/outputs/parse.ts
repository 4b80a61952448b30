import { plotlyMime, tracesBeyondCartesian } from "../../../../notebook/kernel/worker/display/browser.ts";
import type { MimeBundle, Output } from "../../host/lessons.ts";
import { type Knob, knobMime } from "../../../../course/figures/index.ts";
import type { LayoutAxis } from "plotly.js";

/** Richest first: a figure that can be hovered beats its picture, a picture beats its description. */
const preference = [
  plotlyMime,
  "text/html",
  "image/svg+xml",
  "image/png",
  "image/jpeg",
  "image/gif",
  "image/webp",
  "text/markdown",
  "text/latex",
  "application/json",
  "text/plain",
] as const;

export type ShownMime = (typeof preference)[number];

/** Which of an output's forms the page shows; undefined when it can show none. */
export function bestMime(data: MimeBundle): ShownMime | undefined {
  // The page has the cartesian build of plotly.js; the HTML of other figures brings the full one.
  const skipped = tracesBeyondCartesian(data[plotlyMime]).length > 0 ? plotlyMime : null;
  return preference.find((mime) => mime !== skipped && data[mime] !== undefined);
}

/** nbformat allows a text to be stored as a list of lines. */
export function mimeText(value: unknown): string {
  if (Array.isArray(value)) return value.join("");
  return typeof value === "string" ? value : JSON.stringify(value, null, 2);
}

/** The knob that an output stands for; null if it is something to see. */
export function knobOf(output: Output): Knob | null {
  if (output.output_type !== "display_data") return null;
  return (output.data[knobMime] as Knob | undefined) ?? null;
}

/** The knobs that a cell has named, each once. */
export function knobsIn(outputs: readonly Output[]): readonly Knob[] {
  const knobs = new Map<string, Knob>();
  for (const output of outputs) {
    const knob = knobOf(output);
    if (knob) knobs.set(knob.label, knob);
  }
  return [...knobs.values()];
}

/** A traceback in pieces: what it says, and the code it points at. */
export type TracebackPart =
  | { readonly kind: "headline" | "text"; readonly text: string }
  | { readonly kind: "frame"; readonly lines: readonly FrameLine[] };

/** A line of a code frame, such as `> 12 | const x: number = "1";`, or the one below it with the caret. */
export interface FrameLine {
  /** `12`; empty beside the caret. */
  readonly number: string;
  readonly code: string;
  /** The line that is to blame. */
  readonly isMarked: boolean;
}

const frameLine = /^([> ]) {1,}(\d*) *\|(?: (.*))?$/;

/** A type error, such as `In [2]:1:7 TS2322: …`. */
const typeError = /^\S.*:\d+:\d+ TS\d+: /;

/** Finds in the traceback of an error called `name` what happened, and the code frames. */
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

/** In pixels: a sign of the usual size, and the space between two labels. */
const [sign, space] = [8, 6];

/**
 * On an axis that names each of its values (1, 2, 4, 8 …), Plotly turns labels that are too close. This leaves out those that
 * would touch their neighbour, and keeps the first and the last; every value keeps its line.
 */
export function withRoomForLabels(axis: Partial<LayoutAxis>, width: number): Partial<LayoutAxis> {
  const { type, tickvals, ticktext } = axis;
  if (type === "category" || !isNumbers(tickvals) || !Array.isArray(ticktext)) return axis;
  const places = tickvals.map((value) => (type === "log" ? Math.log(value) : value));
  const [least, most] = [Math.min(...places), Math.max(...places)];
  const labels = places
    .map((place, nth) => {
      const middle = ((place - least) / (most - least || 1)) * width;
      const half = (String(ticktext[nth]).length * sign + space) / 2;
      return { nth, from: middle - half, to: middle + half };
    })
    .toSorted((a, b) => a.from - b.from);
  const last = labels.pop();
  const kept = new Set([last?.nth]);
  let free = -Infinity;
  for (const { nth, from, to } of labels) {
    if (from < free || to > last!.from) continue;
    kept.add(nth);
    free = to;
  }
  return { ...axis, ticktext: ticktext.map((text: string, nth) => (kept.has(nth) ? text : "")) };
}

const isNumbers = (values: unknown): values is readonly number[] =>
  Array.isArray(values) && values.every((value) => typeof value === "number");
