import { existsSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { catalogue } from "../../../judge/core/index.ts";
import {
  decodeText,
  decodingNote,
  fileLimits,
  readBytes,
  readText,
  type FileLimit,
  requireCount,
} from "../../../platform/files/index.ts";
import {
  addExercises,
  applyScales,
  exercisesIn,
  mergeReports,
  oneLine,
  readCourse,
  readRoster,
  stubWarning,
  withCourse,
  withRoster,
  type ClassReport,
  type Course,
  type Member,
  type RosteredReport,
} from "../../index.ts";
import { cannotBeRead, CliError, warn } from "../../../platform/command/index.ts";
import { gradeExitCode } from "../exit-codes.ts";

export const fileError = (message: string, cause?: unknown): CliError =>
  new CliError(message, gradeExitCode.file, { cause });

/** Reads the `--course` file and registers its custom exercises alongside the built-in ones. */
export async function loadCourse(file: string, allowsUnknownWords = false): Promise<Course> {
  const text = await readUserFile(file, (text) => text, fileLimits.course);
  const folders = orFileError(() => exercisesIn(text, file));
  await addExercises(folders, file).catch(asFileError);
  for (const folder of folders.map((one) => resolve(dirname(file), one))) {
    await warnOfCopiedExample(folder);
    const warning = await stubWarning(basename(folder), folder);
    if (warning !== null) warn(warning);
  }
  const course = orFileError(() => readCourse(text, file, allowsUnknownWords));
  for (const note of course.notes) warn(note);
  await applyScales(course).catch(asFileError);
  return course;
}

/** Loads a course for a command that applies no deadlines. */
export const loadCourseForLearners = (file: string): Promise<Course> => loadCourse(file, true);

/** `paxoslab new exercise` copies an example, and authors easily forget to replace its task description. */
async function warnOfCopiedExample(folder: string): Promise<void> {
  const [task, stub] = [join(folder, "README.md"), join(folder, `${basename(folder)}.ts`)];
  const hasExample = async (file: string): Promise<boolean> =>
    existsSync(file) && (await readText(file)).includes("nextTicket");
  if ((await hasExample(task)) && !(await hasExample(stub)))
    warn(`${task} still describes the example task, nextTicket. Replace it with your own.`);
}

/**
 * Applies the course's rules to a dummy report, so that a misspelt student name or an invalid time in the course file is
 * reported before anything is graded.
 */
export function rejectUnknownStudents(
  course: Course,
  students: readonly (readonly string[])[],
  members: readonly Member[],
): void {
  // Each path may hold a different homework, so each gets its own dummy exercise. Exercises with a deadline come first, so
  // that the times in the course file are validated too.
  const slugs = [...new Set([...course.deadlines.keys(), ...catalogue.map(({ slug }) => slug)])];
  const result = { kind: "not readable", sentence: "" } as const;
  const reports = students.map((names, index): ClassReport => {
    const exercise = slugs[index % slugs.length]!;
    const grades = names.map((student) => ({ student, exercise, of: 0, result }));
    return { version: 1, seed: 0, exercises: [exercise], grades };
  });
  orFileError(() => {
    const { report, rows } = withRoster(mergeReports(reports, members), members);
    // The course file may refer to any roster member, even one whose submission is identified only after grading.
    const everybody = new Map([...members.map((member) => [member, member.student] as const), ...rows]);
    withCourse(report, course, members, everybody);
  });
}

/** Applies the course's rules to a report, and warns about manual adjustments that do not apply to it. */
export function withCourseRules(
  report: ClassReport,
  course: Course,
  rostered: RosteredReport | null,
): ClassReport {
  if (rostered === null && course.owners.length > 0)
    warn(`"owners" in ${course.file} has no effect without --roster.`);
  const elsewhere = course.adjust.filter(({ exercise }) => !report.exercises.includes(exercise));
  if (elsewhere.length > 0) {
    const labels = elsewhere.map(({ student, exercise }) => oneLine(`${student}, ${exercise}`));
    warn(`these adjustments are for exercises that are not in this report: ${labels.join("; ")}.`);
  }
  return orFileError(() => withCourse(report, course, rostered?.roster.members, rostered?.rows));
}

/** Reads and parses a file that an instructor wrote. A RangeError from the parser becomes a CliError. */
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
    warn(`${decodingNote(decoded, file)} Check any names with accents.`);
  // Old Mac programs end lines with \r alone.
  return orFileError(() => read(decoded.text.replace(/\r\n?/g, "\n"), file));
}

/** Converts a RangeError about a file's contents into a CliError. */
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
export const loadRoster = (file: string, mayBeEmpty = false): Promise<readonly Member[]> =>
  readUserFile(file, (text) => readLimitedRoster(text, file, mayBeEmpty), fileLimits.roster);

function readLimitedRoster(text: string, file: string, mayBeEmpty: boolean): readonly Member[] {
  // Empty rows do not count: a spreadsheet may add a million of them.
  requireCount(file, text.match(/[^\s,;"].*/g)?.length ?? 0, maxRosterRows, "rows");
  return readRoster(text, file, mayBeEmpty);
}

const maxRosterRows = 100_000;

/** Gives every roster member a row, and warns about submissions from anyone else. */
export function withWholeRoster(
  report: ClassReport,
  members: readonly Member[],
  course: Course | null = null,
): RosteredReport {
  const rostered = orFileError(() => withRoster(report, members, course?.owners));
  const names = rostered.notOnRoster.map((name) => oneLine(name)).join("; ");
  if (names !== "") warn(`graded, although not on the roster: ${names}.`);
  return rostered;
}
