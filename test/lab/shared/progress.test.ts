import { expect, test } from "vitest";
import { lessonCells } from "../../../src/lab/shared/cells.ts";
import { savedCopy, workingCopy } from "../../../src/lab/shared/merge.ts";
import { progressOf, sectionProgress } from "../../../src/lab/shared/progress.ts";
import type { Cell, Notebook } from "../../../src/kernel/ipynb/index.ts";
import type { LessonCell } from "../../../src/lab/host/lessons.ts";

const text = (source: string, more = {}): LessonCell => ({ kind: "markdown", id: source, source, ...more });
const code = (id: string, run: object | null = null): LessonCell => ({
  kind: "code",
  id,
  source: "vote()",
  executionCount: null,
  outputs: [],
  run: run && { requestId: id, finished: true, ...run },
});
const done = (...cells: readonly LessonCell[]): string => {
  const { sectionsDone, sections } = sectionProgress(cells);
  return `${sectionsDone} of ${sections}`;
};

const question = "Who?\n\n- Bandra\n- Kurla\n\n<details><summary>Answer</summary>\n\nKurla.\n\n</details>";
const answered = (choice: string) => text(question, { rightChoice: 1, answer: { choice, isSettled: true } });
const check = (id: string, isPassed = false) =>
  ({ ...code(id, {}), passMessage: "correct", ...(isPassed && { isCompleted: true }) }) as LessonCell;

test("an answer completes a section, whether or not its cells have been run", () => {
  expect(done(text("## Votes"), text(question, { rightChoice: 1 }), code("a", {}))).toBe("0 of 1");
  expect(done(text("## Votes"), answered("Bandra"), code("a"))).toBe("1 of 1");
});

test("sectionProgress ignores an answer that the question no longer offers", () => {
  expect(done(text("## Votes"), answered("Dadar"))).toBe("0 of 1");
});

test("sectionProgress counts a check only if it passed", () => {
  expect(done(text("## Votes"), check("a"))).toBe("0 of 1");
  expect(done(text("## Votes"), check("a", true))).toBe("1 of 1");
});

test("sectionProgress counts reading only in a lesson without tasks", () => {
  const goals = text("## What you will be able to do", { isRead: true });
  expect(done(goals, text("## Votes"), check("a"))).toBe("0 of 1");
  expect(done(goals, text("## Further reading"), code("a", {}))).toBe("1 of 2");
});

test("sectionProgress starts no section at an added cell or at a # in a code block", () => {
  const example = text("## Votes\n\n```sh\n# a comment\n```\n\n### More", { isRead: true });
  expect(done(example, code("learner-1"))).toBe("1 of 1");
});

test.each([
  ["in the section with the latest work", [1], [1, 0], [0], 2],
  ["after the latest work, if its section is done", [0], [1, 1], [0], 3],
  ["at what was left out, when the end is reached", [0], [1], [1, 1], 1],
])("sectionProgress resumes %s", (_, first, second, third, section) => {
  const cells = [first, second, third].flatMap((runs, place) => [
    text(`## ${place}`),
    ...runs.map((isPassed, index) => ({ ...check(`${place}-${index}`, isPassed === 1), run: null })),
  ]);
  expect(sectionProgress(cells).section).toBe(section);
});

test("savedCopy updates workedAt after an edit, but not after reading or running all cells", () => {
  const source: Cell = {
    cell_type: "code",
    id: "a",
    source: "vote()",
    metadata: {},
    outputs: [],
    execution_count: null,
  };
  const notebook: Notebook = { cells: [source], metadata: {}, nbformat: 4, nbformat_minor: 5 };
  const lesson = { notebook, digest: "1" };
  const [monday, tuesday] = [new Date("2026-07-06T20:00Z"), new Date("2026-07-07T20:00Z")];
  const workAfter = (copy: Notebook) => {
    const { actions, workedAt } = progressOf(copy);
    return { actions, workedAt };
  };
  const ranAll = savedCopy(null, lesson, [code("a", { isAutomatic: true })], monday);
  expect(workAfter(ranAll)).toEqual({ actions: 0, workedAt: null });
  const ran = savedCopy(null, lesson, [code("a", {})], monday);
  expect(workAfter(ran)).toEqual({ actions: 1, workedAt: monday.toISOString() });
  const opened = { ...workingCopy(ran, lesson), undecided: new Map() };
  expect(workAfter(savedCopy(opened, lesson, lessonCells(ran), tuesday))).toEqual(workAfter(ran));
  const written = lessonCells(ran).map((cell) => ({ ...cell, source: "vote('Kurla')" }));
  expect(workAfter(savedCopy(opened, lesson, written, tuesday))).toEqual({
    actions: 2,
    workedAt: tuesday.toISOString(),
  });
});

test("sectionProgress returns the first cell of the section to resume", () => {
  const cells = [text("## Votes"), check("a", true), text("## Rain"), check("b")];
  expect(sectionProgress(cells)).toMatchObject({ section: 2, cell: "## Rain" });
  expect(sectionProgress(cells.slice(0, 2)).cell).toBeUndefined();
});

test("a passed exercise counts for the section that prepares it, and for no other", () => {
  const link = text("The whole task is [`quorum`](../exercises/quorum).");
  const doneWith = (title: string, state: "tried" | "passed"): number =>
    sectionProgress([text(title), check("a"), link], [{ slug: "quorum", state }]).sectionsDone;
  expect(doneWith("## Exercise: how many are enough", "passed")).toBe(1);
  expect(doneWith("## Exercise: how many are enough", "tried")).toBe(0);
  expect(doneWith("## Majorities", "passed")).toBe(0);
});

test("an optional section counts neither towards the lesson nor towards the time left", () => {
  const cells = [text("## Votes"), answered("Bandra"), text("## Optional: in code"), check("listing")];
  expect(sectionProgress(cells)).toMatchObject({ sectionsDone: 1, sections: 1, minutesLeft: 0 });
});
