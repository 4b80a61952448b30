import { array, exactOptional, nullable, object, picklist, string, record } from "valibot";
import { forget, keep, kept, keepUndo, keptUndo } from "./browser-store.ts";
import { emptyCell, type CellModel, isLearners } from "./cell.ts";
import type { Snapshot } from "./cell-edits.ts";

/**
 * A write-ahead copy of the learner's text, kept in `localStorage` from a keystroke until the host acknowledges the
 * save, so that edits survive a crash of the server or a closed tab.
 */
export interface Journal {
  /** The revision that the text is based on. */
  readonly revision: string | null;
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
  revision: nullable(string()),
  cells: array(object({ id: string(), kind: picklist(["markdown", "code", "raw"]), source: string() })),
  unsaved: exactOptional(array(string())),
});

const keyOf = (slug: string): string => `paxoslab:text:${slug}`;

/** @param saved the cells as the host last stored them. */
export function writeJournal(
  slug: string,
  revision: string | null,
  cells: readonly CellModel[],
  saved: readonly CellText[],
): void {
  const before = new Map(saved.map(({ id, source }) => [id, source]));
  const texts = textOf(cells);
  const unsaved = texts.filter(({ id, source }) => before.get(id) !== source).map(({ id }) => id);
  keep(keyOf(slug), { revision, cells: texts, unsaved } satisfies Journal);
}

export const readJournal = (slug: string): Journal | null => kept(keyOf(slug), schema);

export const dropJournal = (slug: string): void => forget(keyOf(slug));

export function textOf(cells: readonly CellModel[]): readonly CellText[] {
  return cells.map(({ id, kind, source }) => ({ id, kind, source: source.peek() }));
}

/** Whether two cell lists differ in their ids, sources or order. */
export function differs(kept: readonly CellText[], cells: readonly CellText[]): boolean {
  if (kept.length !== cells.length) return true;
  return kept.some(({ id, source }, index) => cells[index]?.id !== id || cells[index].source !== source);
}

/**
 * Applies a journal's unsaved text to the cells. If the rest of the lesson has changed in the meantime, for example
 * through an update, those changes are preserved.
 */
export function withUnsaved(current: readonly CellModel[], journal: Journal): readonly CellModel[] {
  const unsaved = new Set(journal.unsaved ?? journal.cells.map(({ id }) => id));
  const existing = new Map(current.map((cell) => [cell.id, cell]));
  const take = ({ id, kind, source }: CellText): CellModel => {
    const cell = existing.get(id) ?? emptyCell(id, kind);
    if (unsaved.has(id)) cell.source.value = source;
    return cell;
  };
  const isSameLesson = journal.cells.every(
    ({ id, source }) => unsaved.has(id) || existing.get(id)?.source.peek() === source,
  );
  if (isSameLesson) return journal.cells.map(take);
  const cells = [...current];
  for (const [place, text] of journal.cells.entries()) {
    if (!unsaved.has(text.id)) continue;
    const cell = take(text);
    // A cell that the learner added goes after the same cell as before.
    const before = cells.findIndex(({ id }) => id === journal.cells[place - 1]?.id);
    if (!existing.has(text.id)) cells.splice(before + 1, 0, cell);
  }
  return cells;
}

/** A serialised undo stack. It refers to cells by index into `cells`, because converting a cell's type reuses its id. */
interface KeptEdits {
  readonly cells: readonly CellText[];
  /** The cell list after the last edit. */
  readonly now: readonly number[];
  readonly past: readonly KeptSnapshot[];
}

interface KeptSnapshot {
  readonly cells: readonly number[];
  readonly texts: readonly (readonly [cell: number, text: string])[];
}

/** The maximum number of edits that are stored for the next visit. */
const mostKept = 20;

const placeOf = (slug: string): string => `${slug}/cells`;

/** Stores the undo stack, including deleted cells, so that edits can still be undone on a later visit. */
export function keepEdits(slug: string, now: readonly CellModel[], past: readonly Snapshot[]): void {
  const here = new Set(now);
  // Undoing a reset needs more than the cells' text, so stop there. The reset made a full backup.
  const isReset = ({ cells }: Snapshot): boolean =>
    cells.some((cell) => !isLearners(cell) && !here.has(cell));
  const latest = past.slice(past.findLastIndex(isReset) + 1).slice(-mostKept);
  const models = [...new Set([...now, ...latest.flatMap(({ cells }) => cells)])];
  const places = new Map(models.map((cell, place) => [cell, place]));
  const placesOf = (cells: readonly CellModel[]): readonly number[] => cells.map((cell) => places.get(cell)!);
  const kept: KeptEdits = {
    cells: textOf(models),
    now: placesOf(now),
    past: latest.map(({ cells, texts }) => ({
      cells: placesOf(cells),
      texts: [...texts].map(([cell, text]) => [places.get(cell)!, text]),
    })),
  };
  keepUndo(placeOf(slug), kept);
}

/** Loads the stored undo stack. It is empty if the lesson's cells have changed since. */
export function keptEdits(slug: string, now: readonly CellModel[]): readonly Snapshot[] {
  const kept = keptUndo(placeOf(slug)) as KeptEdits | null;
  const isSame =
    kept?.now.length === now.length &&
    kept.now.every((place, index) => {
      const [before, cell] = [kept.cells[place], now[index]];
      return before?.id === cell?.id && before?.kind === cell?.kind;
    });
  if (!kept || !isSame) return [];
  const here = new Map(kept.now.map((place, index) => [place, now[index]!]));
  const models = kept.cells.map(
    ({ id, kind, source }, place) => here.get(place) ?? emptyCell(id, kind, source),
  );
  return kept.past.map(({ cells, texts }) => ({
    cells: cells.map((place) => models[place]!),
    texts: new Map(texts.map(([place, text]) => [models[place]!, text])),
  }));
}

const choicesSchema = record(string(), string());

const choicesKey = (slug: string): string => `paxoslab:choices:${slug}`;

/** Stores the selected but uncommitted choices in the browser, since the host only stores committed answers. */
export function keepChoices(slug: string, cells: readonly CellModel[]): void {
  const chosen = cells.flatMap((cell): [string, string][] => {
    const choice = cell.kind === "code" || cell.answer.peek() !== null ? null : cell.choice.peek();
    return choice === null ? [] : [[cell.id, choice]];
  });
  if (chosen.length === 0) forget(choicesKey(slug));
  else keep(choicesKey(slug), Object.fromEntries(chosen));
}

/** Restores the stored selections, for questions that still offer them. */
export function recoverChoices(slug: string, cells: readonly CellModel[]): void {
  const chosen = new Map(Object.entries(kept(choicesKey(slug), choicesSchema) ?? {}));
  for (const cell of cells) {
    const choice = chosen.get(cell.id);
    if (cell.kind === "code" || choice === undefined) continue;
    if (cell.question.peek()?.choices.includes(choice)) cell.choice.value = choice;
  }
}
