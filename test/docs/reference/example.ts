/** The programs with which the pages of the API reference begin. The first line of each is a comment that summarises its entry point. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";

const fileOf = (page: string): string =>
  join(import.meta.dirname, "examples", page === "vitest" ? "vitest.test.ts" : `${page}.ts`);

export function exampleOf(page: string): { readonly summary: string; readonly source: string } {
  const [comment = "", ...lines] = readFileSync(fileOf(page), "utf8").trimEnd().split("\n");
  return { summary: comment.slice("// ".length), source: lines.join("\n") };
}

/** What an example prints with the built package, or null for one that is a test, and so runs with the other tests. */
export function outputOf(page: string): string | null {
  if (fileOf(page).endsWith(".test.ts")) return null;
  return stripVTControlCharacters(
    execFileSync(process.execPath, [fileOf(page)], { encoding: "utf8" }),
  ).trimEnd();
}
