import { existsSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { root } from "../../../dev/places.ts";
import { kindOf, testFiles } from "../../support/kinds.ts";
import { table } from "./table.ts";

export const slowTests = testFiles().filter((file) => kindOf(file) === "slow");

/** The slow tests that a change to this file can affect, or null if the table does not know the file. */
export function affectedBy(file: string): readonly string[] | null {
  const row = table.find(({ changed }) => posix.matchesGlob(file, changed));
  if (row === undefined) return null;
  const words = row.mention?.(file);
  return slowTests.filter(
    (test) =>
      test === file ||
      row.tests.some((start) => test.startsWith(`test/${start}`)) ||
      (words !== undefined && mentions(test, words)),
  );
}

/** Searches a test and the helpers that it imports. */
function mentions(test: string, words: string): boolean {
  const files = new Set([test]);
  for (const file of files) {
    const text = readFileSync(join(root, file), "utf8");
    if (text.includes(words)) return true;
    for (const [, specifier] of text.matchAll(/^import (?!type )[^";]*"(\.[^"]+)";$/gm)) {
      const helper = posix.join(posix.dirname(file), specifier!);
      // An import may also be a part of a program in a string.
      if (helper.startsWith("test/") && existsSync(join(root, helper))) files.add(helper);
    }
  }
  return false;
}
