import { earnedPoints, loadedExercise, unsafeShare, type Verdict } from "../../../course/judge/index.ts";
import { attemptsOf, withAttempts } from "../class/attempts.ts";
import { rounded, pointsOf } from "../class/grades.ts";
import type { Change, ClassReport, Grade, Marks } from "../class/schema.ts";
import type { Member } from "../class/roster.ts";
import { withRoster } from "../class/with-roster.ts";
import type { Course } from "./course.ts";
import { inFile } from "./fields.ts";
import { chooseAttempts, dayOrderOf, type LateRules } from "./late.ts";
import type { Adjustment } from "./records.ts";
import { resolveStudents } from "./students.ts";

/**
 * Applies the rules of a course, and replaces earlier ones.
 *
 * @param rows the name of each member in the report.
 * @throws RangeError for unknown students and cases, and for times that may mean two days.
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
    refuseAmbiguousSet(adjust, meant);
    const weights = new Map([...course.weights.keys()].map((slug) => [slug, weightsFor(slug, course)]));
    return { meant, weights, order: dayOrderOf(report, course, members) };
  });
  const grades = [...students].flatMap(([student, its]) => {
    const isTheirs = (one: { readonly student: string }): boolean => rules.meant.get(one.student) === student;
    const own = { course, order: rules.order, extensions: extensions.filter(isTheirs) };
    const excuseOf = ({ exercise }: Grade) =>
      excused.find((one) => isTheirs(one) && one.exercises.includes(exercise));
    const counted = withMarks(
      its.filter((grade) => !excuseOf(grade)),
      own,
      { adjust: adjust.filter(isTheirs), weights: rules.weights },
    );
    return its.map(
      (grade) =>
        counted.find(({ exercise }) => exercise === grade.exercise) ??
        asExcused(grade, excuseOf(grade)!.because),
    );
  });
  const { title: _, ...untitled } = report;
  return { ...untitled, ...(course.title !== null && { title: course.title }), grades };
}

/** An excused exercise counts neither for the points nor for their maximum, and takes no free day. */
function asExcused(grade: Grade, reason: string | null): Grade {
  const changes = [{ points: 0, because: reason === null ? "excused" : `excused: ${reason}` }];
  return { ...grade, marks: { judged: 0, of: 0, changes, points: 0 } };
}

interface OtherRules {
  /** Of this student. */
  readonly adjust: readonly Adjustment[];
  readonly weights: ReadonlyMap<string, ReadonlyMap<string, number> | null>;
}

/** The grades of one student: first what is unsafe, then what is late, then which attempt counts, then what is changed by hand. */
function withMarks(
  grades: readonly Grade[],
  rules: LateRules,
  { adjust, weights }: OtherRules,
): readonly Grade[] {
  const { course } = rules;
  const adjustmentsOf = ({ exercise }: Grade) => adjust.filter((one) => one.exercise === exercise);
  const worth = grades.map((whole) =>
    attemptsOf(whole).map((attempt) => {
      const grade = withJudgesCap(withAttempts(whole, [attempt]), !course.unsafe.has(whole.exercise));
      const of = course.points.get(grade.exercise) ?? grade.of;
      const points = scaled(grade, of, weights.get(grade.exercise) ?? null);
      return { grade, of, ...points, cap: capIfUnsafe(grade, { ...points, of }, course) };
    }),
  );
  const choices = chooseAttempts(
    worth.map((attempts) =>
      attempts.map(({ grade, of, judged, cap }) => ({
        grade,
        of,
        judged: sum(judged, cap),
        adjusted: (points: number) => Math.max(0, sum(points, byHand(adjustmentsOf(grade), points))),
      })),
    ),
    rules,
  );
  return worth.map((attempts) => {
    const { attempt = 0, changes: late = [] } = choices.get(attempts[0]!.grade.exercise) ?? {};
    const { grade, cap, ...points } = attempts[attempt]!;
    const others = attempts.filter((_, nth) => nth !== attempt).flatMap((one) => attemptsOf(one.grade));
    const choice =
      others.length === 0 ? [] : [{ points: 0, because: `the best of ${attempts.length} submissions` }];
    const ruled = [...choice, ...cap, ...late];
    const changes = [...ruled, ...byHand(adjustmentsOf(grade), sum(points.judged, ruled))];
    const bonus = sum(
      0,
      adjustmentsOf(grade).filter(({ kind }) => kind === "bonus"),
    );
    const marks: Marks = {
      ...points,
      changes,
      ...(bonus > 0 && { bonus }),
      points: Math.max(0, sum(points.judged, changes)),
    };
    return { ...grade, ...(others.length > 0 && { others }), marks };
  });
}

/** Points that are set appear as their difference to those before, so that the changes still add up. */
const byHand = (adjustments: readonly Adjustment[], before: number): readonly Change[] =>
  adjustments.map(({ kind, points, because }) =>
    kind === "set"
      ? { points: rounded(points - before), because: `set to ${points}: ${because}` }
      : { points, because },
  );

/** Nothing says whether other adjustments come before or after points are set. Only a bonus clearly comes on top. */
function refuseAmbiguousSet(adjust: readonly Adjustment[], meant: ReadonlyMap<string, string>): void {
  const regular = adjust.filter(({ kind }) => kind !== "bonus");
  const groups = Map.groupBy(
    regular,
    ({ student, exercise }) => `${meant.get(student) ?? student}, ${exercise}`,
  );
  for (const [whose, its] of groups)
    if (its.length > 1 && its.some(({ kind }) => kind === "set"))
      throw new RangeError(
        `adjust sets the points of ${whose}, and also changes them in another entry: keep one.`,
      );
}

const sum = (judged: number, changes: readonly Change[]): number =>
  rounded(changes.reduce((total, { points }) => total + points, judged));

/**
 * The points of each case of an exercise, by its name, where a course weighs them in another way than the judge.
 *
 * @returns null if it does not.
 * @throws RangeError for a case that the exercise does not have.
 */
function weightsFor(exercise: string, { weights }: Course): ReadonlyMap<string, number> | null {
  const written = weights.get(exercise);
  if (written === undefined) return null;
  const { cases } = loadedExercise(exercise);
  const points = new Map(cases.map(({ name, points }) => [name, points]));
  for (const [part, weight] of written) points.set(findCase(part, exercise, [...points.keys()]), weight);
  if ([...points.values()].some((weight) => weight > 0)) return points;
  throw new RangeError(`weights of ${exercise}: one case at least must count.`);
}

/** A part of a name is enough, if only one case has it. */
function findCase(part: string, exercise: string, names: readonly string[]): string {
  const plain = (text: string): string => text.toLowerCase().replaceAll("’", "'");
  const found = names.filter((name) => plain(name).includes(plain(part)));
  const exact = names.find((name) => plain(name) === plain(part));
  if (exact !== undefined || found.length === 1) return exact ?? found[0]!;
  const list = (found.length === 0 ? names : found).map((name) => `\n  ${name}`).join("");
  throw new RangeError(
    found.length === 0
      ? `weights: ${exercise} has no case "${part}". Its cases are:${list}`
      : `weights: "${part}" may be any of these cases of ${exercise}:${list}`,
  );
}

/** A course with its own rule for unsafe solutions replaces the judge's cap, so the verdict must not show it. */
function withJudgesCap(grade: Grade, applies: boolean): Grade {
  const { result } = grade;
  if (result.kind !== "judged" || typeof result.verdict.harm !== "string") return grade;
  const { verdict } = result;
  const points = Math.min(earnedPoints(verdict), applies ? unsafeShare * verdict.of : verdict.of);
  return { ...grade, result: { ...result, verdict: { ...verdict, points } } };
}

/** The judge's points on the scale of the course. With weights, the points of all cases that pass. */
function scaled(
  grade: Grade,
  of: number,
  weights: ReadonlyMap<string, number> | null,
): Pick<Marks, "judged" | "cases"> {
  const { result } = grade;
  if (result.kind !== "judged") return { judged: 0 };
  if (weights === null) return { judged: rounded((pointsOf(grade) / grade.of) * of) };
  const { cases, disqualified } = result.verdict;
  // A report of an earlier version may have a case with another name.
  const weigh = cases.map(({ name, of: points }) => weights.get(name) ?? points);
  const all = weigh.reduce((sum, weight) => sum + weight, 0);
  const passed = weigh.filter((_, nth) => cases[nth]!.outcome.kind === "passed");
  const earned = disqualified === null ? passed.reduce((sum, weight) => sum + weight, 0) : 0;
  const judged = rounded((earned / all) * of);
  return { judged, cases: weigh.map((weight) => rounded((weight / all) * of)) };
}

/** Takes off what is above the most that a solution may get that is not safe. */
function capIfUnsafe(
  { exercise, result }: Grade,
  { judged, of }: { readonly judged: number; readonly of: number },
  { unsafe }: Course,
): readonly Change[] {
  if (result.kind !== "judged") return [];
  const { harm = unsafe.has(exercise) ? brokenRun(exercise, result.verdict) : null } = result.verdict;
  const share = unsafe.get(exercise) ?? unsafeShare;
  const most = rounded(share * of);
  if (harm === null || judged <= most) return [];
  const because = `at most ${rounded(100 * share)}% of the points, since with this solution, ${harm}`;
  return [{ points: rounded(most - judged), because }];
}

/** For a verdict of an earlier version, which does not say whether the solution is safe. */
function brokenRun(exercise: string, verdict: Verdict): string | null {
  const runs = loadedExercise(exercise).cases.filter(({ isRun }) => isRun === true);
  const broken = verdict.cases.find(
    ({ name, outcome }) => outcome.kind === "failed" && runs.some((run) => run.name === name),
  );
  return broken === undefined ? null : `this does not hold: ${broken.name}`;
}
