import { textDigest } from "../../../src/platform/files/index.ts";
import type { Cell, Notebook, Output } from "../../../src/kernel/ipynb/index.ts";
import { labBundleType } from "../../../src/kernel/ipynb/lesson.ts";
import { sortKeys } from "../../../src/kernel/ipynb/serialize.ts";
import { digestOf, drawingShownIn, drawingsIn, withPictures, withResults } from "./stored.ts";

/** A cell whose stored output differs from that of a new run. Both outputs are given as text, for a diff. */
export interface ChangedOutput {
  readonly cell: string;
  readonly before: string;
  readonly after: string;
  /** The Markdown around the cell, quoted. */
  readonly discussion: string;
}

export function changedOutputs(lesson: Notebook, executed: Notebook): readonly ChangedOutput[] {
  // Drawing needs a browser, so a placeholder stands for each picture that `npm run lessons` would draw.
  const placeholder = { png: "", size: { width: 0, height: 0 } };
  const pictures = new Map(drawingsIn(executed).map((drawing) => [digestOf(drawing), placeholder]));
  const fresh = withPictures(withResults(lesson, executed), pictures);
  return lesson.cells.flatMap((cell, index) => {
    const [before, after] = [outputsAsText(cell), outputsAsText(fresh.cells[index]!)];
    if (before === after) return [];
    return [{ cell: cell.id ?? `${index + 1}`, before, after, discussion: discussionOf(lesson, index) }];
  });
}

function outputsAsText(cell: Cell): string {
  if (cell.cell_type !== "code") return "";
  const count = cell.execution_count === null ? [] : [`[execution count ${cell.execution_count}]`];
  return [...count, ...cell.outputs.map(outputAsText)].join("\n");
}

/** Plain text appears in full. HTML and the data of figures would drown it, so each is reduced to a digest. */
function outputAsText(output: Output): string {
  if (output.output_type === "stream") return `[${output.name}]\n${output.text}`;
  if (output.output_type === "error") return `${output.ename}: ${output.evalue}`;
  if (output.output_type === "unknown") return JSON.stringify(output.stored);
  const { "text/plain": text, "image/png": picture, [labBundleType]: bundle, ...others } = output.data;
  // A player's digest ends in that of its look. A new look changes no result, and results.test.ts reports it once for all lessons.
  const drawing = drawingShownIn(output)?.split("-")[0];
  return [
    `[${output.output_type}]`,
    text,
    ...Object.keys(others)
      .toSorted()
      .map((type) => `[${type} ${textDigest(JSON.stringify(others[type])).slice(0, 8)}]`),
    ...(bundle === undefined ? [] : [bundleAsText(bundle)]),
    ...(drawing === undefined ? [] : [`[figure ${drawing}${picture === undefined ? ", not drawn" : ""}]`]),
  ].join("\n");
}

/** A verdict's HTML reports how long the search took, so only its plain text can be compared. */
function bundleAsText(bundle: unknown): string {
  const json = JSON.stringify(sortKeys(bundle));
  return json.includes("paxoslab-verdict") ? "[verdict]" : `[bundle ${textDigest(json).slice(0, 8)}]`;
}

/** The nearest text above a cell introduces it or asks about it, and the nearest text below explains its result. */
function discussionOf({ cells }: Notebook, index: number): string {
  const isText = (cell: Cell): boolean => cell.cell_type === "markdown";
  return [cells.slice(0, index).findLast(isText), cells.slice(index).find(isText)]
    .filter((cell) => cell !== undefined)
    .map(({ id, source }) => `${id}:\n${source.replaceAll(/^/gm, "  │ ")}`)
    .join("\n\n");
}
