import { array, exactOptional, object, picklist, safeParse, string, record } from "valibot";
import type { LessonCell } from "../../host/lessons.ts";
import { removeStored, storeJson, loadJson, storeUndo, loadUndo } from "./browser-store.ts";
import { emptyCell, type CellModel, isLearnerCell } from "./cell.ts";
import type { Snapshot } from "./cell-edits.ts";

/** The draft of a notebook (see drafts.ts). */
interface Journal {
  readonly cells: readonly CellText[];
  /** The ids of the cells with unsaved text. Absent in journals from the first release. */
  readonly unsaved?: readonly string[];
}

/** A cell's source, without outputs or answers. */
export interface CellText {
  readonly id: string;
  readonly kind: CellModel["kind"];
  readonly source: string;
}

const schema = object({
  cells: array(object({ id: string(), kind: picklist(["markdown", "code", "raw"]), source: string() })),
  unsaved: exactOptional(array(string())),
});

/** @param saved the cells as the host last stored them. */
export function journalOf(cells: readonly CellModel[], saved: readonly CellText[]): Journal {
  const before = new Map(saved.map(({ id, source }) => [id, source]));
  const texts = textOf(cells);
  const unsaved = texts.filter(({ id, source }) => before.get(id) !== source).map(({ id }) => id);
  return { cells: texts, unsaved };
}

function textOf(cells: readonly CellModel[]): readonly CellText[] {
  return cells.map(({ id, kind, source }) => ({ id, kind, source: source.peek() }));
}

/** Whether two cell lists differ in their ids, kinds, sources or order. */
export function differs(stored: readonly CellText[], cells: readonly CellText[]): boolean {
  if (stored.length !== cells.length) return true;
  return stored.some(
    ({ id, kind, source }, index) =>
      cells[index]?.id !== id || cells[index].kind !== kind || cells[index].source !== source,
  );
}

/**
 * Applies a journal's unsaved text to the cells. If the rest of the lesson has changed in the meantime, for example
 * through an update, those changes are preserved. Returns null if the draft is damaged.
 */
export function withJournal(current: readonly LessonCell[], draft: unknown): readonly LessonCell[] | null {
  const { success, output: journal } = safeParse(schema, draft);
  if (!success) return null;
  const unsaved = new Set(journal.unsaved ?? journal.cells.map(({ id }) => id));
  const existing = new Map(current.map((cell) => [cell.id, cell]));
  const take = (text: CellText): LessonCell => {
    const cell = existing.get(text.id);
    if (cell?.kind === text.kind) return { ...cell, source: text.source };
    const { kind } = text;
    const added = { ...text, lessonText: null };
    return kind === "code"
      ? { ...added, kind, executionCount: null, outputs: [], run: null }
      : { ...added, kind };
  };
  const isSameLesson = journal.cells.every(
    ({ id, source }) => unsaved.has(id) || existing.get(id)?.source === source,
  );
  if (isSameLesson || current.length === 0) return journal.cells.map(take);
  const cells = [...current];
  for (const [position, text] of journal.cells.entries()) {
    if (!unsaved.has(text.id)) continue;
    const indexOf = (wanted: CellText | undefined): number => cells.findIndex(({ id }) => id === wanted?.id);
    // A cell that the learner added goes after the same cell as before.
    if (existing.has(text.id)) cells[indexOf(text)] = take(text);
    else cells.splice(indexOf(journal.cells[position - 1]) + 1, 0, take(text));
  }
  return cells;
}

/** A serialised undo stack. It refers to cells by index into `cells`, because converting a cell's type reuses its id. */
interface StoredEdits {
  readonly cells: readonly CellText[];
  /** The cell list after the last edit. */
  readonly now: readonly number[];
  readonly past: readonly StoredSnapshot[];
}

interface StoredSnapshot {
  readonly cells: readonly number[];
  readonly texts: readonly (readonly [cell: number, text: string])[];
  /** Absent in stacks from releases up to 0.6.0. */
  readonly after?: StoredSnapshot["texts"];
}

/** The maximum number of edits that are stored for the next visit. */
const maxStoredEdits = 20;

const undoId = (slug: string): string => `${slug}/cells`;

/** Stores the undo stack, including deleted cells, so that edits can still be undone on a later visit. */
export function storeEdits(slug: string, now: readonly CellModel[], past: readonly Snapshot[]): void {
  const here = new Set(now);
  // Store only the edits since the last reset, because undoing a reset needs more than the cells' text. The reset has made
  // a full backup anyway.
  const isReset = ({ cells }: Snapshot): boolean =>
    cells.some((cell) => !isLearnerCell(cell) && !here.has(cell));
  const latest = past.slice(past.findLastIndex(isReset) + 1).slice(-maxStoredEdits);
  const models = [...new Set([...now, ...latest.flatMap(({ cells }) => cells)])];
  const indexes = new Map(models.map((cell, position) => [cell, position]));
  const indexesOf = (cells: readonly CellModel[]): readonly number[] =>
    cells.map((cell) => indexes.get(cell)!);
  const listed = (texts: Snapshot["texts"]): StoredSnapshot["texts"] =>
    [...texts].filter(([cell]) => indexes.has(cell)).map(([cell, text]) => [indexes.get(cell)!, text]);
  const stored: StoredEdits = {
    cells: textOf(models),
    now: indexesOf(now),
    past: latest.map(({ cells, texts, after }) => ({
      cells: indexesOf(cells),
      texts: listed(texts),
      after: listed(after),
    })),
  };
  storeUndo(undoId(slug), stored);
}

/** Loads the stored undo stack. It is empty if the lesson's cells have changed since. */
export function loadEdits(slug: string, now: readonly CellModel[]): readonly Snapshot[] {
  const stored = loadUndo(undoId(slug)) as StoredEdits | null;
  const isSame =
    stored?.now.length === now.length &&
    stored.now.every((position, index) => {
      const [before, cell] = [stored.cells[position], now[index]];
      return before?.id === cell?.id && before?.kind === cell?.kind;
    });
  if (!stored || !isSame) return [];
  const here = new Map(stored.now.map((position, index) => [position, now[index]!]));
  const models = stored.cells.map(
    ({ id, kind, source }, position) => here.get(position) ?? emptyCell(id, kind, source),
  );
  const mapped = (texts: StoredSnapshot["texts"]) =>
    new Map(texts.map(([position, text]) => [models[position]!, text]));
  return stored.past.map(({ cells, texts, after = [] }) => ({
    cells: cells.map((position) => models[position]!),
    texts: mapped(texts),
    after: mapped(after),
  }));
}

const choicesSchema = record(string(), string());

const choicesKey = (slug: string): string => `paxoslab:choices:${slug}`;

/** Stores the selected but uncommitted choices in the browser, since the host only stores committed answers. */
export function storeChoices(slug: string, cells: readonly CellModel[]): void {
  const chosen = cells.flatMap((cell): [string, string][] => {
    const choice = cell.kind === "code" || cell.answer.peek() !== null ? null : cell.choice.peek();
    return choice === null ? [] : [[cell.id, choice]];
  });
  if (chosen.length === 0) removeStored(choicesKey(slug));
  else storeJson(choicesKey(slug), Object.fromEntries(chosen));
}

/** Restores the stored selections, for questions that still offer them. */
export function recoverChoices(slug: string, cells: readonly CellModel[]): void {
  const chosen = new Map(Object.entries(loadJson(choicesKey(slug), choicesSchema) ?? {}));
  for (const cell of cells) {
    const choice = chosen.get(cell.id);
    if (cell.kind === "code" || choice === undefined) continue;
    if (cell.question.peek()?.choices.includes(choice)) cell.choice.value = choice;
  }
}
