/** Resolves the student names in a course file to the students in a report. */
import { closestMatch } from "../../protocols/core/index.ts";
import { byStudent } from "../class/grades.ts";
import { Directory, identityIn, identityOf } from "../class/matching.ts";
import { memberOf, type Member } from "../class/roster.ts";
import type { Grade } from "../class/schema.ts";

/**
 * @param rules the course's entries that name a student, keyed by their section of the course file, such as `adjust`.
 * @param grades the report's grades. A student may be referred to by `student` or by `handedInAs`.
 * @param members the roster, if there is one; its email addresses and accounts are accepted too.
 * @param rows the name of each member in the report.
 * @returns a map from each name in the course file to the name in the report.
 * @throws RangeError if a name matches several students, or none. In the latter case, the message suggests the closest name.
 */
export function resolveStudents(
  rules: Readonly<Record<string, readonly { readonly student: string }[]>>,
  grades: readonly Grade[],
  members: readonly Member[],
  rows: ReadonlyMap<Member, string>,
): ReadonlyMap<string, string> {
  const students = byStudent(grades);
  const roster = new Directory(members);
  const found = new Map<string, string>();
  const written = Object.entries(rules).flatMap(([key, named]) =>
    named.map(({ student }) => ({ student, key })),
  );
  for (const { student, key } of written) {
    const onRoster = isUniqueIn(grades, student) ? null : rowOnRoster(student, key, roster, rows);
    const matches = onRoster === null ? findStudents(student, students) : [onRoster];
    if (matches.length > 1)
      throw new RangeError(`"${student}" could be any of these: ${matches.join("; ")}. Write the full name.`);
    if (matches.length === 1) found.set(student, matches[0]!);
    // When a single submission is regraded, the other students are absent, so unknown names are not an error.
    else if (students.length > 1)
      throw new RangeError(
        unknownStudentText(
          student,
          key,
          students.map(([name]) => name),
        ),
      );
  }
  return found;
}

/** Null if the roster does not clearly have this student. */
function rowOnRoster(
  written: string,
  key: string,
  roster: Directory,
  rows: ReadonlyMap<Member, string>,
): string | null {
  const { basis, members, candidates, doubt } = roster.match(identityOf(written));
  if (basis === "ambiguous")
    throw new RangeError(
      `The roster has ${candidates.length} students "${written}" (${key}): write the email address.`,
    );
  if (basis === "group" || doubt !== undefined) return null;
  const row = rows.get(members[0]!);
  if (row !== undefined) return row;
  throw new RangeError(
    `The submission of "${written}" (${key}) cannot be identified. Specify it under "owners".`,
  );
}

/**
 * Whether a name includes a platform's number and appears exactly so in the report. Such a name distinguishes students who
 * share a name, even if the roster does not have the number.
 */
const isUniqueIn = (grades: readonly Grade[], written: string): boolean =>
  identityOf(written).number !== undefined &&
  grades.some(({ student, handedInAs }) => student === written || handedInAs === written);

/**
 * Finds a student in the report without the roster. It tries the exact name first, and then matches every student against a
 * one-member roster made from the written name.
 */
function findStudents(
  written: string,
  students: readonly (readonly [string, readonly Grade[]])[],
): readonly string[] {
  const exact =
    students.find(([student]) => student === written) ??
    students.find(([, grades]) => grades.some(({ handedInAs }) => handedInAs === written));
  if (exact !== undefined) return [exact[0]];
  const wanted = memberOf({ name: /^\d+$/.test(written) ? "" : written, number: written, others: [written] });
  const find = (member: Member): readonly string[] => {
    const list = new Directory([member]);
    return students.flatMap(([student, grades]) =>
      list.match(identityIn(student, grades)).members.length > 0 ? student : [],
    );
  };
  const inOrder = find({ ...wanted, turned: [] });
  return inOrder.length > 0 ? inOrder : find(wanted);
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
    .map((form) => closestMatch(form, [...names.keys()]))
    .find((name) => name !== null);
  const advice = meant === undefined ? "." : `; did you mean "${names.get(meant)}"?`;
  return `Unknown student "${written}" (${key})${advice} If the student has left the course, remove the entry.`;
}
