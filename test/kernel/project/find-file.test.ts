import { join, normalize, relative } from "node:path";
import { expect, it } from "vitest";
import { findFile } from "../../../src/kernel/project/find-file.ts";
import { folderOfSuite, writeFiles } from "../../support/folders.ts";

const folder = folderOfSuite();
const names = "a.ts a.js b.tsx c.mts d.cts e.js f/index.ts g/main.ts h.css i.test.ts".split(" ");
writeFiles(folder, Object.fromEntries(names.map((name) => [name, ""])));
writeFiles(folder, { "g/package.json": `{ "main": "./main.js" }` });

it.each([
  ["a", "a.ts"],
  ["a.js", "a.ts"],
  ["b", "b.tsx"],
  ["b.js", "b.tsx"],
  ["b.jsx", "b.tsx"],
  ["c.mjs", "c.mts"],
  ["d.cjs", "d.cts"],
  ["e", "e.js"],
  ["e.js", "e.js"],
  ["f", "f/index.ts"],
  ["f/", "f/index.ts"],
  ["g", "g/main.ts"],
  ["h.css", "h.css"],
  ["i.test", "i.test.ts"],
  ["c", undefined],
  ["a.mjs", undefined],
])("findFile resolves %s to %s", (path, found) => {
  const file = findFile(`${folder}/${path}`);
  expect(file && relative(folder, file)).toBe(found && normalize(found));
});

it("findFile prefers an existing .js file when the importer is not TypeScript", () => {
  expect(findFile(join(folder, "a.js"), false)).toBe(join(folder, "a.js"));
  expect(findFile(join(folder, "b.js"), false)).toBe(join(folder, "b.tsx"));
});
