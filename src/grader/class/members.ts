/** Chooses the students' display names in a report. */
import { oneLine } from "../../judge/core/index.ts";
import { withoutNumber } from "./roster.ts";
import type { ClassReport, Grade } from "./schema.ts";

const maxListed = 10;

/** Lists names for a message, truncating a long list. */
export function namesText(students: readonly string[]): string {
  const more = students.length > maxListed ? `; and ${students.length - maxListed} more` : "";
  const shown = students.slice(0, maxListed).map((name) => oneLine(name));
  return shown.join("; ") + more;
}

/**
 * A unique display name for each student, such as `Asha Rao`. If several students share a name, each is followed in
 * parentheses by the name from the learning platform's download, as in `Asha Rao (raoasha_4711)`.
 */
export function displayNames({ grades }: ClassReport): ReadonlyMap<string, string> {
  const plain = new Map<string, string>();
  for (const { student, name } of grades) {
    // An account name such as raoasha_4711 keeps its number.
    const known = name ?? (/\s/.test(student) ? withoutNumber(student) : student);
    if (name !== undefined || !plain.has(student)) plain.set(student, known);
  }
  const count = Map.groupBy(plain.values(), (name) => name);
  return new Map(
    [...plain].map(([student, name]) => [
      student,
      count.get(name)!.length === 1 || name === student ? name : `${name} (${student})`,
    ]),
  );
}

/**
 * Replaces the students' names with those from {@link displayNames}, for human-readable formats. If a roster was applied, the
 * students are sorted by their names in the learning platform's download, which in Canvas begin with the last name.
 */
export function withDisplayNames(report: ClassReport): ClassReport {
  const names = displayNames(report);
  const shown = (student: string): string => names.get(student) ?? student;
  const { compared, exercises } = report;
  const hasRoster = report.grades.some(({ name }) => name !== undefined);
  const key = ({ student, exercise }: Grade): string =>
    `${student.toLowerCase()}\n${String(exercises.indexOf(exercise)).padStart(3, "0")}`;
  const sorted = hasRoster
    ? report.grades.toSorted((a, b) => (key(a) < key(b) ? -1 : Number(key(a) > key(b))))
    : report.grades;
  return {
    ...report,
    grades: sorted.map((grade) => {
      const name = shown(grade.student);
      return { ...grade, student: name, name };
    }),
    ...(compared !== undefined && {
      compared: {
        ...compared,
        differences: compared.differences.map((difference) => ({
          ...difference,
          student: shown(difference.student),
        })),
      },
    }),
  };
}
