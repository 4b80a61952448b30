import { existsSync, globSync } from "node:fs";
import { availableParallelism } from "node:os";
import {
  comparedWith,
  withDisplayNames,
  withForeignGrades,
  rowsWithGrades,
  gradeClass,
  Graders,
  isProtectedSeed,
  isStrong,
  VerdictsNotWritten,
  commonFilesNote,
  NoSuchPath,
  oneLine,
  pointsText,
  randomClassSeed,
  strongestIsolation,
  listStudents,
  withoutUnsubmitted,
  VerdictFile,
  type Member,
  type ClassReport,
  type Course,
  type Isolation,
  type Limits,
  type RosteredReport,
  findSubmissions,
} from "../../index.ts";
import { givenTexts } from "../../../judge/study/reference-solutions.ts";
import {
  badUsage,
  CliError,
  cannotBeWritten,
  warn,
  ProgressLine,
  rejectOverwriting,
} from "../../../platform/command/index.ts";
import { gradeExitCode } from "../exit-codes.ts";
import {
  withCourseRules,
  loadCourse,
  rejectUnknownStudents,
  withWholeRoster,
  loadRoster,
  fileError,
} from "./course.ts";
import { doubtsOfRun, exitCodeOf } from "./doubts.ts";
import {
  writeReport,
  singleSubmissionFormats,
  validateFlags,
  verdictFileFor,
  type GradeFlags,
} from "./deliver.ts";
import { defaultExercises, namedExercises } from "./exercises.ts";
import { onPlatform } from "./platform-rules.ts";
import { readMerged, readReport } from "./stored-reports.ts";
import { basename, dirname, join, resolve } from "node:path";
import {
  makeFolder,
  retryWhileLocked,
  describeFileError,
  AccessError,
} from "../../../platform/files/index.ts";
import { rm } from "node:fs/promises";

export const sharedSeedText =
  "All shards need the same seed. Pass the same secret string to each with --seed.";

const worksheetText =
  "--format moodle needs Moodle's grading worksheet as --roster. The number in a folder's name may be that of a group, whose grade would go to the participant with that number.";

/** Grades submissions or, with `--from`, reformats existing reports. Resolves with the exit code. */
export async function grade(paths: readonly string[], flags: GradeFlags): Promise<number> {
  validateFlags(paths, flags);
  if (flags.shard !== undefined && flags.seed === undefined) throw badUsage(sharedSeedText);
  if (flags.format === "moodle" && flags.roster === undefined && flags.from !== true)
    throw badUsage(worksheetText);
  const course = flags.course === undefined ? null : await loadCourse(flags.course);
  const members = flags.roster === undefined ? null : await loadRoster(flags.roster);
  const exercises = await chosenExercises(paths, flags, course);
  const earlier = flags.compare === undefined ? null : await readReport(flags.compare);
  const wanted = { slugs: exercises, isSingle: isSingle(flags) };
  const students = flags.from === true ? [] : await listStudents(paths, wanted).catch(asMissingPath);
  await protectInputs(paths, flags, wanted, course?.exercises ?? []);
  if (course !== null && flags.from !== true) rejectUnknownStudents(course, students, members ?? []);
  // A single submission is quick to judge again, so it needs no verdict file.
  const verdicts = students.flat().length > 1 ? verdictPathFor(paths, flags) : null;
  const judged =
    flags.from === true
      ? await readMerged(paths, members ?? [])
      : await gradeSubmissions(paths, exercises, flags, { verdictPath: verdicts, members: members ?? [] });
  if (judged === null) return gradeExitCode.interrupted;
  if (flags.format === "moodle" && members === null && judged.grades.every(({ name }) => name === undefined))
    throw badUsage(worksheetText);
  // The roster may be among the submissions, which is where a semester keeps Moodle's worksheet.
  const leftOut = judged.leftOut?.filter(({ path }) => path !== basename(flags.roster ?? ""));
  const report = { ...judged, ...(leftOut && { leftOut }) };
  for (const note of [...(report.notes ?? []), ...commonFilesNote(report)]) warn(note);
  // Exercises without submissions are dropped, unless they were requested or another shard may have submissions for them.
  const isComplete = flags.shard === undefined && flags.exercise === undefined;
  const submitted = isComplete ? withoutUnsubmitted(report) : report;
  const rostered = members === null ? null : withWholeRoster(submitted, members, course);
  const everybody = rostered?.report ?? submitted;
  const prepared =
    course !== null && singleSubmissionFormats.includes(flags.format) && flags.from !== true
      ? await onPlatform({ report: everybody, course }, flags.format, paths[0]!)
      : { report: everybody, course };
  const all =
    prepared.course === null ? everybody : withCourseRules(prepared.report, prepared.course, rostered);
  // Filter only after the course's rules are applied, because the omitted exercises may have used up free late days.
  const chosen = flags.from === true ? onlyExercises(all, flags) : all;
  const marked = rostered === null ? chosen : withForeignGrades(chosen, { rows: rowsOf(rostered), earlier });
  await writeReport(earlier === null ? marked : withEarlier(marked, earlier, flags), flags, members ?? []);
  // Per-submission platforms treat a non-zero exit code as a broken grader and show no report.
  const doubts = singleSubmissionFormats.includes(flags.format)
    ? []
    : doubtsOfRun({ marked, rostered, course, earlier }, flags);
  const code = exitCodeOf(marked, doubts);
  // The verdict file is only needed to resume, so delete it once every submission has been judged.
  if (code !== gradeExitCode.notJudged && verdicts !== null)
    await retryWhileLocked(() => rm(verdicts, { force: true }));
  return code;
}

/** The report may be written into a folder of submissions, but not over one of them, nor over a custom exercise. */
async function protectInputs(
  paths: readonly string[],
  flags: GradeFlags,
  wanted: Parameters<typeof findSubmissions>[1],
  customExercises: readonly string[],
): Promise<void> {
  const { out, format, from, compare, course, roster } = flags;
  const reports = [compare, ...(from === true ? paths : [])];
  const output = { name: "--out", path: out, mayReplace: format === "json" ? reports : [] };
  await rejectOverwriting([output], async () => {
    const submissions = from === true ? [] : (await findSubmissions(paths, wanted)).submissions;
    const handedIn = submissions.flatMap(({ parts }) => parts.flatMap(({ path }) => programsIn(path)));
    const folders = customExercises.map((folder) => resolve(dirname(course!), folder));
    const sources = folders.flatMap((folder) => [join(folder, "README.md"), ...programsIn(folder)]);
    return [...paths, compare, course, roster, ...handedIn, ...sources];
  });
}

/** Reports that an earlier run has left in a folder may be replaced, so only programs and notebooks count. */
const programsIn = (path: string): readonly string[] => [
  path,
  ...globSync("**/*.{ts,mts,js,mjs,ipynb}", { cwd: path, exclude: ["**/node_modules"] }).map((name) =>
    join(path, name),
  ),
];

const rowsOf = ({ work, rows }: RosteredReport): ReadonlyMap<string, readonly Member[]> =>
  new Map(
    work.flatMap((own) => (rows.has(own.member) ? [[rows.get(own.member)!, rowsWithGrades(own)]] : [])),
  );

async function chosenExercises(
  paths: readonly string[],
  flags: GradeFlags,
  course: Course | null,
): Promise<readonly string[]> {
  if (flags.exercise !== undefined) return namedExercises(flags.exercise);
  // With --from, the reports say which exercises there are.
  return flags.from === true ? [] : defaultExercises(paths, isSingle(flags), course).catch(asMissingPath);
}

/** Restricts a report to the exercises of `--exercise`. */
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

/** Exercism kills a test runner after 20 seconds including startup, so the limit has to leave time for one retry. */
const exercismLimits: Partial<Limits> = { wall: 10_000 };

const isSingle = ({ single, format }: GradeFlags): boolean =>
  single === true || singleSubmissionFormats.includes(format);

/** The path of the verdict file, or null if none is kept. */
function verdictPathFor(paths: readonly string[], { out }: GradeFlags): string | null {
  if (out === undefined) return null;
  const verdictPath = verdictFileFor(out, paths);
  if (verdictPath === null) {
    warn(
      `${out} is inside the submissions folder, so an interrupted run cannot resume. To allow that, choose an --out elsewhere.`,
    );
  } else if (existsSync(verdictPath)) warn(`resuming from ${verdictPath}.`);
  return verdictPath;
}

function asMissingPath(error: unknown): never {
  throw error instanceof NoSuchPath ? fileError(error.message, error) : error;
}

const verdictsNotWrittenText = ({ cause }: VerdictsNotWritten, verdictPath: string): string =>
  `${verdictPath} cannot be written: ${describeFileError(cause)}. The verdicts so far are kept. Free some space and run the command again to resume.`;

const unprotectedSeedText =
  "students can work out this --seed from their feedback. For new homework, omit it or use a long secret string.";

/** Returns null if interrupted. The verdicts reached so far are then in the verdict file. */
export async function gradeSubmissions(
  paths: readonly string[],
  exercises: readonly string[],
  flags: GradeFlags,
  {
    verdictPath,
    members,
    earlierSeed,
    otherVerdicts,
    again = [],
  }: {
    readonly verdictPath: string | null;
    readonly members: readonly Member[];
    readonly earlierSeed?: number;
    readonly otherVerdicts?: readonly string[];
    readonly again?: readonly string[];
  },
): Promise<ClassReport | null> {
  const isolation = await isolationFor(flags);
  if (flags.seed !== undefined && !isProtectedSeed(flags.seed) && !isSingle(flags)) warn(unprotectedSeedText);
  const jobs = flags.jobs ?? availableParallelism();
  const graders = new Graders({ isolation, jobs, limits: flags.format === "exercism" ? exercismLimits : {} });
  const verdicts = await openVerdictFile(verdictPath, otherVerdicts);
  const stop = new AbortController();
  const interrupt = (): void => {
    stop.abort();
    warn(verdictPath === null ? "stopping." : "stopping. Run the same command to resume.");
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
      again,
      given: givenTexts,
      signal: stop.signal,
      isSingle: isSingle(flags),
      skipsRivals: singleSubmissionFormats.includes(flags.format),
      members,
      ...(flags.shard === undefined ? {} : { shard: flags.shard }),
      onProgress: (done, all) => line.show(() => `${done} of ${all} submissions graded`),
    }).catch(asMissingPath);
  } catch (error) {
    if (stop.signal.aborted) return null;
    if (error instanceof VerdictsNotWritten)
      throw fileError(verdictsNotWrittenText(error, verdictPath!), error);
    throw error;
  } finally {
    process.off("SIGINT", interrupt);
    line.clear();
    await graders.close();
    await verdicts.close();
  }
}

export async function openVerdictFile(
  verdictPath: string | null,
  others?: readonly string[],
): Promise<VerdictFile> {
  if (verdictPath === null) return VerdictFile.open(null);
  try {
    makeFolder(dirname(verdictPath));
    return await VerdictFile.open(verdictPath, others);
  } catch (error) {
    if (error instanceof AccessError) throw fileError(error.message, error);
    throw cannotBeWritten(verdictPath, error, gradeExitCode.file);
  }
}

async function isolationFor({ allowWeakIsolation }: GradeFlags): Promise<Isolation> {
  const isolation = await strongestIsolation();
  if (isStrong(isolation)) return isolation;
  if (allowWeakIsolation !== true) {
    throw new CliError(
      "This machine cannot isolate submissions securely enough for grading. Run paxoslab doctor to see what is missing, " +
        "or add --allow-weak-isolation to grade anyway.",
      gradeExitCode.weak,
    );
  }
  warn("grading with weak isolation, which the report will also state.");
  return isolation;
}

/** Adds the differences from an earlier report to the report, and prints them. */
function withEarlier(
  report: ClassReport,
  earlier: ClassReport,
  { compare, format, out }: GradeFlags,
): ClassReport {
  const whole = comparedWith(report, earlier);
  // The Markdown report on standard output already contains this list.
  if (format === "markdown" && out === undefined) return whole;
  const lines = differencesText(whole);
  warn(lines === "" ? `no points differ from ${compare}.` : `points that differ from ${compare}:${lines}`);
  return whole;
}

/** Formats the differences from the earlier report, each on a new line. */
export function differencesText(report: ClassReport): string {
  const { differences, note } = withDisplayNames(report).compared!;
  const lines = differences.map(
    ({ student, exercise, before, after, because }) =>
      `\n  ${oneLine(student)}, ${exercise}: ${pointsText(before)} → ${pointsText(after)}` +
      (because === undefined ? "" : ` (${because})`),
  );
  return lines.join("") + (note === undefined ? "" : `\n${note}`);
}
