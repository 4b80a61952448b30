import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { loadCourse } from "../../../../src/grader/commands/grade/course.ts";
import { newExercise } from "../../../../src/judge/commands/new/run.ts";
import { addExercises } from "../../../../src/grader/index.ts";
import { catalogued } from "../../../../src/judge/core/index.ts";
import { folderOfSuite } from "../../../support/folders.ts";

const folder = folderOfSuite();
beforeAll(() => void vi.spyOn(process.stdout, "write").mockReturnValue(true));
afterAll(() => void vi.restoreAllMocks());

it("newExercise writes an exercise and a course file that load without errors", async () => {
  await newExercise("vector-clocks", folder);
  expect((await readdir(join(folder, "vector-clocks"))).sort()).toEqual([
    "README.md",
    "judge.ts",
    "solution.ts",
    "vector-clocks.test.ts",
    "vector-clocks.ts",
  ]);
  expect(await readFile(join(folder, "course.yaml"), "utf8")).toContain("exercises: [vector-clocks]");
  await addExercises(["vector-clocks"], join(folder, "course.yaml"));
  expect(catalogued("vector-clocks").title).toBe("Vector clocks");
});

it("newExercise rejects an existing, built-in or malformed name", async () => {
  await expect(newExercise("vector-clocks", folder)).rejects.toThrow(/already/);
  await expect(newExercise("acceptor", folder)).rejects.toThrow(/already has an exercise "acceptor"/);
  await expect(newExercise("Vector Clocks", folder)).rejects.toThrow(/lower-case letters/);
});

it("newExercise leaves an existing course file unchanged", async () => {
  const before = await readFile(join(folder, "course.yaml"), "utf8");
  await newExercise("clocks", folder);
  expect(await readFile(join(folder, "course.yaml"), "utf8")).toBe(before);
});

it("loadCourse warns about a README that still describes the example task", async () => {
  const said = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  onTestFinished(() => said.mockRestore());
  await writeFile(join(folder, "clocks/clocks.ts"), "export const merge = () => [];");
  await writeFile(join(folder, "both.yaml"), "exercises: [vector-clocks, clocks]");
  await loadCourse(join(folder, "both.yaml"));
  expect(said.mock.calls.join("")).toMatch(
    /^paxoslab: .*[\\/]clocks.README.md still describes the example task.*\n.*clocks.ts does not load: clocks.ts must export a function nextTicket.*\n$/,
  );
});
