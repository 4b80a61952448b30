import { expect, test, beforeEach } from "vitest";
import { cellModel, type ProseCellModel } from "../../../src/lab/client/model/cell.ts";
import { withJournal, storeChoices, recoverChoices } from "../../../src/lab/client/model/journal.ts";
import { openBrowserStorage } from "./browser-storage.ts";

const text = (id: string, source: string) => ({ id, kind: "markdown", source }) as const;

/** The texts of a lesson after what was left in the browser has come back into it. */
const recovered = (lesson: readonly ReturnType<typeof text>[], journal: object) =>
  withJournal(lesson, journal)?.map(({ source }) => source);

const journal = { cells: [text("a", "old"), text("b", "mine"), text("learner-1", "note")] };
const unsaved = ["b", "learner-1"];

test("journal recovery restores unsaved text and the learner's cell order", () => {
  const lesson = [text("b", "lesson's"), text("a", "old"), text("deleted", "")];
  expect(recovered(lesson, { ...journal, unsaved })).toEqual(["old", "mine", "note"]);
});

test("journal recovery keeps a lesson's update, except in unsaved cells", () => {
  const lesson = [text("a", "new"), text("b", "lesson's"), text("c", "added")];
  expect(recovered(lesson, { ...journal, unsaved })).toEqual(["new", "mine", "note", "added"]);
});

test("journal recovery restores every cell from a journal of the first release", () => {
  const lesson = [text("a", "new"), text("b", "lesson's")];
  expect(recovered(lesson, journal)).toEqual(["old", "mine", "note"]);
});

test("journal recovery ignores a damaged journal", () => {
  expect(recovered([text("a", "new")], { revision: null })).toBeUndefined();
});

beforeEach(openBrowserStorage);

const question = (choices: readonly string[]): ProseCellModel => {
  const source = `How many?\n\n${choices.map((choice) => `- ${choice}`).join("\n")}\n\n<details><summary>Answer</summary>\n\nOne.\n\n</details>`;
  return cellModel({ kind: "markdown", id: "asked", source, rightChoice: 0 }) as ProseCellModel;
};

/** What is chosen after a reload, when the question has these choices. */
function chosenIn(choices: readonly string[]): string | null {
  const cell = question(choices);
  recoverChoices("02-single-decree", [cell]);
  return cell.choice.peek();
}

test("storeChoices keeps a selected choice until it is submitted or no longer offered", () => {
  const cell = question(["one", "two"]);
  cell.choice.value = "two";
  storeChoices("02-single-decree", [cell]);
  expect(chosenIn(["two", "one"])).toBe("two");
  expect(chosenIn(["one", "three"])).toBeNull();
  cell.answer.value = { choice: "two", isSettled: false };
  storeChoices("02-single-decree", [cell]);
  expect(chosenIn(["one", "two"])).toBeNull();
});
