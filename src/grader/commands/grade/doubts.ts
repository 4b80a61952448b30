/** Reports what the instructor should review after grading. */
import {
  doubtsAboutClass,
  doubtsAboutFailures,
  doubtsAboutWithdrawn,
  oneLine,
  problemsToReview,
  withDisplayNames,
  type ClassReport,
  type Course,
  type Doubt,
  type RosteredReport,
} from "../../index.ts";
import { gradeExitCode } from "../exit-codes.ts";
import { warn } from "../../../platform/command/index.ts";
import type { GradeFlags } from "./deliver.ts";

interface Run {
  /** With the roster and the course applied. */
  readonly marked: ClassReport;
  readonly rostered: RosteredReport | null;
  readonly course: Course | null;
  /** The report of `--compare`. */
  readonly earlier: ClassReport | null;
}

/** Prints the minor concerns about a grading run as warnings, and returns those that need review. */
export function doubtsOfRun({ marked, rostered, course, earlier }: Run, flags: GradeFlags): readonly Doubt[] {
  const paths = {
    roster: flags.roster ?? "a roster (--roster)",
    course: flags.course ?? "a course file (--course)",
  };
  const isUpload = flags.format === "moodle" || flags.format === "canvas";
  const shared = earlier?.grades.filter(({ exercise }) => marked.exercises.includes(exercise)) ?? [];
  const doubts: readonly Doubt[] = [
    ...problemsToReview(withDisplayNames(marked)).map((text) => ({ text })),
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
  const [failed] = doubtsAboutFailures(grades);
  if (failed === undefined) return doubts.length === 0 ? gradeExitCode.ok : gradeExitCode.look;
  warnOfDoubt(failed);
  return gradeExitCode.notJudged;
}
