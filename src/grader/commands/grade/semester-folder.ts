/** Reads a semester folder and finds what needs review in it. */
import { existsSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { notFoundMessage } from "../../../platform/files/index.ts";
import { shellArgument } from "../../../text/index.ts";
import { parseTimestamp } from "../../course/times.ts";
import { copiesAmong, isLaterCopy } from "../../intake/downloads.ts";
import {
  changedSince,
  correctionsFile,
  problemsToReview,
  type ClassReport,
  type Course,
  type Doubt,
  type GradedHomework,
  type Homework,
  type Member,
  type Semester,
} from "../../index.ts";
import { CliError, warn } from "../../../platform/command/index.ts";
import { loadCourse, fileError, loadRoster } from "./course.ts";
import { readReport } from "./stored-reports.ts";

/** The paths within a semester folder. */
export const semesterPaths = (folder: string) => ({
  course: join(folder, "course.yaml"),
  roster: join(folder, "class.csv"),
  submissions: join(folder, "submissions"),
  grades: join(folder, "grades"),
});

export interface SemesterFolder {
  readonly paths: ReturnType<typeof semesterPaths>;
  readonly course: Course;
  readonly roster: readonly Member[];
}

export async function loadSemesterFolder(folder: string): Promise<SemesterFolder> {
  const paths = semesterPaths(folder);
  const course = existsSync(paths.course) ? await loadCourse(paths.course) : null;
  if (course === null || course.homework.length === 0)
    throw fileError(
      `${course === null ? `${notFoundMessage("File", paths.course)}\n` : `${paths.course} has no "homework". `}Run paxoslab semester init to create a course file.`,
    );
  if (
    course.keepUntil !== null &&
    parseTimestamp(course.keepUntil, {
      zone: course.timeZone ?? "",
      ofDay: "23:59:59",
      order: course.dates,
    })! < Date.now()
  )
    warn(
      `personal data was to be kept only until ${course.keepUntil}. To delete it, run: paxoslab forget ${shellArgument(folder)}`,
    );
  return { paths, course, roster: await loadRoster(paths.roster) };
}

/** The paths for one homework. Everything under `grades` can be recomputed from the submissions. */
export function filesOf({ name }: Homework, { paths }: SemesterFolder) {
  const folder = join(paths.grades, name);
  return {
    submissions: join(paths.submissions, name),
    folder,
    verdicts: join(folder, "verdicts.jsonl"),
    shards: join(folder, "shards"),
    judged: join(folder, "judged.json"),
    grades: join(folder, "grades.json"),
  };
}

/** The reports and the verdict files that shards have written into a folder. */
export const shardFilesIn = (folder: string): readonly string[] =>
  (existsSync(folder) ? readdirSync(folder) : [])
    .filter((name) => /^\d+-of-\d+\.jsonl?$/.test(name))
    .map((name) => join(folder, name));

export const isTable = (name: string): boolean => /\.[ct]sv$/i.test(name);

/** Reads a report that an earlier run has written; null if it is missing or damaged. */
export async function storedReport(file: string): Promise<ClassReport | null> {
  if (!existsSync(file)) return null;
  try {
    return await readReport(file);
  } catch (error) {
    // Any other error, such as a missing permission, would also prevent writing the file again.
    if (!(error instanceof CliError && error.cause instanceof RangeError)) throw error;
    warn(`${file} is damaged, and will be computed again.`);
    return null;
  }
}

/**
 * Combines a homework's verdicts with the platform spreadsheets in its submissions folder.
 *
 * @param earlier the grades of the previous run.
 */
export async function withTables(
  homework: Homework,
  report: ClassReport,
  earlier: ClassReport | null,
  semesterFolder: SemesterFolder,
): Promise<GradedHomework> {
  const { name, exercises } = homework;
  const added = exercises.find((slug) => !report.exercises.includes(slug));
  if (added !== undefined)
    throw fileError(`${name} was graded without ${added}. Run paxoslab semester grade ${name} again.`);
  const folder = filesOf(homework, semesterFolder).submissions;
  if (!existsSync(folder))
    throw fileError(
      `${notFoundMessage("Folder", folder)}\nRestore it, because its spreadsheets contain the submission times.`,
    );
  const tables = readdirSync(folder).filter((file) => isTable(file) && !file.startsWith("."));
  const sheets = await currentRowsOf(tables.sort().map((file) => join(folder, file)));
  return { ...homework, report, sheets, timed: earlier?.timed ?? [] };
}

/** The rows of the tables, without those that a later download of the same table replaces. */
async function currentRowsOf(files: readonly string[]): Promise<readonly Member[]> {
  const copies = await copiesAmong(files.filter((file) => basename(file) !== correctionsFile));
  const tables = await Promise.all(
    files.map(async (file) => ({ copy: copies.get(file), rows: await loadRoster(file, true) })),
  );
  const keyOf = ({ student, logins }: Member): string => JSON.stringify([student, logins]);
  return tables.flatMap(({ copy, rows }) => {
    const later = tables.filter((other) => isLaterCopy(other.copy, copy));
    const replaced = new Set(later.flatMap((other) => other.rows.map(keyOf)));
    const earlier = tables.filter((other) => isLaterCopy(copy, other.copy)).flatMap((other) => other.rows);
    const times = new Map(earlier.map((row) => [keyOf(row), row.handedInAt]));
    return rows.flatMap((row) =>
      replaced.has(keyOf(row)) ? [] : { ...row, replacedTime: times.get(keyOf(row)) },
    );
  });
}

/** Reads all submissions again, to find those that have changed since they were judged. */
export async function withChanges(
  homework: GradedHomework,
  semesterFolder: SemesterFolder,
): Promise<GradedHomework> {
  const { report, exercises } = homework;
  return {
    ...homework,
    changed: await changedSince(report, [filesOf(homework, semesterFolder).submissions], exercises),
  };
}

/** Everything that could make the points of a graded homework wrong. */
export function findDoubts(
  semester: Semester,
  homework: GradedHomework,
  semesterFolder: SemesterFolder,
): readonly Doubt[] {
  const { course, roster } = semesterFolder.paths;
  const times = join(filesOf(homework, semesterFolder).submissions, correctionsFile);
  const doubts = semester.doubtsAbout(homework, { course, roster, homework: { name: homework.name, times } });
  const { changed: lines = [] } = homework;
  const text = `These submissions were added, changed or removed after the homework was judged. ${gradeAdvice(homework)}:`;
  return [
    ...(lines.length === 0 ? [] : [{ text, lines }]),
    ...problemsToReview(semester.reportOf(homework)).map((problem) => ({ text: problem })),
    ...doubts,
  ];
}

const gradeAdvice = ({ name }: Homework): string => `Run "paxoslab semester grade ${name}"`;

/** Flags the submissions of a homework that has never been graded. */
export function doubtsInUngraded(homework: Homework, semesterFolder: SemesterFolder): readonly Doubt[] {
  const folder = filesOf(homework, semesterFolder).submissions;
  const hasFiles = existsSync(folder) && readdirSync(folder).some((file) => !file.startsWith("."));
  return hasFiles
    ? [{ text: `${folder} has files that have not been judged. ${gradeAdvice(homework)}.` }]
    : [];
}
