import {
  earnedPoints,
  unsafeShare,
  withoutOwnWork,
  withOwnWork,
  type Verdict,
} from "../../judge/core/index.ts";
import { attemptsOf, withAttempts } from "../class/attempts.ts";
import { roundPoints, pointsOf } from "../class/grades.ts";
import type { Change, ClassReport, Grade, Marks } from "../class/schema.ts";
import type { Member } from "../class/roster.ts";
import { withRoster } from "../class/with-roster.ts";
import { failedRunOf, weightsFor, weightsIn } from "./checks.ts";
import type { Course } from "./course.ts";
import { inFile } from "./fields.ts";
import { chooseAttempts, dayOrderOf, type LateRules } from "./late.ts";
import { rulesFor } from "./own-work.ts";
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
  readonly weights: ReadonlyMap<string, readonly number[]>;
}

/**
 * Computes one student's marks, in this order: the cap for unsafe solutions, late penalties, the choice of attempt, and
 * manual adjustments.
 */
function withMarks(
  grades: readonly Grade[],
  rules: LateRules,
  { adjust, weights }: OtherRules,
): readonly Grade[] {
  const { course } = rules;
  const adjustmentsOf = ({ exercise }: Grade) => adjust.filter((entry) => entry.exercise === exercise);
  const worth = grades.map((whole) =>
    attemptsOf(whole).map((attempt) => {
      const grade = rescored(withAttempts(whole, [attempt]), course);
      const of = course.points.get(grade.exercise) ?? grade.of;
      const points = scalePoints(grade, of, weights.get(grade.exercise) ?? null);
      return { grade, of, ...points, cap: capIfUnsafe(grade, { ...points, of }, course) };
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
    const marks: Marks = {
      ...points,
      changes,
      ...(bonus > 0 && { bonus }),
      ...(freeDays && { freeDays }),
      ...(disagreement !== undefined && { disagreement }),
      ...decisionIn(adjustmentsOf(grade)),
      points: Math.max(0, sum(points.judged, changes)),
    };
    return { ...grade, ...(others.length > 0 && { others }), marks };
  });
}

/** Other adjustments, such as a bonus, do not show that the instructor has reviewed the grade. */
function decisionIn(adjustments: readonly Adjustment[]): Pick<Marks, "decision"> {
  if (adjustments.some(({ kind }) => kind === "set")) return { decision: "set" };
  return adjustments.some(({ points }) => points === 0) ? { decision: "confirmed" } : {};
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
    ({ student, exercise }) => `${meant.get(student) ?? student}, ${exercise}`,
  );
  for (const [key, entries] of groups)
    if (entries.length > 1 && entries.some(({ kind }) => kind === "set"))
      throw new RangeError(
        `adjust sets the points of ${key} and also changes them in another entry. Keep only one of them.`,
      );
}

const sum = (judged: number, changes: readonly Change[]): number =>
  roundPoints(changes.reduce((total, { points }) => total + points, judged));

function rescored(grade: Grade, course: Course): Grade {
  const { result } = grade;
  if (result.kind !== "judged") return grade;
  const verdict = course.isOwnWork
    ? withOwnWork(result.verdict, rulesFor(course, result.verdict))
    : withJudgesCap(withoutOwnWork(result.verdict), !course.unsafe.has(grade.exercise));
  return { ...grade, result: { ...result, verdict } };
}

/**
 * Applies or removes the judge's cap for unsafe solutions. It is removed if the course has its own cap, so that the student is
 * not shown a cap that does not apply.
 */
function withJudgesCap(verdict: Verdict, applies: boolean): Verdict {
  if (typeof verdict.harm !== "string") return verdict;
  return {
    ...verdict,
    points: Math.min(earnedPoints(verdict), applies ? unsafeShare * verdict.of : verdict.of),
  };
}

/** The judge's points on the course's scale. With custom weights, the sum of the weights of the checks that passed. */
function scalePoints(
  grade: Grade,
  of: number,
  weights: readonly number[] | null,
): Pick<Marks, "judged" | "cases"> {
  const { result } = grade;
  if (result.kind !== "judged") return { judged: 0 };
  const { cases, disqualified, ownWork } = result.verdict;
  if (weights === null) return { judged: ownWork?.points ?? roundPoints((pointsOf(grade) / grade.of) * of) };
  const weigh = weightsIn(result.verdict, weights);
  const all = weigh.reduce((sum, weight) => sum + weight, 0);
  const passed = weigh.filter((_, index) => cases[index]!.outcome.kind === "passed");
  const earned = disqualified === null ? passed.reduce((sum, weight) => sum + weight, 0) : 0;
  const judged = ownWork?.points ?? roundPoints((earned / all) * of);
  return { judged, cases: weigh.map((weight) => roundPoints((weight / all) * of)) };
}

/** The deduction that brings an unsafe solution down to the cap. */
function capIfUnsafe(
  { exercise, result }: Grade,
  { judged, of }: { readonly judged: number; readonly of: number },
  { unsafe, isOwnWork }: Course,
): readonly Change[] {
  if (result.kind !== "judged" || isOwnWork) return [];
  const { harm, cases } = result.verdict;
  // Verdicts before release 0.2.0 do not say whether the solution is safe.
  const failedRun = harm === undefined && unsafe.has(exercise) ? failedRunOf(exercise, cases) : null;
  const share = unsafe.get(exercise) ?? unsafeShare;
  const cap = roundPoints(share * of);
  const reason =
    typeof harm === "string"
      ? `with this solution, ${harm}`
      : failedRun && `the solution fails the check “${failedRun}”`;
  if (reason === null || judged <= cap) return [];
  // `isCap` recognises a cap in stored reports by the words up to "since".
  const because = `at most ${roundPoints(100 * share)}% of the points, since ${reason}`;
  return [{ points: roundPoints(cap - judged), because }];
}
