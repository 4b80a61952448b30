import { isDeeperThan, maxJsonDepth } from "../../platform/files/limits.ts";
import { isRecord } from "../../text/index.ts";
import {
  isJsonMime,
  type Cell,
  type JsonObject,
  type MimeBundle,
  type Notebook,
  type Output,
} from "./types.ts";

/**
 * Serialises a notebook exactly as Jupyter would: sorted keys, one-space indentation, multi-line strings as lists of
 * lines, and a trailing newline.
 */
export function serializeNotebook(notebook: Notebook): string {
  const onDisk = { ...notebook, cells: notebook.cells.map(splitCell) };
  return `${JSON.stringify(sortKeys(onDisk), null, 1)}\n`;
}

function splitCell(cell: Cell): JsonObject {
  const source = splitLines(cell.source);
  if (cell.cell_type === "code") return { ...cell, source, outputs: cell.outputs.map(splitOutput) };
  if (!cell.attachments) return { ...cell, source };
  const attachments = Object.entries(cell.attachments).map(([name, bundle]) => [name, splitBundle(bundle)]);
  return { ...cell, source, attachments: Object.fromEntries(attachments) };
}

/** An output is already four levels deep: in the notebook, its `cells`, a cell and its `outputs`. */
const maxOutputDepth = maxJsonDepth - 4;

/** Replaces an output that is nested so deeply that the saved notebook could not be opened again. */
const tooDeepOutput = {
  output_type: "stream",
  name: "stderr",
  text: [`This output was not saved: a notebook may be nested at most ${maxJsonDepth} levels deep.\n`],
} as const;

function splitOutput(output: Output): JsonObject {
  if (isDeeperThan(maxOutputDepth, output.output_type === "unknown" ? output.stored : output))
    return tooDeepOutput;
  switch (output.output_type) {
    case "stream":
      return { ...output, text: splitLines(output.text) };
    case "display_data":
    case "execute_result":
      return { ...output, data: splitBundle(output.data) };
    case "error":
      return { ...output };
    case "unknown":
      return output.stored;
  }
}

export function sortKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortKeys);
  if (!isRecord(value)) return value;
  const entries = Object.entries(value).map(([key, inner]) => [key, sortKeys(inner)] as const);
  return Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Joins text that a file stores as a list of lines. Undefined if it is neither a string nor such a list. */
export function joinLines(value: unknown): string | undefined {
  if (typeof value === "string") return value;
  if (Array.isArray(value) && value.every((line) => typeof line === "string")) return value.join("");
  return undefined;
}

/** Splits a string like Python's `splitlines`, so that a file written by Jupyter round-trips unchanged. */
export function splitLines(text: string): readonly string[] {
  return text.match(lineWithItsEnd) ?? [];
}

const lineWithItsEnd =
  // oxlint-disable-next-line no-control-regex -- Python counts these control characters as ends of lines.
  /[^\n\r\v\f\u001c-\u001e\u0085\u2028\u2029]*(?:\r\n|[\n\r\v\f\u001c-\u001e\u0085\u2028\u2029])|[^]+$/g;

export function joinBundle(bundle: JsonObject): MimeBundle {
  return mapBundle(bundle, (mime, value) => (isJsonMime(mime) ? value : (joinLines(value) ?? value)));
}

function splitBundle(bundle: MimeBundle): JsonObject {
  return mapBundle(bundle, (mime, value) =>
    typeof value === "string" && isKeptAsLines(mime) ? splitLines(value) : value,
  );
}

function isKeptAsLines(mime: string): boolean {
  return mime.startsWith("text/") || mime === "application/javascript" || mime === "image/svg+xml";
}

function mapBundle(bundle: JsonObject, change: (mime: string, value: unknown) => unknown): JsonObject {
  return Object.fromEntries(Object.entries(bundle).map(([mime, value]) => [mime, change(mime, value)]));
}
