import {
  fileLimits,
  inMegabytes,
  maxCellsInPage,
  requireCount,
  requireJsonLimits,
  requireSize,
  type FileLimit,
} from "../../../notebook/files/browser.ts";
import { parseNotebook } from "../../../notebook/ipynb/browser.ts";
import { version } from "../../../notebook/runtime/browser.ts";
import {
  openedHints,
  parseProgress,
  unreadableProgress,
  withHint,
  type ExerciseProgress,
  type Progress,
} from "../../study/progress-record.ts";
import { joinedTexts, memoryFile, parseMemory } from "./recall-memory.ts";

/** Everything that a learner has written, as texts by path. The same paths are used in the browser and in the file. */
export type Work = ReadonlyMap<string, string>;

const format = "paxoslab work";

/** Stands for the file in messages if its name is unknown. */
const unnamed = "The work file";

/** All work as one file, which another browser or `paxoslab work open` reads. @throws RangeError if they could not. */
export function workFile(work: Work): string {
  const files = Object.fromEntries([...work].sort(([a], [b]) => (a < b ? -1 : 1)));
  try {
    requireCount(unnamed, work.size, maxFiles, "files");
    const text = `${JSON.stringify({ format, version: 1, paxoslab: version, files }, null, 1)}\n`;
    requireSize(unnamed, new Blob([text]).size, fileLimits.workFile);
    return text;
  } catch (cause) {
    const limits = `${inMegabytes(fileLimits.workFile.bytes)} and ${maxFiles.toLocaleString("en")} files`;
    throw new RangeError(`A work file holds at most ${limits}; delete some backups, and save again.`, {
      cause,
    });
  }
}

/** All texts of such a file, damaged ones too. @throws Error in a sentence if the text is no such file. */
export function readWorkFile(text: string): Work {
  const entries = Object.entries(filesIn(text, unnamed));
  return new Map(
    entries.filter((entry): entry is [string, string] => isWork(entry[0]) && typeof entry[1] === "string"),
  );
}

/** What comes of opening a work file. */
interface TakenIn {
  /** What is replaced, under other names: to be written first. */
  readonly kept: Work;
  /** What the file brings. */
  readonly written: Work;
  /** A sentence about each text of the file that cannot be used. */
  readonly problems: readonly string[];
}

/** Takes in the texts of a work file that can be used. @throws Error in a sentence if the text is no such file. */
export function openWorkFile(here: Work, text: string, now: Date, name = unnamed): TakenIn {
  const brought = new Map<string, string>();
  const problems: string[] = [];
  for (const [path, content] of Object.entries(filesIn(text, name))) {
    const problem = whyUnusable(path, content);
    if (problem === null) brought.set(path, content as string);
    else problems.push(problem);
  }
  const all = [...takeIn(here, brought, now)];
  return {
    kept: new Map(all.filter(([path]) => !brought.has(path))),
    written: new Map(all.filter(([path]) => brought.has(path))),
    problems,
  };
}

/** A sentence about each text that the course cannot use. */
export const damagedIn = (work: Work): readonly string[] =>
  [...work].map(([path, text]) => whyUnusable(path, text)).filter((problem) => problem !== null);

/** Null if the text can be used. Nobody opens a backup or a solution without looking at it, so any text will do there. */
function whyUnusable(path: string, content: unknown): string | null {
  // A name from elsewhere may hold anything, also what moves the cursor of a terminal.
  const name = path.replaceAll(/\p{Cc}/gu, "\uFFFD");
  if (!isWork(path)) return `${name} is no file of a learner's work.`;
  if (typeof content !== "string") return `${name} is no text.`;
  // Once it is written, its own reader has to accept it.
  const tooLarge = problemOf(() => requireSize(name, new Blob([content]).size, limitOf(path)));
  if (tooLarge !== null) return tooLarge;
  if (path === progressName)
    return parseProgress(content) === null ? `${name} is no record of progress.` : null;
  if (path === memoryFile)
    return parseMemory(content) === null ? `${name} is no record of old questions.` : null;
  if (!path.startsWith("lessons/")) return null;
  const file = path.slice("lessons/".length);
  return problemOf(() =>
    requireCount(file, parseNotebook(content, file).cells.length, maxCellsInPage, "cells"),
  );
}

function problemOf(check: () => void): string | null {
  try {
    check();
    return null;
  } catch (error) {
    return (error as Error).message;
  }
}

/** The limit of one file of a learner's work. */
export const limitOf = (path: string): FileLimit =>
  path.endsWith(".ipynb") ? fileLimits.notebook : fileLimits.text;

const maxFiles = 20_000;

function filesIn(text: string, name: string): Readonly<Record<string, unknown>> {
  requireJsonLimits(name, text, fileLimits.workFile);
  const { format: found, version: form, files } = parsed(text);
  if (found !== format || typeof files !== "object" || files === null) {
    throw new Error("This is not a file with work from Paxos Lab.");
  }
  if (form !== 1)
    throw new Error("This file comes from a newer version of the course: update this one first.");
  requireCount(name, Object.keys(files).length, maxFiles, "files");
  return files as Readonly<Record<string, unknown>>;
}

function parsed(text: string): Readonly<Record<string, unknown>> {
  try {
    return (JSON.parse(text) ?? {}) as Readonly<Record<string, unknown>>;
  } catch (cause) {
    // Half a file, as after a full disk.
    if (text.includes(`"${format}"`))
      throw new Error(
        "This file with work is damaged, and cannot be opened: save it again where it came from.",
        {
          cause,
        },
      );
    return {};
  }
}

/** Slashes, colons and the like would lead out of the folder on some system. */
const notebook = /^(?:lessons|backups)\/(?!\.)[^/\\:*?"<>|\p{Cc}]+\.ipynb$/u;
/** Solutions, own tests, and earlier ones of both. */
const solution = /^exercises\/([\w-]+)\/(\1(?:\.test)?)(?:\.attempt-\d+)?\.ts$/;

const progressName = "progress.json";

/** Whether a file of this name belongs to a learner's work. */
export const isWork = (path: string): boolean =>
  notebook.test(path) || solution.test(path) || [progressName, unreadableProgress, memoryFile].includes(path);

/**
 * What to write so that the work that is here takes in what another device has. Where both have a text, the one that is
 * brought counts, and the other is kept beside it.
 *
 * @param now names the copies that are put aside.
 */
export function takeIn(here: Work, brought: Work, now: Date): Work {
  const written = new Map<string, string>();
  const taken = (path: string): boolean => here.has(path) || brought.has(path) || written.has(path);
  for (const [path, text] of brought) {
    const own = here.get(path);
    if (own === text) continue;
    if (path === progressName) {
      if (own !== undefined && parseProgress(own) === null) written.set(unreadableProgress, own);
      written.set(path, joinedProgress(own, text));
      continue;
    }
    if (path === memoryFile) {
      written.set(path, joinedTexts(own, text));
      continue;
    }
    written.set(path, text);
    const isKept = own === undefined || [...here].some(([other, kept]) => other !== path && kept === own);
    if (!isKept) written.set(asideOf(path, now, taken), own);
  }
  return written;
}

/** Where a text goes that another one replaces. */
function asideOf(path: string, now: Date, taken: (path: string) => boolean): string {
  const [, slug, name] = solution.exec(path) ?? [];
  if (slug === undefined) return backupFile(path.replace(/^.*\/|\.ipynb$/g, ""), now);
  for (let nth = 1; ; nth++) {
    const free = `exercises/${slug}/${name}.attempt-${nth}.ts`;
    if (!taken(free)) return free;
  }
}

function joinedProgress(own: string | undefined, brought: string): string {
  const [here, there] = [own === undefined ? null : parseProgress(own), parseProgress(brought)];
  const exercises = { ...here?.exercises };
  for (const [slug, other] of Object.entries(there?.exercises ?? {})) {
    const before = exercises[slug];
    exercises[slug] = before === undefined ? other : joined(before, other);
  }
  return `${JSON.stringify({ version: 1, exercises } satisfies Progress, null, 2)}\n`;
}

function joined(one: ExerciseProgress, other: ExerciseProgress): ExerciseProgress {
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

/** Where the copy of a lesson is kept as it is now, among the learner's files. */
export const backupFile = (slug: string, now = new Date()): string =>
  `backups/${slug}-${now.toISOString().replaceAll(/[:.]/g, "-")}.ipynb`;

/** Whether a file, with or without its folder, is an earlier copy of this lesson. */
export const isBackupOf =
  (slug: string) =>
  (file: string): boolean => {
    const name = file.replace(/^.*[/\\]/, "");
    return (
      name.startsWith(`${slug}-`) && /^\d{4}-\d\d-\d\dT[\d-]+Z\.ipynb$/.test(name.slice(slug.length + 1))
    );
  };
