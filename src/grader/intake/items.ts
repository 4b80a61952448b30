/** Lists the items in a folder or an archive, and works out which student each belongs to. */
import { readdir, stat } from "node:fs/promises";
import { basename, join } from "node:path";
import { loadExercise } from "../../judge/core/index.ts";
import { declaresExports } from "../../judge/submission/source-text.ts";
import { contentsOf, type Part, unpackedName } from "./contents.ts";
import { isLaterCopy } from "./downloads.ts";
import { IntakeProblem, isSkipped } from "./entry.ts";
import {
  isArchive,
  isNotebook,
  isSource,
  isVersion,
  isWorkFile,
  nameAfterExercise,
  solutionNameOf,
  withoutExtension,
  ownerOf,
  type Owner,
} from "./naming.ts";
import { folderVersion, candidatesAmong, isUnfinished, courseFolders } from "./pick.ts";
import { readParts } from "./read-submission.ts";

/** A direct child of a folder or archive. */
export interface Item {
  readonly name: string;
  readonly part: Part;
  readonly isFolder: boolean;
  /** The paths of its files, relative to it; for a file, its own name. */
  readonly files: () => Promise<readonly string[]>;
}

export async function itemsOfFolder(folder: string): Promise<readonly Item[]> {
  const items: Item[] = [];
  for (const name of (await readdir(folder)).sort()) {
    const path = join(folder, name);
    // `stat` follows links, which is safe here because links at this level were created by the instructor, not by a student.
    const info = await stat(path).catch(() => null);
    if (info === null || (name !== ".git" && (isSkipped(name) || name.startsWith(".")))) continue;
    items.push({ name, part: { path }, isFolder: info.isDirectory(), files: () => listPaths({ path }) });
  }
  return items;
}

/** The items of an archive, or of a folder or an archive in it. */
export async function itemsOfArchive({ path, within }: Part): Promise<readonly Item[]> {
  const folder = within === undefined ? undefined : unpackedName(within);
  const names = await listPaths({ path, ...(folder !== undefined && { within: folder }) });
  const root = commonFolder(names);
  const byFirstPart = Map.groupBy(names, (name) => name.slice(root.length).split("/", 1)[0]!);
  return [...byFirstPart].map(([name, paths]) => {
    const inside = `${root}${name}`;
    const part = { path, within: folder === undefined ? inside : `${folder}/${inside}` };
    const isFolder = paths.some((file) => file !== inside);
    const files = paths.map((file) => (isFolder ? file.slice(inside.length + 1) : name));
    return { name, part, isFolder, files: async () => (isArchive(name) ? listPaths(part, {}) : files) };
  });
}

/** The common prefix of wrapper folders, which archives often have around the students' folders. */
function commonFolder(names: readonly string[]): string {
  let around = "";
  for (;;) {
    const [first = ""] = names;
    const next = first.slice(0, first.indexOf("/", around.length) + 1);
    const isAround = next.length > around.length && names.every((name) => name.startsWith(next));
    if (!isAround || !names.some((name) => /\/|\.\w+$/.test(name.slice(next.length)))) return around;
    if (!names.some((name) => name.slice(next.length).includes("/") || isArchive(name))) return around;
    around = next;
  }
}

/** The paths of a part's files. Empty if the part cannot be opened, which is reported later, when it is graded. */
async function listPaths(
  part: Part,
  options: { readonly isFlat?: boolean } = { isFlat: true },
): Promise<readonly string[]> {
  try {
    return (await contentsOf(part, options)).map(({ path }) => path);
  } catch (error) {
    if (error instanceof IntakeProblem || (error as NodeJS.ErrnoException).code !== undefined) return [];
    throw error;
  }
}

/** The submission of one student, not read yet. */
export interface StudentSubmission {
  /** Unique in the class. */
  readonly student: string;
  /** All attempts, oldest first. */
  readonly parts: readonly Part[];
}

/** Control characters, unpaired surrogates and text direction marks, which occur in names only to deceive. */
const unprintable = /[\p{Cc}\p{Cs}\u200B\u200E\u200F\u2028-\u202E\u2060-\u2069\uFEFF]/gu;

/**
 * Groups parts by student. It joins the attempts that a platform has named, and files named after different exercises.
 * Any other submissions with the same name are numbered.
 */
export function groupByStudent(parts: readonly Part[]): readonly StudentSubmission[] {
  const owners = parts.map(ownerOfPart);
  const assignment = assignmentBefore(owners);
  const owned = parts.map((part, index) => {
    const { student, handedIn, isAfterAssignment, ...owner } = owners[index]!;
    const timedPart = handedIn === undefined ? part : { ...part, handedIn };
    const ownName = isAfterAssignment === true ? student.slice(assignment.length) : student;
    // Normalizes accents, since equal names may be encoded differently.
    const name = ownName.normalize("NFC").replace(unprintable, "\uFFFD").trim();
    return { ...owner, part: timedPart, student: name === "" ? student : name };
  });
  const order = (a: string, b: string): number => (a < b ? -1 : Number(a > b));
  owned.sort((a, b) => order(a.student, b.student) || order(a.attempt, b.attempt));
  const persons = Map.groupBy(owned, ({ student }) => student);
  const isShared = ({ student }: Owner): boolean =>
    new Set(persons.get(student)!.map(({ person }) => person)).size > 1;
  const found: StudentSubmission[] = [];
  for (const [student, group] of Map.groupBy(owned, (entry) =>
    isShared(entry) ? withPerson(entry) : entry.student,
  )) {
    const attempts = group.filter(({ isFromPlatform }) => isFromPlatform).map(({ part }) => part);
    const others = splitSubmissions(group.filter(({ isFromPlatform }) => !isFromPlatform));
    for (const [index, parts] of [...(attempts.length === 0 ? [] : [attempts]), ...others].entries()) {
      const name = index === 0 ? student : `${student} (${index + 1})`;
      found.push({ student: name, parts });
    }
  }
  return found;
}

const withPerson = ({ student, person = "" }: Owner): string =>
  `${student}${person.includes("@") ? " " : "_"}${person}`.replace(/_$/, "");

type OwnedPart = Pick<Owner, "exercise"> & { readonly part: Part };

/**
 * Splits the files under one student name into submissions. `Asha acceptor.ts` and `Asha learner.ts` form one submission, but
 * a second `Asha acceptor.ts` starts another, because it may be from a different Asha, unless it comes from a later download.
 */
function splitSubmissions(owned: readonly OwnedPart[]): readonly (readonly Part[])[] {
  const found: OwnedPart[][] = [];
  for (const candidate of owned) {
    const isCompatible = ({ exercise, part: { copy } }: OwnedPart): boolean =>
      (exercise !== undefined && candidate.exercise !== undefined && exercise !== candidate.exercise) ||
      isLaterCopy(copy, candidate.part.copy) ||
      isLaterCopy(candidate.part.copy, copy);
    const compatible = found.find((group) => group.every(isCompatible));
    if (compatible === undefined) found.push([candidate]);
    else compatible.push(candidate);
  }
  return found.map((group) => group.map(({ part }) => part));
}

function ownerOfPart(part: Part): Owner {
  if (part.student === undefined) return ownerOf(join(part.path, part.within ?? ""));
  const { student, email, handedIn } = part;
  return {
    student,
    attempt: "",
    // A file that identifies no student is listed under its own file name, which no platform generated.
    isFromPlatform: student !== basename(part.within ?? part.path),
    ...(email !== undefined && { person: email }),
    ...(handedIn !== undefined && { handedIn }),
  };
}

/**
 * Finds the assignment's name, which Blackboard puts before each student's. It may itself contain underscores, so it is taken
 * to be the longest common prefix that ends in one.
 */
function assignmentBefore(owners: readonly Owner[]): string {
  const names = owners.filter(({ isAfterAssignment }) => isAfterAssignment).map(({ student }) => student);
  const [first = ""] = names;
  let length = first.lastIndexOf("_") + 1;
  while (!names.every((name) => name.startsWith(first.slice(0, length))))
    length = first.slice(0, length - 1).lastIndexOf("_") + 1;
  return first.slice(0, length);
}

/** An item that solves one or more exercises. */
export interface Solution {
  readonly item: Item;
  readonly exercises: readonly string[];
  /** The name of a student; null for names such as `acceptor.ts` and `old acceptor.ts`. */
  readonly author: string | null;
  /** Whether it is a single file whose name says what it solves. */
  readonly isNamed: boolean;
  /** Whether it still contains the stub's TODO comments. */
  readonly isTemplate: boolean;
}

export const isContainer = ({ name, isFolder }: Pick<Item, "name" | "isFolder">): boolean =>
  isFolder || isArchive(name);

/** Finds the solutions in a folder, and whose they are. */
export async function solutionsAmong(
  items: readonly Item[],
  slugs: readonly string[],
): Promise<readonly Solution[]> {
  const found: Solution[] = [];
  for (const item of items) {
    const solution = isContainer(item) ? await inFolder(item, slugs) : await inFile(item, slugs);
    if (solution !== null) found.push(solution);
  }
  return found;
}

async function inFolder(item: Item, slugs: readonly string[]): Promise<Solution | null> {
  const { name } = item;
  if (name === "exercises" || courseFolders.has(name)) return null;
  const names = await item.files();
  const exercises = slugs.filter((slug) => names.some(isWorkFile) || candidatesAmong(slug, names).length > 0);
  const stem = withoutExtension(name);
  const author = isVersion(stem) || folderVersion([stem]) !== "" ? null : stem;
  return exercises.length === 0 ? null : { item, exercises, author, isNamed: false, isTemplate: false };
}

async function inFile(item: Item, slugs: readonly string[]): Promise<Solution | null> {
  const { name, part } = item;
  const named = solutionNameOf(name);
  const stem = named?.before ?? nameAfterExercise(name) ?? withoutExtension(name);
  const author = stem === "" || isVersion(stem) ? null : stem;
  // If the name identifies the student, there is no need to read the contents, which may be damaged.
  if (named !== null && author !== null)
    return { item, exercises: [named.exercise], author, isNamed: true, isTemplate: false };
  if (!isSource(name) && !isNotebook(name) && !isWorkFile(name)) return null;
  const exercises: string[] = [];
  let isTemplate = false;
  for (const handedIn of await readParts([part], named === null ? slugs : [named.exercise])) {
    if (handedIn.kind === "nothing") continue;
    const { exercise } = handedIn;
    const { port } = await loadExercise(exercise);
    const isSolved = handedIn.kind === "text" && declaresExports(port, handedIn.text);
    if (named !== null || isSolved) exercises.push(exercise);
    isTemplate ||= handedIn.kind === "text" && isUnfinished(handedIn.text);
  }
  const isNamed = named !== null || nameAfterExercise(name) !== null;
  return exercises.length === 0 && !isNamed ? null : { item, exercises, author, isNamed, isTemplate };
}

/** Whether the solutions belong to several students. */
export function belongToSeveralStudents(solutions: readonly Solution[]): boolean {
  const areSeveral = (group: readonly Solution[]): boolean =>
    new Set(group.flatMap(({ author }) => author ?? [])).size > 1;
  return (
    areSeveral(solutions.filter(({ isNamed }) => isNamed)) ||
    [...byExercise(solutions).values()].some(areSeveral)
  );
}

const byExercise = (solutions: readonly Solution[]): ReadonlyMap<string, readonly Solution[]> =>
  Map.groupBy(
    solutions.flatMap((solution) => solution.exercises.map((exercise) => ({ ...solution, exercise }))),
    ({ exercise }) => exercise,
  );

/** The names of solutions that are read as one student's, although they may belong to several. */
export function doubtfulAmong(solutions: readonly Solution[]): readonly string[] {
  const begun = solutions.filter(({ isTemplate }) => !isTemplate);
  const isDoubtful =
    [...byExercise(begun).values()].some((group) => group.length > 1) ||
    (begun.length > 1 && begun.some(({ isNamed, author }) => isNamed && author !== null));
  return isDoubtful ? begun.map(({ item }) => item.name) : [];
}
