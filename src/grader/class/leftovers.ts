/** Judges the unused files that could be the solution, to find out whether the choice among them matters. */
import { isDeepStrictEqual } from "node:util";
import type { UnusedFile } from "../intake/inventory.ts";
import { folderVersion, foldersOf, isUnfinished } from "../intake/pick.ts";
import type { Attempt, Leftover, Result } from "./schema.ts";

/** Limits the judging time that one student can take. Further files are left over without a verdict. */
const maxRivals = 8;

export async function leftoversOf(
  unused: readonly UnusedFile[],
  attempts: readonly Attempt[],
  judge: ((text: string) => Promise<Result>) | null,
): Promise<readonly Leftover[]> {
  const programs = [...new Set(unused.flatMap(({ text }) => text ?? []))];
  const results = new Map<string | undefined, Result>();
  if (judge !== null) for (const text of programs.slice(0, maxRivals)) results.set(text, await judge(text));
  return unused.map((file) => ({
    ...classify(file, results.get(file.text), attempts),
    ...(file.sha256 !== undefined && { sha256: file.sha256 }),
    ...(file.isAttachment && { isAttachment: true }),
  }));
}

function classify(
  { path: name, text = "", when }: UnusedFile,
  result: Result | undefined,
  attempts: readonly Attempt[],
): Leftover {
  if (result?.kind !== "judged" || result.verdict.disqualified !== null) return { kind: "file", name };
  const { points } = result.verdict;
  const simultaneous = attempts.find(({ handedIn }) => isDeepStrictEqual(handedIn, when));
  const graded = simultaneous ?? attempts[0]!;
  if (graded.result.kind !== "judged") return { kind: "rival", name, points };
  const gain = points - graded.result.verdict.points;
  // A stub, or an earlier version in a numbered folder, is expected to score less.
  const isSuperseded = isUnfinished(text) || versionOf(name) !== versionOf(graded.file?.path);
  if (gain > 0 || (gain < 0 && !isSuperseded)) return { kind: "rival", name, points };
  // A file from another time could still be worth more after the late penalty.
  return { kind: simultaneous === undefined ? "file" : "version", name };
}

const versionOf = (path = ""): string => folderVersion(foldersOf(path));
