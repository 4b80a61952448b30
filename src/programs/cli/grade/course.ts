import { existsSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { catalogue, loadExercise } from "../../../course/judge/index.ts";
import {
  decodeText,
  decodingNote,
  fileLimits,
  readBytes,
  readText,
  type FileLimit,
  requireCount,
} from "../../../notebook/files/index.ts";
import {
  addExercises,
  exercisesIn,
  hiddenSolutionsIn,
  mergeReports,
  oneLine,
  readCourse,
  readRoster,
  withCourse,
  withRoster,
  type ClassReport,
  type Course,
  type Member,
  type Rostered,
} from "../../grader/index.ts";
import { hideSolutions } from "../../study/stubs.ts";
import { cannotBeRead, CliError } from "../errors.ts";
import { gradeExitCode } from "../exit-codes.ts";

/** Warnings go beside the report, which may be on the standard output. */
export const warn = (sentence: string): void => void process.stderr.write(`paxoslab: ${sentence}\n`);

export const fileError = (sentence: string, cause?: unknown): CliError =>
  new CliError(sentence, gradeExitCode.file, { cause });

/** Reads `--course`, and adds the exercises that it brings to those of the package. */
export async function courseIn(file: string): Promise<Course> {
  const text = await readUserFile(file, (text) => text, fileLimits.course);
  const folders = orFileError(() => exercisesIn(text, file));
  await addExercises(folders, file).catch(asFileError);
  for (const folder of folders) await warnOfCopiedExample(resolve(dirname(file), folder));
  const course = orFileError(() => readCourse(text, file));
  hideSolutions(orFileError(() => hiddenSolutionsIn(text, file)));
  // Their cases have the names that the course weighs.
  await Promise.all([...course.weights.keys()].map(loadExercise));
  return course;
}

/** `paxoslab new exercise` copies an example, and its task is easy to forget. */
async function warnOfCopiedExample(folder: string): Promise<void> {
  const [task, stub] = [join(folder, "README.md"), join(folder, `${basename(folder)}.ts`)];
  const hasExample = async (file: string): Promise<boolean> =>
    existsSync(file) && (await readText(file)).includes("nextTicket");
  if ((await hasExample(task)) && !(await hasExample(stub)))
    warn(`${task} still has the task of the example, nextTicket: write your own there.`);
}

/** Called before anything is graded, so that a misspelt name or a wrong time is reported at once. */
export function refuseUnknownStudents(
  course: Course,
  students: readonly (readonly string[])[],
  members: readonly Member[],
): void {
  // Exercises with a deadline come first, so that times are looked at, too. Each download may be another piece of homework.
  const slugs = [...new Set([...course.deadlines.keys(), ...catalogue.map(({ slug }) => slug)])];
  const result = { kind: "not readable", sentence: "" } as const;
  const reports = students.map((its, nth): ClassReport => {
    const exercise = slugs[nth % slugs.length]!;
    const grades = its.map((student) => ({ student, exercise, of: 0, result }));
    return { version: 1, seed: 0, exercises: [exercise], grades };
  });
  orFileError(() => {
    const { report, rows } = withRoster(mergeReports(reports, members), members);
    // Every member may be named, even if only the files will tell which submission is theirs.
    const everybody = new Map([...members.map((member) => [member, member.student] as const), ...rows]);
    withCourse(report, course, members, everybody);
  });
}

/** The report with the points of the course; says which changes by hand have no place in it. */
export function withCourseRules(report: ClassReport, course: Course, rostered: Rostered | null): ClassReport {
  if (rostered === null && course.owners.length > 0)
    warn(`"owners" in ${course.file} has no effect without --roster.`);
  const elsewhere = course.adjust.filter(({ exercise }) => !report.exercises.includes(exercise));
  if (elsewhere.length > 0) {
    const said = elsewhere.map(({ student, exercise }) => oneLine(`${student}, ${exercise}`));
    warn(`changes of exercises that are not in this report: ${said.join("; ")}.`);
  }
  return orFileError(() => withCourse(report, course, rostered?.roster.members, rostered?.rows));
}

/** Reads a file that an instructor has written, and takes it apart; a RangeError becomes an answer. */
export async function readUserFile<T>(
  file: string,
  read: (text: string, file: string) => T,
  limit: FileLimit = fileLimits.report,
): Promise<T> {
  const bytes = await readBytes(file, limit).catch((error: unknown) => {
    throw cannotBeRead(file, error, gradeExitCode.file);
  });
  const decoded = decodeText(bytes);
  if (decoded.encoding === "windows-1252" || decoded.isDamaged === true)
    warn(`${decodingNote(decoded, file)} Look at names with accents.`);
  // Old programs on a Mac end lines with \r alone.
  return orFileError(() => read(decoded.text.replace(/\r\n?/g, "\n"), file));
}

/** What is wrong with the content of a file, as an answer with its exit code. */
export function orFileError<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    return asFileError(error);
  }
}

function asFileError(error: unknown): never {
  if (error instanceof RangeError) throw fileError(error.message, error);
  throw error;
}

/** Reads `--roster`, before anything is graded. */
export const rosterIn = (file: string, mayBeEmpty = false): Promise<readonly Member[]> =>
  readUserFile(file, (text) => readLimitedRoster(text, file, mayBeEmpty), fileLimits.roster);

function readLimitedRoster(text: string, file: string, mayBeEmpty: boolean): readonly Member[] {
  // Empty rows do not count: a spreadsheet may add a million of them.
  requireCount(file, text.match(/[^\s,;"].*/g)?.length ?? 0, maxRosterRows, "rows");
  return readRoster(text, file, mayBeEmpty);
}

const maxRosterRows = 100_000;

/** Gives every member of the class a row, and names those who are no members. */
export function withWholeRoster(
  report: ClassReport,
  members: readonly Member[],
  course: Course | null = null,
): Rostered {
  const rostered = orFileError(() => withRoster(report, members, course?.owners));
  const names = rostered.notOnRoster.map((name) => oneLine(name)).join("; ");
  if (names !== "") warn(`not on the roster, and graded all the same: ${names}.`);
  return rostered;
}
