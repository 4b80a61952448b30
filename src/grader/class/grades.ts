import {
  earnedPoints,
  loadedExercise,
  maximumOf as maximumOfExercise,
  onScale,
  roundPoints,
  type Verdict,
} from "../../judge/core/index.ts";
import { formatCount } from "../../text/index.ts";
import type { Change, ClassReport, Grade, Marks, Points } from "./schema.ts";

/** The maximum points for an exercise, taken from another row of the report or else from its judge. */
export function maxPoints(slug: string, grades: readonly Grade[]): number {
  const row = grades.find(({ exercise }) => exercise === slug);
  return row?.of ?? maximumOfExercise(loadedExercise(slug));
}

/** The grades of each student, in the order of the report. */
export const byStudent = (grades: readonly Grade[]): readonly (readonly [string, readonly Grade[]])[] => [
  ...Map.groupBy(grades, ({ student }) => student),
];

/** The points that the judge gave. `marksOf` returns the points after the course's rules. */
export function pointsOf({ result }: Grade): number {
  return result.kind === "judged" ? result.verdict.points : 0;
}

/** The judge's points before the cap for unsafe solutions, which only verdicts of release 0.6 and earlier have. */
export const uncappedPointsOf = (grade: Grade): number =>
  grade.result.kind === "judged" && isOfOldRule(grade) ? earnedPoints(grade.result.verdict) : pointsOf(grade);

export const isOfOldRule = ({ result }: Grade): boolean =>
  result.kind === "judged" && result.verdict.rule === undefined;

/** The rule that gave a verdict its points, as a noun phrase. */
export function ruleOf({ rule, ownWork }: Verdict): string {
  if (rule !== undefined) return "the rule of release 0.7";
  return `the rule of release 0.6 and earlier${ownWork === undefined ? "" : ', with "scoring: own-work"'}`;
}

/** The verdict as its student reads it, on the course's scale. */
export function shownVerdict(verdict: Verdict, { marks }: Grade): Verdict {
  if (marks === undefined || marks.of === 0 || verdict.rule === undefined) return verdict;
  return onScale(verdict, { of: marks.of, ...(marks.cases && { weights: marks.cases }) });
}

/** Whether a change is the course's cap for an unsafe solution. In stored reports, only its reason identifies it. */
export const isCap = ({ because }: Change): boolean => /^at most [\d.]+% of the points, since /.test(because);

/** The seed of each judged exercise. */
export function seedsOf(grades: readonly Grade[]): Readonly<Record<string, number>> {
  return Object.fromEntries(
    grades.flatMap(({ exercise, result }) =>
      result.kind === "judged" ? [[exercise, result.verdict.seed]] : [],
    ),
  );
}

/** A line for the student with the seeds that reproduce their test inputs, or no line if nothing was judged. */
export function seedsText(grades: readonly Grade[]): readonly string[] {
  const seeds = Object.entries(seedsOf(grades)).map(([slug, seed]) => `${slug} ${seed}`);
  return seeds.length === 0 ? [] : [`Seeds of your test inputs: ${seeds.join(", ")}.`];
}

/** The kinds of isolation that were used. */
export function isolationsOf({ grades }: ClassReport): readonly string[] {
  return [
    ...new Set(grades.flatMap(({ result }) => (result.kind === "judged" ? [result.isolation.kind] : []))),
  ];
}

/** Describes a problem with the submission as a whole, or returns null if its checks were run. */
export function problemOf({ exercise, result }: Grade): string | null {
  switch (result.kind) {
    case "judged":
      return result.verdict.disqualified?.sentence ?? null;
    case "not handed in":
      return `${exercise}.ts was not submitted.`;
    case "not readable":
      return result.sentence;
    case "not judged":
      // The result's own sentence may be a stack trace, which is not for students.
      return "The grader failed on this submission, through no fault of the student.";
  }
}

const maxLeftoversShown = 5;

/** Names the files and statuses that a grade does not take into account; null if there are none. */
export function leftoversText({ leftovers = [], of, marks }: Grade): string | null {
  const maximum = marks?.of ?? of;
  const names = leftovers
    .filter(({ kind, isCommon }) => kind !== "version" && !isCommon)
    .sort((a, b) => Number(a.kind === "file") - Number(b.kind === "file"))
    .map(({ kind, name, points }) => {
      if (kind === "rival")
        return `${name} (the checks give it ${roundPoints((points! * maximum) / of)} of ${maximum})`;
      return kind === "file" ? name : `the status “${name}”`;
    });
  if (names.length === 0) return null;
  const more = names.length > maxLeftoversShown ? `, and ${names.length - maxLeftoversShown} more` : "";
  return `Not taken into account: ${names.slice(0, maxLeftoversShown).join(", ")}${more}.`;
}

/** The class seed of an exercise. */
export const classSeedOf = ({ seed, seeds }: ClassReport, exercise: string): number =>
  seeds?.[exercise] ?? seed;

/** `Seed 7`, or the seed of each exercise if they differ. */
export function classSeedsText(report: ClassReport): string {
  const seeds = report.exercises.map((exercise) => classSeedOf(report, exercise));
  if (new Set(seeds).size < 2) return `Seed ${seeds[0] ?? report.seed}`;
  return `Seeds: ${report.exercises.map((exercise, index) => `${exercise} ${seeds[index]}`).join(", ")}`;
}

/** The footer of a human-readable report, with the seeds, the isolation and the rule that were used. */
export function gradingText(report: ClassReport): string {
  const rules = new Set(
    report.grades.flatMap(({ result }) => (result.kind === "judged" ? ruleOf(result.verdict) : [])),
  );
  const points = rules.size === 0 ? "" : ` Points by ${[...rules].join(", and by ")}.`;
  return `${classSeedsText(report)}; isolation: ${isolationsOf(report).join(", ") || "nothing was run"}.${points}`;
}

/**
 * Adds the rows of students who have handed in nothing for an exercise.
 *
 * @param known rows from which to take the maximum of each exercise.
 */
export function withMissing(
  exercises: readonly string[],
  grades: readonly Grade[],
  students: readonly string[] = [...new Set(grades.map(({ student }) => student))],
  known: readonly Grade[] = grades,
): readonly Grade[] {
  const present = new Set(grades.map(({ student, exercise }) => JSON.stringify([student, exercise])));
  const missing = students.flatMap((student) =>
    exercises
      .filter((exercise) => !present.has(JSON.stringify([student, exercise])))
      .map((exercise): Grade => ({
        student,
        exercise,
        of: maxPoints(exercise, known),
        result: { kind: "not handed in" },
      })),
  );
  return [...grades, ...missing].sort(inOrder(exercises));
}

/** Removes exercises without any submission. */
export function withoutUnsubmitted(report: ClassReport): ClassReport {
  if (report.grades.length === 0) return report;
  const grades = ofSubmittedExercises(report.grades);
  const submitted = new Set(grades.map(({ exercise }) => exercise));
  return { ...report, exercises: report.exercises.filter((slug) => submitted.has(slug)), grades };
}

/**
 * Keeps the grades of the exercises that somebody has submitted, or all grades if there is no such exercise. An unreadable
 * submission could be for any exercise, so it is not counted as a submission here.
 */
export function ofSubmittedExercises(grades: readonly Grade[]): readonly Grade[] {
  const submitted = new Set(
    byStudent(grades)
      .filter(([, own]) => !isUnreadable(own))
      .flatMap(([, own]) => own.filter(({ result }) => result.kind !== "not handed in"))
      .map(({ exercise }) => exercise),
  );
  return submitted.size === 0 ? grades : grades.filter(({ exercise }) => submitted.has(exercise));
}

/** Whether the submission as a whole is unreadable. */
const isUnreadable = (grades: readonly Grade[]): boolean =>
  grades.every(({ result }) => result.kind === "not readable") && new Set(grades.map(problemOf)).size === 1;

export const inOrder =
  (exercises: readonly string[]) =>
  (a: Grade, b: Grade): number => {
    if (a.student !== b.student) return a.student < b.student ? -1 : 1;
    return exercises.indexOf(a.exercise) - exercises.indexOf(b.exercise);
  };

/** The marks of a grade, which are its points after the course's rules. Without a course, they are the judge's points. */
export function marksOf(grade: Grade): Marks {
  const points = pointsOf(grade);
  return grade.marks ?? { judged: points, of: grade.of, changes: [], points };
}

/**
 * Whether the grade has a mark to upload: the exercise was submitted, or a course rule such as an adjustment applies to it.
 * Other missing submissions are left to the learning platform's own policy.
 */
export const isMarked = (grade: Grade): boolean =>
  grade.result.kind !== "not handed in" || marksOf(grade).changes.length > 0;

export const totalOf = (grades: readonly Grade[]): { readonly points: number; readonly of: number } => ({
  points: roundPoints(grades.reduce((sum, grade) => sum + marksOf(grade).points, 0)),
  of: roundPoints(grades.reduce((sum, grade) => sum + marksOf(grade).of, 0)),
});

/** The maximum for a student who is not excused from anything. */
export const maximumOf = (grades: readonly Grade[]): number =>
  Math.max(0, ...byStudent(grades).map(([, own]) => totalOf(own).of));

/** A student's total, or null if no grade has a mark. Otherwise, missing submissions count as 0. */
export const totalIn = (grades: readonly Grade[]): Points | null =>
  grades.some(isMarked) ? totalOf(grades) : null;

export { roundPoints };

/**
 * Formats changes as `−4 (handed in 2 days late), +2 (explained it well)`. It avoids semicolons, at which some
 * spreadsheets start a new cell.
 */
export const changesText = (grade: Grade): string =>
  marksOf(grade)
    .changes.map(({ points, because }) => `${formatSigned(points)} (${because})`)
    .join(", ");

/** Explains the final points; null if they are the judge's. */
export function marksText(grade: Grade): string | null {
  if (grade.marks === undefined) return null;
  const { judged, of, points } = grade.marks;
  const changes = changesText(grade);
  return `The checks gave ${judged} of ${of} points.${changes === "" ? "" : ` Adjustments: ${changes}.`} The final grade is ${points} of ${of}.`;
}

const formatSigned = (points: number): string => {
  if (points === 0) return "0";
  return points < 0 ? `−${-points}` : `+${points}`;
};

/** `12 of 14`, or a dash. */
export function pointsText(points: Points | null): string {
  if (points === null) return "–";
  return points.of === 0 ? "excused" : `${points.points} of ${points.of}`;
}

/** The final points of a grade, or null if it has no mark (see {@link isMarked}). */
export function pointsIn(grade: Grade | undefined): Points | null {
  if (grade === undefined || !isMarked(grade)) return null;
  const { points, of } = marksOf(grade);
  return { points, of };
}

/** The submission time as the platform reports it, or null if there is none. */
export function timeText({ handedIn }: Grade): string | null {
  if (handedIn?.at !== undefined) return handedIn.at;
  return handedIn?.isLate === true ? "late" : null;
}

/** `acceptor.ts, 1,234 bytes, SHA-256 9f86…, handed in 2026-12-01 10:00`; null if no file was judged. */
export function fileText(grade: Grade): string | null {
  const { file } = grade;
  if (file === undefined) return null;
  const time = timeText(grade);
  const size = formatCount(file.size, "byte");
  return [file.path, size, `SHA-256 ${file.sha256}`, ...(time === null ? [] : [`handed in ${time}`])].join(
    ", ",
  );
}
