import type { LessonCell, ProseCell, Lesson } from "../../host/lessons.ts";
import { array, custom, nullable, object, string } from "valibot";
import { workId } from "../address.ts";
import { removeStored, loadJson, storeString } from "./browser-store.ts";
import { keySeparator } from "./drafts.ts";
import { cellData, showResult, type CellModel, cellModel, isPending, lessonTextOf } from "./cell.ts";

/**
 * A cell's outputs or answer, kept in `localStorage` until the host has saved it, so that it survives a reload right
 * after the cell has run.
 */
interface StoredResult {
  readonly cell: LessonCell;
  /** The request id of the cell's run in the host's copy when this result was stored, or null if it had no run there. */
  readonly runBefore: string | null;
}

type Copy = Pick<Lesson, "cells">;

const isCell = (value: unknown): boolean =>
  typeof value === "object" && value !== null && "id" in value && "kind" in value;
const schema = array(object({ cell: custom<LessonCell>(isCell), runBefore: nullable(string()) }));

/** The maximum total size. Results that do not fit, such as large figures, are only saved by the host. */
const maxStoredCharacters = 2_000_000;

const keyOf = (slug: string): string => `paxoslab:results:${slug}${keySeparator}${workId}`;

function unsavedResults(cells: readonly CellModel[], saved: readonly LessonCell[]): readonly StoredResult[] {
  const before = new Map(saved.map((cell) => [cell.id, cell]));
  return cells.map(cellData).flatMap((cell) => {
    const had = before.get(cell.id);
    return hasUnsavedResult(cell, had) ? [{ cell, runBefore: runOf(had) }] : [];
  });
}

/** @param saved the cells as the host last stored them. */
export function writeResults(slug: string, cells: readonly CellModel[], saved: readonly LessonCell[]): void {
  const texts: string[] = [];
  let size = 0;
  for (const result of unsavedResults(cells, saved)) {
    const text = JSON.stringify(result);
    if (size + text.length > maxStoredCharacters) continue;
    size += text.length;
    texts.push(text);
  }
  if (texts.length === 0) dropResults(slug);
  else storeString(keyOf(slug), `[${texts.join()}]`);
}

export const dropResults = (slug: string): void => removeStored(keyOf(slug));

/**
 * Restores stored results, except for cells that have since been run or answered elsewhere.
 *
 * @param saved the cells as the host stores them now.
 * @returns whether anything was restored, and so needs saving.
 */
export function recoverResults(
  slug: string,
  cells: readonly CellModel[],
  saved: readonly LessonCell[],
): boolean {
  const hasAny = applyResults(loadJson(keyOf(slug), schema) ?? [], cells, saved);
  if (!hasAny) dropResults(slug);
  return hasAny;
}

/** Adds to another copy of the lesson the results that these cells have gained since they were `saved`. */
export function withUnsavedResults(
  copy: Copy,
  cells: readonly CellModel[],
  saved: readonly LessonCell[],
): Copy {
  const merged = copy.cells.map(cellModel);
  applyResults(unsavedResults(cells, saved), merged, copy.cells);
  return { cells: merged.map((cell, index) => ({ ...copy.cells[index], ...cellData(cell) })) };
}

function applyResults(
  results: readonly StoredResult[],
  cells: readonly CellModel[],
  saved: readonly LessonCell[],
): boolean {
  const now = new Map(saved.map((cell) => [cell.id, cell]));
  const models = new Map(cells.map((cell) => [cell.id, cell]));
  let hasAny = false;
  for (const { cell, runBefore } of results) {
    const [model, has] = [models.get(cell.id), now.get(cell.id)];
    if (!hasUnsavedResult(cell, has)) continue;
    if (model) mergeMarks(model, cell);
    if (model?.kind === "code" && cell.kind === "code") {
      if (runOf(has) !== runBefore && runOf(has) !== runOf(cell)) continue;
      showResult(model, cell);
      model.gameAnswers.value = cell.gameAnswers ?? model.gameAnswers.peek();
    } else if (model && model.kind !== "code" && cell.kind !== "code") mergeStudyState(model, cell);
    hasAny = true;
  }
  return hasAny;
}

/** Merges in the marks that, once set, are never cleared. */
function mergeMarks(model: CellModel, { isRevealed, isCompleted }: LessonCell): void {
  if (isRevealed) model.isRevealed.value = true;
  if (isCompleted) model.isCompleted.value = true;
}

/** Merges in an answer or read mark from another copy. A question is answered only once, so an existing choice stays. */
function mergeStudyState(
  model: Exclude<CellModel, { readonly kind: "code" }>,
  { answer, isRead }: ProseCell,
): void {
  const had = model.answer.peek();
  const isMore = had === null || (had.choice === answer?.choice && !had.isSettled);
  if (answer && isMore) model.answer.value = answer;
  if (isRead) model.isRead.value = true;
}

const runOf = (cell: LessonCell | undefined): string | null =>
  (cell?.kind === "code" && cell.run?.requestId) || null;

/** Whether the cell has been run, answered, won, skipped or read since it was last saved. */
function hasUnsavedResult(cell: LessonCell, saved: LessonCell | undefined): boolean {
  if ((cell.isRevealed && !saved?.isRevealed) || (cell.isCompleted && !saved?.isCompleted)) return true;
  if (cell.kind !== "code") {
    const had = saved && saved.kind !== "code" ? saved : undefined;
    return cell.answer?.isSettled !== had?.answer?.isSettled || cell.isRead !== had?.isRead;
  }
  const had = saved?.kind === "code" ? saved : undefined;
  return (
    runOf(cell) !== runOf(had) ||
    JSON.stringify(cell.gameAnswers) !== JSON.stringify(had?.gameAnswers) ||
    (cell.run?.finished ?? false) !== (had?.run?.finished ?? false) ||
    cell.outputs.length !== (had?.outputs.length ?? 0)
  );
}

/**
 * Adopts another copy of the lesson. Existing cell models are updated in place, so they keep their editors and runs.
 *
 * @returns the models of all cells, in that copy's order.
 */
export function adoptCopy(models: readonly CellModel[], copy: Copy): readonly CellModel[] {
  const mine = new Map(models.map((cell) => [cell.id, cell]));
  return copy.cells.map((theirs) => {
    const cell = mine.get(theirs.id);
    if (!cell || cell.kind !== theirs.kind) return cellModel(theirs);
    cell.source.value = theirs.source;
    cell.lessonText.value = lessonTextOf(theirs);
    cell.isRevealed.value = theirs.isRevealed === true;
    cell.isCompleted.value = theirs.isCompleted === true;
    if (cell.kind !== "code" && theirs.kind !== "code") {
      cell.answer.value = theirs.answer ?? null;
      cell.isRead.value = theirs.isRead === true;
    }
    if (cell.kind === "code" && theirs.kind === "code") {
      cell.gameAnswers.value = theirs.gameAnswers;
      if (!isPending(cell)) showResult(cell, theirs);
    }
    return cell;
  });
}

/** Merges newer outputs and answers from another copy, leaving the cells' text unchanged. */
export function mergeResults(models: readonly CellModel[], copy: Copy): void {
  const theirs = new Map(copy.cells.map((cell) => [cell.id, cell]));
  for (const cell of models) {
    const other = theirs.get(cell.id);
    if (other) mergeMarks(cell, other);
    if (cell.kind !== "code") {
      if (other && other.kind !== "code") mergeStudyState(cell, other);
      continue;
    }
    if (other?.kind !== "code" || isPending(cell)) continue;
    cell.gameAnswers.value ??= other.gameAnswers;
    if ((other.executionCount ?? 0) > (cell.executionCount.peek() ?? 0)) showResult(cell, other);
  }
}
