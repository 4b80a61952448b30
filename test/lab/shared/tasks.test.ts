import { expect, test } from "vitest";
import { lessonCells } from "../../../src/lab/shared/cells.ts";
import { findDependencies } from "../../../src/lab/shared/needed-cells.ts";
import { lessonsIn, todaysLessons } from "../../released/month/outcome.ts";
import { describeTasks, showsPass } from "../../../src/lab/shared/tasks.ts";

test("describeTasks counts the tasks of each kind, in the order of the lesson", () => {
  expect(describeTasks(["game", "question", "game", "check"])).toBe(
    "win 2 games, answer 1 question and pass 1 check",
  );
});

test("showsPass finds the message in printed and displayed text, but not in a traceback", () => {
  const text = "mayVote: correct";
  const error = { output_type: "error", ename: "Error", evalue: text, traceback: [text] } as const;
  expect(showsPass([{ output_type: "stream", name: "stdout", text }], text)).toBe(true);
  expect(showsPass([{ output_type: "display_data", data: { "text/plain": text }, metadata: {} }], text)).toBe(
    true,
  );
  expect(showsPass([error, { output_type: "stream", name: "stdout", text: "Not yet" }], text)).toBe(false);
});

test("each of the course's listings names a check that depends on it", async () => {
  const listings = (await lessonsIn(todaysLessons)).flatMap(({ slug, notebook }) => {
    const code = lessonCells(notebook).filter((cell) => cell.kind === "code");
    for (const check of code.filter(({ source }) => source.includes("verifyInStages(")))
      expect(
        code.map(({ checkedBy }) => checkedBy),
        slug,
      ).toContain(check.id);
    return code
      .filter(({ checkedBy }) => checkedBy !== undefined)
      .map((cell) => ({
        id: cell.id,
        isNeeded: findDependencies(code, ...code.filter(({ id }) => id === cell.checkedBy)).includes(cell),
      }));
  });
  expect(listings.filter(({ isNeeded }) => !isNeeded)).toEqual([]);
  expect(listings.length).toBeGreaterThan(0);
});
