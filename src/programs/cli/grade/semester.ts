/** `paxoslab semester`: everything in the folder `grades` follows from the verdicts, the course file and the roster. */
import { existsSync, readdirSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { makeFolder } from "../../../notebook/files/index.ts";
import { isTime, momentOf } from "../../grader/course/times.ts";
import {
  comparedWith,
  marksOf,
  problemsToReview,
  readCourse,
  Semester,
  unknownTimes,
  type Course,
  type GradedHomework,
  type Homework,
  type Member,
} from "../../grader/index.ts";
import { badUsage } from "../errors.ts";
import { gradeExitCode } from "../exit-codes.ts";
import { courseIn, orFileError, rosterIn, warn, fileError } from "./course.ts";
import { writeReport, write, type GradeFlags } from "./deliver.ts";
import { differencesText, exitCodeOf, gradeSubmissions, readReports } from "./run.ts";

export interface SemesterFlags extends Pick<GradeFlags, "seed" | "allowWeakIsolation"> {
  readonly folder: string;
}

/** What the folder of a semester holds. */
export const placesIn = (folder: string) => ({
  course: join(folder, "course.yaml"),
  roster: join(folder, "class.csv"),
  submissions: join(folder, "submissions"),
  grades: join(folder, "grades"),
});

const example = new URL("../../../../docs/example-semester.yaml", import.meta.url);
const firstDayOfExample = "2026-10-05";

/** Writes the example with its dates moved to the given first day. */
export async function initSemester(day: string, { folder }: SemesterFlags): Promise<void> {
  if (!/^\d{4}-\d\d-\d\d$/.test(day) || !isTime(day))
    throw badUsage(`"${day}" is no day: write it like ${firstDayOfExample}.`);
  const { course, roster, submissions } = placesIn(folder);
  if (existsSync(course)) throw fileError(`${course} is there already: name another folder with --folder.`);
  const shift = Date.parse(day) - Date.parse(firstDayOfExample);
  const text = (await readFile(example, "utf8")).replaceAll(/\d{4}-\d\d-\d\d/g, (date) =>
    new Date(Date.parse(date) + shift).toISOString().slice(0, 10),
  );
  await write({ kind: "text", text }, course);
  const { homework } = readCourse(text, course);
  for (const { name } of homework) makeFolder(join(submissions, name));
  const first = homework[0]!.name;
  console.log(`Read it, and change what you like. Save the list of your class as ${roster}, with names and email addresses.
When ${first} is due, put its download into ${join(submissions, first)}, and run: paxoslab semester grade ${first}`);
}

interface Setting {
  readonly places: ReturnType<typeof placesIn>;
  readonly course: Course;
  readonly roster: readonly Member[];
}

async function settingIn(folder: string): Promise<Setting> {
  const places = placesIn(folder);
  const course = existsSync(places.course) ? await courseIn(places.course) : null;
  if (course === null || course.homework.length === 0)
    throw fileError(`There is no ${places.course} with "homework": paxoslab semester init writes one.`);
  if (
    course.keepUntil !== null &&
    momentOf(course.keepUntil, { zone: "", ofDay: "23:59:59", order: course.dates })! < Date.now()
  )
    warn(`the names were to be kept until ${course.keepUntil}. To delete them: paxoslab forget ${folder}`);
  return { places, course, roster: await rosterIn(places.roster) };
}

/** Judges what has not been judged yet. @returns the exit code. */
export async function gradeHomework(name: string, flags: SemesterFlags): Promise<number> {
  const setting = await settingIn(flags.folder);
  const { places, course } = setting;
  const homework = course.homework.find((one) => one.name === name);
  if (homework === undefined)
    throw badUsage(
      `${course.file} has no homework "${name}"; it has ${course.homework.map((one) => one.name).join(", ")}.`,
    );
  // The file of verdicts stays, so a second run has the same seed, and judges only other files.
  const place = join(places.grades, name, "verdicts.jsonl");
  const report = await gradeSubmissions(
    [join(places.submissions, name)],
    homework.exercises,
    { ...flags, format: "json" },
    { place, members: [] },
  );
  if (report === null) return gradeExitCode.interrupted;
  const leftOut = (report.leftOut ?? []).filter(({ path }) => !isTable(path));
  await writeReport({ ...report, leftOut }, { format: "json", out: judgedFile(homework, setting) }, [], {
    isQuiet: true,
  });
  return update(setting, name);
}

/** Judges nothing. @returns the exit code. */
export const writeTotal = async ({ folder }: SemesterFlags): Promise<number> =>
  update(await settingIn(folder), null);

const isTable = (name: string): boolean => /\.[ct]sv$/i.test(name);

const judgedFile = ({ name }: Homework, { places }: Setting): string =>
  join(places.grades, name, "judged.json");

async function gradedIn(setting: Setting): Promise<readonly GradedHomework[]> {
  const graded: GradedHomework[] = [];
  for (const homework of setting.course.homework.filter((one) => existsSync(judgedFile(one, setting)))) {
    const { name, exercises } = homework;
    const report = await readReports([judgedFile(homework, setting)]);
    const added = exercises.find((slug) => !report.exercises.includes(slug));
    if (added !== undefined)
      throw fileError(`${name} was graded without ${added}: run paxoslab semester grade ${name} again.`);
    const folder = join(setting.places.submissions, name);
    if (!existsSync(folder))
      throw fileError(`There is no ${folder}: put it back, since its tables say who was late.`);
    const tables = readdirSync(folder).filter((file) => isTable(file) && !file.startsWith("."));
    const sheets = await Promise.all(tables.sort().map((file) => rosterIn(join(folder, file))));
    graded.push({ ...homework, report, sheets: sheets.flat() });
  }
  if (graded.length > 0) return graded;
  throw badUsage(
    `Nothing is graded yet: begin with paxoslab semester grade ${setting.course.homework[0]!.name}.`,
  );
}

/** Writes the totals, and the files of each homework that has changed. @param fresh the one that was just judged. */
async function update(setting: Setting, fresh: string | null): Promise<number> {
  const { places, course, roster } = setting;
  const graded = await gradedIn(setting);
  const semester = orFileError(() => new Semester(graded, course, roster));
  const doubts: string[] = [];
  for (const homework of graded) {
    const report = semester.reportOf(homework);
    const isAsked = fresh === null || fresh === homework.name;
    await writeHomework(semester, homework, join(places.grades, homework.name), {
      isAsked,
      isQuiet: fresh !== homework.name,
    });
    if (!isAsked) continue;
    doubts.push(...semester.doubtsAbout(homework));
    if (fresh !== null)
      doubts.push(...problemsToReview(report), ...unknownTimes(report, course, homework.sheets));
  }
  await write({ kind: "text", text: semester.totals() }, join(places.grades, "total.csv"));
  if (fresh === null) {
    const members = new Set(semester.members.values());
    const grades = semester.report.grades.filter(({ student }) => members.has(student));
    await writeReport({ ...semester.report, grades }, { format: "html", out: join(places.grades, "total") });
    const open = course.homework.filter(({ name }) => !graded.some((one) => one.name === name));
    if (open.length > 0)
      warn(`not graded yet, and not in the totals: ${open.map(({ name }) => name).join(", ")}.`);
  }
  return exitCodeOf(semester.report, doubts);
}

async function writeHomework(
  semester: Semester,
  homework: GradedHomework,
  folder: string,
  { isAsked, isQuiet }: { readonly isAsked: boolean; readonly isQuiet: boolean },
): Promise<void> {
  const report = semester.reportOf(homework);
  const stored = join(folder, "grades.json");
  const earlier = existsSync(stored) ? await readReports([stored]) : null;
  if (!isAsked && JSON.stringify(earlier?.grades.map(marksOf)) === JSON.stringify(report.grades.map(marksOf)))
    return;
  await writeReport(report, { format: "html", out: join(folder, "pages") }, [], { isQuiet });
  for (const platform of ["moodle", "canvas"] as const) {
    const its = semester.reportFor(platform, homework);
    if (its === null) continue;
    await writeReport(its, { format: platform, out: join(folder, `${platform}.csv`) }, homework.sheets, {
      isQuiet,
      assignment: homework.name,
    });
    await writeReport(its, { format: "feedback", out: join(folder, `${platform}-feedback.zip`) }, [], {
      isQuiet,
    });
  }
  const changes = earlier === null ? "" : differencesText(comparedWith(report, earlier));
  if (changes !== "")
    warn(`points of ${homework.name} have changed; give back the files in ${folder} again:${changes}`);
  // Last, so that an interrupted run tells the changes again.
  await writeReport(report, { format: "json", out: stored }, [], { isQuiet: true });
}
