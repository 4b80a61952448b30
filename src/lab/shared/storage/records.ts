/** Merges the small files that record a learner's progress. Both sides' entries count, so nobody has to choose. */
import {
  openedHints,
  parseProgress,
  withHint,
  type ExerciseProgress,
  type Progress,
} from "../../../judge/study/progress-record.ts";
import { asidePath } from "../../../platform/files/browser.ts";
import { filesOfUpdate, levelsFile, LevelsRefused, parseLevels, updateLevels } from "../levels-file.ts";
import { historyFile, mergeHistoryFiles } from "../review-history.ts";
import { progressPath } from "./paths.ts";

export const isRecordPath = (path: string): boolean => [progressPath, historyFile, levelsFile].includes(path);

interface Merged {
  /** The texts to write, with any file that is set aside first. */
  readonly files: Readonly<Record<string, string>>;
  readonly problem?: string;
}

export function mergeRecord(
  path: string,
  own: string | null,
  incoming: string,
  isTaken: (path: string) => boolean,
): Merged {
  if (path === historyFile) return { files: { [path]: mergeHistoryFiles(own ?? undefined, incoming) } };
  if (path === levelsFile) return mergeLevels(own, incoming, isTaken);
  const aside = own !== null && parseProgress(own) === null && { [asidePath(path, isTaken)]: own };
  return { files: { ...aside, [path]: mergeProgress(own, incoming) } };
}

function mergeLevels(own: string | null, incoming: string, isTaken: (path: string) => boolean): Merged {
  try {
    return { files: filesOfUpdate(own, updateLevels(own, parseLevels(incoming).levels, isTaken)) };
  } catch (error) {
    if (!(error instanceof LevelsRefused)) throw error;
    const aside = asidePath(levelsFile, isTaken);
    const problem = `The levels were not imported, but are kept as ${aside}. ${error.message}`;
    return { files: { [aside]: incoming }, problem };
  }
}

function mergeProgress(own: string | null, imported: string): string {
  const [local, there] = [own === null ? null : parseProgress(own), parseProgress(imported)];
  const exercises = { ...local?.exercises };
  for (const [slug, other] of Object.entries(there?.exercises ?? {})) {
    const before = exercises[slug];
    exercises[slug] = before === undefined ? other : mergeExerciseProgress(before, other);
  }
  return `${JSON.stringify({ version: 1, exercises } satisfies Progress, null, 2)}\n`;
}

function mergeExerciseProgress(one: ExerciseProgress, other: ExerciseProgress): ExerciseProgress {
  const passed = [one.passedAt, other.passedAt].filter((at) => at !== null).sort();
  return {
    ...openedHints(other).reduce(withHint, one),
    attempts: Math.max(one.attempts, other.attempts),
    best: Math.max(one.best, other.best),
    of: Math.max(one.of, other.of),
    passedAt: passed[0] ?? null,
    ...(other.passedWith !== undefined && { passedWith: other.passedWith }),
    solutionShown: one.solutionShown || other.solutionShown,
  };
}
