import { beforeEach, expect, test } from "vitest";
import { cellData, cellModel, type CodeCellModel } from "../../../src/lab/client/model/cell.ts";
import { differs } from "../../../src/lab/client/model/journal.ts";
import {
  adoptCopy,
  recoverResults,
  withUnsavedResults,
  writeResults,
} from "../../../src/lab/client/model/results.ts";
import type { CodeCell, Lesson, LessonCell, ProseCell } from "../../../src/lab/host/lessons.ts";
import { openBrowserStorage } from "./browser-storage.ts";

const votes = (run: string | null, text = ""): CodeCell => ({
  kind: "code",
  id: "votes",
  source: "count()",
  executionCount: null,
  outputs: text === "" ? [] : [{ output_type: "stream", name: "stdout", text }],
  run: run === null ? null : { requestId: run, finished: true },
});
const question = (answer?: ProseCell["answer"]): ProseCell => ({
  kind: "markdown",
  id: "ask",
  source: "Who?",
  ...(answer && { answer }),
});

/** What the page shows after it was left with `here`, while the host had `before`, and is opened when it has `now`. */
function afterReload(here: LessonCell, before: LessonCell, now = before): LessonCell {
  writeResults("01", [cellModel(here)], [before]);
  const model = cellModel(now);
  recoverResults("01", [model], [now]);
  return cellData(model);
}

beforeEach(openBrowserStorage);

test("recoverResults restores unsaved output after a reload", () => {
  expect(afterReload(votes("b", "114"), votes("a", "113"))).toEqual(votes("b", "114"));
  expect(afterReload(votes("b", "114"), votes(null))).toEqual(votes("b", "114"));
});

test("recoverResults prefers a newer run that was saved elsewhere", () => {
  expect(afterReload(votes("b", "114"), votes("a", "113"), votes("c", "115"))).toEqual(votes("c", "115"));
});

test("recoverResults restores an unsaved answer, but does not overwrite a saved one", () => {
  const [mine, other] = [
    { choice: "Kurla", isSettled: true },
    { choice: "Bandra", isSettled: false },
  ];
  expect(afterReload(question(mine), question())).toEqual(question(mine));
  expect(afterReload(question(mine), question(), question(other))).toEqual(question(other));
});

test("cellModel and cellData preserve the previous run of a running cell", () => {
  const cell = { ...votes("b", "113"), run: { requestId: "b", finished: false, before: votes("a").run! } };
  expect(cellData(cellModel(cell))).toEqual(cell);
});

const copyWith = (...cells: LessonCell[]): Lesson => ({
  slug: "01",
  title: "Votes",
  cells,
  revision: "r2",
  lessonChanged: false,
});

test("withUnsavedResults adds unsaved outputs, answers and read marks to the other copy's text", () => {
  const here = [
    votes("b", "114"),
    { ...question({ choice: "Kurla", isSettled: true }), isRead: true as const },
  ];
  const saved = [votes("a", "113"), question()];
  const edit = (cell: LessonCell) => ({ ...cell, source: "edited" });
  const merged = withUnsavedResults(copyWith(...saved.map(edit)), here.map(cellModel), saved);
  expect(merged.cells).toEqual(here.map(edit));
});

test("withUnsavedResults keeps the other copy's newer run", () => {
  const [saved, other] = [votes("a", "113"), copyWith(votes("c", "115"))];
  expect(withUnsavedResults(other, [cellModel(saved)], [saved]).cells).toEqual(other.cells);
});

test("adoptCopy leaves a queued cell in the queue", () => {
  const cell = cellModel(votes(null)) as CodeCellModel;
  cell.run.value = { kind: "queued" };
  adoptCopy([cell], copyWith(votes("a", "113")));
  expect(cell.run.value).toEqual({ kind: "queued" });
});

test("differs counts a change of a cell's kind as an edit", () => {
  expect(differs([question()], [question()])).toBe(false);
  expect(differs([question()], [{ ...question(), kind: "code" }])).toBe(true);
});
