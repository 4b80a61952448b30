import { root } from "../../../dev/places.ts";
import { runInstead } from "../../../src/platform/runtime/index.ts";
import { turnOfCommit, turnVariable } from "../../support/turns.ts";
import type { Affected } from "./affected.ts";

/** Runs quick and slow tests, whose tables take turns as in a whole run. @returns the exit code. */
export function runTests({ parts, tests }: Affected): Promise<number> {
  process.env[turnVariable] ??= String(turnOfCommit(root));
  // The exercises' own tests are beside the exercises.
  const folders = parts.flatMap((part) => [`test/${part}/`, ...(part === "judge" ? ["exercises/"] : [])]);
  return runInstead(process.execPath, [
    "dev/launch.js",
    "vitest",
    "run",
    "--mode",
    "all",
    ...folders,
    ...tests,
  ]);
}
