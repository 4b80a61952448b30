import { onScale, type Verdict } from "../../judge/core/index.ts";
import { attemptsOf, withAttempts } from "../class/attempts.ts";
import { isOfOldRule, roundPoints } from "../class/grades.ts";
import { digestOf } from "../class/review.ts";
import type { Change, ClassReport, Grade, Marks } from "../class/schema.ts";
import type { Member } from "../class/roster.ts";
import { withRoster } from "../class/with-roster.ts";
import { weightsFor, weightsIn, type Weights } from "./checks.ts";
import type { Course } from "./course.ts";
import { inFile } from "./fields.ts";
import { issuedWorth, type Worth } from "./issued.ts";
import { chooseAttempts, dayOrderOf, type LateRules } from "./late.ts";
import type { Adjustment } from "./records.ts";
import { resolveStudents } from "./students.ts";
import { withUncertainTimes } from "./uncertain-times.ts";
import { zoneData } from "./zone-data.ts";

/**
 * Applies a course's rules to a report, replacing any that were applied before.
 *
 * @param rows the name of each member in the report.
 * @throws RangeError for an unknown student or check, and for an ambiguous date.
 */
export function withCourse(
  report: ClassReport,
  course: Course,
  members: readonly Member[] = [],
  rows: ReadonlyMap<Member, string> = withRoster(report, members).rows,
): ClassReport {
  const students = Map.groupBy(report.grades, ({ student }) => student);
  const { adjust, extensions, excused } = course;
  const rules = inFile(course.file, () => {
    const meant = resolveStudents({ adjust, extensions, excused }, report.grades, members, rows);
    rejectAmbiguousSet(adjust, meant);
    const weights = new Map([...course.weights].map(([slug, written]) => [slug, weightsFor(slug, written)]));
    return { meant, weights, order: dayOrderOf(report, course, members) };
  });
  const grades = [...students].flatMap(([student, studentGrades]) => {
    const isTheirs = (entry: { readonly student: string }): boolean =>
      rules.meant.get(entry.student) === student;
    const own = { course, order: rules.order, extensions: extensions.filter(isTheirs) };
    const excuseOf = ({ exercise }: Grade) =>
      excused.find((entry) => isTheirs(entry) && entry.exercises.includes(exercise));
    const counted = withUncertainTimes(own, (late) =>
      withMarks(
        studentGrades.filter((grade) => !excuseOf(grade)),
        late,
        { adjust: adjust.filter(isTheirs), weights: rules.weights },
      ),
    );
    return studentGrades.map(
      (grade) =>
        counted.find(({ exercise }) => exercise === grade.exercise) ??
        asExcused(grade, excuseOf(grade)!.because),
    );
  });
  const { title: _, timeZoneData: __, ...untitled } = report;
  return {
    ...untitled,
    ...(course.title !== null && { title: course.title }),
    ...(course.deadlines.size > 0 && { timeZoneData: zoneData() }),
    grades,
  };
}

/** An excused exercise counts towards neither the points nor the maximum, and uses no free late day. */
function asExcused(grade: Grade, reason: string | null): Grade {
  const changes = [{ points: 0, because: reason === null ? "excused" : `excused: ${reason}` }];
  return { ...grade, marks: { judged: 0, of: 0, changes, points: 0 } };
}

interface OtherRules {
  /** This student's adjustments. */
  readonly adjust: readonly Adjustment[];
  readonly weights: ReadonlyMap<string, Weights>;
}

/**
 * Computes one student's marks, in this order: the course's scale, late penalties, the choice of attempt, and manual
 * adjustments.
 */
function withMarks(
  grades: readonly Grade[],
  rules: LateRules,
  { adjust, weights }: OtherRules,
): readonly Grade[] {
  const { course } = rules;
  const entries = new Map(grades.map((grade) => [grade.exercise, entriesAbout(grade, adjust)]));
  const entriesFor = ({ exercise }: Grade) => entries.get(exercise)!;
  const adjustmentsOf = (grade: Grade): readonly Adjustment[] => entriesFor(grade).current ?? [];
  const worth = grades.map((whole) =>
    attemptsOf(whole).map((attempt) => {
      const grade = withAttempts(whole, [attempt]);
      const [{ exercise, result }, of] = [grade, course.points.get(grade.exercise) ?? grade.of];
      if (result.kind !== "judged") return { grade, of, judged: 0, cap: [] };
      const { verdict, ...points } =
        result.verdict.rule === undefined
          ? issuedWorth(result.verdict, of, weights.get(exercise), course.unsafe.get(exercise))
          : worthIn(result.verdict, of, weights.get(exercise));
      return { grade: { ...grade, result: { ...result, verdict } }, of, ...points };
    }),
  );
  const choices = chooseAttempts(
    worth.map((attempts) =>
      attempts.map(({ grade, of, judged, cap }) => ({
        grade,
        of,
        judged: sum(judged, cap),
        adjusted: (points: number) => Math.max(0, sum(points, manualChanges(adjustmentsOf(grade), points))),
      })),
    ),
    rules,
  );
  return worth.map((attempts) => {
    const {
      attempt = 0,
      changes: late = [],
      freeDays,
      disagreement,
    } = choices.get(attempts[0]!.grade.exercise) ?? {};
    const { grade, cap, ...points } = attempts[attempt]!;
    const others = attempts
      .filter((_, index) => index !== attempt)
      .flatMap((other) => attemptsOf(other.grade));
    const choice =
      others.length === 0 ? [] : [{ points: 0, because: `the best of ${attempts.length} submissions` }];
    const ruled = [...choice, ...cap, ...late];
    const changes = [...ruled, ...manualChanges(adjustmentsOf(grade), sum(points.judged, ruled))];
    const bonus = sum(
      0,
      adjustmentsOf(grade).filter(({ kind }) => kind === "bonus"),
    );
    const outdated = entriesFor(grade).outdated?.find(({ kind, points }) => kind === "set" || points !== 0);
    const marks: Marks = {
      ...points,
      changes,
      ...(bonus > 0 && { bonus }),
      ...(freeDays && { freeDays }),
      ...(disagreement !== undefined && { disagreement }),
      ...decisionIn(adjustmentsOf(grade), grade),
      ...(outdated && { outdated: `The entry was for another file: ${outdated.because}` }),
      points: Math.max(0, sum(points.judged, changes)),
    };
    return { ...grade, ...(others.length > 0 && { others }), marks };
  });
}

/**
 * Other adjustments, such as a bonus, do not show that the instructor has reviewed the grade. A confirmation must have the digest of the
 * reviewed file, unless nothing was submitted or the grade dates from release 0.6 or earlier.
 */
function decisionIn(adjustments: readonly Adjustment[], grade: Grade): Pick<Marks, "decision"> {
  if (adjustments.some(({ kind }) => kind === "set")) return { decision: "set" };
  const isConfirmed = ({ points, reviewed }: Adjustment): boolean =>
    points === 0 && (reviewed !== undefined || isOfOldRule(grade) || grade.file === undefined);
  return adjustments.some(isConfirmed) ? { decision: "confirmed" } : {};
}

/**
 * Converts manual adjustments to changes. A `set` becomes the difference from the previous points, so that the changes
 * still add up.
 */
const manualChanges = (adjustments: readonly Adjustment[], before: number): readonly Change[] =>
  adjustments.map(({ kind, points, because }) =>
    kind === "set"
      ? { points: roundPoints(points - before), because: `set to ${points}: ${because}` }
      : { points, because },
  );

/**
 * Rejects a `set` combined with other adjustments for the same student and exercise, because the result would depend on their
 * order. A bonus is allowed, because it is clearly meant to be added on top.
 */
function rejectAmbiguousSet(adjust: readonly Adjustment[], meant: ReadonlyMap<string, string>): void {
  const regular = adjust.filter(({ kind }) => kind !== "bonus");
  const groups = Map.groupBy(
    regular,
    ({ student, exercise, reviewed }) =>
      `${meant.get(student) ?? student}, ${exercise}${reviewed ? ` (${reviewed})` : ""}`,
  );
  for (const [key, entries] of groups)
    if (entries.length > 1 && entries.some(({ kind }) => kind === "set"))
      throw new RangeError(
        `adjust sets the points of ${key} and also changes them in another entry. Keep only one of them.`,
      );
}

const sum = (judged: number, changes: readonly Change[]): number =>
  roundPoints(changes.reduce((total, { points }) => total + points, judged));

function worthIn(verdict: Verdict, of: number, weights: Weights | undefined): Worth {
  const { points, cases } = onScale(verdict, {
    of,
    ...(weights && { weights: weightsIn(verdict, weights) }),
  });
  return { verdict, judged: points, ...(weights && { cases: cases.map((one) => one.of) }), cap: [] };
}

/** An entry with the digest of another submission is outdated. */
function entriesAbout(
  grade: Grade,
  adjust: readonly Adjustment[],
): Partial<Record<"current" | "outdated", readonly Adjustment[]>> {
  const digest = digestOf(grade);
  const own = adjust.filter(({ exercise }) => exercise === grade.exercise);
  return Object.groupBy(own, ({ reviewed = digest }) => (reviewed === digest ? "current" : "outdated"));
}
