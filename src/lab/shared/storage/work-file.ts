/** The format of the file in which a learner takes all their work to another browser or machine. */
import { parseProgress } from "../../../judge/study/progress-record.ts";
import { parseNotebook } from "../../../kernel/ipynb/browser.ts";
import {
  fileLimits,
  formatMegabytes,
  maxCellsInPage,
  maxWorkFiles,
  parseWorkFile,
  requireCount,
  requireSize,
  workFormat,
} from "../../../platform/files/browser.ts";
import { version } from "../../../platform/runtime/browser.ts";
import { levelsFile, parseLevels } from "../levels-file.ts";
import { historyFile, parseHistory } from "../review-history.ts";
import { isWorkPath, limitOf, progressPath } from "./paths.ts";
import { versionsIn, type Versions } from "./versions.ts";

/** A learner's files: contents by path. */
export type Work = ReadonlyMap<string, string>;

/** Used in messages when the file's name is unknown. */
const unnamed = "The work file";

/** @throws RangeError if the file would be too large, or hold too many files, to be imported. */
export function workFile(work: Work, versions?: Versions): string {
  const files = Object.fromEntries([...work].sort(([a], [b]) => (a < b ? -1 : 1)));
  try {
    requireCount(unnamed, work.size, maxWorkFiles, "files");
    const all = { format: workFormat, version: 1, paxoslab: version, files, versions };
    const text = `${JSON.stringify(all, null, 1)}\n`;
    requireSize(unnamed, new Blob([text]).size, fileLimits.workFile);
    return text;
  } catch (cause) {
    const limits = `${formatMegabytes(fileLimits.workFile.bytes)} and ${maxWorkFiles.toLocaleString("en")} files`;
    throw new RangeError(`A work file holds at most ${limits}; delete some backups, and save again.`, {
      cause,
    });
  }
}

export interface WorkFileContents {
  /** The files that can be imported. */
  readonly work: Work;
  readonly versions: Versions;
  /** One message for each file that cannot. */
  readonly problems: readonly string[];
}

/** @throws Error if the text is not a work file. */
export function readWorkFile(text: string, name = unnamed): WorkFileContents {
  const { files, versions } = parseWorkFile(text, name);
  return { ...validFiles(Object.entries(files)), versions: versionsIn(versions) };
}

/** Everything in a work file that this release has just written, including damaged files. */
export function contentsOf(text: string): { readonly files: Work; readonly versions: Versions } {
  const { files, versions } = JSON.parse(text) as { files: Record<string, string>; versions: Versions };
  return { files: new Map(Object.entries(files)), versions };
}

export function validFiles(files: Iterable<readonly [string, unknown]>): Omit<WorkFileContents, "versions"> {
  const work = new Map<string, string>();
  const problems: string[] = [];
  for (const [path, content] of files) {
    const refusal = whyRefused(path, content);
    const problem = refusal ?? whyInvalid(path, content as string);
    if (problem !== null) problems.push(problem);
    // The valid entries of a damaged file of levels are still imported.
    if (problem === null || (path === levelsFile && refusal === null)) work.set(path, content as string);
  }
  return { work, problems };
}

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
  if (path === progressPath)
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
