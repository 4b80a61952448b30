import { expect, test } from "vitest";
import type { CodeCell, LessonCell, ProseCell, SavedRun } from "../../../src/lab/host/lessons.ts";
import { sectionsOf } from "../../../src/lab/client/lesson/sections.ts";
import { cellModel } from "../../../src/lab/client/model/cell.ts";
import { titlesIn } from "../../../src/kernel/ipynb/markdown.ts";

const text = (source: string, more: Partial<ProseCell> = {}): ProseCell => ({
  kind: "markdown",
  id: `text-${source.slice(0, 9).replaceAll(/\W/g, "")}`,
  source,
  ...more,
});
const code = (id: string, run: Partial<SavedRun> | null = null): CodeCell => ({
  kind: "code",
  id,
  source: "vote()",
  executionCount: null,
  outputs: [],
  run: run && { requestId: id, finished: true, ...run },
});
const question = `Who wins?\n\n- Bandra\n- Kurla\n\n<details><summary>Answer</summary>\n\nKurla.\n\n</details>`;
const asked = (isSettled?: boolean): ProseCell =>
  text(question, {
    rightChoice: 1,
    ...(isSettled === undefined ? {} : { answer: { choice: "Bandra", isSettled } }),
  });

/** How far a learner is who has left the lesson with these cells, and has won level 2 on the start page. */
function progress(...cells: readonly LessonCell[]): readonly string[] {
  const models = cells.map(cellModel);
  const headings = models.map((cell) => {
    const titles = cell.kind === "code" ? [] : titlesIn(cell.source.peek());
    return [cell, titles.map((title) => ({ ...title, slug: title.title }))] as const;
  });
  return sectionsOf(models, new Map(headings), [], { 2: { moves: [], best: 5 } }).map(
    ({ slug, progress }) => `${slug}: ${progress}`,
  );
}

const levelCell = (number: number): CodeCell => ({
  ...code("level", {}),
  outputs: [
    {
      output_type: "display_data",
      data: { "text/html": `<div class="paxoslab-level" data-level="${number}">` },
      metadata: {},
    },
  ],
});
const withLevel = levelCell(1);

test("sectionsOf marks a section as done when its question is settled, not when its cells have run", () => {
  expect(progress(text("## Votes"), asked(), code("a", {}))).toEqual(["Votes: not begun"]);
  expect(progress(text("## Votes"), asked(false), code("a"))).toEqual(["Votes: not begun"]);
  expect(progress(text("## Votes"), asked(true), code("a"))).toEqual(["Votes: done"]);
});

test("sectionsOf counts a level only once it is won", () => {
  const start = [text("## Votes"), asked(true)];
  expect(progress(...start, { ...withLevel, isRevealed: true })).toEqual(["Votes: begun"]);
  expect(progress(...start, { ...withLevel, isCompleted: true })).toEqual(["Votes: done"]);
});

test("sectionsOf credits a level that was won elsewhere, but completes its section only once that has been read", () => {
  const [unread, read] = [text("## Votes"), text("## Votes", { isRead: true })];
  expect(progress(unread, levelCell(2))).toEqual(["Votes: begun"]);
  expect(progress(read, levelCell(2))).toEqual(["Votes: done"]);
  expect(progress(read, levelCell(1))).toEqual(["Votes: not begun"]);
  expect(progress(read, asked(), levelCell(2))).toEqual(["Votes: begun"]);
});

test("sectionsOf ignores an answer that the question no longer offers", () => {
  const answer = { choice: "Dadar", isSettled: true };
  expect(progress(text(question, { rightChoice: 1, answer }))).toEqual(["null: not begun"]);
});

test("sectionsOf marks a section without tasks as read, not as done", () => {
  expect(
    progress(text("# Rain"), text("## Goals", { isRead: true }), text("### More"), text("## Reading")),
  ).toEqual(["Rain: not begun", "Goals: read", "Reading: not begun"]);
});

test("sectionsOf does not count the learner's added cells as tasks", () => {
  expect(progress(text("## Votes"), asked(true), { ...withLevel, id: "learner-1" })).toEqual(["Votes: done"]);
});
