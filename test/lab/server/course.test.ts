import { appendFile, copyFile, readFile, writeFile } from "node:fs/promises";
import MiniSearch from "minisearch";
import { expect, test } from "vitest";
import { searchOptions } from "../../../src/lab/front/search.ts";
import type { Lesson, LessonCell, ProseCell, ResetReply, SaveReply } from "../../../src/lab/host/lessons.ts";
import { layOut } from "../../../src/judge/study/index.ts";
import { noteProgress } from "../../../src/judge/study/progress.ts";
import { afterAttempt } from "../../../src/judge/study/progress-record.ts";
import { known, serverOfSuite } from "./server-for-tests.ts";

const server = serverOfSuite({ resets: true });

const url = "/lab/api/lessons/00-first-steps";

const { course, lesson, save } = server;

/** The lesson's cells with other text in the cell `sum`, and that cell run. */
function edited(cells: readonly LessonCell[], source: string): readonly LessonCell[] {
  const run = { requestId: "r", finished: true, elapsedMs: 3 };
  return cells.map((cell) => (cell.id === "sum" && cell.kind === "code" ? { ...cell, source, run } : cell));
}

test("the course API lists lessons in order, with title, summary, duration and progress", async () => {
  const { lessons } = await course();
  expect(lessons).toEqual([
    {
      slug: "00-first-steps",
      title: "First steps",
      summary: "The wards vote on ₹500 crore for the drains.",
      minutes: 6,
      progress: null,
      exercises: [],
    },
    expect.objectContaining({ slug: "01-figures", title: "Figures", minutes: 9 }),
  ]);
});

test("the course API lists each lesson's exercises with their state", async () => {
  const lesson = server.path("02-single-decree.ipynb");
  await copyFile(server.path("00-first-steps.ipynb"), lesson);
  const file = server.path("work/progress.json");
  const scored = async (slug: string, points: number) =>
    noteProgress(slug, (before) => afterAttempt(before, { points, of: 13 }, new Date(0)), file);
  await scored("acceptor", 13);
  await scored("proposer", 3);
  const found = (await course()).lessons.find(({ slug }) => slug === "02-single-decree");
  expect(found?.exercises).toEqual([
    { slug: "acceptor", title: "The acceptor", minutes: 25, state: "passed", workedAt: null },
    { slug: "proposer", title: "The proposer", minutes: 30, state: "tried", workedAt: null },
    { slug: "learner", title: "The learner", minutes: 15, state: "untouched", workedAt: null },
  ]);
});

test("an exercise counts as tried once its file is edited, not when it is created", async () => {
  await copyFile(server.path("00-first-steps.ipynb"), server.path("01-bmc-meeting.ipynb"));
  const stateOfQuorum = async () =>
    (await course()).lessons.flatMap(({ exercises }) => exercises).find(({ slug }) => slug === "quorum");
  await layOut("quorum", server.path("exercises"));
  expect(await stateOfQuorum()).toMatchObject({ state: "untouched", workedAt: null });
  await appendFile(server.path("exercises/quorum/quorum.ts"), "// three of five\n");
  expect(await stateOfQuorum()).toMatchObject({ state: "tried", workedAt: expect.any(String) as string });
});

test("the search index covers sections and glossary terms, and follows changes to a lesson", async () => {
  const find = async (text: string) => {
    const reply = await server.ask("GET", "/lab/api/search");
    const index = MiniSearch.loadJSON(reply.json<{ text: string }>().text, searchOptions);
    return index.search(text).map(({ kind, slug, title }) => [kind, slug, title] as unknown);
  };
  expect(await find("ballot")).toContainEqual(["word", "", "ballot"]);
  expect(await find("stopping")).toContainEqual(["section", "00-first-steps", "Stopping"]);
  expect(await find("strides")).toEqual([]);
  const path = server.path("00-first-steps.ipynb");
  await writeFile(path, (await readFile(path, "utf8")).replace("First steps", "First strides"));
  expect(await find("strides")).toContainEqual(["lesson", "00-first-steps", "First strides"]);
});

test("saving a lesson updates the working copy and progress, but not the original", async () => {
  const path = server.path("00-first-steps.ipynb");
  const before = await readFile(path, "utf8");
  const { cells, revision } = await lesson();
  expect(revision).toBeNull();
  const answer = await save(null, edited(cells, "'mine'"));
  expect(answer.statusCode).toBe(200);
  expect(await lesson()).toMatchObject({
    revision: answer.json<SaveReply>().revision,
    cells: edited(cells, "'mine'"),
  });
  expect((await course()).lessons[0]?.progress).toMatchObject({ actions: 2, sectionsDone: 0, sections: 3 });
  expect(await readFile(path, "utf8")).toBe(before);
});

test("saving a lesson keeps the learner's answer and the question's correct choice", async () => {
  const path = server.path("00-first-steps.ipynb");
  const notebook = JSON.parse(await readFile(path, "utf8")) as { readonly cells: { metadata: object }[] };
  notebook.cells[0]!.metadata = { paxoslab: { question: { right: 1 } } };
  await writeFile(path, JSON.stringify(notebook));
  const [asked, ...others] = (await lesson()).cells;
  expect(asked).toMatchObject({ rightChoice: 1 });
  const answer = { choice: "114", isSettled: false };
  const { rightChoice: _, ...text } = asked as ProseCell;
  await save(null, [{ ...text, answer, isRead: true }, ...others]);
  expect((await lesson()).cells[0]).toEqual({ ...asked, answer, isRead: true });
});

test("the backups API writes cells to a separate notebook", async () => {
  const { cells } = await lesson();
  await save(null, edited(cells, "'first tab'"));
  const payload = { cells: edited(cells, "'second tab'") };
  const answer = await server.ask("POST", `${url}/backups`, payload);
  const { backup } = answer.json<{ backup: string }>();
  expect(backup).toContain(server.path("work/backups/00-first-steps-"));
  expect(await readFile(backup, "utf8")).toContain("'second tab'");
  expect((await lesson()).cells[1]?.source).toBe("'first tab'");
});

test("saving from a stale revision gets 409 with the current lesson", async () => {
  const { cells } = await lesson();
  await save(null, edited(cells, "'first tab'"));
  const answer = await save(null, edited(cells, "'second tab'"));
  expect(answer.statusCode).toBe(409);
  const { current } = answer.json<{ current: Lesson }>();
  // Each cell that has been changed knows the lesson's text, too.
  const [, sum] = cells;
  expect(current.cells).toEqual(
    edited(cells, "'first tab'").map((cell) =>
      cell.id === sum?.id ? { ...cell, lessonText: sum.source } : cell,
    ),
  );
  expect((await save(current.revision, edited(cells, "'second tab'"))).statusCode).toBe(200);
});

test("two tabs that save the same text do not collide", async () => {
  const { cells } = await lesson();
  const [one, other] = await Promise.all([save(null, edited(cells, "1")), save(null, edited(cells, "1"))]);
  expect([one?.statusCode, other?.statusCode]).toEqual([200, 200]);
  expect(one?.json()).toEqual(other?.json());
});

test("exactly one of several concurrent, different saves succeeds", async () => {
  const { cells } = await lesson();
  const answers = await Promise.all(["1", "2", "3"].map(async (text) => save(null, edited(cells, text))));
  expect(answers.map(({ statusCode }) => statusCode).sort((a, b) => a - b)).toEqual([200, 409, 409]);
});

test("resetting a lesson backs up the working copy and restores the original", async () => {
  const original = await lesson();
  await save(null, edited(original.cells, "'my attempt'"));
  const answer = await server.ask("POST", `${url}/reset`);
  const { lesson: fresh, backup } = answer.json<ResetReply>();
  expect(fresh).toEqual(original);
  expect(await readFile(backup ?? "", "utf8")).toContain("my attempt");
  expect(await lesson()).toEqual(original);
});

test.each([
  ["an unknown lesson", "/lab/api/lessons/77-nothing", 404],
  ["a path out of the folder", "/lab/api/lessons/..%2F00-first-steps", 404],
])("the lessons API returns 404 for %s", async (_, url, status) => {
  const answer = await server.ask("GET", url);
  expect(answer.statusCode).toBe(status);
  expect(answer.json<{ message: string }>().message).toMatch(/does not exist/);
});

test("opening a lesson with invalid JSON gets 500 with the reason", async () => {
  await writeFile(server.path("00-first-steps.ipynb"), '{"cells": [}');
  const answer = await server.ask("GET", url);
  expect(answer.statusCode).toBe(500);
  expect(answer.json<{ message: string }>().message).toContain("is not valid JSON");
});

test("saving a malformed lesson gets 400", async () => {
  const answer = await server.app.inject({ method: "PUT", url, headers: known, payload: { cells: [{}] } });
  expect(answer.statusCode).toBe(400);
});
