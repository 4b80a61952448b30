import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { root } from "../../dev/places.ts";

const sources = globSync("src/**/*.{ts,tsx,js}", { cwd: root }).map((file) => ({
  file: file.replaceAll("\\", "/"),
  text: readFileSync(join(root, file), "utf8"),
}));

// Any relative path counts, so this also covers dynamic imports, workers and the files that the linter exempts.
it.each([
  { folder: "deprecated", importers: "src/api/compat/" },
  { folder: "compat", importers: "src/api/" },
])("only $importers imports from the folder $folder", ({ folder, importers }) => {
  const path = new RegExp(String.raw`["'\x60]\.[\w./-]*/${folder}/`);
  const found = sources.filter(({ text }) => path.test(text)).map(({ file }) => file);
  expect(found).not.toEqual([]);
  expect(found.filter((file) => !file.startsWith(importers))).toEqual([]);
});
