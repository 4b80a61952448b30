import { globSync } from "node:fs";
import { join } from "node:path";
import { journeys } from "./journeys.ts";

export type Kind = "quick" | "journey" | "slow" | "campaign";

/**
 * The path alone decides the kind of a test: `NAME.test.ts`, `NAME.slow.test.ts` or `NAME.campaign.test.ts`.
 * The tests that learners receive with an exercise run searches, and are slow without saying so in their names.
 * A journey is a slow test that journeys.ts lists.
 */
export function kindOf(file: string): Kind {
  if (journeys.includes(file)) return "journey";
  if (file.endsWith(".campaign.test.ts")) return "campaign";
  return file.endsWith(".slow.test.ts") || file.startsWith("exercises/") ? "slow" : "quick";
}

/** The modes in which the `test` scripts of package.json start vitest, and the kinds that each runs. */
export const kindsOfMode: Readonly<Record<string, readonly Kind[] | undefined>> = {
  solution: ["quick"],
  journeys: ["journey"],
  slow: ["journey", "slow"],
  all: ["quick", "journey", "slow"],
  campaigns: ["campaign"],
};

/** Every test file, relative to the repository and with forward slashes. */
export function testFiles(): readonly string[] {
  return globSync("{test,exercises}/**/*.test.ts", { cwd: join(import.meta.dirname, "../..") }).map(
    withSlashes,
  );
}

/**
 * The files that match the filters on vitest's command line but do not run, because they are of another kind.
 * A filter that matches only other kinds runs them all the same, so a file that is named always runs.
 */
export function leftOut(
  files: readonly string[],
  kinds: readonly Kind[],
  filters: readonly string[],
): readonly string[] {
  const isOther = (file: string): boolean => !kinds.includes(kindOf(file));
  if (filters.length === 0) return files.filter(isOther);
  const matches = filters.map((filter) => files.filter((file) => isMatch(file, filter)));
  const named = new Set(matches.filter((found) => found.every(isOther)).flat());
  return [...new Set(matches.flat())].filter((file) => isOther(file) && !named.has(file));
}

/** As in vitest, a filter is a part of the path in any case. It may be absolute, or end in a line number. */
function isMatch(file: string, filter: string): boolean {
  const part = withSlashes(filter).replace(/^\.\//, "").replace(/:\d+$/, "").toLowerCase();
  return file.toLowerCase().includes(part) || part.endsWith(`/${file.toLowerCase()}`);
}

const withSlashes = (path: string): string => path.replaceAll("\\", "/");
