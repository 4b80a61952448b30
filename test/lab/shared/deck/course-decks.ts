/** The course's written decks, joined to their lessons as the page joins them. */
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { root } from "../../../../dev/places.ts";
import { digestForTranslation } from "../../../../src/kernel/ipynb/lesson.ts";
import { Catalogue } from "../../../../src/lab/server/lessons/catalogue.ts";
import { lessonCells } from "../../../../src/lab/shared/cells.ts";
import { presentedCells } from "../../../../src/lab/shared/deck/deck.ts";
import { lendersOf, readScript } from "../../../../src/lab/shared/deck/script.ts";
import { spansOf, writtenDeckOf } from "../../../../src/lab/shared/deck/written.ts";
import { globIn } from "../../../support/glob.ts";

const catalogue = new Catalogue(join(root, "notebooks"));

export const writtenSlugs = globIn(root, "notebooks/slides/*.md").map((file) => basename(file, ".md"));
const fileOf = (slug: string) => join(root, "notebooks/slides", `${slug}.md`);

const cellsOf = async (slug: string) =>
  presentedCells(lessonCells((await catalogue.read(slug)).notebook), await catalogue.storedOutputs(slug));

/** @param file the Markdown of the deck, by default the course's own. */
export async function courseDeck(slug: string, file = fileOf(slug)) {
  const cells = await cellsOf(slug);
  const anchors = readScript(
    readFileSync(file, "utf8"),
    cells.map(({ id }) => id),
  );
  const lenders = new Map(
    await Promise.all(lendersOf(anchors).map(async (one) => [one, await cellsOf(one)] as const)),
  );
  const digests = new Map(
    [...spansOf(cells, anchors)].map(([id, span]) => [
      id,
      digestForTranslation(span.map(({ cell }) => cell.source).join("\n")),
    ]),
  );
  return { cells, anchors, digests, slides: writtenDeckOf(cells, anchors, lenders) };
}
