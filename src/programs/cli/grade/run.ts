import { existsSync } from "node:fs";
import { availableParallelism } from "node:os";
import { catalogue, loadExercise } from "../../../course/judge/index.ts";
import {
  comparedWith,
  withDisplayNames,
  gradeClass,
  Graders,
  isProtectedSeed,
  isStrong,
  VerdictsNotWritten,
  mergeReports,
  NoSuchPath,
  oneLine,
  parseReport,
  pointsText,
  randomClassSeed,
  strongestIsolation,
  studentsIn,
  withoutUnsubmitted,
  VerdictFile,
  type Member,
  type ClassReport,
  type Isolation,
  type Limits,
} from "../../grader/index.ts";
import { givenTexts } from "../../study/stubs.ts";
import { badUsage, CliError, fileTrouble, cannotBeWritten } from "../errors.ts";
import { gradeExitCode } from "../exit-codes.ts";
import { ProgressLine } from "../terminal.ts";
import {
  withCourseRules,
  courseIn,
  refuseUnknownStudents,
  orFileError,
  readUserFile,
  withWholeRoster,
  rosterIn,
  warn,
  fileError,
} from "./course.ts";
import { doubtsOfRun, exitCodeOf } from "./doubts.ts";
import { writeReport, formatsOfOne, validateFlags, verdictFileFor, type GradeFlags } from "./deliver.ts";
import { onPlatform } from "./platform-rules.ts";
import { dirname } from "node:path";
import { makeFolder, retryWhileLocked } from "../../../notebook/files/index.ts";
import { rm } from "node:fs/promises";

/** Grades, or makes another report of grades that are there. @returns the exit code. */
export async function grade(paths: readonly string[], flags: GradeFlags): Promise<number> {
  validateFlags(paths, flags);
  if (flags.shard !== undefined && flags.seed === undefined) {
    throw badUsage("All shards need the same seed: give each the same secret text with --seed.");
  }
  const course = flags.course === undefined ? null : await courseIn(flags.course);
  const exercises = chosenExercises(flags);
  const members = flags.roster === undefined ? null : await rosterIn(flags.roster);
  const earlier = flags.compare === undefined ? null : await readReports([flags.compare]);
  const wanted = { slugs: exercises, isSingle: isSingle(flags) };
  const students = flags.from === true ? [] : await studentsIn(paths, wanted).catch(asMissingPath);
  if (course !== null && flags.from !== true) refuseUnknownStudents(course, students, members ?? []);
  // One submission is soon judged again.
  const verdicts = students.flat().length > 1 ? verdictPathFor(paths, flags) : null;
  const report =
    flags.from === true
      ? await readReports(paths, members ?? [])
      : await gradeSubmissions(paths, exercises, flags, { place: verdicts, members: members ?? [] });
  if (report === null) return gradeExitCode.interrupted;
  for (const note of report.notes ?? []) warn(note);
  // Another shard may have what this one lacks.
  const isWhole = flags.shard === undefined && flags.exercise === undefined;
  const touched = isWhole ? withoutUnsubmitted(report) : report;
  const rostered = members === null ? null : withWholeRoster(touched, members, course);
  const everybody = rostered?.report ?? touched;
  const ruled =
    course !== null && formatsOfOne.includes(flags.format) && flags.from !== true
      ? await onPlatform({ report: everybody, course }, flags.format, paths[0]!)
      : { report: everybody, course };
  const all = ruled.course === null ? everybody : withCourseRules(ruled.report, ruled.course, rostered);
  // Free late days may have been used for exercises that this report leaves out.
  const marked = flags.from === true ? onlyExercises(all, flags) : all;
  await writeReport(earlier === null ? marked : withEarlier(marked, earlier, flags), flags, members ?? []);
  // Platforms that run the grader for each submission take any other code for a broken grader, and show no report.
  const doubts = formatsOfOne.includes(flags.format)
    ? []
    : doubtsOfRun({ report, marked, rostered, course, earlier }, flags);
  const code = exitCodeOf(report, doubts);
  // All of it is in the report; where something is missing, the next run goes on from here.
  if (code !== gradeExitCode.notJudged && verdicts !== null)
    await retryWhileLocked(() => rm(verdicts, { force: true }));
  return code;
}

function chosenExercises({ exercise }: GradeFlags): readonly string[] {
  const slugs = catalogue.map(({ slug }) => slug);
  const unknown = exercise?.find((slug) => !slugs.includes(slug));
  if (unknown !== undefined) {
    throw badUsage(`There is no exercise "${unknown}"; there are ${slugs.join(", ")}.`);
  }
  return slugs.filter((slug) => exercise === undefined || exercise.includes(slug));
}

async function readReports(paths: readonly string[], members: readonly Member[] = []): Promise<ClassReport> {
  const reports: ClassReport[] = [];
  for (const path of paths) reports.push(await readUserFile(path, parseReport));
  await Promise.all(reports.flatMap((report) => report.exercises).map(loadExercise));
  return orFileError(() => mergeReports(reports, members));
}

/** The part of a report that is about the exercises of --exercise. */
function onlyExercises(report: ClassReport, { exercise }: GradeFlags): ClassReport {
  const absent = exercise?.find((slug) => !report.exercises.includes(slug));
  if (absent !== undefined) {
    throw badUsage(`The report has no exercise "${absent}"; it has ${report.exercises.join(", ")}.`);
  }
  const isWanted = (slug: string): boolean => exercise === undefined || exercise.includes(slug);
  return {
    ...report,
    exercises: report.exercises.filter(isWanted),
    grades: report.grades.filter((grade) => isWanted(grade.exercise)),
  };
}

/** Exercism ends a test runner after 20 seconds, its start included: a verdict has to come before, also if it takes a second try. */
const exercismLimits: Partial<Limits> = { wall: 10_000 };

const isSingle = ({ single, format }: GradeFlags): boolean =>
  single === true || formatsOfOne.includes(format);

/** Null where no file of verdicts is kept. */
function verdictPathFor(paths: readonly string[], { out }: GradeFlags): string | null {
  if (out === undefined) return null;
  const place = verdictFileFor(out, paths);
  if (place === null) {
    warn(
      `${out} lies among the submissions: if this run is interrupted, it starts from the beginning. With --out elsewhere it goes on.`,
    );
  } else if (existsSync(place)) warn(`going on where ${place} ends.`);
  return place;
}

function asMissingPath(error: unknown): never {
  throw error instanceof NoSuchPath ? fileError(error.message, error) : error;
}

const verdictsNotWrittenText = ({ cause }: VerdictsNotWritten, place: string): string =>
  `${place} cannot be written: ${fileTrouble(cause)}. What it holds is kept: make room and start again, and it goes on from there.`;

const unprotectedSeedText =
  "students can work out this --seed from their feedback. For new homework, leave it out or give a long secret text.";

/** Null if it was interrupted; finished work is in the file of verdicts. */
export async function gradeSubmissions(
  paths: readonly string[],
  exercises: readonly string[],
  flags: GradeFlags,
  {
    place,
    members,
    earlierSeed,
  }: { readonly place: string | null; readonly members: readonly Member[]; readonly earlierSeed?: number },
): Promise<ClassReport | null> {
  const isolation = await isolationFor(flags);
  if (flags.seed !== undefined && !isProtectedSeed(flags.seed) && !isSingle(flags)) warn(unprotectedSeedText);
  const jobs = flags.jobs ?? availableParallelism();
  const graders = new Graders({ isolation, jobs, limits: flags.format === "exercism" ? exercismLimits : {} });
  const verdicts = await openVerdictFile(place);
  const stop = new AbortController();
  const interrupt = (): void => {
    stop.abort();
    warn(place === null ? "stopping." : "stopping; the same command goes on from here.");
  };
  process.once("SIGINT", interrupt);
  const line = new ProgressLine();
  try {
    return await gradeClass({
      paths,
      exercises,
      seed: flags.seed ?? verdicts.seed ?? earlierSeed ?? randomClassSeed(),
      graders,
      isolation,
      jobs,
      verdicts,
      given: givenTexts,
      signal: stop.signal,
      isSingle: isSingle(flags),
      members,
      ...(flags.shard === undefined ? {} : { shard: flags.shard }),
      onProgress: (done, all) => line.show(() => `${done} of ${all} submissions graded`),
    }).catch(asMissingPath);
  } catch (error) {
    if (stop.signal.aborted) return null;
    if (error instanceof VerdictsNotWritten) throw fileError(verdictsNotWrittenText(error, place!), error);
    throw error;
  } finally {
    process.off("SIGINT", interrupt);
    line.clear();
    await graders.close();
    await verdicts.close();
  }
}

async function openVerdictFile(place: string | null): Promise<VerdictFile> {
  if (place === null) return VerdictFile.open(null);
  try {
    makeFolder(dirname(place));
    return await retryWhileLocked(() => VerdictFile.open(place));
  } catch (error) {
    throw cannotBeWritten(place, error, gradeExitCode.file);
  }
}

async function isolationFor({ allowWeakIsolation }: GradeFlags): Promise<Isolation> {
  const isolation = await strongestIsolation();
  if (isStrong(isolation)) return isolation;
  if (allowWeakIsolation !== true) {
    throw new CliError(
      "This machine cannot lock submissions up well enough for grades: paxoslab doctor says what is missing. " +
        "To grade all the same, say --allow-weak-isolation.",
      gradeExitCode.weak,
    );
  }
  warn("weak isolation; the report says so too.");
  return isolation;
}

/** Says whose points differ from an earlier report, in the terminal and in the report. */
function withEarlier(
  report: ClassReport,
  earlier: ClassReport,
  { compare, format, out }: GradeFlags,
): ClassReport {
  const whole = comparedWith(report, earlier);
  // Markdown in the terminal has the same list.
  if (format === "markdown" && out === undefined) return whole;
  const lines = differencesText(whole);
  warn(
    lines === "" ? `nobody's points differ from ${compare}.` : `points that differ from ${compare}:${lines}`,
  );
  return whole;
}

/** A line for each difference to the earlier report, each after a line break. */
export function differencesText(report: ClassReport): string {
  const { differences, note } = withDisplayNames(report).compared!;
  const lines = differences.map(
    ({ student, exercise, before, after, because }) =>
      `\n  ${oneLine(student)}, ${exercise}: ${pointsText(before)} → ${pointsText(after)}` +
      (because === undefined ? "" : ` (${because})`),
  );
  return lines.join("") + (note === undefined ? "" : `\n${note}`);
}
