import { existsSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { partsAndSuites, usableBy } from "../../../dev/parts.ts";
import { root } from "../../../dev/places.ts";
import { kindOf, testFiles } from "../../support/kinds.ts";
import { loadedBy } from "./imports.ts";

const names = Object.keys(partsAndSuites);

const tests = testFiles().filter((file) => kindOf(file) !== "campaign");

/** The part or suite that a file belongs to. The build, the configuration and the tests' shared helpers belong to none. */
export function partOf(file: string): string | undefined {
  const [top, folder = ""] = file.split("/");
  const isCode = (top === "src" || top === "test") && !file.endsWith("/README.md");
  if (isCode) return names.find((name) => name === folder && (name !== "support" || isTest(file)));
  return names.find((name) =>
    partsAndSuites[name]!.files?.some((pattern) => posix.matchesGlob(file, pattern)),
  );
}

/** The tests in `exercises` do not count, because the judge hands them out to learners. */
const isTest = (file: string): boolean => file.startsWith("test/") && file.endsWith(".test.ts");

export interface Affected {
  /** The parts and suites whose tests all run. */
  readonly parts: readonly string[];
  /** Single tests besides. */
  readonly tests: readonly string[];
}

/** What a change to a file can affect: its part, the parts that use that one, and any other test that reaches the file. */
export function affectedBy(file: string): Affected {
  const part = partOf(file);
  if (part === undefined) return { parts: names, tests: [] };
  // The judge hands the entry points to solutions, although it comes before them.
  const parts = isTest(file) ? [] : usersOf(part === "api" ? "judge" : part);
  return { parts, tests: tests.filter((test) => !parts.includes(partOf(test)!) && reaches(test, file)) };
}

const usersOf = (part: string): readonly string[] => names.filter((name) => usableBy(name).has(part));

function reaches(test: string, file: string): boolean {
  const loaded = loadedBy(test);
  if (loaded.has(file)) return true;
  const mentions = (words: string): boolean =>
    [...loaded].some((one) => one.startsWith("test/") && textOf(one).includes(words));
  // Exported pages and reports embed the lab's player and board.
  if (file.startsWith("src/lab/client/")) return loaded.has("test/support/browser.ts");
  // `check` and `learn` read a course file with the grader's code.
  if (file.startsWith("src/grader/")) return mentions("--course");
  if (/^(?:src|test)\//.test(file)) return false;
  // A test reads lessons, exercises and pages by their paths, which it often computes.
  return mentions(
    file
      .split("/")
      .slice(0, file.startsWith("docs/") ? 2 : 1)
      .join("/"),
  );
}

const textOf = (file: string): string =>
  existsSync(join(root, file)) ? readFileSync(join(root, file), "utf8") : "";
