/**
 * Accounts for the files of a submission.
 *
 * Invariant: for each exercise, a file is used, or is known to be irrelevant, or is returned by `unusedFiles`.
 */
import { isDeepStrictEqual } from "node:util";
import { catalogue, loadExercise } from "../../judge/core/index.ts";
import type { SubmissionTime } from "../class/schema.ts";
import { declaresExports } from "../../judge/submission/source-text.ts";
import {
  asUnreadable,
  isDocument,
  isSkipped,
  maxSourceBytes,
  textOf,
  type Entry,
  type Text,
} from "./entry.ts";
import { isNotebook, isWebPage, solutionNameOf } from "./naming.ts";
import { readNotebook, solutionInNotebooks } from "./notebook.ts";
import { isPlainPath } from "./pick.ts";
import { plainText } from "./web-page.ts";

export interface InventoryFile {
  readonly path: string;
  readonly when?: SubmissionTime | undefined;
  /** Its program for each exercise that it could solve. */
  readonly solutions: ReadonlyMap<string, string>;
  /** Absent unless it is a readable text file. */
  readonly sha256?: string | undefined;
  readonly isLesson?: boolean;
  /** The exercises that have a solution in the same folder or archive. */
  readonly solvedBeside?: readonly string[];
}

export interface UnusedFile extends Pick<InventoryFile, "path" | "when" | "sha256"> {
  /** Its program, if it could be the solution. */
  readonly text: string | undefined;
  /** Whether it is a document that came with the solution. */
  readonly isAttachment?: boolean;
}

/** Further files are not opened, and are accounted for by their names alone. */
const maxFilesRead = 200;

/** @param picked the solutions that have already been read from these entries. */
export async function takeInventory(
  entries: readonly Entry[],
  slugs: readonly string[],
  picked: readonly (Text & { readonly exercise: string })[],
): Promise<readonly InventoryFile[]> {
  const files: InventoryFile[] = [];
  const solvedBeside = picked.map(({ exercise }) => exercise);
  for (const entry of entries.filter(({ path }) => !isSkipped(path) && !isTask(path))) {
    const { path } = entry;
    const own = picked.filter(({ file }) => file?.path === path);
    const known = new Map(own.map(({ exercise, text }) => [exercise, text]));
    const others = slugs.filter((slug) => !known.has(slug));
    const isRead = others.length > 0 && files.length < maxFilesRead && isPlainPath(path);
    const examine = isNotebook(path) ? examineNotebook : examineText;
    const found = isRead ? await examine(entry, others).catch(asUnreadable) : null;
    files.push({
      sha256: own[0]?.file?.sha256,
      ...found,
      path,
      solvedBeside,
      solutions: new Map([...known, ...(found?.solutions ?? [])]),
    });
  }
  return files;
}

/** The task of an exercise may declare its functions in an example. */
const isTask = (path: string): boolean =>
  catalogue.some(({ slug }) => `/${path}`.endsWith(`/${slug}/README.md`));

type Examined = Pick<InventoryFile, "solutions" | "sha256" | "isLesson">;

async function examineNotebook(entry: Entry, slugs: readonly string[]): Promise<Examined> {
  const solutions = new Map<string, string>();
  for (const slug of slugs) {
    const found =
      (await solutionInNotebooks(slug, [entry], "tagged")) ??
      (await solutionInNotebooks(slug, [entry], "untagged"));
    if (found !== null && found.text.length <= maxSourceBytes) solutions.set(slug, found.text);
  }
  const { file, isLesson } = await readNotebook(entry);
  return { solutions, sha256: file?.sha256, isLesson };
}

async function examineText(entry: Entry, slugs: readonly string[]): Promise<Examined> {
  const { text: written, file } = await textOf(entry);
  const text = isWebPage(entry.path) ? plainText(written) : written;
  const named = solutionNameOf(entry.path)?.exercise;
  // Some exercises ask for the same functions, so those that the file's name explains are no evidence for another.
  const explained = named === undefined ? [] : (await loadExercise(named)).port.exports;
  const solutions = new Map<string, string>();
  for (const slug of slugs) {
    const { port } = await loadExercise(slug);
    const fits = declaresExports(port, text) && port.exports.some((name) => !explained.includes(name));
    if (slug === named || fits) solutions.set(slug, text);
  }
  return { solutions, sha256: file?.sha256 };
}

/**
 * The files that may hold work on an exercise, but have not been used for it.
 *
 * @param used the programs that are graded.
 * @param slugs all exercises that are graded.
 */
export function unusedFiles(
  files: readonly InventoryFile[],
  slug: string,
  used: readonly Omit<UnusedFile, "path">[],
  slugs: readonly string[],
): readonly UnusedFile[] {
  const isBesideSolution = ({ when, solvedBeside }: InventoryFile): boolean =>
    solvedBeside?.includes(slug) || used.some((program) => isDeepStrictEqual(program.when, when));
  const isUnused = (file: InventoryFile): boolean => {
    const { path, when, solutions, isLesson } = file;
    const text = solutions.get(slug);
    if (text !== undefined) return !used.some((program) => isDeepStrictEqual(program, { text, when }));
    const named = solutionNameOf(path.replace(testSuffix, ""))?.exercise ?? slug;
    if (boilerplate.some((form) => form.test(path)) || (named !== slug && slugs.includes(named)))
      return false;
    // A file with another purpose matters only if its attempt lacks the solution, for which it may have been meant.
    const hasOtherPurpose =
      named !== slug || solutions.size > 0 || isLesson === true || testSuffix.test(path);
    return !(hasOtherPurpose && isBesideSolution(file));
  };
  const unused = files.filter(isUnused).map((file): UnusedFile => {
    const { path, when, sha256, solutions } = file;
    const text = solutions.get(slug);
    const isAttachment = text === undefined && isDocument(path) && isBesideSolution(file);
    return { path, when, sha256, text, isAttachment };
  });
  // Two downloads may both have a file.
  return [...new Map(unused.map((file) => [JSON.stringify(file), file])).values()];
}

const testSuffix = /\.(?:test|spec)(?=\.\w+$)/i;

/** Files that are irrelevant unless they contain a solution. A platform may have put a prefix before their names. */
const boilerplate = [
  // Hidden files, and the usual files of a repository.
  /(?:^|\/)\.[^./]/,
  /(?:^|[/_])(?:readme|license|changelog|security)(?:\.md|\.txt)?$/i,
  /(?:^|[/_])(?:(?:package(?:-lock)?|tsconfig[^/]*|knip)\.json|yarn\.lock|pnpm-lock\.yaml)$|\.config\.[mc]?[jt]s$/,
  // The records that this course keeps beside the exercises.
  /(?:^|\/)(?:handed-out\.txt|progress\.json|failures\/[^/]+\.(?:json|html))$/,
  // The receipts of nbgrader and Blackboard.
  /(?:^|\/)(?:timestamp|submission_secret)\.txt$|_attempt_[\d-]+\.txt$/,
];
