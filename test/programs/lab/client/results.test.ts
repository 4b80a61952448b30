import { beforeEach, expect, test } from "vitest";
import { cellData, cellModel } from "../../../../src/programs/lab/client/model/cell.ts";
import { recoverResults, writeResults } from "../../../../src/programs/lab/client/model/results.ts";
import type { CodeCell, LessonCell, ProseCell } from "../../../../src/programs/lab/host/lessons.ts";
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
