import { expect, test } from "vitest";
import type { Cell, Notebook } from "../../../src/kernel/ipynb/index.ts";
import { lessonCells } from "../../../src/lab/shared/cells.ts";
import { openCopy, savedCopy, workingCopy } from "../../../src/lab/shared/merge.ts";
import { progressOf } from "../../../src/lab/shared/progress.ts";

const heading = (id: string): Cell => ({ cell_type: "markdown", id, source: `## ${id}`, metadata: {} });
const check = (id: string): Cell => ({
  cell_type: "code",
  id,
  source: `check("${id}")`,
  metadata: { paxoslab: { passMessage: "correct" } },
  outputs: [],
  execution_count: null,
});
const lessonOf = (digest: string, ...cells: Cell[]) => ({
  digest,
  notebook: { cells, metadata: {}, nbformat: 4, nbformat_minor: 5 } as Notebook,
});
const first = lessonOf(
  "1",
  heading("votes"),
  check("a"),
  check("b"),
  heading("rain"),
  check("c"),
  check("d"),
);

/** A copy of the first version, in which the learner has done the same to each of these cells. */
function copyWith(work: object, ...ids: string[]): Notebook {
  const cells = lessonCells(first.notebook).map((cell) =>
    ids.includes(cell.id) ? { ...cell, ...work } : cell,
  );
  return savedCopy(null, first, cells, new Date(0));
}
const ran = { run: { requestId: "1", finished: true } };
const passed = { isCompleted: true };

function ofEarlierRelease(copy: Notebook): Notebook {
  const { progressFormat: _, ...paxoslab } = copy.metadata["paxoslab"] as Record<string, unknown>;
  return { ...copy, metadata: { paxoslab } };
}

const open = (copy: Notebook, lesson: typeof first) => openCopy(workingCopy(copy, lesson), lesson)!;
function done(copy: Notebook): string {
  const { sectionsDone, sections } = progressOf(copy);
  return `${sectionsDone} of ${sections}`;
}

test("running cells completes a section only in a copy of an earlier release", () => {
  const copy = copyWith(ran, "a", "b", "c");
  expect(done(copy)).toBe("0 of 2");
  expect(done(ofEarlierRelease(copy))).toBe("1 of 2");
});

test("an earlier release's progress survives a save, after which running cells no longer counts", () => {
  const opened = open(ofEarlierRelease(copyWith(ran, "a", "b", "c")), first);
  const cells = lessonCells(opened.notebook).map((cell) => (cell.id === "d" ? { ...cell, ...ran } : cell));
  expect(done(savedCopy(opened, first, cells, new Date(0)))).toBe("1 of 2");
});

test("a completed section stays complete when an update adds a task to it", () => {
  const second = lessonOf(
    "2",
    heading("votes"),
    check("a"),
    check("x"),
    heading("rain"),
    check("c"),
    check("y"),
  );
  const opened = open(copyWith(passed, "a", "b", "c"), second);
  expect(progressOf(opened.notebook)).toMatchObject({ sectionsDone: 1, sections: 2, cell: "rain" });
  expect(opened.newSections).toBe(2);
  expect(progressOf(opened.notebook).newTasks).toBe(1);
  // The task is still new after another update.
  expect(progressOf(open(opened.notebook, { ...second, digest: "3" }).notebook)).toMatchObject({
    sectionsDone: 1,
    newTasks: 1,
  });
});

test("a new task that reuses the id of a passed one is not passed", () => {
  const other = { ...check("b"), source: "await judge(lease)" };
  const opened = open(copyWith(passed, "a", "b"), lessonOf("2", heading("votes"), check("a"), other));
  expect(progressOf(opened.notebook).newTasks).toBe(1);
});

test("a section that was only read is not done when it gains a task", () => {
  const old = lessonOf("1", heading("intro"), heading("votes"), check("a"));
  const cells = lessonCells(old.notebook).map((cell) =>
    cell.id === "intro" ? { ...cell, isRead: true as const } : cell,
  );
  const second = lessonOf("2", heading("intro"), check("x"), heading("votes"), check("a"));
  expect(done(open(savedCopy(null, old, cells, new Date(0)), second).notebook)).toBe("0 of 2");
});

test("both halves of a complete section are complete when it is split, and a new section is not", () => {
  const halves = [heading("votes"), check("a"), heading("half"), check("b"), check("x")];
  const second = lessonOf("2", ...halves, heading("new"), check("y"));
  expect(done(open(copyWith(passed, "a", "b"), second).notebook)).toBe("2 of 3");
});

test("a complete section is complete in the lesson that it has moved to", () => {
  const origin = { slug: "first", copy: copyWith(passed, "c", "d"), lesson: lessonOf("2", heading("votes")) };
  const target = lessonOf("3", heading("new"), check("x"), heading("floods"), check("c"), check("y"));
  const { notebook, changes } = openCopy(null, target, { origins: [origin], targets: [] })!;
  expect(progressOf(notebook)).toMatchObject({ sectionsDone: 1, sections: 2, cell: "new", newTasks: 1 });
  expect(changes).toBeUndefined();
});
