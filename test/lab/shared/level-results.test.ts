import { expect, test } from "vitest";
import { fileLimits } from "../../../src/platform/files/index.ts";
import { mergeLevels, nextLevel } from "../../../src/lab/shared/level-results.ts";
import { parseLevels, serialiseLevels } from "../../../src/lab/shared/levels-file.ts";
import { imported } from "./storage/memory-files.ts";

const game = (move: string, best: number | null, day?: number) => ({
  moves: [[{ kind: move }]],
  best,
  ...(day && { playedAt: `2026-07-0${day}T20:00:00.000Z` }),
});

test("mergeLevels keeps the better result and the later game, in either order", () => {
  const laptop = { 1: game("old", 4, 1), 2: game("browser", 7) };
  const phone = { 1: game("new", 6, 2), 2: game("folder", null, 1), 3: game("only", null, 1) };
  const merged = { 1: game("new", 4, 2), 2: game("folder", 7, 1), 3: phone[3] };
  expect([mergeLevels(laptop, phone), mergeLevels(phone, laptop)]).toEqual([merged, merged]);
});

const rule = { line: "true", table: "0000", states: 1 };
const fourRules = { ...game("old", null, 1), repairs: [rule, rule, rule, rule] };

test.each([
  ["survive a later move without them", game("new", null, 2), 4],
  ["survive a later game with fewer", { ...game("new", null, 2), repairs: [rule] }, 4],
  [
    "give way once they have been cleared",
    { ...game("new", null, 2), repairs: [], clearedAt: "2026-07-02T00:00:00.000Z" },
    0,
  ],
])("a game's rules %s, in either order", (_, later, count) => {
  for (const merged of [
    mergeLevels({ 0: fourRules }, { 0: later }),
    mergeLevels({ 0: later }, { 0: fourRules }),
  ])
    expect(merged[0]).toMatchObject({ moves: [[{ kind: "new" }]], repairs: { length: count } });
});

test.each([
  ["nothing has been played", {}, 1],
  ["the last game is unfinished", { 1: game("a", null, 2), 2: game("b", 5, 1) }, 1],
  ["the last game was won", { 2: game("b", 5, 1) }, 3],
  ["the last level was won", { 1: game("a", 4, 1), 3: game("c", 5, 2) }, 2],
  ["the results have no times", { 1: game("a", null), 2: game("b", 5) }, 3],
  ["all are won", { 1: game("a", 4), 2: game("b", 5), 3: game("c", 4) }, undefined],
])("nextLevel when %s", (_, results, next) => {
  expect(nextLevel([{ number: 1 }, { number: 2 }, { number: 3 }], results)?.number).toBe(next);
});

test("a rule that another replaces, or that is cleared, is kept until it is used again", () => {
  const playing = (day: number, ...lines: string[]) => ({
    0: { ...game("a", null, day), repairs: lines.map((line) => ({ ...rule, line })) },
  });
  const [typed, card] = [playing(1, "first", "typed"), playing(2, "first", "card")];
  const merged = mergeLevels(typed, card);
  expect(merged[0]!.replaced).toEqual([{ round: 1, line: "typed" }]);
  expect([mergeLevels(card, typed), mergeLevels(merged, typed)]).toEqual([merged, merged]);
  expect(mergeLevels(merged, playing(3, "first", "typed"))[0]!.replaced).toEqual([
    { round: 1, line: "card" },
  ]);
  const cleared = { 0: { ...playing(3)[0], clearedAt: "2026-07-03T00:00:00.000Z" } };
  expect(mergeLevels(merged, cleared)[0]!.replaced!.map(({ line }) => line)).toEqual([
    "typed",
    "first",
    "card",
  ]);
});

const importedLevels = async (local: string, file: string) =>
  imported({ "levels.json": local }, { "levels.json": file });

test("importing a work file merges its levels into the local ones", async () => {
  const { files } = await importedLevels(
    serialiseLevels({ 1: game("a", 4) }),
    serialiseLevels({ 2: game("b", 5) }),
  );
  expect(parseLevels(files["levels.json"]!).levels).toEqual({ 1: game("a", 4), 2: game("b", 5) });
});

test("importing a work file sets damaged local levels aside, and reports damaged ones in the file", async () => {
  expect((await importedLevels("{", serialiseLevels({}))).files).toMatchObject({
    "levels.json.unreadable": "{",
  });
  expect(await importedLevels(serialiseLevels({}), "{")).toMatchObject({
    changed: [],
    problems: ["levels.json is not a valid file of level results."],
  });
});

test("importing a work file takes the valid levels of a damaged file", async () => {
  const { files, problems } = await importedLevels(
    serialiseLevels({}),
    serialiseLevels({ 1: game("a", 0), 2: game("b", 5) }),
  );
  expect(parseLevels(files["levels.json"]!).levels).toEqual({ 2: game("b", 5) });
  expect(problems).toEqual(["levels.json has an invalid entry for level 1."]);
});

test("importing a work file leaves a newer version's levels alone", async () => {
  const file = serialiseLevels({ 2: game("b", 5) });
  const { files, problems } = await importedLevels('{"version":2}', file);
  expect(files).toEqual({ "levels.json": '{"version":2}', "levels.json.unreadable": file });
  expect(problems).toEqual([expect.stringContaining("newer version")]);
});

test("importing a work file never overwrites a file that was set aside", async () => {
  const { files } = await imported(
    { "levels.json.unreadable": "mine" },
    { "levels.json.unreadable": "theirs" },
  );
  expect(files).toEqual({ "levels.json.unreadable": "mine", "levels.json.unreadable-2": "theirs" });
});

test("importing a work file refuses levels that exceed the limit of their file", async () => {
  const padded = serialiseLevels({ 2: game("b", 5) }) + " ".repeat(fileLimits.text.bytes);
  const { changed, problems } = await importedLevels(serialiseLevels({}), padded);
  expect(changed).toEqual([]);
  expect(problems).toEqual([expect.stringContaining("16 MB")]);
});
