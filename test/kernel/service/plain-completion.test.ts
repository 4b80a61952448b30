import { expect, it } from "vitest";
import { completeMagic, completePath } from "../../../src/kernel/service/completion.ts";
import { folderOfSuite, writeFiles } from "../../support/folders.ts";

const folder = writeFiles(folderOfSuite(), { "people.json": "", ".hidden": "", "data/2024.csv": "" });

it.each([
  ["%ty", 0, ["%types"]],
  ["%", 0, ["%types", "%%time", "%npm", "%pnpm", "%yarn", "%bun"]],
  ["1\n%np", 2, ["%npm"]],
  ["%types w", 7, ["warn"]],
  ["%npm ", 5, ["install"]],
  ["%pnpm a", 6, ["add"]],
])("completeMagic completes %j", (code, start, texts) => {
  const completion = completeMagic(code, code.length);
  expect([completion?.start, completion?.proposals.map(({ text }) => text)]).toEqual([start, texts]);
});

it("completeMagic ignores the remainder operator", () => {
  expect(completeMagic("7 %ty", 5)).toBeUndefined();
});

it.each([
  ['readFileSync("peo', 14, ["people.json"]],
  [`join("a", 'da`, 11, ["data/"]],
  ['read("./data/', 13, ["2024.csv"]],
  ['read("', 6, ["data/", "people.json"]],
  ['read(".h', 6, [".hidden"]],
  ["!cat peo", 5, ["people.json"]],
  ['read("nowhere/', 14, []],
])("completePath completes %j", (code, start, texts) => {
  const completion = completePath(code, code.length, folder);
  expect([completion?.start, completion?.proposals.map(({ text }) => text).toSorted()]).toEqual([
    start,
    texts,
  ]);
});

it("completePath offers nothing for code outside a string", () => {
  expect(completePath('read("a.txt"); peo', 18, folder)).toBeUndefined();
});
