import { join } from "node:path";
import { expect, it } from "vitest";
import { readJsonText } from "../../src/platform/files/index.ts";
import { parseYaml } from "../../src/platform/files/yaml/index.ts";
import { parseNotebook } from "../../src/kernel/ipynb/parse.ts";
import { transpile } from "../../src/kernel/language/transpile.ts";
import { jsonModule } from "../../src/kernel/modules/json-module.ts";
import { findConflictMarker } from "../../src/text/index.ts";
import { folderOfTest, writeFiles } from "../support/folders.ts";

it.each([
  ["a\r\n<<<<<<< HEAD\r\n", 3],
  ["\uFEFF<<<<<<< HEAD", 1],
  ["a\n>>>>>>> main", 2],
  ["Ballots\n=======", undefined],
  ['"<<<<<<< HEAD"', undefined],
  [">>>>>>>>>>>>", undefined],
])("findConflictMarker(%j) has the offset %s", (text, offset) =>
  expect(findConflictMarker(text)?.offset).toBe(offset),
);

it("the readers of notebooks, YAML, JSON and cells name conflict markers", async () => {
  const text = '\n<<<<<<< HEAD\n"n": 3\n=======\n"n": 5\n>>>>>>> main\n';
  const path = join(writeFiles(folderOfTest(), { "a.json": text }), "a.json");
  const reason = "it has Git conflict markers from an unfinished merge (line 2)";
  expect(() => parseNotebook(text, "a.ipynb")).toThrow(`a.ipynb cannot be read: ${reason}`);
  expect(() => parseYaml(text)).toThrow(reason);
  expect(() => jsonModule(path)).toThrow(reason);
  await expect(readJsonText(path)).rejects.toThrow(reason);
  expect(() => transpile(text)).toThrow("Git conflict markers");
});
