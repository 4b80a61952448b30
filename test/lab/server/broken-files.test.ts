import { mkdir, readdir, readFile, stat, symlink, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import type { OpenedWork, SavedWork } from "../../../src/lab/host/host.ts";
import type { Course, Lesson, ResetReply, SaveReply } from "../../../src/lab/host/lessons.ts";
import { serverOfSuite } from "./server-for-tests.ts";
import { needsJunctions } from "../../support/needs.ts";

const server = serverOfSuite();
let work: string;
beforeAll(async () => {
  work = server.path("work");
  await mkdir(join(work, "progress.json"), { recursive: true });
  await writeFile(join(work, "00-first-steps.ipynb"), "");
  await writeFile(server.path("02-empty.ipynb"), "");
  const exercise = server.path("exercises/acceptor");
  await mkdir(exercise, { recursive: true });
  await writeFile(join(exercise, "acceptor.ts"), Buffer.from([0x2f, 0x2f, 0x20, 0xe9]));
  await writeFile(join(exercise, ".handed-out.json"), "{half");
  await mkdir(server.path("exercises/quorum/quorum.ts"), { recursive: true });
});

const ask = async <T>(url: string, payload?: object): Promise<T> =>
  (await server.ask(payload ? "POST" : "GET", url, payload)).json<T>();

test("the lab lists a damaged notebook with its error, and still opens the others", async () => {
  const { lessons } = await ask<Course>("/lab/api/course");
  const copy = join(work, "00-first-steps.ipynb");
  expect(lessons).toMatchObject([
    { slug: "00-first-steps", isCopyBroken: true, problem: `${copy} is empty, so it is not a notebook.` },
    { slug: "01-figures", progress: null },
    { slug: "02-empty", problem: expect.stringContaining("is empty") },
  ]);
  expect(lessons[0]?.minutes).toBe(6);
  expect(lessons[2]).not.toHaveProperty("isCopyBroken");
  expect(await ask<Lesson>("/lab/api/lessons/01-figures")).toHaveProperty("cells");
});

test("the lab opens a solution that is not UTF-8, and reports one that is a folder", async () => {
  const acceptor = await ask<{ solution: object; attempts: unknown }>("/lab/api/exercises/acceptor");
  expect(acceptor).toMatchObject({ solution: { text: "// é" }, attempts: [] });
  const quorum = await ask<{ message: string }>("/lab/api/exercises/quorum");
  expect(quorum.message).toMatch(/quorum\.ts cannot be read: /);
});

test("the lab ignores an attempt that is a dangling link", needsJunctions, async () => {
  await symlink(server.path("gone"), server.path("exercises/acceptor/acceptor.attempt-1.ts"), "junction");
  expect(await ask("/lab/api/exercises/acceptor")).toMatchObject({ attempts: [] });
});

test("exporting a work file includes all readable files and reports the others", async () => {
  const { text, problems } = await ask<SavedWork>("/lab/api/work");
  const { files } = JSON.parse(text) as { readonly files: object };
  expect(files).toEqual({ "lessons/00-first-steps.ipynb": "", "exercises/acceptor/acceptor.ts": "// é" });
  expect(problems.join("\n")).toMatch(/quorum\.ts cannot be read: .*\n00-first-steps\.ipynb is empty/s);
});

test("the lab backs up a damaged working copy before a reset or a save", async () => {
  const reset = await ask<ResetReply>("/lab/api/lessons/00-first-steps/reset", {});
  expect(await readFile(reset.backup!, "utf8")).toBe("");
  await writeFile(join(work, "00-first-steps.ipynb"), "{half");
  const saved = await server.ask("PUT", "/lab/api/lessons/00-first-steps", {
    revision: "the one before the damage",
    cells: reset.lesson.cells,
  });
  expect(await readFile(saved.json<SaveReply>().backup!, "utf8")).toBe("{half");
  expect(await ask<Lesson>("/lab/api/lessons/00-first-steps")).toHaveProperty("cells");
});

test("importing a work file takes the valid files and reports the others", async () => {
  const lesson = await readFile(server.path("01-figures.ipynb"), "utf8");
  const files = { "lessons/01-figures.ipynb": lesson, "lessons/02-empty.ipynb": "" };
  const text = JSON.stringify({ format: "paxoslab work", version: 1, files });
  expect(await ask<OpenedWork>("/lab/api/work", { text })).toEqual({
    changed: ["lessons/01-figures.ipynb"],
    notTaken: [],
    problems: ["02-empty.ipynb is empty, so it is not a notebook."],
  });
  expect(await readdir(work)).toContain("01-figures.ipynb");
  expect(await ask("/lab/api/work", { text: "rain" })).toMatchObject({
    message: "This is not a Paxos Lab work file.",
  });
});

test("a work file does not replace a solution that is too large to back up", async () => {
  const file = server.path("exercises/acceptor/acceptor.ts");
  await truncate(file, 17 * 2 ** 20);
  const files = { "exercises/acceptor/acceptor.ts": "// brought" };
  const text = JSON.stringify({ format: "paxoslab work", version: 1, files });
  expect(await ask<OpenedWork>("/lab/api/work", { text })).toEqual({
    changed: [],
    notTaken: [],
    problems: [expect.stringMatching(/acceptor\.ts cannot be read: it is 17 MB.* It was not replaced/)],
  });
  expect((await stat(file)).size).toBe(17 * 2 ** 20);
});

test("the lab rejects an oversized request and states the limit", async () => {
  const answer = await ask<{ message: string }>("/api/sessions", { path: "a".repeat(2 ** 20) });
  expect(answer.message).toBe("The request is larger than 1 MB, which is the limit.");
});
