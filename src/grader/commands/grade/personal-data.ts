/** Finds the files with personal data that this program manages, and that `forget` may therefore delete. */
import { lstatSync } from "node:fs";
import { open, readdir } from "node:fs/promises";
import { join } from "node:path";
import { stringify, type Document } from "yaml";
import { fileLimits, readText } from "../../../platform/files/index.ts";
import { parseYamlDocument } from "../../../platform/files/yaml/index.ts";
import { inFile, type Fields } from "../../course/fields.ts";
import { pagesLinkedIn } from "../../index.ts";
import { findConflictMarker, isRecord } from "../../../text/index.ts";
import { orFileError } from "./course.ts";
import { semesterPaths, shardFilesIn } from "./semester-folder.ts";
import { actionsCoursePath } from "./templates.ts";

/** One item in the list that `forget` prints. */
export interface PersonalData {
  readonly location: string;
  readonly description: string;
  /** The files and folders to delete: the item itself, or some of its contents. */
  readonly paths: readonly string[];
  /** If the file is edited instead of deleted, its new contents. */
  readonly replacement?: string;
  /** The roster, or the reports in JSON, from which the names of the students can be read. */
  readonly roster?: string;
  readonly reports?: readonly string[];
  /** The students named in the entries that are deleted from a course file. */
  readonly students?: readonly string[];
}

/**
 * Finds the personal data in a folder and its subfolders.
 *
 * Inside a semester folder, our files are recognised only by their paths, because any other file was saved by the instructor,
 * even if it is a copy of a report. Elsewhere, reports are recognised by their contents, because `grade --out` can write to
 * any path.
 */
export const findPersonalData = (folder: string): Promise<readonly PersonalData[]> =>
  walk(folder, false, new Set());

/**
 * @param taken the paths marked for deletion so far. The walk skips them, because they include submissions, whose contents
 * students control.
 */
async function walk(
  folder: string,
  isInSemester: boolean,
  taken: Set<string>,
): Promise<readonly PersonalData[]> {
  const course = await courseFileAt(semesterPaths(folder).course);
  const homework = course === null ? [] : homeworkNames(course.fields);
  const hasReports = !isInSemester && homework.length === 0;
  const items = [
    ...(await semesterFiles(folder, homework)),
    ...(course === null ? [] : personalEntries(course)),
    ...(await copyInBundle(folder)),
    ...(await findRoom(folder)),
    ...(hasReports ? entryFor(folder, "HTML grade reports", await findReportPages(folder)) : []),
  ];
  for (const path of items.flatMap(({ paths }) => paths)) taken.add(path);
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (/^\.|^node_modules$/.test(entry.name) || taken.has(path)) continue;
    if (entry.isDirectory()) items.push(...(await walk(path, !hasReports, taken)));
    else if (entry.isFile() && hasReports) items.push(...(await reportAt(path)));
  }
  return items;
}

const entryFor = (
  location: string,
  description: string,
  paths: readonly string[],
  more: Partial<PersonalData> = {},
): readonly PersonalData[] => (paths.length === 0 ? [] : [{ location, description, paths, ...more }]);

// Unlike `stat`, these do not follow a link.
const exists = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false }) !== undefined;
const isFile = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false })?.isFile() === true;
const isFolder = (path: string): boolean =>
  lstatSync(path, { throwIfNoEntry: false })?.isDirectory() === true;

/** The files that `semester` writes into a homework's folder, in addition to `pages`. */
const filesOfHomework = [
  "verdicts.jsonl",
  "judged.json",
  "grades.json",
  "moodle.csv",
  "moodle-feedback.zip",
  "canvas.csv",
  "canvas-feedback.zip",
];

async function semesterFiles(folder: string, homework: readonly string[]): Promise<readonly PersonalData[]> {
  if (homework.length === 0) return [];
  const { roster, submissions, grades } = semesterPaths(folder);
  const present = isFolder(grades)
    ? (await readdir(grades)).filter((name) => isFolder(join(grades, name)))
    : [];
  // A homework may have been graded, and then renamed or removed in the course file.
  const graded = present.filter(
    (name) => homework.includes(name) || isFile(join(grades, name, "judged.json")),
  );
  const written = graded.map(async (name) => [
    ...filesOfHomework.map((file) => join(grades, name, file)),
    ...[join(grades, name, "shards")].filter(isFolder).flatMap(shardFilesIn),
    ...(await findReportPages(join(grades, name, "pages"))),
  ]);
  const totals = isFolder(grades)
    ? [join(grades, "total.csv"), ...(await findReportPages(join(grades, "total")))]
    : [];
  const files = [...(await Promise.all(written)).flat(), ...totals].filter(isFile);
  const downloads = (isFolder(submissions) ? await readdir(submissions) : [])
    .filter((name) => homework.includes(name) || graded.includes(name))
    .map((name) => join(submissions, name));
  const reports = graded.map((name) => join(grades, name, "judged.json")).filter(isFile);
  return [
    ...entryFor(roster, "the roster of a semester", [roster].filter(exists), { roster }),
    ...entryFor(submissions, "the submissions of each homework", downloads),
    ...entryFor(grades, "the files that paxoslab semester wrote", files, { reports }),
  ];
}

/** The index page of an HTML report, and the student pages that it links to. */
async function findReportPages(folder: string): Promise<readonly string[]> {
  const index = join(folder, "index.html");
  if (!isFolder(folder) || !isFile(index) || !(await headOf(index)).includes("<title>Grades</title>"))
    return [];
  const linked = pagesLinkedIn(await readText(index, fileLimits.report));
  return linked.length === 0 ? [] : [index, ...linked.map((name) => join(folder, name)).filter(isFile)];
}

interface CourseFile {
  readonly path: string;
  readonly text: string;
  readonly document: Document;
  readonly fields: Fields;
}

async function courseFileAt(path: string): Promise<CourseFile | null> {
  if (!isFile(path)) return null;
  const text = await readText(path, fileLimits.course);
  const document = orFileError(() => inFile(path, () => parseYamlDocument(text, { schema: "failsafe" })));
  if (document.errors.length > 0)
    throw Object.assign(
      new Error(`${findConflictMarker(text)?.reason ?? "it is not valid YAML"}; fix it first`),
      { path },
    );
  const fields: unknown = document.toJS({ maxAliasCount: -1 });
  return isRecord(fields) ? { path, text, document, fields } : null;
}

/**
 * The names of the homework in a course file. Empty if the `course.yaml` belongs to another program, even if it has a
 * `homework` key.
 */
function homeworkNames({ homework }: Fields): readonly string[] {
  const entries = isRecord(homework) ? Object.entries(homework) : [];
  return entries.every(([, value]) => isRecord(value) && "exercises" in value)
    ? entries.map(([name]) => name)
    : [];
}

/** The students that the entries of a list name. An entry of `owners` may name several, or "nobody". */
const studentNames = (value: unknown): readonly string[] =>
  (Array.isArray(value) ? value : [])
    .filter(isRecord)
    .flatMap((entry) => [entry["student"], entry["submission"]].flat())
    .filter((name): name is string => typeof name === "string" && name !== "nobody");

const personalKeys = (fields: Fields): readonly string[] =>
  ["extensions", "excused", "adjust", "owners"].filter((key) => studentNames(fields[key]).length > 0);

/**
 * The course file is kept for the next semester, with the instructor's comments. Only its personal entries are removed.
 */
function personalEntries({ path, document, fields }: CourseFile): readonly PersonalData[] {
  const keys = personalKeys(fields);
  if (keys.length === 0) return [];
  for (const key of keys) document.delete(key);
  const replacement = document.toString({ lineWidth: 0 });
  const students = keys.flatMap((key) => studentNames(fields[key]));
  return [{ location: path, description: `only its ${keys.join(", ")}`, paths: [], replacement, students }];
}

/**
 * Finds personal data in the course file of a GitHub Actions bundle. Release 0.2.0 copied the whole file there, including its
 * comments and its entries about students.
 */
async function copyInBundle(repository: string): Promise<readonly PersonalData[]> {
  const path = join(repository, actionsCoursePath);
  const copy = isFolder(join(repository, ".github")) ? await courseFileAt(path) : null;
  if (copy === null) return [];
  const keys = personalKeys(copy.fields);
  const shared = Object.fromEntries(Object.entries(copy.fields).filter(([key]) => !keys.includes(key)));
  const replacement = stringify(shared, { schema: "failsafe", lineWidth: 0 });
  if (replacement === copy.text) return [];
  const students = keys.flatMap((key) => studentNames(copy.fields[key]));
  return [
    { location: path, description: "only its comments and students", paths: [], replacement, students },
  ];
}

/**
 * Finds a workshop room's database, which is recognised by one of its table definitions. The write-ahead log is examined too,
 * because until its first checkpoint SQLite has the definitions only there.
 */
async function findRoom(folder: string): Promise<readonly PersonalData[]> {
  const room = join(folder, "room.sqlite");
  const files = [room, `${room}-wal`, `${room}-shm`].filter(isFile);
  const heads = await Promise.all(files.map(headOf));
  const isRoom = heads.some((head) =>
    head.includes("CREATE TABLE keys (digest TEXT PRIMARY KEY, participant"),
  );
  return isRoom ? entryFor(room, "a workshop room", files) : [];
}

const jsonReport =
  /^\{\n "version": 1,\n(?: "paxoslab": \S+\n)? "seed": .*?\n "exercises": \[.*?\n "grades": \[/s;

/**
 * How each of our own formats begins. The platform formats (canvas, moodle, feedback) are deliberately missing, because
 * an identical file could come from the platform or from another course.
 */
const signatures: Readonly<Record<string, readonly RegExp[]>> = {
  "a report": [
    jsonReport,
    /^<\?xml .*\n<testsuites name="paxoslab">/,
    /^# Grades\n\n.*\d+ students?\n\n\| student \|.*\| points \|\n/,
    // Later releases add columns at the end.
    /^\uFEFF?student,exercise,points,of,passed,result,problem,behaves like,isolation,seed,class seed,.*,sha256\b/,
  ],
  "the verdicts of a grading run": [/^\["seed of the class",/],
  "the results of a workshop": [
    /^\uFEFF?participant,exercise,points,of,passed,questions answered,question,answer(?:,|\r?\n)/,
  ],
};

async function reportAt(path: string): Promise<readonly PersonalData[]> {
  const head = await headOf(path);
  const description = Object.keys(signatures).find((kind) =>
    signatures[kind]!.some((form) => form.test(head)),
  );
  return description === undefined
    ? []
    : entryFor(path, description, [path], jsonReport.test(head) ? { reports: [path] } : {});
}

async function headOf(path: string): Promise<string> {
  await using file = await open(path);
  const { buffer, bytesRead } = await file.read({ buffer: Buffer.alloc(65_536) });
  return buffer.toString("utf8", 0, bytesRead);
}
