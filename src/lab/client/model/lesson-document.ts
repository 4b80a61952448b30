/** A lesson or a notebook as the saver sees it. */
import type { PageHost } from "../../host/host.ts";
import type { Lesson, LessonCell } from "../../host/lessons.ts";
import { cellData, cellModel, type CellModel } from "./cell.ts";
import { differs, journalOf, withJournal } from "./journal.ts";
import { adoptCopy, dropResults, mergeResults, withUnsavedResults, writeResults } from "./results.ts";
import type { Document, Version } from "./saver.ts";

export type Cells = readonly LessonCell[];

export type LessonHost = Pick<
  PageHost,
  "lesson" | "saveLesson" | "keepCells" | "offerCells" | "settleLesson"
>;

interface LessonOnPage {
  readonly cells: () => readonly CellModel[];
  /** Shows cells that have changed elsewhere. */
  readonly show: (cells: readonly CellModel[]) => void;
  /** Changes the cells as one edit that can be undone. */
  readonly edit: (change: () => readonly CellModel[]) => void;
  /** Called after each successful save, with the backup's path if it made one. */
  readonly saved: (backup: string | null) => void;
}

export function lessonDocument(host: LessonHost, slug: string, page: LessonOnPage): Document<Cells> {
  return {
    kind: "text",
    slug,
    content: () => page.cells().map(cellData),
    hasSameText: (one, other) => !differs(one, other),
    show(cells, base) {
      const shown = base ? withUnsavedResults({ cells }, page.cells(), base) : { cells };
      page.show(adoptCopy(page.cells(), shown));
    },
    takeText(cells, isChoice) {
      const change = () => withTextOf(cells, page.cells());
      if (isChoice) page.edit(change);
      else page.show(change());
    },
    takeResults: (cells) => mergeResults(page.cells(), { cells }),
    draft: (base) => journalOf(page.cells(), base),
    withDraft: withJournal,
    draftResults: (base) => (base ? writeResults(slug, page.cells(), base) : dropResults(slug)),
    load: async () => versionOf(await host.lesson(slug)),
    async save(cells, revision) {
      const outcome = await host.saveLesson(slug, { revision, cells });
      if (outcome.kind === "conflict") return { kind: "conflict", current: versionOf(outcome.current) };
      page.saved(outcome.backup);
      return outcome;
    },
    keep: async (cells) => host.keepCells(slug, cells),
    offer: async (cells) => host.offerCells(slug, cells),
    settle: async (id) => host.settleLesson(slug, id),
  };
}

export const versionOf = ({ revision, cells, other }: Lesson): Version<Cells> => ({
  revision,
  content: cells,
  other: other ? { id: other.id, content: other.cells } : null,
});

/** The models that exist stay, with their answers and outputs. */
function withTextOf(cells: Cells, models: readonly CellModel[]): readonly CellModel[] {
  const existing = new Map(models.map((model) => [model.id, model]));
  return cells.map((cell) => {
    const model = existing.get(cell.id);
    if (model?.kind !== cell.kind) return cellModel(cell);
    model.source.value = cell.source;
    return model;
  });
}
