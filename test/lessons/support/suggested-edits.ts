import { expect } from "vitest";
import { outputsAfter } from "../editable-cell.ts";
import { written } from "../lessons.ts";

/** A change that a lesson invites its reader to make. */
interface Edit {
  /** The id of the code cell that is edited. */
  readonly cell: string;
  readonly replace: string;
  /** Empty for a deletion. */
  readonly by: string;
  /** The words of the suggestion, if it describes the edit instead of quoting the new or the deleted code. */
  readonly describedAs?: string;
}

interface Suggestion {
  /** The id of the Markdown cell that suggests the edits. */
  readonly suggestedIn: string;
  readonly edits: readonly Edit[];
}

const notebookOf = (slug: string) => written.find((lesson) => lesson.slug === slug)!.notebook;

/** Returns the edits after asserting that each matches exactly one place in its cell, and that the text suggests it. */
export function checkEdits(slug: string, { suggestedIn, edits }: Suggestion): readonly Edit[] {
  const sourceOf = (id: string): string => {
    const cell = notebookOf(slug).cells.find((one) => one.id === id);
    if (cell === undefined) throw new Error(`${slug} has no cell with the id "${id}".`);
    return cell.source;
  };
  expect(edits, `the edits of "${suggestedIn}"`).not.toHaveLength(0);
  for (const { cell, replace, by, describedAs } of edits) {
    const occurrences = sourceOf(cell).split(replace).length - 1;
    expect(occurrences, `occurrences of "${replace}" in the cell "${cell}"`).toBe(1);
    const wording = describedAs ?? `\`${by === "" ? replace : by}\``;
    expect(sourceOf(suggestedIn), `the suggestion in "${suggestedIn}"`).toContain(wording);
  }
  return edits;
}

/** Checks the edits, applies each on its own in one new kernel, and returns what the cell `shownBy` prints after each. */
export function outputsAfterEdits(
  slug: string,
  suggestion: Suggestion & { readonly shownBy: string },
): Promise<readonly string[]> {
  const answers = checkEdits(slug, suggestion).map(({ cell, replace, by }) => ({
    // The "solution" is what the cell contains while another edit is tried.
    cell: { id: cell, replace, solution: replace, judgedBy: [suggestion.shownBy] },
    code: by,
  }));
  return outputsAfter(answers, { notebook: notebookOf(slug), cells: answers.map(({ cell }) => cell) });
}

/** Like {@link outputsAfterEdits}, and expects each edit to print what it `shows`. */
export async function expectEdits(
  slug: string,
  suggestion: Omit<Suggestion, "edits"> & {
    readonly shownBy: string;
    readonly edits: readonly (Edit & { readonly shows: RegExp })[];
  },
): Promise<void> {
  const outputs = await outputsAfterEdits(slug, suggestion);
  expect(outputs).toEqual(suggestion.edits.map(({ shows }) => expect.stringMatching(shows)));
}
