/** The paths of a learner's files. They are the same in a work file, in a browser and in a room. */
import { asideSuffix, fileLimits, type FileLimit } from "../../../platform/files/browser.ts";
import { levelsFile } from "../levels-file.ts";
import { historyFile } from "../review-history.ts";

/** The lab's working copy of a lesson. */
export const lessonPath = (slug: string): string => `lessons/${slug}.ipynb`;
export const solutionPath = (slug: string): string => `exercises/${slug}/${slug}.ts`;
export const ownNotebookPath = (name: string): string => `own/${name}.ipynb`;
export const progressPath = "progress.json";

/**
 * Matches the lab's working copies, JupyterLab's copies, the learner's own notebooks and backups. The name may not contain
 * slashes, colons or other characters that could escape the folder on some operating system.
 */
const notebook = /^(?:lessons|notebooks|own|backups)\/(?!\.)[^/\\:*?"<>|\p{Cc}]+\.ipynb$/u;
/** Matches solutions, the learner's tests, and earlier attempts at either. */
const solution = /^exercises\/([\w-]+)\/(\1(?:\.test)?)(?:\.attempt-\d+)?\.ts$/;
/** Matches a project's saved failures, and those that an import has replaced. */
const failures = /^failures\/[\w-]+(?:\.attempt-\d+)?\.json$/;

/** Whether a path is one that a work file may contain. */
export function isWorkPath(path: string): boolean {
  const record = path.replace(asideSuffix, "");
  return (
    notebook.test(path) ||
    solution.test(path) ||
    failures.test(record) ||
    [progressPath, historyFile, levelsFile].includes(record)
  );
}

export const isNotebookPath = (path: string): boolean => path.endsWith(".ipynb");

export const limitOf = (path: string): FileLimit =>
  isNotebookPath(path) ? fileLimits.notebook : fileLimits.text;

/** Whether the learner types in this file. Backups and records do not count. */
export const isDocument = (path: string): boolean =>
  !isBackup(path) && (/^(?:lessons|notebooks|own)\//.test(path) || solution.test(path));

const attempt = /\.attempt-(\d+)(?=\.(?:ts|json)$)/;
const time = /-\d{4}-\d\d-\d\dT[\d-]+Z$/;

export const isBackup = (path: string): boolean => path.startsWith("backups/") || attempt.test(path);

/** The file's name without its folder and extension. */
export const stemOf = (path: string): string => path.replaceAll(/^.*\/|\.\w+$/g, "");

/** What the paths of a file's backups begin with. A backup has the same prefix as its original. */
export function backupPrefix(path: string): string {
  if (!isNotebookPath(path)) return `${path.replace(attempt, "").replace(/\.\w+$/, "")}.attempt-`;
  const stem = stemOf(path);
  if (path.startsWith("backups/")) return `backups/${stem.replace(time, "")}-`;
  if (path.startsWith("own/")) return `backups/~${stem}-`;
  return path.startsWith("notebooks/") ? `backups/${stem}-jupyter-` : `backups/${stem}-`;
}

const attemptNumber = (path: string): number => Number(attempt.exec(path)?.[1] ?? 0);

/** The backups of a file among these paths, oldest first. */
export function backupsAmong(paths: Iterable<string>, path: string): readonly string[] {
  const prefix = backupPrefix(path);
  return [...paths]
    .filter((other) => other.startsWith(prefix) && isBackup(other) && backupPrefix(other) === prefix)
    .sort((a, b) => attemptNumber(a) - attemptNumber(b) || (a < b ? -1 : 1));
}

/** The path for a file's next backup. A notebook's has the time in its name, and any other a number. */
export function nextBackup(path: string, backups: readonly string[], now: Date): string {
  const prefix = backupPrefix(path);
  if (!isNotebookPath(path))
    return `${prefix}${attemptNumber(backups.at(-1) ?? "") + 1}${path.slice(path.lastIndexOf("."))}`;
  for (let ms = now.getTime(); ; ms++) {
    const free = `${prefix}${new Date(ms).toISOString().replaceAll(/[:.]/g, "-")}.ipynb`;
    if (!backups.includes(free)) return free;
  }
}

/** The name under which the most recent earlier copy of a notebook can be requested. */
export const latestCopy = "latest";

/** The slug of one of the learner's own notebooks begins with this, so that it cannot be mistaken for a lesson's. */
export const ownPrefix = "~";

/** A slug without the prefix and the hash by which it tells one of the learner's own notebooks from others. */
export const plainSlug = (slug: string): string => slug.replace(/^~(?:[\da-f]{10}-)?/, "");
