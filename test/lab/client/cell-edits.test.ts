import { signal } from "@preact/signals";
import { beforeEach, expect, test } from "vitest";
import { storeEdits, loadEdits } from "../../../src/lab/client/model/journal.ts";
import { CellEdits } from "../../../src/lab/client/model/cell-edits.ts";
import { emptyCell, isEdited, type CellModel } from "../../../src/lab/client/model/cell.ts";
import { openBrowserStorage } from "./browser-storage.ts";

const cells = signal<readonly CellModel[]>([]);
let edits: CellEdits;
let ofLesson: CellModel;
let mine: CellModel;

beforeEach(() => {
  ofLesson = emptyCell("sum", "code");
  ofLesson.source.value = "const a = 1;";
  cells.value = [ofLesson];
  edits = new CellEdits(cells, () => undefined);
  mine = edits.insert("below", ofLesson, "code", "const b = 2;\nconst c = 3;");
});

const texts = (): readonly string[] => cells.value.map(({ source }) => source.value);

test("CellEdits undoes and redoes a deletion", () => {
  expect(edits.remove(mine)).toBe(ofLesson);
  expect(edits.notice.value).toEqual({ message: "Cell deleted.", canUndo: true });
  edits.undo();
  expect(cells.value).toEqual([ofLesson, mine]);
  edits.redo();
  expect(cells.value).toEqual([ofLesson]);
});

test("CellEdits refuses to delete, cut or convert a lesson's cell", () => {
  expect(edits.remove(ofLesson)).toBeNull();
  expect(edits.cut(ofLesson)).toBeNull();
  expect(edits.convert("markdown", ofLesson)).toBe(ofLesson);
  expect(cells.value).toEqual([ofLesson, mine]);
  expect(edits.notice.value?.message).toContain("belongs to the lesson");
});

test("CellEdits splits and merges cells, and neither undo nor redo removes text typed after the split", () => {
  edits.split(mine, "const b = 2;".length);
  expect(texts()).toEqual(["const a = 1;", "const b = 2;", "const c = 3;"]);
  mine.source.value = "const b = 4;";
  edits.undo();
  expect(texts()).toEqual(["const a = 1;", "const b = 2;\nconst c = 3;", "const b = 4;"]);
  edits.redo();
  expect(texts()).toEqual(["const a = 1;", "const b = 4;", "const c = 3;"]);
  edits.merge(mine);
  expect(texts()).toEqual(["const a = 1;", "const b = 4;\nconst c = 3;"]);
});

test("CellEdits leaves a new cell that has been typed in, and still undoes the edits before it", () => {
  edits.remove(mine);
  edits.insert("below", ofLesson, "code").source.value = "typed";
  edits.undo();
  expect([texts(), edits.notice.value?.message]).toEqual([
    ["const a = 1;", "typed"],
    expect.stringContaining("stays"),
  ]);
  edits.undo();
  expect(texts()).toEqual(["const a = 1;", "typed", mine.source.value]);
});

test("CellEdits leaves an empty cell in place of the only one", () => {
  cells.value = [mine];
  expect(edits.remove(mine)).toBe(cells.value[0]);
  expect(texts()).toEqual([""]);
  edits.undo();
  expect(cells.value).toEqual([mine]);
});

test("CellEdits moves the learner's cells, but not the lesson's or past the end", () => {
  expect([edits.move("down", mine), edits.move("down", ofLesson)]).toEqual([null, null]);
  edits.move("up", mine);
  expect(cells.value).toEqual([mine, ofLesson]);
  edits.move("down", mine);
  expect(cells.value).toEqual([ofLesson, mine]);
});

test("CellEdits moves, cuts and pastes all selected cells", () => {
  mine.source.value = "one";
  const second = edits.insert("below", mine, "code", "two");
  edits.select(mine, second);
  edits.move("up", second);
  expect(texts()).toEqual(["one", "two", "const a = 1;"]);
  edits.cut(second);
  expect(edits.notice.value?.message).toBe("2 cells deleted.");
  edits.paste("below", ofLesson);
  expect(texts()).toEqual(["const a = 1;", "one", "two"]);
});

test("CellEdits keeps the lesson's cell when an added cell is merged with it", () => {
  const above = edits.insert("above", ofLesson, "code", "// first");
  expect(edits.merge(above)).toBe(ofLesson);
  expect(texts()[0]).toBe("// first\nconst a = 1;");
});

test("CellEdits copies, cuts and pastes cells", () => {
  edits.copy(ofLesson);
  edits.paste("below", mine);
  edits.cut(mine);
  edits.paste("above", ofLesson);
  expect(texts()).toEqual(["const b = 2;\nconst c = 3;", "const a = 1;", "const a = 1;"]);
});

test("CellEdits restores a cell's original text, and can undo that", () => {
  ofLesson.lessonText.value = "const a = 1;";
  expect(isEdited(ofLesson)).toBe(false);
  ofLesson.source.value = "const a = ;";
  expect(isEdited(ofLesson)).toBe(true);
  edits.restore(ofLesson);
  expect(texts()[0]).toBe("const a = 1;");
  edits.undo();
  expect(texts()[0]).toBe("const a = ;");
  edits.restore(mine);
  expect(edits.notice.value?.message).toContain("You added this cell");
});

test("CellEdits undoes a deletion from an earlier session", () => {
  openBrowserStorage();
  edits = new CellEdits(cells, (past) => storeEdits("00", cells.value, past));
  edits.remove(mine);
  const later = signal<readonly CellModel[]>([emptyCell("sum", "code", "const a = 2;")]);
  edits = new CellEdits(later, () => undefined);
  edits.remember(loadEdits("00", later.value));
  edits.undo();
  expect(later.value.map(({ source }) => source.value)).toEqual(["const a = 2;", mine.source.value]);
  expect(loadEdits("00", [])).toEqual([]);
});

test("CellEdits undoes the replacement of all cells in one step", () => {
  const other = emptyCell("average", "code", "const d = 4;");
  edits.replace("This is the other version.", () => {
    ofLesson.source.value = "const a = 2;";
    return [ofLesson, other];
  });
  expect(texts()).toEqual(["const a = 2;", "const d = 4;"]);
  expect(edits.notice.value).toEqual({ message: "This is the other version.", canUndo: true });
  edits.undo();
  expect(texts()).toEqual(["const a = 1;", "const b = 2;\nconst c = 3;"]);
});
