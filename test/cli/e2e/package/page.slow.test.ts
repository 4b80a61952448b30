import { globSync, readFileSync } from "node:fs";
import { extname, join } from "node:path";
import { expect, it } from "vitest";
import { readPage } from "../../../../src/lab/server/pages.ts";

const root = join(import.meta.dirname, "../../../..");

it("the browser bundles do not contain the path of the build folder", () => {
  const files = globSync("dist/lab/{page/assets,player}/*.js", { cwd: root });
  expect(files.length).toBeGreaterThan(10);
  const naming = files.filter((file) => readFileSync(join(root, file), "utf8").includes(`${root}/`));
  expect(naming).toEqual([]);
});

it("fonts are shipped in one format", () => {
  const fonts = globSync("dist/lab/page/assets/*.{woff2,woff,ttf}", { cwd: root });
  expect(new Set(fonts.map(extname))).toEqual(new Set([".woff2"]));
});

it("readPage includes Plotly and KaTeX's fonts without a second copy in the assets folder", async () => {
  const isShared = (path: string): boolean => /(?:plotly-cartesian.*\.js|KaTeX_.*\.woff2)$/.test(path);
  const files = [...(await readPage())].filter(([path]) => isShared(path));
  expect(files.length).toBeGreaterThan(10);
  for (const [path, bytes] of files)
    expect(bytes.toString("latin1", 0, 20), path).toMatch(/^wOF2|plotly\.js/);
  expect(globSync("dist/lab/page/assets/*", { cwd: root }).filter(isShared)).toEqual([]);
});
