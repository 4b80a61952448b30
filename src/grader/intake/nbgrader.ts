/** Reads the `timestamp.txt` that nbgrader writes into `STUDENT/ASSIGNMENT` when a student submits. */
import { basename } from "node:path";
import { oneLine } from "../../judge/core/index.ts";
import type { SubmissionTime } from "../class/schema.ts";
import type { Part } from "./contents.ts";
import { asUnreadable, textOf, type Entry } from "./entry.ts";
import { isNamedByPlatform } from "./naming.ts";

/**
 * Returns a function that gives the submission time of a file. A student could write a `timestamp.txt` too, so it is ignored in
 * another platform's download, and the outermost one counts.
 */
export async function submissionTimes(
  { path, within = path, handedIn }: Part,
  entries: readonly Entry[],
): Promise<(file?: string) => SubmissionTime | undefined> {
  if (handedIn !== undefined || isNamedByPlatform(basename(within))) return () => handedIn;
  const times = new Map<string, SubmissionTime>();
  for (const entry of entries) {
    const folder = /^([^/]+\/|)timestamp\.txt$/.exec(entry.path)?.[1];
    if (folder === undefined) continue;
    const stamp = await textOf(entry).catch(asUnreadable);
    if (stamp !== null) times.set(folder, { at: oneLine(stamp.text.trim()) });
  }
  return (file = "") => times.get("") ?? times.get(file.slice(0, file.indexOf("/") + 1));
}
