import { dirname } from "node:path/posix";
import { loadExercise } from "../../judge/core/index.ts";
import { IntakeProblem, type Entry, textOf, type Text, asUnreadable } from "./entry.ts";
import { isHandInOf } from "./hand-in.ts";
import { isNotebook, isSource, solutionNameOf, ownerOf } from "./naming.ts";
import { declaresExports } from "../../judge/submission/source-text.ts";

/** The folders in a checkout of the course that do not contain the student's work. */
export const courseFolders: ReadonlySet<string> = new Set([
  "solutions",
  "test",
  "src",
  "node_modules",
  ".git",
  ".github",
  "dist",
]);

export const foldersOf = (path: string): readonly string[] => path.split("/").slice(0, -1);

const inCheckout = /(?:^|\/)(?:exercises|src\/judge)\//;

/**
 * Returns a filter that excludes the course's own files if the submission is a checkout of the course. Other projects
 * may use the same folder names, so nothing is excluded from them.
 */
export function studentFileFilter(paths: readonly string[]): (path: string) => boolean {
  if (!paths.some((path) => inCheckout.test(path))) return () => true;
  return (path) => !foldersOf(path).some((folder) => courseFolders.has(folder));
}

/** In a complete clone of this course, drops the folders that came with it, except for the lessons, which students edit. */
export function withoutCourseFiles(entries: readonly Entry[]): readonly Entry[] {
  const [root] = entries.flatMap(({ path }) => /^(.*\/|)src\/(?:course\/)?judge\//.exec(path)?.[1] ?? []);
  if (root === undefined) return entries;
  const folders = [...courseFolders, "bench", "dev", "docs", "notebooks", "packages"];
  const isLesson = (path: string): boolean => dirname(path) === `${root}notebooks` && isNotebook(path);
  return entries.filter(
    ({ path }) => isLesson(path) || !folders.some((folder) => path.startsWith(`${root}${folder}/`)),
  );
}

/** The files that may be solutions of the exercise, by their names and folders. */
export const candidatesAmong = (slug: string, paths: readonly string[]): readonly string[] =>
  paths.filter(studentFileFilter(paths)).filter((path) => solutionNameOf(path)?.exercise === slug);

/** Rejects paths that lead out of the submission. */
export const isPlainPath = (path: string): boolean =>
  !path.includes("\0") && !path.startsWith("/") && !path.split(/[\\/]/).includes("..");

/**
 * Selects the file that solves the exercise; null if there is none. `acceptor.ts` comes first, then similar
 * names. Among equal names, the file nearest to the root counts, and a folder with the exercise's name is
 * preferred: `acceptor/acceptor.ts`. Of numbered versions and folders, the last one counts.
 *
 * @throws IntakeProblem if it cannot be read.
 */
export async function pick(slug: string, entries: readonly Entry[]): Promise<Text | null> {
  const odd = entries.find(({ path }) => path.endsWith(`${slug}.ts`) && !isPlainPath(path));
  if (odd !== undefined)
    throw new IntakeProblem(`The name ${JSON.stringify(odd.path)} is outside the submission.`);
  const paths = entries.map(({ path }) => path);
  const candidates = candidatesAmong(slug, paths);
  const ranked = newestFirst(
    entries
      .filter(({ path }) => candidates.includes(path))
      .map((entry) => ({ entry, rank: rankOf(slug, entry.path) }))
      .sort((a, b) => compare(a.rank, b.rank)),
  );
  const [best, next] = ranked;
  if (best === undefined) return null;
  const text = await textOf(best.entry).catch(async (error: unknown) => {
    const instead = next && (await textOf(next.entry).catch(() => null));
    if (!(error instanceof IntakeProblem) || !instead) throw error;
    return { ...instead, note: `${next.entry.path} was read, since ${error.message}` };
  });
  if (next !== undefined && isUnfinished(text.text)) {
    const finished = await textOf(next.entry).catch(() => null);
    if (finished !== null && !isUnfinished(finished.text))
      return {
        ...finished,
        note: `${next.entry.path} was read, since ${best.entry.path} is still the stub.`,
      };
  }
  return best.rank.distance === 0 ? text : withGuessNote(slug, best.entry, text);
}

interface Ranked {
  readonly entry: Entry;
  readonly rank: Rank;
}

/**
 * Moves the newest numbered copy to the front. Browsers name a second download `acceptor (1).ts`, so that file is newer than
 * an `acceptor.ts` in the same folder.
 */
function newestFirst(ranked: readonly Ranked[]): readonly Ranked[] {
  const [best] = ranked;
  if (best === undefined || best.rank.distance > 0) return ranked;
  const newest = ranked
    .filter((candidate) => isVersionOf(candidate, best))
    .reduce((last, candidate) => (candidate.rank.copy > last.rank.copy ? candidate : last), best);
  return [newest, ...ranked.filter((candidate) => candidate !== newest)];
}

const isVersionOf = ({ entry, rank }: Ranked, best: Ranked): boolean =>
  dirname(entry.path) === dirname(best.entry.path) &&
  rank.distance <= 1 &&
  /^(?:v|ver|version|attempt|try)?$/.test(rank.series);

/** Whether the text still contains the stub's TODO comments. */
export const isUnfinished = (text: string): boolean => /^\s*\/\/ TODO: /m.test(text);

function withGuessNote(slug: string, { path }: Entry, found: Text): Text {
  // Text that a platform or the exercise page adds to a file name is not a guess.
  const guess =
    ownerOf(path).isFromPlatform || isHandInOf(slug, found.text) ? [] : [`${path} was read as ${slug}.ts.`];
  const notes = [...guess, ...(found.note === undefined ? [] : [found.note])];
  return { ...found, ...(notes.length > 0 && { note: notes.join(" ") }) };
}

interface Rank {
  /** The number or date of the folder, as in `Version 2/acceptor.ts`; empty if it has none. */
  readonly attempt: string;
  readonly distance: number;
  readonly depth: number;
  readonly series: string;
  readonly copy: number;
}

/**
 * Deeper files rank lower. A folder named after the exercise does not add depth, and neither does a checkout's work
 * folder.
 */
function rankOf(slug: string, path: string): Rank {
  const folders = foldersOf(path.replace(/(^|\/)work\/exercises\//, "$1"));
  const { distance, copy, series } = solutionNameOf(path)!;
  const depth = folders.at(-1)?.toLowerCase() === slug ? folders.length - 1.5 : folders.length;
  return { attempt: folderVersion(folders), distance, depth, series, copy };
}

const numberedFolder = /^(?:version|attempt|submission|try|v)[ _-]*(\d+)$|^(\d{4}-\d\d-\d\d.*)$/i;

/**
 * The version number or date in a path's folders. Microsoft Teams keeps each version in a folder, and so do some
 * students.
 */
export function folderVersion(folders: readonly string[]): string {
  const [, number, date] =
    folders.map((name) => numberedFolder.exec(name)).find((match) => match !== null) ?? [];
  return date ?? number?.padStart(12, "0") ?? "";
}

function compare(a: Rank, b: Rank): number {
  // A file outside any numbered folder is the current version.
  if (a.attempt !== b.attempt)
    return a.attempt === "" || (b.attempt !== "" && a.attempt > b.attempt) ? -1 : 1;
  return a.distance - b.distance || a.depth - b.depth || b.copy - a.copy;
}

/** The maximum number of programs whose contents are examined. */
const maxProgramsRead = 20;

/**
 * Finds a solution with an unrelated name: the only program if only one exercise is graded, or else the first
 * one that declares the expected exports.
 */
export async function pickByContent(
  slug: string,
  entries: readonly Entry[],
  slugs: readonly string[],
): Promise<Text | null> {
  const isTheirs = studentFileFilter(entries.map(({ path }) => path));
  const programs = entries.filter(
    ({ path, kind }) =>
      kind === "file" &&
      isPlainPath(path) &&
      isTheirs(path) &&
      isSource(path) &&
      solutionNameOf(path) === null,
  );
  const [only] = programs;
  if (only === undefined || programs.length > maxProgramsRead) return null;
  if (programs.length === 1 && slugs.length === 1) return withGuessNote(slug, only, await textOf(only));
  const { port } = await loadExercise(slug);
  for (const entry of programs) {
    const found = await textOf(entry).catch(asUnreadable);
    if (found !== null && declaresExports(port, found.text)) return withGuessNote(slug, entry, found);
  }
  return null;
}
