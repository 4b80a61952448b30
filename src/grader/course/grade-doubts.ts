/** Finds the grades that the instructor must review. Most are settled by an entry under `adjust` in the course file. */
import { isMarked, leftoversText, marksOf, pointsText, roundPoints } from "../class/grades.ts";
import { openForeignGrades } from "../class/foreign-grades.ts";
import {
  digestOf,
  failuresOf,
  hasOpenLeftovers,
  isOpenToReview,
  whyCrashed,
  whyRefused,
  whyUnchecked,
} from "../class/review.ts";
import type { Grade } from "../class/schema.ts";
import type { Course } from "./course.ts";
import type { Doubt, InputPaths } from "./doubts.ts";

const adjustmentFor = (grade: Grade, amount: string): string =>
  `- { student: ${JSON.stringify(grade.student)}, exercise: ${grade.exercise}, ${amount}, because: reviewed, reviewed: "${digestOf(grade)}" }`;

/** Lists the grades that rest on a guess, or that the platform contradicts. */
export function doubtsAboutGrades(grades: readonly Grade[], paths: InputPaths): readonly Doubt[] {
  const list = (lead: string, reasonOf: (grade: Grade) => string | undefined): readonly Doubt[] => {
    const lines = grades.filter(isOpenToReview).flatMap((grade) => {
      const reason = reasonOf(grade);
      return reason === undefined ? [] : `${adjustmentFor(grade, "points: 0")} # ${reason}`;
    });
    const text = `${lead}, or add these lines under "adjust:" in ${paths.course}, where "points: 0" confirms a grade and "set: N" replaces it:`;
    return lines.length === 0 ? [] : [{ text, lines }];
  };
  const foreign = new Set(openForeignGrades(grades));
  return [
    ...list(
      "The platform and the course file disagree about who is late. Correct the deadline or its time zone, grant an extension",
      ({ marks }) => marks?.disagreement,
    ),
    ...list(
      `These grades depend on a time that is not known exactly. Give the local time of day in ${paths.homework?.times ?? `a column "Handed in" of ${paths.roster}`}`,
      ({ marks }) => marks?.uncertainTime,
    ),
    ...list(
      "The platform has grades that were entered by hand. They are not in the totals, and the upload leaves these students out. " +
        "Clear the grade there and download its table again",
      (grade) => (foreign.has(grade) ? grade.foreignGrade : undefined),
    ),
    ...list(
      "These submissions have changed since you reviewed them, so their entries no longer apply. Delete the entries",
      ({ marks }) => marks?.outdated,
    ),
    ...list("No check ran on these submissions. Correct the files and grade again", whyUnchecked),
    ...list(
      "These submissions have lost points because they use something that the sandbox forbids. Correct the files and grade again",
      whyRefused,
    ),
    ...list(
      "These submissions fail checks because of a missing import, or most checks because of one exception or endless loop, which may be a mere slip. Correct the files and grade again",
      whyCrashed,
    ),
    ...list("These submissions are the unchanged stub. Replace the files and grade again", (grade) =>
      grade.isStub ? `${gradedText(grade)}.` : undefined,
    ),
    ...list(
      "These students have a file or a status that could change their grade. Rename or remove files and grade again",
      (grade) => (hasOpenLeftovers(grade) ? `${gradedText(grade)}. ${leftoversText(grade)}` : undefined),
    ),
  ];
}

const gradedText = (grade: Grade): string =>
  grade.file === undefined ? "No solution was found" : `${grade.file.path} has ${pointsText(marksOf(grade))}`;

/** Lists the submissions on which the grader has failed, as entries to paste under `adjust`. */
export function doubtsAboutFailures(grades: readonly Grade[]): readonly Doubt[] {
  const lines = grades.flatMap((grade) => {
    const [error] = failuresOf(grade);
    return error === undefined ? [] : `${adjustmentFor(grade, "set: POINTS")} # ${error.split("\n", 1)[0]}`;
  });
  const text =
    "the grader failed on these submissions, through no fault of the students. Grade them again. If the failure recurs, " +
    'mark them by hand, and add these lines under "adjust:" in the course file:';
  return lines.length === 0 ? [] : [{ text, lines }];
}

/**
 * Lists adjustments that may not do what the instructor intended.
 *
 * @param grades with the course's marks applied.
 */
export function doubtsAboutPoints(grades: readonly Grade[], { adjust, file }: Course): readonly Doubt[] {
  const exercises = new Set(grades.map(({ exercise }) => exercise));
  const unsigned = adjust
    .filter(({ kind, exercise }) => kind === "unsigned" && exercises.has(exercise))
    .map(
      ({ student, exercise, points }) => `${student}, ${exercise}: "points: +${points}" or "set: ${points}"`,
    );
  const tooHigh = grades.flatMap((grade) => {
    const { points, of, bonus = 0 } = marksOf(grade);
    return points > roundPoints(of + bonus) ? `${grade.student}, ${grade.exercise}: ${points} of ${of}` : [];
  });
  return [
    {
      text: `These points under "adjust:" in ${file} have no sign, and were added. Say whether to add or to set them:`,
      lines: unsigned,
    },
    {
      text: `These grades are above the maximum. Correct "adjust:" in ${file}, or write "bonus" for the points that may exceed it:`,
      lines: tooHigh,
    },
  ].filter(({ lines }) => lines.length > 0);
}

/**
 * Lists the students who had a grade in the earlier report but have none now. An upload has no row for them, so the learning
 * platform would keep their old grade.
 */
export function doubtsAboutWithdrawn(grades: readonly Grade[], earlier: readonly Grade[]): readonly Doubt[] {
  const gradedIn = (all: readonly Grade[]): ReadonlySet<string> =>
    new Set(
      all.flatMap((grade) =>
        isMarked(grade) && marksOf(grade).of > 0 && !grade.isUnassigned ? grade.student : [],
      ),
    );
  const [before, now] = [gradedIn(earlier), gradedIn(grades)];
  const students = new Set(grades.map(({ student }) => student));
  const lines = [...students].filter((student) => before.has(student) && !now.has(student));
  const text =
    "These students no longer have a grade, which an upload cannot express. " +
    "If you have uploaded their earlier grade, remove it by hand on the platform:";
  return lines.length === 0 ? [] : [{ text, lines }];
}
