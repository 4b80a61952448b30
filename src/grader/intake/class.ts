import { existsSync } from "node:fs";
import { stat } from "node:fs/promises";
import { basename, join } from "node:path";
import { notFoundMessage, describeFileError } from "../../platform/files/index.ts";
import type { Part } from "./contents.ts";
import { withCopies } from "./downloads.ts";
import { isSkipped } from "./entry.ts";
import {
  groupByStudent,
  itemsOfArchive,
  itemsOfFolder,
  belongToSeveralStudents,
  isContainer,
  doubtfulAmong,
  solutionsAmong,
  type StudentSubmission,
  type Item,
  type Solution,
} from "./items.ts";
import {
  documentNameOf,
  isSubmissionFile,
  isVersion,
  solutionNameOf,
  isNamedByPlatform,
  ownerOf,
  withoutExtension,
} from "./naming.ts";
import type { LeftOut } from "../class/schema.ts";
import { gradescopeFile, submittersAmong, partsOf } from "./gradescope-metadata.ts";

interface ClassFolder {
  /** Sorted by student. */
  readonly submissions: readonly StudentSubmission[];
  readonly leftOut: readonly LeftOut[];
}

/** A given path does not exist. */
export class NoSuchPath extends Error {
  override readonly name = "NoSuchPath";
}

export interface IntakeOptions {
  /** The exercises to grade. */
  readonly slugs: readonly string[];
  /** Treats each path as one submission, even a folder of folders, which would otherwise be taken for a class. */
  readonly isSingle?: boolean;
}

/**
 * Finds the submissions of a class.
 *
 * A folder or archive is a single submission if it directly contains solutions or is a checkout of the course. Otherwise, each
 * folder, archive, notebook and program in it is a submission. If a learning platform generated the names, several submissions
 * from the same student are treated as attempts.
 *
 * @throws NoSuchPath
 */
export async function findSubmissions(
  paths: readonly string[],
  { slugs, isSingle }: IntakeOptions,
): Promise<ClassFolder> {
  const parts: Part[] = [];
  const leftOut: LeftOut[] = [];
  for (const path of paths) {
    const isFolder = (await orNoSuchPath(path, () => stat(path))).isDirectory();
    const container = { name: basename(path), part: { path }, isFolder };
    const found = isSingle ? { parts: [{ path }], leftOut: [] } : await split(container, slugs);
    parts.push(...found.parts);
    leftOut.push(...found.leftOut);
  }
  return { submissions: groupByStudent(await withCopies(parts)), leftOut };
}

interface Split {
  readonly parts: readonly Part[];
  readonly leftOut: readonly LeftOut[];
}

type Container = Pick<Item, "name" | "part" | "isFolder">;

/** Splits a folder or an archive into submissions. It may be one student's submission or those of a class. */
async function split(container: Container, slugs: readonly string[]): Promise<Split> {
  const { part } = container;
  if (!isContainer(container)) return { parts: [part], leftOut: [] };
  const items = await itemsOf(container);
  const submitters = await submittersAmong(items);
  const students = items.filter(isSubmission);
  const unrecognised = items
    .filter((item) => !students.includes(item) && !isSkipped(item.name) && item.name !== gradescopeFile)
    .map(({ name }) => ({ path: name, because: "It is not a program, notebook or archive." }));
  const withUnrecognised = ({ parts, leftOut }: Split): Split => ({
    parts,
    leftOut: [...unrecognised, ...leftOut],
  });
  if (submitters !== null && students.length > 0) {
    const parts = students.flatMap((item) => partsOf(item, submitters));
    const absent = Object.keys(submitters).filter((folder) => !students.some(({ name }) => name === folder));
    const because = `It is listed in ${gradescopeFile}, but is missing from the export.`;
    return withUnrecognised({ parts, leftOut: absent.map((path) => ({ path, because })) });
  }
  const isOnDisk = container.isFolder && part.within === undefined;
  const isSeveral = isOnDisk && !items.some((item) => isPartOfOneSubmission(item, slugs));
  const [only, ...others] = students;
  if (only !== undefined && others.length === 0 && (isSeveral || (await kindOf(only, slugs)) !== "one")) {
    const inside = await split(only, slugs);
    if (inside.parts.length > 1 && !(await areAssignments(await itemsOf(only))))
      return withUnrecognised(inside);
  }
  const solutions = isSeveral ? [] : await solutionsAmong(students, slugs);
  const isClass =
    isSeveral ||
    students.some(({ name }) => ownerOf(name).isFromPlatform) ||
    belongToSeveralStudents(solutions) ||
    (isOnDisk && isTemplateBesideOne(solutions));
  if (!isClass) return { parts: [part], leftOut: readAsOneWarning(container, doubtfulAmong(solutions)) };
  if (only !== undefined) return withUnrecognised(await classAmong(students, solutions, slugs));
  throw new NoSuchPath(
    `No submissions found in ${part.path}. Expected a folder, zip file, tar file or notebook for each student.`,
  );
}

/** Splits the submissions of a class, and reports the files among them that have no student's name. */
async function classAmong(
  students: readonly Item[],
  solutions: readonly Solution[],
  slugs: readonly string[],
): Promise<Split> {
  const nameless = solutions.filter(({ isNamed, author }) => isNamed && author === null);
  const named = students.filter((item) => !nameless.some((solution) => solution.item === item));
  const submitted = await splitItems(named, slugs);
  // If students put their names on their files, a nameless file may come from one who forgot to.
  const areFiles = solutions.some(({ item, author }) => author !== null && !isContainer(item));
  const forgotten = nameless.filter(({ isTemplate }) => areFiles && !isTemplate);
  return {
    parts: [...submitted.parts, ...forgotten.map(({ item: { name, part } }) => ({ ...part, student: name }))],
    leftOut: [
      ...nameless.map((solution) => withoutName(solution, forgotten.includes(solution))),
      ...submitted.leftOut,
    ],
  };
}

const itemsOf = ({ part, isFolder }: Container): Promise<readonly Item[]> =>
  isFolder && part.within === undefined
    ? orNoSuchPath(part.path, () => itemsOfFolder(part.path))
    : itemsOfArchive(part);

/** Whether an item belongs to some student, even if it is not a program. */
function isSubmission({ name, isFolder }: Item): boolean {
  if (isSkipped(name)) return false;
  const author = documentNameOf(name)?.before ?? "";
  return (
    isFolder || isSubmissionFile(name) || isNamedByPlatform(name) || (author !== "" && !isVersion(author))
  );
}

/** Detects an untouched template beside a single student's submission, which must not be graded as another student. */
const isTemplateBesideOne = (solutions: readonly Solution[]): boolean =>
  solutions.some(({ item, isNamed, author }) => author !== null && (isNamed || isContainer(item))) &&
  solutions.every(({ isTemplate, author }) => author !== null || isTemplate);

function readAsOneWarning({ name }: Container, solutions: readonly string[]): readonly LeftOut[] {
  if (solutions.length === 0) return [];
  const because =
    `It was read as one submission: ${solutions.join(", ")}. If these belong to several students, ` +
    'begin each name with the student\'s, as in "Asha Rao acceptor.ts".';
  return [{ path: name, because }];
}

function withoutName({ item: { name }, isTemplate }: Solution, isGraded: boolean): LeftOut {
  const because = isGraded
    ? "Its name does not identify a student, so it has its own row."
    : isTemplate
      ? "It is the template of the exercise, and has no student's name."
      : "It is not in a student's folder.";
  return { path: name, because };
}

/**
 * Splits the students' items into submissions. An item that is itself a learning platform's download is always opened. One
 * that merely looks like a class could be a student's archive of several versions, so it is opened only if there are several
 * items and none of them looks like a single submission.
 */
async function splitItems(items: readonly Item[], slugs: readonly string[]): Promise<Split> {
  const kinds = new Map<Item, Kind>();
  for (const item of items) kinds.set(item, await kindOf(item, slugs));
  const areAll = items.length > 1 && items.every((item) => kinds.get(item) !== "one");
  const parts: Part[] = [];
  const leftOut: LeftOut[] = [];
  for (const item of items) {
    const isOpened = areAll || kinds.get(item) === "download";
    const inside = isOpened ? await split(item, slugs) : { parts: [item.part], leftOut: [] };
    parts.push(...inside.parts);
    leftOut.push(...inside.leftOut);
    if (isOpened || kinds.get(item) === "one") continue;
    const because =
      "It was read as the submission of one student, though several folders in it solve the same exercise. " +
      'If it contains a whole class, end its name with "submissions".';
    leftOut.push({ path: item.name, because });
  }
  return { parts, leftOut };
}

/** What an item holds: certainly a class (such as a platform's download), possibly a class, or one student's submission. */
type Kind = "download" | "class" | "one";

async function kindOf(item: Item, slugs: readonly string[]): Promise<Kind> {
  if (!isContainer(item) || isNamedByPlatform(item.name)) return "one";
  const inside = await itemsOf(item).catch((error: unknown) => {
    // The error is reported in the student's row.
    if (error instanceof NoSuchPath) return [];
    throw error;
  });
  const students = inside.filter(isSubmission);
  const isDownload = students.length > 0 && students.every(({ name }) => isNamedByPlatform(name));
  if (isDownload || inside.some(({ name }) => name === gradescopeFile)) return "download";
  const named = students.filter((item) => isContainer(item) || solutionNameOf(item.name) !== null);
  const solutions = await solutionsAmong(named, slugs);
  if (!belongToSeveralStudents(solutions) || (await areAssignments(inside))) return "one";
  // `gh classroom clone` calls its folder `homework-1-submissions`.
  const isSure = solutions.length > maxVersions || /submissions$/i.test(withoutExtension(item.name));
  return isSure ? "download" : "class";
}

/** Whether these are one student's folders in nbgrader, which has one with a timestamp for each assignment. */
async function areAssignments(items: readonly Item[]): Promise<boolean> {
  for (const { files } of items) if (!(await files()).includes("timestamp.txt")) return false;
  return true;
}

/** An archive with more solutions than this is taken for a class rather than one student's versions. */
const maxVersions = 7;

/**
 * Whether this item shows that its parent folder is a single submission: a checkout, or a set of solutions. A folder
 * named after an exercise is not enough, because a student could have that name.
 */
function isPartOfOneSubmission({ name, isFolder, part }: Item, slugs: readonly string[]): boolean {
  if (name === "exercises" || name === ".git") return true;
  if (!isFolder) return solutionNameOf(name)?.before === "";
  return slugs.includes(name) && existsSync(join(part.path, `${name}.ts`));
}

async function orNoSuchPath<T>(path: string, ask: () => Promise<T>): Promise<T> {
  try {
    return await ask();
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === undefined) throw error;
    throw new NoSuchPath(
      code === "ENOENT"
        ? notFoundMessage("File or folder", path)
        : `${path} cannot be read: ${describeFileError(error)}.`,
      {
        cause: error,
      },
    );
  }
}
