/** Gives the students of a report the names that people read. */
import { oneLine } from "../../../course/judge/sentences.ts";
import { withoutNumber } from "./roster.ts";
import type { ClassReport, Grade } from "./schema.ts";

const mostListed = 10;

/** Names in a sentence. */
export function namesText(students: readonly string[]): string {
  const more = students.length > mostListed ? `; and ${students.length - mostListed} more` : "";
  const shown = students.slice(0, mostListed).map((name) => oneLine(name));
  return shown.join("; ") + more;
}

/**
 * The name of each student for people to read, each different: `Asha Rao`. Where two have the same name, it is
 * followed by the platform's name.
 */
export function displayNames({ grades }: ClassReport): ReadonlyMap<string, string> {
  const plain = new Map<string, string>();
  for (const { student, name } of grades) {
    // Account names such as raoasha_4711 are known by the number, too.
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
 * The report with the names of {@link namesIn}, for formats that people read. With a roster, the students are in
 * the order of the platform's names, which begin with the last name in Canvas.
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
        differences: compared.differences.map((one) => ({ ...one, student: shown(one.student) })),
      },
    }),
  };
}
