import { basename } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { catalogued, loadExercise } from "../../judge/core/index.ts";
import { contentsOf, findArchiveProblem, type Part } from "./contents.ts";
import { downloadOrder } from "./downloads.ts";
import {
  IntakeProblem,
  maxSourceBytes,
  textOf,
  describeByExtension,
  type Entry,
  type Text,
  asUnreadable,
} from "./entry.ts";
import type { SubmissionTime } from "../class/schema.ts";
import { isNotebook, isWebPage, solutionNameOf } from "./naming.ts";
import { declaresExports } from "../../judge/submission/source-text.ts";
import { solutionInNotebooks, tagOf } from "./notebook.ts";
import { pick, pickByContent, withoutCourseFiles } from "./pick.ts";
import { takeInventory, unusedFiles, type InventoryFile, type UnusedFile } from "./inventory.ts";
import { submissionTimes } from "./nbgrader.ts";
import { plainText } from "./web-page.ts";
import { isInWorkFile } from "./work-file.ts";
import { describeFileError } from "../../platform/files/index.ts";

/** What a student submitted for one exercise. */
export type HandedIn = { readonly exercise: string } & (
  | ({ readonly kind: "text" } & Text)
  | { readonly kind: "nothing" }
  /** The submission cannot be read; the sentence says why. */
  | { readonly kind: "problem"; readonly sentence: string }
);

/**
 * Finds the solutions in one student's attempts, which are given oldest first. The last attempt at each exercise
 * counts. A malformed submission is returned as a problem and never throws.
 */
export async function readParts(
  parts: readonly Part[],
  slugs: readonly string[],
): Promise<readonly HandedIn[]> {
  return (await lastAttempts(parts, slugs)).map(({ handedIn }) => handedIn);
}

export interface Attempt {
  readonly handedIn: HandedIn;
  readonly when?: SubmissionTime | undefined;
  /** The last solution from each earlier submission time, which may be worth more after late penalties. */
  readonly earlier?: readonly Attempt[];
}

interface LastAttempt extends Attempt {
  readonly unused: readonly UnusedFile[];
  /** Whether a download that has been replaced has the same solution. */
  readonly isRepeated?: boolean;
}

/** The last attempt at each exercise, with its time and the files that no attempt has used. */
export async function lastAttempts(
  parts: readonly Part[],
  slugs: readonly string[],
): Promise<readonly LastAttempt[]> {
  const read: ReadPart[] = [];
  for (const part of parts.toReversed()) read.push(await readPart(part, slugs));
  const current = slugs.map((_, index) => withoutReplaced(read, index));
  const last = slugs.map((exercise, index): Attempt => {
    const attempts = withoutSupersededWork(current[index]!.map((part) => part.attempts[index]!));
    const latest = attempts.find(({ handedIn }) => handedIn.kind !== "nothing");
    if (latest === undefined) return { handedIn: { kind: "nothing", exercise } };
    const solutions = attempts.filter((attempt) => attempt === latest || attempt.handedIn.kind === "text");
    const [, ...others] = Map.groupBy(solutions, ({ when }) => JSON.stringify(when)).values();
    return others.length === 0 ? latest : { ...latest, earlier: others.map(([first]) => first!) };
  });
  const accounted = last.map((attempt, index) => {
    const used = [attempt, ...(attempt.earlier ?? [])].flatMap(({ handedIn, when }) =>
      handedIn.kind === "text" ? { text: handedIn.text, when } : [],
    );
    const files = current[index]!.flatMap((part) => part.files);
    const isRepeated = read.some((part) => {
      const { handedIn } = part.attempts[index]!;
      return !current[index]!.includes(part) && handedIn.kind === "text" && handedIn.text === used[0]?.text;
    });
    return { ...attempt, isRepeated, unused: unusedFiles(files, attempt.handedIn.exercise, used, slugs) };
  });
  if (last.some(({ handedIn }) => handedIn.kind !== "nothing")) return accounted;
  const paths = new Set(accounted.flatMap(({ unused }) => unused.map(({ path }) => path)));
  if (paths.size === 0) {
    // No check will run, so even files that seem irrelevant are left over. Without any, the folder itself is.
    const files = read.flatMap((part) => part.files);
    const names =
      files.length > 0
        ? files.map(({ path }) => path)
        : parts.map(({ path, within }) => basename(within ?? path));
    return last.map((attempt) => ({ ...attempt, unused: names.map((path) => ({ path, text: undefined })) }));
  }
  const sentence = otherFilesNote(slugs, [...paths]);
  if (sentence === null) return accounted;
  return accounted.map(({ handedIn: { exercise }, unused }) => ({
    handedIn: { kind: "problem", exercise, sentence },
    unused,
  }));
}

/**
 * Drops the parts that a later download replaces for one exercise. An attempt with a time of its own stays, because it may be
 * worth more after late penalties.
 */
function withoutReplaced(read: readonly ReadPart[], exercise: number): readonly ReadPart[] {
  const isLater = downloadOrder(read.map(({ part }) => part));
  const solving = read.filter(({ attempts }) => attempts[exercise]!.handedIn.kind !== "nothing");
  return read.filter(
    ({ part, attempts }) =>
      !solving.some(
        (other) =>
          isLater(other.part, part) &&
          isDeepStrictEqual(other.attempts[exercise]!.when, attempts[exercise]!.when),
      ),
  );
}

/** Among the files of one submission time, a work file counts only if no other file has the solution. */
function withoutSupersededWork(attempts: readonly Attempt[]): readonly Attempt[] {
  const isPacked = ({ handedIn }: Attempt): boolean =>
    handedIn.kind === "text" && isInWorkFile(handedIn.file?.path ?? "");
  const timeOf = ({ when }: Attempt): string => JSON.stringify(when);
  const solved = new Set(
    attempts.filter((one) => one.handedIn.kind === "text" && !isPacked(one)).map(timeOf),
  );
  return attempts.filter((one) => !isPacked(one) || !solved.has(timeOf(one)));
}

interface ReadPart {
  readonly part: Part;
  /** One for each exercise. */
  readonly attempts: readonly Attempt[];
  readonly files: readonly InventoryFile[];
}

async function readPart(part: Part, slugs: readonly string[]): Promise<ReadPart> {
  const name = basename(part.within ?? part.path);
  const everywhere = (message: string): ReadPart => ({
    part,
    attempts: slugs.map((exercise) => ({
      handedIn: { kind: "problem", exercise, sentence: message },
      when: part.handedIn,
    })),
    files: [{ path: name, when: part.handedIn, solutions: new Map() }],
  });
  try {
    const entries = withoutCourseFiles(await contentsOf(part));
    const handedIn: HandedIn[] = [];
    for (const exercise of slugs) handedIn.push(await handedInFor(exercise, entries, slugs));
    const timeOf = await submissionTimes(part, entries);
    const picked = handedIn.filter((found) => found.kind === "text");
    return {
      part,
      attempts: handedIn.map((found) => ({
        handedIn: found,
        when: timeOf(found.kind === "text" ? found.file?.path : undefined),
      })),
      files: (await takeInventory(entries, slugs, picked)).map((file) => ({
        ...file,
        when: timeOf(file.path),
      })),
    };
  } catch (error) {
    if (error instanceof IntakeProblem) return everywhere(error.message);
    const { code } = error as NodeJS.ErrnoException;
    if (code === undefined) throw error;
    return everywhere(`${name} cannot be read: ${describeFileError(error)}.`);
  }
}

async function handedInFor(
  exercise: string,
  entries: readonly Entry[],
  slugs: readonly string[],
): Promise<HandedIn> {
  try {
    const found =
      (await pick(exercise, entries)) ??
      (await solutionInNotebooks(exercise, entries, "tagged")) ??
      (await guessFromExports(exercise, entries, slugs));
    if (found !== null) return handedInAs(exercise, found);
    const obstacle = await findArchiveProblem(entries);
    return obstacle === null
      ? { kind: "nothing", exercise }
      : { kind: "problem", exercise, sentence: obstacle };
  } catch (error) {
    if (error instanceof IntakeProblem) return { kind: "problem", exercise, sentence: error.message };
    throw error;
  }
}

async function guessFromExports(
  exercise: string,
  entries: readonly Entry[],
  slugs: readonly string[],
): Promise<Text | null> {
  // All projects export `server`, which is also a common name in other programs, so it does not identify an exercise.
  if (catalogued(exercise).isProject && slugs.length > 1) return null;
  return (
    (await pickByContent(exercise, entries, slugs)) ??
    (await solutionInNotebooks(exercise, entries, "untagged")) ??
    (await inWebPages(exercise, entries))
  );
}

function handedInAs(exercise: string, { text, ...found }: Text): HandedIn {
  if (text.length > maxSourceBytes) {
    return {
      kind: "problem",
      exercise,
      sentence: `The solution is larger than ${maxSourceBytes / 1024} KB.`,
    };
  }
  return { kind: "text", exercise, text, ...found };
}

/** Finds a solution that was pasted into a text field of Moodle or Canvas. */
async function inWebPages(slug: string, entries: readonly Entry[]): Promise<Text | null> {
  const { port } = await loadExercise(slug);
  for (const entry of entries.filter(({ path, kind }) => kind === "file" && isWebPage(path))) {
    const page = await textOf(entry).catch(asUnreadable);
    if (page === null) continue;
    const text = plainText(page.text);
    if (declaresExports(port, text))
      return {
        ...page,
        text,
        note: `${entry.path} was read as ${slug}.ts; a text field may have changed the program.`,
      };
  }
  return null;
}

const maxFilesListed = 3;

/** Describes the files that a submission has instead of a solution. Null if it has none, or is for other exercises. */
function otherFilesNote(slugs: readonly string[], paths: readonly string[]): string | null {
  const [first] = paths;
  if (first === undefined || paths.some((path) => solutionNameOf(path) !== null)) return null;
  const notebook = paths.find(isNotebook);
  if (notebook !== undefined) {
    const tag = slugs.length === 1 ? tagOf(slugs[0]!) : `of an exercise, such as ${tagOf(slugs[0]!)}`;
    return `${notebook} has no cell that declares a solution, and none with the tag ${tag}.`;
  }
  const wanted = slugs.length === 1 ? `no ${slugs[0]!}.ts` : "no solution";
  if (paths.length > 1) {
    const more = paths.length > maxFilesListed ? `, and ${paths.length - maxFilesListed} more` : "";
    return `There is ${wanted}, but there are other files: ${paths.slice(0, maxFilesListed).join(", ")}${more}.`;
  }
  const kind = describeByExtension(first);
  return `There is ${wanted}, only ${first}${kind === null ? "" : `, which is ${kind}`}. Submit the program itself.`;
}
