import { earnedPoints, loadedExercise, type Verdict } from "../../../course/judge/index.ts";
import { nearest } from "../../../protocols/core/nearest.ts";
import { rounded, pointsOf } from "../class/grades.ts";
import type { Change, ClassReport, Grade, Marks } from "../class/schema.ts";
import { findMember, memberByName, memberByReversedName } from "../class/members.ts";
import { memberOf, normalizedName, type Member } from "../class/roster.ts";
import type { Course } from "./course.ts";
import { inFile } from "./fields.ts";
import { dayOrderOf, lateChanges, type LateRules } from "./late.ts";

/**
 * Applies the rules of a course, and replaces earlier ones.
 *
 * @throws RangeError for unknown students and cases, and for times that may mean two days.
 */
export function withCourse(
  report: ClassReport,
  course: Course,
  members: readonly Member[] = [],
): ClassReport {
  const students = Map.groupBy(report.grades, ({ student }) => student);
  const { adjust, extensions, excused } = course;
  const rules = inFile(course.file, () => {
    const meant = resolveStudents({ adjust, extensions, excused }, report.grades, members);
    const weights = new Map([...course.weights.keys()].map((slug) => [slug, weightsFor(slug, course)]));
    return { meant, weights, order: dayOrderOf(report, course, members) };
  });
  const grades = [...students].flatMap(([student, its]) => {
    const isTheirs = (one: { readonly student: string }): boolean => rules.meant.get(one.student) === student;
    const own = { course, order: rules.order, extensions: extensions.filter(isTheirs) };
    const byHand = (exercise: string): readonly Change[] =>
      adjust
        .filter((one) => isTheirs(one) && one.exercise === exercise)
        .map(({ points, because }) => ({ points, because }));
    const excuseOf = ({ exercise }: Grade) =>
      excused.find((one) => isTheirs(one) && one.exercises.includes(exercise));
    const counted = withMarks(
      its.filter((grade) => !excuseOf(grade)),
      own,
      { byHand, weights: rules.weights },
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
  readonly byHand: (exercise: string) => readonly Change[];
  readonly weights: ReadonlyMap<string, ReadonlyMap<string, number> | null>;
}

/** The grades of one student: first what is unsafe, then what is late, then what is changed by hand. */
function withMarks(
  grades: readonly Grade[],
  rules: LateRules,
  { byHand, weights }: OtherRules,
): readonly Grade[] {
  const { course } = rules;
  const worth = grades.map((judged) => {
    const grade = withJudgesCap(judged, !course.unsafe.has(judged.exercise));
    const of = course.points.get(grade.exercise) ?? grade.of;
    const points = scaled(grade, of, weights.get(grade.exercise) ?? null);
    return { grade, of, ...points, cap: capIfUnsafe(grade, { ...points, of }, course) };
  });
  const late = lateChanges(
    worth.map(({ judged, cap, ...one }) => ({
      ...one,
      judged: sum(judged, cap),
      byHand: sum(0, byHand(one.grade.exercise)),
    })),
    rules,
  );
  return worth.map(({ grade, cap, ...points }) => {
    const changes = [...cap, ...(late.get(grade.exercise) ?? []), ...byHand(grade.exercise)];
    const marks: Marks = { ...points, changes, points: Math.max(0, sum(points.judged, changes)) };
    return { ...grade, marks };
  });
}

const sum = (judged: number, changes: readonly Change[]): number =>
  rounded(changes.reduce((total, { points }) => total + points, judged));

interface Named {
  readonly student: string;
}

/**
 * Finds the students whom a course names.
 *
 * @param rules the parts of the course that name somebody, by their keys.
 * @param grades the report, with the students' names in it and in the reports of single pieces of homework.
 * @param members the roster, if there is one; its email addresses and accounts are accepted too.
 * @returns for each written name, the one in the report.
 * @throws RangeError for an unknown name, with the most similar one.
 */
function resolveStudents(
  rules: Readonly<Record<string, readonly Named[]>>,
  grades: readonly Grade[],
  members: readonly Member[],
): ReadonlyMap<string, string> {
  const students = [...new Set(grades.map(({ student }) => student))];
  const found = new Map<string, string>();
  const written = Object.entries(rules).flatMap(([key, named]) =>
    named.map(({ student }) => ({ student, key })),
  );
  for (const { student, key } of written) {
    const namesakes = members.filter(({ names }) => names.includes(normalizedName(student)));
    if (namesakes.length > 1 && !students.includes(student))
      throw new RangeError(
        `The roster has ${namesakes.length} students "${student}" (${key}): write the email address.`,
      );
    const exact = grades.find((grade) => grade.student === student || grade.handedInAs === student)?.student;
    const its = exact === undefined ? findStudents(student, students, members) : [exact];
    if (its.length > 1)
      throw new RangeError(`"${student}" may be any of these: ${its.join("; ")}. Write the whole name.`);
    if (its.length === 1) found.set(student, its[0]!);
    // When one submission is graded again, the other students are not there.
    else if (students.length > 1) throw new RangeError(unknownStudentText(student, key, students));
  }
  return found;
}

function findStudents(
  written: string,
  students: readonly string[],
  members: readonly Member[],
): readonly string[] {
  const onRoster = findMember(written, members) ?? members.find(({ number }) => number === written);
  const wanted = [
    memberOf({ name: written, number: written }),
    ...(onRoster === undefined ? [] : [onRoster]),
  ];
  const named = students.filter((student) => memberByName(student, wanted) !== undefined);
  return named.length > 0
    ? named
    : students.filter((student) => memberByReversedName(student, wanted) !== undefined);
}

function unknownStudentText(written: string, key: string, students: readonly string[]): string {
  const names = new Map(
    students.flatMap((student) => {
      const plain = student.replace(/(_\d+)+$/, "");
      return [plain, student].map((name): [string, string] => [name, student]);
    }),
  );
  const { names: forms, turned } = memberOf({ name: written });
  const meant = [written, ...forms, ...turned]
    .map((form) => nearest(form, [...names.keys()]))
    .find((name) => name !== null);
  const advice = meant === undefined ? "." : `; did you mean "${names.get(meant)}"?`;
  return `There is no student "${written}" (${key})${advice}`;
}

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
  const points = Math.min(earnedPoints(verdict), applies ? defaultUnsafeShare * verdict.of : verdict.of);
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

/** What a solution that is not safe may get, if the course does not say it. The judge takes the same. */
const defaultUnsafeShare = 0.5;

/** Takes off what is above the most that a solution may get that is not safe. */
function capIfUnsafe(
  { exercise, result }: Grade,
  { judged, of }: { readonly judged: number; readonly of: number },
  { unsafe }: Course,
): readonly Change[] {
  if (result.kind !== "judged") return [];
  const { harm = unsafe.has(exercise) ? brokenRun(exercise, result.verdict) : null } = result.verdict;
  const share = unsafe.get(exercise) ?? defaultUnsafeShare;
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
