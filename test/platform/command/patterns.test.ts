import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, it } from "vitest";
import { expandPatterns } from "../../../src/platform/command/arguments.ts";
import { folderOfSuite } from "../../support/folders.ts";

const folder = folderOfSuite();
beforeAll(async () => {
  await mkdir(join(folder, "my course"));
  await mkdir(join(folder, "course [2] {a,b}"));
  for (const name of [
    "my course/02.ipynb",
    "my course/01.ipynb",
    "my course/.03.ipynb",
    "week[1].ipynb",
    "course [2] {a,b}/04.ipynb",
    "1",
  ])
    await writeFile(join(folder, name), "");
});

it.each([
  ["my course/*.ipynb", ["my course/01.ipynb", "my course/02.ipynb"]],
  ["my course\\0?.ipynb", ["my course/01.ipynb", "my course/02.ipynb"]],
  ["**/02.ipynb", ["my course/02.ipynb"]],
  ["week[1].ipynb", ["week[1].ipynb"]],
  ["course [2] {a,b}/*.ipynb", ["course [2] {a,b}/04.ipynb"]],
  ["[lm]y course/01.ipynb", ["my course/01.ipynb"]],
  ["none/*.ipynb", ["none/*.ipynb"]],
  ["missing.ipynb", ["missing.ipynb"]],
])("expandPatterns expands %s to %j", async (pattern, names) => {
  const paths = await expandPatterns([join(folder, pattern)]);
  expect(paths).toEqual(names.map((name) => join(folder, name)));
});
