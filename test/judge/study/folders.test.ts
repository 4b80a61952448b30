import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { exercisesFolder, exercisesHere, solutionFile } from "../../../src/judge/study/folders.ts";
import { packageRoot } from "../../../src/judge/study/package-root.ts";
import { folderOfTest } from "../../support/folders.ts";

let folder: string;
beforeEach(() => {
  folder = folderOfTest();
  vi.stubEnv("PAXOSLAB_WORK", join(folder, "work"));
});
afterEach(() => vi.unstubAllEnvs());

it("exercisesHere defaults to a folder inside the work folder", () => {
  expect(exercisesHere()).toBe(join(folder, "work/exercises"));
  expect(exercisesHere(join(folder, "evenings"))).toBe(join(folder, "evenings/exercises"));
});

it("exercisesFolder never returns the package's own exercises", () => {
  expect(exercisesFolder(join(packageRoot, "exercises/ballots"))).toBeNull();
});

it("exercisesFolder finds a project's exercises from a subfolder", async () => {
  await mkdir(join(folder, "exercises/acceptor"), { recursive: true });
  await mkdir(join(folder, "notebooks/exercises/press-ups"), { recursive: true });
  expect(exercisesFolder(join(folder, "notebooks"))).toBe(join(folder, "exercises"));
});

it.each([
  ["another clone", "package.json", '{ "name": "paxoslab" }', false],
  ["an earlier release", "exercises/handed-out.txt", "", false],
  ["a project that uses the package", "package.json", '{ "dependencies": { "paxoslab": "*" } }', true],
  ["a project with a damaged package.json", "package.json", "{ half", true],
])("exercisesFolder tells whether the exercises of %s are the learner's", async (_, file, text, isFound) => {
  await mkdir(join(folder, "exercises/acceptor"), { recursive: true });
  await writeFile(join(folder, file), text);
  expect(exercisesFolder(folder)).toBe(isFound ? join(folder, "exercises") : null);
});

it("exercisesFolder honours PAXOSLAB_EXERCISES", () => {
  vi.stubEnv("PAXOSLAB_EXERCISES", join(folder, "mine"));
  expect(exercisesFolder(join(packageRoot, "notebooks"))).toBe(join(folder, "mine"));
});

it("solutionFile returns an exercise's path and rejects an unknown exercise", () => {
  expect(solutionFile("acceptor", folder)).toBe(join(folder, "acceptor/acceptor.ts"));
  expect(() => solutionFile("../acceptor", folder)).toThrow(RangeError);
});
