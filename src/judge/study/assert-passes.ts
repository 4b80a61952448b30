import { createRequire } from "node:module";
import { basename } from "node:path";
import { isPass } from "../core/index.ts";
import { checkFile } from "./check-exercise.ts";
import { checkedText } from "./notebook-check.ts";

/**
 * Runs the judge on a solution, exactly as `paxoslab check` does, and throws its feedback unless the solution gets all points.
 * The name of the file says which exercise it solves.
 *
 * @param specifier the solution, as the test would import it.
 * @param base the URL of the test.
 * @example
 * await assertPasses("./acceptor.ts", import.meta.url);
 */
export async function assertPasses(specifier: string, base: string): Promise<void> {
  const checked = await checkFile(basename(specifier, ".ts"), createRequire(base).resolve(specifier));
  if (checked.kind === "judged" && isPass(checked.verdict)) return;
  throw new Error(checkedText(checked, { details: "first" }));
}
