/** Tells whether the learner has edited a lesson. JupyterLab rewrites the file even if they only open or run it. */
import { isDeepStrictEqual } from "node:util";
import {
  NotebookFormatError,
  parseNotebook,
  serializeNotebook,
  tagsOf,
  type Notebook,
} from "../../../kernel/ipynb/index.ts";
import { isRecord } from "../../../text/index.ts";
import { digestOf, type Comparison } from "../../../judge/study/stubs.ts";

/** Covers what a person writes. JupyterLab's inspector adds an empty list of tags and an empty slide type by itself. */
function digestOfCells({ cells }: Notebook): string {
  const written = cells.map((cell) => {
    const { slideshow } = cell.metadata;
    return [
      cell.cell_type,
      cell.source,
      tagsOf(cell),
      (isRecord(slideshow) && slideshow["slide_type"]) || "",
    ];
  });
  return digestOf(JSON.stringify(written));
}

const outputsOf = ({ cells }: Notebook) =>
  cells.map((cell) => (cell.cell_type === "code" ? cell.outputs : []));

/** Releases up to 0.4.0 recorded the digest of the whole file, in which opening it changes only `language_info`. */
const asUnopened = (copy: Notebook, { metadata }: Notebook): string =>
  serializeNotebook({ ...copy, metadata: { ...copy.metadata, language_info: metadata["language_info"] } });

export const byCells: Comparison = {
  digestOf: (text) => digestOfCells(parseNotebook(text, "the lesson")),
  stateOf(copyText, text, recorded) {
    if (copyText === text) return "current";
    if (recorded === digestOf(copyText)) return "outdated";
    const [copy, lesson] = [parsed(copyText), parseNotebook(text, "the lesson")];
    if (copy === null) return "edited";
    if (digestOfCells(copy) !== digestOfCells(lesson))
      return recorded === digestOfCells(copy) || recorded === digestOf(asUnopened(copy, lesson))
        ? "outdated"
        : "edited";
    // The learner's own results are worth more than newer pictures.
    return hasRun(copy) || isDeepStrictEqual(outputsOf(copy), outputsOf(lesson)) ? "current" : "outdated";
  },
};

/** Whether a copy has been neither edited nor run, so that it holds nothing of the learner's. */
export function isAsHandedOut(copyText: string, recorded: string | undefined): boolean {
  if (recorded === digestOf(copyText)) return true;
  const copy = parsed(copyText);
  return copy !== null && recorded === digestOfCells(copy) && !hasRun(copy);
}

const hasRun = ({ cells }: Notebook): boolean =>
  cells.some((cell) => cell.cell_type === "code" && cell.execution_count !== null);

/** Returns null for a damaged copy, which `selectKernel` reports. */
function parsed(text: string): Notebook | null {
  try {
    return parseNotebook(text, "the lesson");
  } catch (error) {
    if (error instanceof NotebookFormatError) return null;
    throw error;
  }
}
