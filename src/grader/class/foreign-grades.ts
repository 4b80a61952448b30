/** Finds the grades that somebody has entered on the platform, which an upload would replace and our totals would ignore. */
import { byStudent, marksOf, maximumOf, roundPoints, totalOf } from "./grades.ts";
import { parsePoints, type Member, type RecordedGrade } from "./roster.ts";
import type { ClassReport, Grade } from "./schema.ts";
import type { Work } from "./work.ts";

interface Sources {
  /** The rows of each student in the platform's tables. */
  readonly rows: ReadonlyMap<string, readonly Member[]>;
  /** The title of the assignment, if all exercises belong to one. Otherwise, Canvas has an assignment for each exercise. */
  readonly title?: string;
  /** The grades of the previous run, which may have been uploaded. */
  readonly earlier: ClassReport | null;
}

/** Sets `foreignGrade` afresh wherever the platform's grade is none that we give or have given. */
export function withForeignGrades(report: ClassReport, { rows, title, earlier }: Sources): ClassReport {
  const before = new Map(byStudent(earlier?.grades ?? []));
  const history = new Map(earlier?.earlierShares?.map(({ student, shares }) => [student, shares]));
  const students = byStudent(report.grades).map(([student, own]) => {
    const sharesIn = (grades: readonly Grade[]): readonly number[] => {
      const then = (before.get(student) ?? []).filter((old) =>
        grades.some(({ exercise }) => exercise === old.exercise),
      );
      return [...shareOf(then), ...(grades.length === own.length ? (history.get(student) ?? []) : [])];
    };
    const foreign = new Map<Grade, string>();
    for (const row of rows.get(student) ?? [])
      for (const recorded of row.recorded ?? []) {
        const grades = own.filter(({ exercise }) => isAbout(recorded, title ?? exercise));
        const text = foreignText(recorded, row, grades, report, sharesIn(grades));
        if (text !== null) for (const grade of grades) foreign.set(grade, text);
      }
    const grades = own.map((grade) => {
      const { foreignGrade: _, ...rest } = grade;
      return { ...rest, ...(foreign.has(grade) && { foreignGrade: foreign.get(grade)! }) };
    });
    return {
      student,
      grades,
      shares: [...new Set(sharesIn(own))].filter((share) => share !== shareOf(own)[0]),
    };
  });
  const earlierShares = students.flatMap(({ student, shares }) =>
    shares.length === 0 ? [] : { student, shares },
  );
  return {
    ...report,
    grades: students.flatMap(({ grades }) => grades),
    ...(earlierShares.length > 0 && { earlierShares }),
  };
}

const isAbout = ({ assignment }: RecordedGrade, title: string): boolean =>
  assignment === undefined || assignment.toLowerCase() === title.toLowerCase();

/** The share of the maximum, or none for a student who is excused. */
function shareOf(grades: readonly Grade[]): readonly number[] {
  const { points, of } = totalOf(grades);
  return of === 0 ? [] : [points / of];
}

/** Describes the recorded grade, or returns null if it is ours. */
function foreignText(
  { text, assignment, comment = "" }: RecordedGrade,
  row: Member,
  grades: readonly Grade[],
  report: ClassReport,
  earlierShares: readonly number[],
): string | null {
  const [share] = shareOf(grades);
  if (share === undefined) return null;
  const isOfAssignment = (other: Grade): boolean =>
    grades.some(({ exercise }) => exercise === other.exercise);
  const maximum = row.maximum ?? maximumOf(report.grades.filter(isOfAssignment));
  // Moodle keeps our comment, which begins with the total that we uploaded.
  const [, points, of] = /Total: ([\d.]+) of ([\d.]+)/.exec(comment) ?? [];
  const ours = [share, ...earlierShares, Number(points) / Number(of)].map(
    (one) => (assignment === undefined ? Math.min(1, one) : one) * maximum,
  );
  if (ours.some((value) => Math.abs(value - parsePoints(text)) < 0.011)) return null;
  const platform = assignment === undefined ? "Moodle" : "Canvas";
  return `${platform} has ${text} of ${maximum}, and the grader ${roundPoints(ours[0]!)}.`;
}

/** The rows that may have a student's grade. The roster belongs to no homework, so only its titled columns count. */
export const rowsWithGrades = ({ member, evidence }: Work): readonly Member[] =>
  member.isOfMoodle || evidence.rows.includes(member) ? evidence.rows : [...evidence.rows, member];

/** One grade for each foreign grade that the instructor has not yet decided on, by setting or confirming one of its exercises. */
export const openForeignGrades = (grades: readonly Grade[]): readonly Grade[] =>
  [
    ...Map.groupBy(
      grades.filter(({ foreignGrade }) => foreignGrade),
      ({ student, foreignGrade }) => `${student}\n${foreignGrade}`,
    ).values(),
  ]
    .filter((same) => same.every((grade) => marksOf(grade).decision === undefined))
    .flatMap((same) => same.find((grade) => marksOf(grade).of > 0) ?? []);
