// What to do after a project's check. The browser loads this module too, so do not import Node's modules here.
import { isPass, longerSearch } from "../core/index.ts";
import { shellArgument } from "../../text/index.ts";
import { withRemarks } from "./saved-failures.ts";
import type { Judged } from "./solution-runner.ts";

/**
 * Offers the longer search after a pass, and explains how a failure that it has found relates to the grade.
 *
 * @param path the solution's file, or null if it exists only in a browser.
 */
export function withSearchAdvice<Result extends Judged>(
  result: Result,
  path: string | null,
  longerSeed: number | undefined,
): Result {
  if (result.kind !== "judged") return result;
  if (isPass(result.verdict)) {
    const offer = `A bug can survive if it is rare, or needs a larger run than these. For a search that is ${longerSearch} times as long as the grader's and has a new seed each time`;
    return path === null
      ? result
      : withRemarks(result, [`${offer}: \`npx paxoslab check ${shellArgument(path)} --longer\``]);
  }
  if (longerSeed === undefined) return result;
  return withRemarks(result, [
    `This was the longer search, with seed ${longerSeed}. The grader's search is shorter and has a fixed seed, so it may miss this failure.`,
  ]);
}

/**
 * Invites the author of a project that has passed to run it as a real cluster.
 *
 * @param path the solution's file, or null if it exists only in a browser.
 */
export function withFinale<Result extends Judged>(result: Result, slug: string, path: string | null): Result {
  if (result.kind !== "judged" || !isPass(result.verdict)) return result;
  const file = path ?? `${slug}.ts`;
  const command = `\`npx paxoslab cluster run ${shellArgument(file)}\``;
  const finale = "As the finale, run the same file as real processes, and see whether it survives kill -9";
  return {
    ...result,
    finale:
      path === null
        ? `${finale}. A browser cannot start processes, so this needs a clone of Paxos Lab. Save your solution there as ${file}, and run ${command}`
        : `${finale}: ${command}`,
  };
}
