import { appendFile, readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { SessionFiles, type Limits } from "../../../src/kernel/host/history-files.ts";
import { History } from "../../../src/kernel/host/input-history.ts";
import { compileGlob } from "../../../src/kernel/host/glob.ts";
import { folderOfTest } from "../../support/folders.ts";
import { always } from "../../support/always.ts";

const roomy: Limits = { size: 1_000_000, sessions: 100 };

function openIn(folder: string, problems: string[] = [], limits = roomy): History {
  return new History({ files: new SessionFiles(folder, limits), log: (problem) => problems.push(problem) });
}

/** A kernel that lives for these cells and ends. */
async function session(folder: string, inputs: readonly string[], limits = roomy): Promise<void> {
  const history = openIn(folder, [], limits);
  for (const [index, input] of inputs.entries()) history.begin(index + 1, input);
  await history.close();
}

const inputs = async (found: ReturnType<History["tail"]>): Promise<readonly string[]> =>
  (await found).map(({ session, line, input }) => `${session}/${line} ${input}`);

it("the input history persists across kernel sessions", async () => {
  const folder = folderOfTest();
  await session(folder, ["a", "b"]);
  await session(folder, ["c"]);
  const history = openIn(folder);
  expect(await inputs(history.tail(2))).toEqual(["1/2 b", "2/1 c"]);
  history.begin(1, "d");
  history.end(1, "'result'");
  expect(await inputs(history.tail(10))).toEqual(["1/1 a", "1/2 b", "2/1 c", "3/1 d"]);
  expect(await history.range({ session: 0, start: 1, stop: undefined })).toEqual([
    { session: 3, line: 1, input: "d", output: "'result'" },
  ]);
  expect(await inputs(history.range({ session: -2, start: 1, stop: 2 }))).toEqual(["1/1 a"]);
  expect(await inputs(history.range({ session: 2, start: 0, stop: 9 }))).toEqual(["2/1 c"]);
  expect(await inputs(history.range({ session: 77, start: 0, stop: 9 }))).toEqual([]);
  await history.close();
});

it("the input history returns the oldest cells of a session with over 1,000 cells", async () => {
  const history = openIn(folderOfTest());
  for (let line = 1; line <= 1_002; line += 1) history.begin(line, `cell ${line}`);
  const beginning = await history.range({ session: 0, start: 1, stop: 4 });
  expect(beginning.map(({ input }) => input)).toEqual(["cell 1", "cell 2", "cell 3"]);
  expect(await history.tail(2_000)).toHaveLength(1_002);
  await history.close();
});

it("a history search prefers the newest matches, and drops duplicates with `unique`", async () => {
  const folder = folderOfTest();
  await session(folder, ["x = 1", "y = 1", "x = 2"]);
  await session(folder, ["x = 1"]);
  const history = openIn(folder);
  const search = { pattern: "x*", count: undefined, unique: false };
  expect(await inputs(history.search(search))).toEqual(["1/1 x = 1", "1/3 x = 2", "2/1 x = 1"]);
  expect(await inputs(history.search({ ...search, unique: true }))).toEqual(["1/3 x = 2", "2/1 x = 1"]);
  expect(await inputs(history.search({ ...search, count: 1 }))).toEqual(["2/1 x = 1"]);
});

it("concurrent kernels get distinct history sessions and lose no entries", async () => {
  const folder = folderOfTest();
  const kernels = Array.from({ length: 8 }, () => openIn(folder));
  for (const kernel of kernels) for (let line = 1; line <= 20; line++) kernel.begin(line, "same");
  const all = await Promise.all(
    kernels.map(async (kernel) => kernel.range({ session: 0, start: 1, stop: 21 })),
  );
  await Promise.all(kernels.map(async (kernel) => kernel.close()));
  expect(new Set(all.map((entries) => entries[0]?.session)).size).toBe(8);
  expect(await openIn(folder).tail(1_000)).toHaveLength(160);
});

it("the input history ignores a partial line left by a killed kernel", async () => {
  const folder = folderOfTest();
  await session(folder, ["a"]);
  await appendFile(join(folder, "1.jsonl"), `{"line":2,"inp`);
  await writeFile(join(folder, "notes.txt"), "not ours");
  expect(await inputs(openIn(folder).tail(5))).toEqual(["1/1 a"]);
});

it("the input history deletes the oldest sessions when it exceeds its limits", async () => {
  const folder = folderOfTest();
  const small = { size: 100, sessions: 3 };
  for (let count = 0; count < 5; count++) await session(folder, ["x"], small);
  expect((await readdir(folder)).toSorted()).toEqual(["2.jsonl", "3.jsonl", "4.jsonl", "5.jsonl"]);
  await session(folder, ["x".repeat(200)], small);
  await session(folder, ["y"], small);
  expect(await readdir(folder)).toEqual(["7.jsonl"]);
});

it("an unwritable folder is reported once, and the history continues in memory", async () => {
  const folder = folderOfTest();
  const file = join(folder, "file");
  await writeFile(file, "");
  const problems: string[] = [];
  const history = openIn(join(file, "below"), problems);
  history.begin(1, "a");
  history.begin(2, "b");
  expect(await inputs(history.tail(5))).toEqual(["1/1 a", "1/2 b"]);
  expect(problems).toHaveLength(1);
  expect(problems[0]).toMatch(/^The history cannot be saved beyond this session: E[A-Z]+: /);
});

it.each([
  ["*", "anything\nat all", true],
  ["const *", "const x = 1", true],
  ["const *", " const x = 1", false],
  ["*[xyz] = ?", "const y = 7", true],
  ["*[^a-y] = ?", "const y = 7", false],
  ["*[a-y] = ?", "const y = 7", true],
  ["a.b", "axb", false],
  ["[", "[", true],
  ["?", "🙂", true],
  ["", "", true],
  ["", "a", false],
])("compileGlob(%j) on %j returns %j", (pattern, text, expected) => {
  expect(compileGlob(pattern)(text)).toBe(expected);
});

it("compileGlob agrees with the equivalent regular expression", async () => {
  const symbols = fc.string({ unit: fc.constantFrom("a", "b", "*", "?"), maxLength: 8 });
  const texts = fc.string({ unit: fc.constantFrom("a", "b", "\n"), maxLength: 8 });
  await always(
    fc.property(symbols, texts, (pattern, text) => {
      const source = pattern.replaceAll("*", "[^]*").replaceAll("?", "[^]");
      expect(compileGlob(pattern)(text)).toBe(new RegExp(`^${source}$`).test(text));
    }),
  );
});

it("compileGlob does not backtrack exponentially", () => {
  expect(compileGlob(`${"*a".repeat(30)}b`)("a".repeat(10_000))).toBe(false);
});
