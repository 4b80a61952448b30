/**
 * Finds the corrections that a learner has to hear about. A lesson lists its errata in its metadata, each with quotations
 * of the wrong text, and only a learner who had such a text is shown the erratum.
 */
import * as v from "valibot";
import type { Notebook } from "../../kernel/ipynb/browser.ts";
import type { Erratum } from "../host/lessons.ts";
import { ourMetadata } from "./cells.ts";
import { cellsWithArchived } from "./moved.ts";

const schema = v.object({
  id: v.string(),
  /** Quotations from the wrong versions of the lesson, none of which the corrected one contains. */
  wrong: v.array(v.pipe(v.string(), v.nonEmpty())),
  text: v.string(),
  cell: v.string(),
});

/** The entries of `paxoslab.errata` that are well-formed. */
export function errataOf({ metadata }: Notebook): readonly v.InferOutput<typeof schema>[] {
  const { errata } = ourMetadata(metadata);
  return Array.isArray(errata) ? errata.filter((entry) => v.is(schema, entry)) : [];
}

/**
 * @param copy the stored working copy. A save gives it the lesson's metadata, so it lists the errata that it has been
 * opened with.
 * @param readOthers returns the learner's other notebooks that may have the wrong text, such as backups.
 */
export async function unseenErrata(
  lesson: Notebook,
  copy: Notebook | null,
  readOthers: () => Promise<readonly Notebook[]>,
): Promise<readonly Erratum[]> {
  const seen = new Set(copy === null ? [] : errataOf(copy).map(({ id }) => id));
  const unseen = errataOf(lesson).filter(({ id }) => !seen.has(id));
  if (unseen.length === 0) return [];
  const had = [...(copy === null ? [] : [copy]), ...(await readOthers())].flatMap(cellsWithArchived);
  return unseen
    .filter(({ wrong }) => wrong.some((quotation) => had.some(({ source }) => source.includes(quotation))))
    .map(({ text, cell }) => ({ text, cell }));
}
