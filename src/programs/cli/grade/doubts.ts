/** Reports what the instructor should review after grading. */
import { formatCount } from "../../../text/index.ts";
import {
  attemptsOf,
  doubtsAboutClass,
  doubtsAboutWithdrawn,
  oneLine,
  problemsToReview,
  withDisplayNames,
  type ClassReport,
  type Course,
  type Doubt,
  type RosteredReport,
} from "../../grader/index.ts";
import { gradeExitCode } from "../exit-codes.ts";
import { warn } from "./course.ts";
import type { GradeFlags } from "./deliver.ts";

interface Run {
  /** The report before the roster and the course are applied. */
  readonly report: ClassReport;
  /** With the roster and the course applied. */
  readonly marked: ClassReport;
  readonly rostered: RosteredReport | null;
  readonly course: Course | null;
  /** The report of `--compare`. */
  readonly earlier: ClassReport | null;
}

/** Prints the minor concerns about a grading run as warnings, and returns those that need review. */
export function doubtsOfRun(
  { report, marked, rostered, course, earlier }: Run,
  flags: GradeFlags,
): readonly Doubt[] {
  const names = new Map(rostered?.report.grades.map(({ student, name }) => [student, name]));
  const grades = report.grades.map((grade) => {
    const name = names.get(grade.student);
    return name === undefined ? grade : { ...grade, name };
  });
  const paths = {
    roster: flags.roster ?? "a roster (--roster)",
    course: flags.course ?? "a course file (--course)",
  };
  const isUpload = flags.format === "moodle" || flags.format === "canvas";
  const shared = earlier?.grades.filter(({ exercise }) => marked.exercises.includes(exercise)) ?? [];
  const doubts: readonly Doubt[] = [
    ...problemsToReview(withDisplayNames({ ...report, grades })).map((text) => ({ text })),
    ...doubtsAboutClass(marked, rostered, course, paths),
    ...(isUpload ? doubtsAboutWithdrawn(marked.grades, shared) : []),
  ];
  for (const doubt of doubts) if (doubt.isMild) warnOfDoubt(doubt);
  return doubts.filter(({ isMild }) => !isMild);
}

/** Prints a concern without affecting the exit code. */
export const warnOfDoubt = (doubt: Doubt): void => warn(textOf(doubt, "  "));

const maxLength = 1_000;

const textOf = ({ text, lines = [] }: Doubt, indent: string): string =>
  [text, ...lines].map((line) => oneLine(line, maxLength)).join(`\n${indent}`);

/** Returns the exit code, and prints the reason if it is not 0. */
export function exitCodeOf({ grades }: ClassReport, doubts: readonly Doubt[]): number {
  if (doubts.length > 0)
    warn(`these items need your review:${doubts.map((doubt) => `\n  ${textOf(doubt, "    ")}`).join("")}`);
  const failed = grades.flatMap(attemptsOf).filter(({ result }) => result.kind === "not judged");
  if (failed.length === 0) return doubts.length === 0 ? gradeExitCode.ok : gradeExitCode.look;
  warn(
    `the grader failed on ${formatCount(failed.length, "submission")}, through no fault of the students. Run the command again.`,
  );
  return gradeExitCode.notJudged;
}
