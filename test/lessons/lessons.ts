import { readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { readNotebook, type Cell } from "../../src/kernel/ipynb/index.ts";
import { readQuestion, type Question } from "../../src/kernel/ipynb/question.ts";
import { ourMetadata } from "../../src/lab/shared/cells.ts";

export const folder = join(import.meta.dirname, "../../notebooks");

/** All lessons in their order, with their stored results. */
export const written = await Promise.all(
  readdirSync(folder)
    .filter((name) => name.endsWith(".ipynb"))
    .toSorted((a, b) => a.localeCompare(b, "en"))
    .map(async (name) => ({
      slug: basename(name, ".ipynb"),
      notebook: await readNotebook(join(folder, name)),
    })),
);

export const rightChoiceOf = ({ metadata }: Cell): number | undefined =>
  (ourMetadata(metadata)["question"] as { readonly right?: number } | undefined)?.right;

export function questionOf(cell: Cell): Question | null {
  const right = rightChoiceOf(cell);
  return right === undefined ? null : readQuestion(cell.source, right);
}
