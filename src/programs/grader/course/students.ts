/** Resolves the student names in a course file to the students in a report. */
import { closestMatch } from "../../../protocols/core/index.ts";
import { byStudent } from "../class/grades.ts";
import { Directory, identityIn, identityOf } from "../class/matching.ts";
import { memberOf, type Member } from "../class/roster.ts";
import type { Grade } from "../class/schema.ts";

/**
 * @param rules the parts of the course that name somebody, by their keys.
 * @param grades the report, with the students' names in it and in the reports of single pieces of homework.
 * @param members the roster, if there is one; its email addresses and accounts are accepted too.
 * @param rows the name of each member in the report.
 * @returns for each written name, the one in the report.
 * @throws RangeError for a name that fits several students, and for an unknown name, with the most similar one.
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

/** A name with a platform's number tells namesakes apart, even if the roster does not know the number. */
const isUniqueIn = (grades: readonly Grade[], written: string): boolean =>
  identityOf(written).number !== undefined &&
  grades.some(({ student, handedInAs }) => student === written || handedInAs === written);

/** Looks for a student who is not on the roster: by the exact name, or else as if the written name were the roster. */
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
  return `Unknown student "${written}" (${key})${advice}`;
}
