import {
  asidePath,
  asideSuffix,
  fileLimits,
  formatMegabytes,
  maxCellsInPage,
  requireCount,
  requireSize,
  filesInWorkFile,
  maxWorkFiles,
  workFormat,
  type FileLimit,
} from "../../platform/files/browser.ts";
import { parseNotebook } from "../../kernel/ipynb/browser.ts";
import { version } from "../../platform/runtime/browser.ts";
import {
  openedHints,
  parseProgress,
  withHint,
  type ExerciseProgress,
  type Progress,
} from "../../judge/study/progress-record.ts";
import { filesOfUpdate, levelsFile, LevelsRefused, parseLevels, updateLevels } from "./levels-file.ts";
import { mergeHistoryFiles, historyFile, parseHistory } from "./review-history.ts";

/** All of a learner's files: contents by path. Browser storage and the work file use the same paths. */
export type Work = ReadonlyMap<string, string>;

/** Used in messages when the file's name is unknown. */
const unnamed = "The work file";

/**
 * Serialises all work into one file, which another browser or `paxoslab work open` can import.
 * @throws RangeError if the file would be too large, or hold too many files, to be imported.
 */
export function workFile(work: Work): string {
  const files = Object.fromEntries([...work].sort(([a], [b]) => (a < b ? -1 : 1)));
  try {
    requireCount(unnamed, work.size, maxWorkFiles, "files");
    const text = `${JSON.stringify({ format: workFormat, version: 1, paxoslab: version, files }, null, 1)}\n`;
    requireSize(unnamed, new Blob([text]).size, fileLimits.workFile);
    return text;
  } catch (cause) {
    const limits = `${formatMegabytes(fileLimits.workFile.bytes)} and ${maxWorkFiles.toLocaleString("en")} files`;
    throw new RangeError(`A work file holds at most ${limits}; delete some backups, and save again.`, {
      cause,
    });
  }
}

/** All files in a work file, including damaged ones. @throws Error if the text is not a work file. */
export function readWorkFile(text: string): Work {
  const entries = Object.entries(filesInWorkFile(text, unnamed));
  return new Map(
    entries.filter(
      (entry): entry is [string, string] => isWorkPath(entry[0]) && typeof entry[1] === "string",
    ),
  );
}

/** The writes needed to import a work file. */
interface ImportPlan {
  /** Backups of the files that the import replaces. They must be written first. */
  readonly kept: Work;
  /** The imported files. */
  readonly written: Work;
  /** One message for each file that cannot be imported. */
  readonly problems: readonly string[];
}

/** Plans the import of a work file's valid entries. @throws Error if the text is not a work file. */
export function openWorkFile(local: Work, text: string, now: Date, name = unnamed): ImportPlan {
  const imported = new Map<string, string>();
  const problems: string[] = [];
  for (const [path, content] of Object.entries(filesInWorkFile(text, name))) {
    const refusal = whyRefused(path, content);
    const problem = refusal ?? whyInvalid(path, content as string);
    if (problem !== null) problems.push(problem);
    // The valid entries of a damaged file of levels are still imported.
    if (problem === null || (path === levelsFile && refusal === null)) imported.set(path, content as string);
  }
  const all = [...mergeWork(local, imported, now, (problem) => problems.push(problem))];
  return {
    kept: new Map(all.filter(([path]) => !imported.has(path))),
    written: new Map(all.filter(([path]) => imported.has(path))),
    problems,
  };
}

/** One message for each file that fails validation. */
export const findDamaged = (work: Work): readonly string[] =>
  [...work]
    .map(([path, text]) => whyRefused(path, text) ?? whyInvalid(path, text))
    .filter((problem) => problem !== null);

/** Returns what is wrong with a file's path, type or size, or null. */
function whyRefused(path: string, content: unknown): string | null {
  // The path is untrusted and may contain terminal control characters.
  const name = path.replaceAll(/\p{Cc}/gu, "\uFFFD");
  if (!isWorkPath(path)) return `${name} is not a file that a work file may contain.`;
  if (typeof content !== "string") return `${name} does not contain a string.`;
  // Do not import a file that would be too large to read back.
  return errorMessageOf(() => requireSize(name, new Blob([content]).size, limitOf(path)));
}

/** Returns what is wrong with a file's contents, or null. Of the notebooks, only the lab's working copies are validated. */
function whyInvalid(path: string, content: string): string | null {
  if (path === progressName)
    return parseProgress(content) === null ? `${path} is not a valid progress file.` : null;
  if (path === historyFile)
    return parseHistory(content) === null ? `${path} is not a valid review history.` : null;
  if (path === levelsFile) return parseLevels(content).problem;
  if (!path.startsWith("lessons/")) return null;
  const file = path.slice("lessons/".length);
  return errorMessageOf(() =>
    requireCount(file, parseNotebook(content, file).cells.length, maxCellsInPage, "cells"),
  );
}

function errorMessageOf(check: () => void): string | null {
  try {
    check();
    return null;
  } catch (error) {
    return (error as Error).message;
  }
}

/** The size limit for one of the learner's files. */
export const limitOf = (path: string): FileLimit =>
  path.endsWith(".ipynb") ? fileLimits.notebook : fileLimits.text;

/**
 * Matches the lab's working copies, JupyterLab's copies and backups. The name may not contain slashes, colons or other characters that could escape the
 * folder on some operating system.
 */
const notebook = /^(?:lessons|notebooks|backups)\/(?!\.)[^/\\:*?"<>|\p{Cc}]+\.ipynb$/u;
/** Matches solutions, the learner's tests, and earlier attempts at either. */
const solution = /^exercises\/([\w-]+)\/(\1(?:\.test)?)(?:\.attempt-\d+)?\.ts$/;
/** Matches a project's saved failures, and those that an import has replaced. */
const failures = /^failures\/[\w-]+(?:\.attempt-\d+)?\.json$/;

const progressName = "progress.json";

const isRecordPath = (path: string): boolean =>
  failures.test(path) || [progressName, historyFile, levelsFile].includes(path);

/** Whether a path is one that a learner's work may contain. */
export const isWorkPath = (path: string): boolean =>
  notebook.test(path) || solution.test(path) || isRecordPath(path.replace(asideSuffix, ""));

/**
 * The writes that merge imported work into the local work. Progress, review history and levels are merged. For any
 * other file that both sides have, the imported version wins and the local one is backed up.
 *
 * @param now the timestamp for the backups' names.
 * @param report receives the reason if the imported levels cannot be merged. They are then set aside.
 */
export function mergeWork(local: Work, imported: Work, now: Date, report?: (problem: string) => void): Work {
  const written = new Map<string, string>();
  const taken = (path: string): boolean => local.has(path) || imported.has(path) || written.has(path);
  for (const [path, text] of imported) {
    const own = local.get(path);
    if (own === text) continue;
    if (path === progressName) {
      if (own !== undefined && parseProgress(own) === null) written.set(asidePath(path, taken), own);
      written.set(path, mergeProgress(own, text));
      continue;
    }
    if (path === historyFile) {
      written.set(path, mergeHistoryFiles(own, text));
      continue;
    }
    if (path === levelsFile) {
      for (const file of Object.entries(mergeLevelFiles(own ?? null, text, taken, report)))
        written.set(...file);
      continue;
    }
    if (own !== undefined && asideSuffix.test(path)) {
      if (![...local.values()].includes(text)) written.set(asidePath(path, taken), text);
      continue;
    }
    written.set(path, text);
    const isKept = own === undefined || [...local].some(([other, kept]) => other !== path && kept === own);
    if (!isKept) written.set(backupPath(path, now, taken), own);
  }
  return written;
}

function mergeLevelFiles(
  own: string | null,
  imported: string,
  taken: (path: string) => boolean,
  report?: (problem: string) => void,
): Readonly<Record<string, string>> {
  try {
    return filesOfUpdate(own, updateLevels(own, parseLevels(imported).levels, taken));
  } catch (error) {
    if (!(error instanceof LevelsRefused)) throw error;
    const aside = asidePath(levelsFile, taken);
    report?.(`The levels were not imported, but are kept as ${aside}. ${error.message}`);
    return { [aside]: imported };
  }
}

/** The backup path for a file that is about to be replaced. */
function backupPath(path: string, now: Date, taken: (path: string) => boolean): string {
  if (!solution.test(path) && !failures.test(path)) {
    // The lab's copy of the same lesson may be backed up at the same instant.
    const origin = path.startsWith("notebooks/") ? "-jupyter" : "";
    return backupFile(path.replace(/^.*\/|\.ipynb$/g, "") + origin, now);
  }
  for (let attempt = 1; ; attempt++) {
    const free = path.replace(/(?:\.attempt-\d+)?(?=\.(?:ts|json)$)/, `.attempt-${attempt}`);
    if (!taken(free)) return free;
  }
}

function mergeProgress(own: string | undefined, imported: string): string {
  const [local, there] = [own === undefined ? null : parseProgress(own), parseProgress(imported)];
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

/** The path, within the learner's work, for a new backup of a lesson. */
export const backupFile = (slug: string, now = new Date()): string =>
  `backups/${slug}-${now.toISOString().replaceAll(/[:.]/g, "-")}.ipynb`;

/** Whether a file name or path is that of a backup of this lesson. */
export const isBackupOf =
  (slug: string) =>
  (file: string): boolean => {
    const name = file.replace(/^.*[/\\]/, "");
    return (
      name.startsWith(`${slug}-`) && /^\d{4}-\d\d-\d\dT[\d-]+Z\.ipynb$/.test(name.slice(slug.length + 1))
    );
  };

/** The name under which the most recent earlier copy of a lesson can be requested. */
export const latestCopy = "latest";
