import { existsSync, globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";

const root = join(import.meta.dirname, "../..");
const pages = globSync(
  [
    "*.md",
    "{docs,bench,src,exercises}/**/*.md",
    "packages/kernel/README.md",
    "test/engine/mutants/README.md",
  ],
  { cwd: root },
);

const proseOf = (page: string): string =>
  readFileSync(join(root, page), "utf8").replaceAll(/^```[^]*?^```/gm, "");

/** On GitHub, a page can link to pages of its own repository. The page of a workflow has the name of its file. */
const fileBehind = (link: string): string =>
  link
    .replace(/^(?:\.\.\/){2,3}(?:fork|settings\/pages|releases\/latest|security\/advisories\/new)$/, ".")
    .replace(/^(?:\.\.\/){2}(\.\.\/)?actions\//, "$1.github/");

/** The anchors that GitHub gives to a page's headings. */
const anchorsOf = (page: string): readonly string[] =>
  Array.from(proseOf(page).matchAll(/^#+ (.*)/gm), ([, title = ""]) =>
    title
      .toLowerCase()
      .replaceAll(/[^\p{L}\d _-]/gu, "")
      .replaceAll(" ", "-"),
  );

function isAlive(page: string, link: string): boolean {
  const [path = "", anchor] = link.split("#");
  const target = path === "" ? page : join(dirname(page), fileBehind(path));
  if (!existsSync(join(root, target))) return false;
  return anchor === undefined || !target.endsWith(".md") || anchorsOf(target).includes(anchor);
}

it("every link in the documentation leads to a file and a heading that exist", () => {
  const links = pages.flatMap((page) =>
    Array.from(proseOf(page).matchAll(/\]\((?!https?:)([^)\s]+)\)/g), ([, link = ""]) => ({ page, link })),
  );
  expect(links.length).toBeGreaterThan(300);
  expect(links.filter(({ page, link }) => !isAlive(page, link))).toEqual([]);
});

it("every source file that the documentation mentions exists", () => {
  const paths = pages.flatMap((page) =>
    Array.from(proseOf(page).matchAll(/`(src\/[\w./-]+)`/g), ([, path = ""]) => path),
  );
  expect(paths).not.toEqual([]);
  expect(paths.filter((path) => !existsSync(join(root, path)))).toEqual([]);
});
