/** Separates what a learner has typed in a file from the course's text and from results, which can be had again. */
import {
  NotebookFormatError,
  parseNotebook,
  serializeNotebook,
  withIds,
  type Notebook,
} from "../../../kernel/ipynb/browser.ts";
import { textDigest } from "../../../platform/files/browser.ts";
import { mergeBaseFrom, recordedDigests } from "../course-texts.ts";
import { isNotebookPath } from "./paths.ts";

/** One version of a solution or a notebook. */
export interface TypedText {
  /** Equal for two versions in which the learner has typed the same. */
  readonly id: string;
  /** The solution, or the cells that the learner has added or edited. Empty if they have typed nothing. */
  readonly parts: readonly string[];
  /** Null for a solution. For a damaged notebook it is the error, and the whole file counts as typed. */
  readonly notebook: Notebook | Error | null;
}

export function typedIn(path: string, text: string): TypedText {
  if (!isNotebookPath(path)) return typed([text], null);
  try {
    return typedInNotebook(parseNotebook(text, path));
  } catch (error) {
    if (error instanceof NotebookFormatError) return typed([text], error);
    throw error;
  }
}

export function typedInNotebook(notebook: Notebook): TypedText {
  const base = mergeBaseFrom(recordedDigests(notebook));
  const cells = withIds(notebook.cells).filter(({ id, source }) => !base.isOriginal(id, source));
  return typed(
    cells.map(({ source }) => source),
    notebook,
  );
}

function typed(texts: readonly string[], notebook: TypedText["notebook"]): TypedText {
  const parts = texts.filter((text) => text.trim() !== "");
  return { id: textDigest(parts.join("\0")).slice(0, 16), parts, notebook };
}

/** Whether `later` has every line of `earlier`, as it does if it was made by only adding to it. */
export function hasAllLines(later: TypedText, earlier: TypedText): boolean {
  const linesOf = ({ parts }: TypedText) =>
    Map.groupBy(
      parts.flatMap((part) => part.split("\n")),
      (line) => line.trim(),
    );
  const found = linesOf(later);
  return [...linesOf(earlier)].every(
    ([line, all]) => line === "" || all.length <= (found.get(line)?.length ?? 0),
  );
}

/** The file without a notebook's outputs, which can be far larger than its text. */
export function withoutOutputs(text: string, { notebook }: TypedText): string {
  if (notebook === null || notebook instanceof Error) return text;
  const cells = notebook.cells.map((cell) => (cell.cell_type === "code" ? { ...cell, outputs: [] } : cell));
  return serializeNotebook({ ...notebook, cells });
}
