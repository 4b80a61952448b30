/**
 * `paxoslab semester`. Everything in the `grades` folder is derived from the verdicts, the course file and the roster.
 */
import { existsSync } from "node:fs";
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { makeFolder, readStored } from "../../../platform/files/index.ts";
import { isTime, nameOfZone } from "../../course/times.ts";
import {
  acceptsCanvasFeedback,
  commonFilesNote,
  comparedWith,
  doubtsAboutWithdrawn,
  isMarked,
  marksOf,
  readCourse,
  Semester,
  withIssuedVerdicts,
  type ClassReport,
  type Doubt,
  type Grade,
  type GradedHomework,
  type Homework,
} from "../../index.ts";
import { badUsage, warn } from "../../../platform/command/index.ts";
import { gradeExitCode } from "../exit-codes.ts";
import { orFileError, fileError } from "./course.ts";
import { writeReport, write } from "./deliver.ts";
import { exitCodeOf } from "./doubts.ts";
import { differencesText } from "./run.ts";
import {
  findDoubts,
  doubtsInUngraded,
  filesOf,
  semesterPaths,
  loadSemesterFolder,
  storedReport,
  withChanges,
  withTables,
  type SemesterFolder,
} from "./semester-folder.ts";
import { judgeHomework, judgeShard, type JudgingFlags } from "./semester-verdicts.ts";

export interface SemesterFlags extends JudgingFlags {
  readonly folder: string;
}

const example = new URL("../../../../docs/example-semester.yaml", import.meta.url);
const firstDayOfExample = "2026-10-05";

const studentsData = `
# Data about students. The course file gets their names with the first extension or adjustment.
/course.yaml
/class.csv
/submissions/
/grades/
`;

/** Writes the example with its dates moved to the given first day, in the machine's time zone. */
export async function initSemester(day: string, { folder }: SemesterFlags): Promise<void> {
  if (!/^\d{4}-\d\d-\d\d$/.test(day) || !isTime(day))
    throw badUsage(`"${day}" is not a valid date. Write it like ${firstDayOfExample}.`);
  const { course, roster, submissions } = semesterPaths(folder);
  if (existsSync(course)) throw fileError(`${course} already exists. Choose another folder with --folder.`);
  const shift = Date.parse(day) - Date.parse(firstDayOfExample);
  const text = (await readFile(example, "utf8"))
    .replaceAll(/\d{4}-\d\d-\d\d/g, (date) => new Date(Date.parse(date) + shift).toISOString().slice(0, 10))
    .replace(/(?<=^timeZone: )\S+/m, nameOfZone(""));
  await write({ kind: "text", text }, course);
  const { homework } = readCourse(text, course);
  for (const { name } of homework) makeFolder(join(submissions, name));
  const ignored = join(folder, ".gitignore");
  await write({ kind: "text", text: `${(await readStored(ignored)) ?? ""}${studentsData}` }, ignored);
  const first = homework[0]!.name;
  console.log(`Review the course file and adapt it. Save your class roster as ${roster}, with names and email addresses.
When ${first} is due, put the downloaded submissions into ${join(submissions, first)}, and run: paxoslab semester grade ${first}`);
}

/**
 * Grades one homework, judging only new or changed submissions.
 * @returns the exit code.
 */
export async function gradeHomework(name: string, flags: SemesterFlags): Promise<number> {
  const semesterFolder = await loadSemesterFolder(flags.folder);
  const { file, homework } = semesterFolder.course;
  const chosen = homework.find((entry) => entry.name === name);
  if (chosen === undefined)
    throw badUsage(
      `${file} has no homework "${name}"; it has ${homework.map((entry) => entry.name).join(", ")}.`,
    );
  return flags.shard === undefined
    ? update(semesterFolder, flags, name)
    : judgeShard(chosen, semesterFolder, flags, flags.shard);
}

/**
 * Writes the totals. A homework is judged again only if its stored verdicts are damaged or lost.
 * @returns the exit code.
 */
export const writeTotal = async (flags: SemesterFlags): Promise<number> =>
  update(await loadSemesterFolder(flags.folder), flags, null);

/** A homework together with its grades from the previous run. */
type StoredHomework = GradedHomework & { readonly earlier: ClassReport | null };

/**
 * Loads every graded homework, judging it again if its stored report is missing or damaged. Returns null if interrupted.
 * @param fresh the homework to judge in any case, or null for `semester total`.
 */
async function loadGradedHomework(
  semesterFolder: SemesterFolder,
  flags: SemesterFlags,
  fresh: string | null,
): Promise<readonly StoredHomework[] | null> {
  const graded: StoredHomework[] = [];
  for (const homework of semesterFolder.course.homework) {
    const files = filesOf(homework, semesterFolder);
    const isFresh = homework.name === fresh;
    if (!isFresh && !existsSync(files.judged) && !existsSync(files.grades)) continue;
    if (!isFresh && !existsSync(files.judged))
      warn(`${files.judged} is missing, and will be computed again.`);
    const [judged, earlier] = [await storedReport(files.judged), await storedReport(files.grades)];
    // --seed, --from and --again apply only to the homework that was named.
    const { seed: _seed, from: _from, again: _again, ...general } = flags;
    const isJudgedNow = isFresh || judged === null;
    const report = isJudgedNow
      ? await judgeHomework(homework, semesterFolder, isFresh ? flags : general, judged ?? earlier)
      : withIssuedVerdicts(judged, earlier);
    if (report === null) return null;
    const read = await withTables(homework, report, earlier, semesterFolder);
    if (isJudgedNow) graded.push({ ...read, changed: [], earlier });
    // Checking earlier homework for changed submissions is slow, so only `semester total` does it.
    else graded.push({ ...(fresh === null ? await withChanges(read, semesterFolder) : read), earlier });
  }
  if (graded.length > 0) return graded;
  throw badUsage(
    `Nothing has been graded yet. Start with paxoslab semester grade ${semesterFolder.course.homework[0]!.name}.`,
  );
}

/**
 * Writes the totals, and the files of each homework that has changed.
 * @param fresh the homework to judge, or null for `semester total`.
 */
async function update(
  semesterFolder: SemesterFolder,
  flags: SemesterFlags,
  fresh: string | null,
): Promise<number> {
  const { paths, course, roster } = semesterFolder;
  const graded = await loadGradedHomework(semesterFolder, flags, fresh);
  if (graded === null) return gradeExitCode.interrupted;
  const semester = orFileError(() => new Semester(graded, course, roster));
  const doubts: Doubt[] = [];
  const list = ({ name }: Homework, items: readonly Doubt[]): void =>
    void doubts.push(...items.map((doubt) => ({ ...doubt, text: `${name}: ${doubt.text}` })));
  for (const homework of graded) {
    const isAsked = fresh === null || fresh === homework.name;
    if (fresh === homework.name) for (const note of commonFilesNote(homework.report)) warn(note);
    const found = findDoubts(semester, homework, semesterFolder);
    if (isAsked) list(homework, found);
    else if (found.length > 0)
      warn(`${homework.name} still has items to review, which paxoslab semester total lists.`);
    const { folder } = filesOf(homework, semesterFolder);
    list(
      homework,
      await writeHomework(semester, homework, folder, { isAsked, isQuiet: fresh !== homework.name }),
    );
  }
  await write({ kind: "text", text: semester.totals() }, join(paths.grades, "total.csv"));
  if (fresh === null) {
    const members = new Set(semester.members.values());
    // Each homework's page already reports similar programs, so the totals omit them.
    const grades = semester.report.grades
      .filter(({ student }) => members.has(student))
      .map(({ program: _program, likeness: _likeness, ...grade }) => grade);
    await writeReport({ ...semester.report, grades }, { format: "html", out: join(paths.grades, "total") });
    const open = course.homework.filter(({ name }) => !graded.some((entry) => entry.name === name));
    if (open.length > 0)
      warn(
        `not graded yet, and therefore missing from the totals: ${open.map(({ name }) => name).join(", ")}.`,
      );
    for (const homework of open) list(homework, doubtsInUngraded(homework, semesterFolder));
  }
  return exitCodeOf(semester.report, doubts);
}

/**
 * Writes a homework's pages, upload files and grades.
 * @returns warnings about grades that have been withdrawn since an earlier run, because a new upload cannot remove them.
 */
async function writeHomework(
  semester: Semester,
  homework: StoredHomework,
  folder: string,
  { isAsked, isQuiet }: { readonly isAsked: boolean; readonly isQuiet: boolean },
): Promise<readonly Doubt[]> {
  const report = semester.reportOf(homework);
  const { earlier } = homework;
  const contentOf = ({ grades, timed }: ClassReport): string =>
    JSON.stringify([grades.map((grade) => [grade.student, marksOf(grade), grade.foreignGrade]), timed]);
  if (!isAsked && earlier !== null && contentOf(earlier) === contentOf(report)) return [];
  await writeReport(report, { format: "html", out: join(folder, "pages") }, [], { isQuiet });
  const hasUploads = await writeUploads(semester, homework, folder, isQuiet);
  const now = byPerson(report, report);
  const before = earlier === null ? now : byPerson(earlier, report);
  const changes = differencesText(comparedWith(now, before));
  if (changes !== "")
    warn(
      `the points of ${homework.name} have changed, so distribute the files in ${folder} again:${changes}`,
    );
  // Written last, so that the changes are reported again after an interrupted run.
  await writeReport(report, { format: "json", out: join(folder, "grades.json") }, [], { isQuiet: true });
  return hasUploads ? doubtsAboutWithdrawn(now.grades, before.grades) : [];
}

/** Writes the files for Moodle and Canvas, and returns whether an earlier run had already written any. */
async function writeUploads(
  semester: Semester,
  homework: GradedHomework,
  folder: string,
  isQuiet: boolean,
): Promise<boolean> {
  let hasUploads = false;
  for (const platform of ["moodle", "canvas"] as const) {
    const [grades, feedback] = [join(folder, `${platform}.csv`), join(folder, `${platform}-feedback.zip`)];
    const report = semester.reportFor(platform, homework);
    hasUploads ||= existsSync(grades);
    // Remove the files of an earlier run, whose grades are now out of date.
    if (!report?.grades.some(isMarked)) {
      await Promise.all([grades, feedback].map((file) => rm(file, { force: true })));
      continue;
    }
    await writeReport(report, { format: platform, out: grades }, homework.sheets, {
      isQuiet,
      assignment: homework.name,
    });
    if (
      platform === "moodle" ||
      report.grades.some((grade) => isMarked(grade) && acceptsCanvasFeedback(grade))
    )
      await writeReport(report, { format: "feedback", out: feedback }, [], { isQuiet });
    else {
      await rm(feedback, { force: true });
      if (!isQuiet)
        warn(
          `Canvas accepts feedback only for uploaded files, so send the students their pages from ${join(folder, "pages")}.`,
        );
    }
  }
  return hasUploads;
}

/**
 * Prepares a report for a comparison by person instead of by submission. Students who share a name are told apart by their
 * email addresses, so a student's label changes when another with that name joins or leaves. The labels are therefore taken
 * from the current report.
 */
function byPerson(report: ClassReport, current: ClassReport): ClassReport {
  const names = new Map(
    current.grades.flatMap(({ email, student }) => (email === undefined ? [] : [[email, student]])),
  );
  const students = new Set(current.grades.map(({ student }) => student));
  const nameOf = ({ student, email = "" }: Grade): string =>
    students.has(student) ? student : (names.get(email) ?? student);
  return {
    ...report,
    grades: report.grades.map(({ handedInAs: _handedInAs, ...grade }) => ({
      ...grade,
      student: nameOf(grade),
    })),
  };
}
