import { readFile, writeFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { fileLimits } from "../../../src/platform/files/index.ts";
import type { SavedWork } from "../../../src/lab/host/host.ts";
import { serverOfSuite } from "./server-for-tests.ts";

const server = serverOfSuite({ resets: true });
const save = async (levels: object) => server.ask("POST", "levels", { levels });
const won = { moves: [[{ kind: "deliver" }]], best: 4 };

test("the results of levels are merged into the work folder, and move with the work file", async () => {
  await Promise.all([save({ 3: won }), save({ 5: { moves: [], best: null } })]);
  await save({ 3: { moves: [], best: 9 } });
  const levels = { 3: { moves: [], best: 4 }, 5: { moves: [], best: null } };
  expect((await server.course()).levels).toEqual(levels);
  const { text } = await server.get<SavedWork>("work");
  await server.reset();
  expect((await server.course()).levels).toEqual({});
  await server.ask("POST", "work", { text });
  expect((await server.course()).levels).toEqual(levels);
});

test.each([
  { "03": won },
  { three: won },
  { 3: { ...won, best: 0 } },
  { 3: { ...won, playedAt: "today" } },
  { 3: null },
  { 3: { ...won, moves: [["deliver"]] } },
  { 3: { ...won, moves: [[{ kind: "deliver", message: JSON.parse("[".repeat(60) + "]".repeat(60)) }]] } },
])("invalid results are rejected: %j", async (levels) => {
  expect((await save(levels)).statusCode).toBe(400);
});

test("a damaged file of results is set aside, and the start page still opens", async () => {
  await save({ 3: won });
  await writeFile(server.path("work/levels.json"), "{");
  const courses = await Promise.all([server.course(), server.course()]);
  expect(courses.map(({ levels }) => levels)).toEqual([{}, {}]);
  expect(await readFile(server.path("work/levels.json.unreadable"), "utf8")).toBe("{");
});

const stored = async (name = "levels.json") => readFile(server.path(`work/${name}`), "utf8");
const store = async (text: string) => {
  await save({ 3: won });
  await writeFile(server.path("work/levels.json"), text);
};

test("an invalid entry costs only itself, and the course says so until the next move", async () => {
  const text = JSON.stringify({ version: 1, levels: { 3: won, 4: { ...won, best: 0 } } });
  await store(text);
  const levelsProblem =
    "levels.json has an invalid entry for level 4. Your other levels are kept, and the old file is now levels.json.unreadable.";
  for (const course of [await server.course(), await server.course()])
    expect([course.levels, course.levelsProblem]).toEqual([{ 3: won }, levelsProblem]);
  expect(await stored("levels.json.unreadable")).toBe(text);
  await save({ 5: won });
  expect((await server.course()).levelsProblem).toBeUndefined();
});

test("a second damaged file does not overwrite the first", async () => {
  for (const text of ['{"version":1,"lev', ""]) {
    await store(text);
    await server.course();
  }
  expect([await stored("levels.json.unreadable"), await stored("levels.json.unreadable-2")]).toEqual([
    '{"version":1,"lev',
    "",
  ]);
});

test("a newer version's file is left alone", async () => {
  await store('{"version":2,"games":[]}');
  expect((await server.course()).levelsProblem).toContain("newer version");
  expect((await save({ 3: won })).statusCode).toBe(409);
  expect(await stored()).toBe('{"version":2,"games":[]}');
});

test("a save that would make the file too large to read is refused", async () => {
  const ofSize = (length: number) => ({
    moves: [[{ kind: "deliver", message: "x".repeat(length) }]],
    best: 1,
  });
  await store(JSON.stringify({ version: 1, levels: { 1: ofSize(fileLimits.text.bytes - 1000) } }));
  expect((await save({ 2: ofSize(1000) })).statusCode).toBe(409);
  expect(Object.keys((await server.course()).levels)).toEqual(["1"]);
});
