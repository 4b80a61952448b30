import { beforeEach, expect, test, vi } from "vitest";
import { lessons } from "../../../../src/lab/client/site/lessons.ts";
import { serializeNotebook } from "../../../../src/kernel/ipynb/serialize.ts";
import { markdownCell, notebookOf } from "../../../kernel/ipynb/example.ts";
import { blockBrowserStorage, storeFile, storedFiles } from "../browser-storage.ts";

const lesson = serializeNotebook(notebookOf({ ...markdownCell("# Rain"), id: "rain" }));
const listed = (slug: string, origins: readonly string[] = []) => ({ slug, title: slug, origins });

/** The files of the site. The third lesson does not come, and has sections of the first. */
const site: Readonly<Record<string, string>> = {
  "course.json": JSON.stringify({
    lessons: [listed("one"), listed("two"), listed("three", ["one"])],
    exercises: [],
  }),
  "notebooks/one.ipynb": lesson,
  "notebooks/two.ipynb": lesson,
  "notebooks/two.hinglish.json": "{half",
};

beforeEach(async () => {
  await blockBrowserStorage();
  vi.stubGlobal("fetch", async (address: URL) => {
    const name = Object.keys(site).find((path) => address.pathname.endsWith(path));
    return name === undefined ? new Response("", { status: 404 }) : new Response(site[name]);
  });
});

test("the static site lists a damaged working copy with its error, and still opens other lessons", async () => {
  await storeFile("lessons/one.ipynb", "");
  await storeFile("progress.json", "{half");
  const course = await lessons.course();
  expect(course.lessons).toMatchObject([
    { slug: "one", isCopyBroken: true, problem: "one is empty, so it is not a notebook." },
    { slug: "two", progress: null },
    { slug: "three", progress: null },
  ]);
  expect(course.lessons[1]).not.toHaveProperty("problem");
  expect((await lessons.lesson("two")).cells).toHaveLength(1);
});

test("resetLesson backs up a damaged working copy", async () => {
  await storeFile("lessons/one.ipynb", "{half");
  const { lesson, backup } = await lessons.resetLesson("one");
  expect(lesson.cells).toHaveLength(1);
  expect(await storedFiles()).toEqual({ [backup!]: "{half" });
});

test("saveLesson backs up a damaged working copy and overwrites it", async () => {
  const { cells } = await lessons.lesson("one");
  await storeFile("lessons/one.ipynb", "{half");
  const outcome = await lessons.saveLesson("one", { revision: "before", cells });
  expect(outcome).toMatchObject({ kind: "saved", backup: expect.stringMatching(/^backups\/one-/) });
  expect((await lessons.course()).lessons[0]).toMatchObject({ progress: { sections: 1 } });
});

test("keepCells writes a backup without touching the working copy", async () => {
  const { cells } = await lessons.lesson("one");
  const backup = await lessons.keepCells("one", [{ ...cells[0]!, source: "# Mine" }]);
  expect(backup).toMatch(/^backups\/one-.*\.ipynb$/);
  expect(await storedFiles()).toEqual({ [backup]: expect.stringContaining("# Mine") });
});
