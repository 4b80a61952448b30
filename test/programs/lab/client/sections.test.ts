import { expect, test } from "vitest";
import type { CodeCell, LessonCell, ProseCell, SavedRun } from "../../../../src/programs/lab/host/lessons.ts";
import { sectionsOf } from "../../../../src/programs/lab/client/lesson/sections.ts";
import { cellModel } from "../../../../src/programs/lab/client/model/cell.ts";
import { titlesIn } from "../../../../src/notebook/ipynb/markdown.ts";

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

/** How far a learner is who has left the lesson with these cells. */
function progress(...cells: readonly LessonCell[]): readonly string[] {
  const models = cells.map(cellModel);
  const headings = models.map((cell) => {
    const titles = cell.kind === "code" ? [] : titlesIn(cell.source.peek());
    return [cell, titles.map((title) => ({ ...title, slug: title.title }))] as const;
  });
  return sectionsOf(models, new Map(headings)).map(({ slug, progress }) => `${slug}: ${progress}`);
}

const level = '<div class="paxoslab-level" data-level="1">';
const withLevel: CodeCell = {
  ...code("level", {}),
  outputs: [{ output_type: "display_data", data: { "text/html": level }, metadata: {} }],
};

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
