/** Finds the students of a report on the roster, and gives them the names that people read. */
import { oneLine } from "../../../course/judge/sentences.ts";
import { normalizedName, type Member } from "./roster.ts";
import type { ClassReport, Grade } from "./schema.ts";
import { withMissing } from "./grades.ts";

/**
 * Adds the names and numbers of the roster. `student` stays as the platform writes it: the questions of a student depend
 * on it, and the platform's number is in it.
 */
export function withNames(report: ClassReport, members: readonly Member[]): ClassReport {
  const students = new Set(report.grades.map(({ student }) => student));
  const found = new Map([...students].map((student) => [student, findMember(student, members)]));
  const grades = report.grades.map((grade) => {
    const member = found.get(grade.student);
    if (member === undefined) return grade;
    return {
      ...grade,
      // A roster may have numbers and no names.
      ...(member.student !== member.number && { name: nameOf(member) }),
      ...(member.number !== null && { number: member.number }),
      ...(member.email !== undefined &&
        isUnambiguous(member, grade.student, members) && { email: member.email }),
    };
  });
  return { ...report, grades };
}

/** A comma before one of these does not mean that the last name comes first. */
const nameSuffix = /^(?:[JS]r\.?|II|III|IV)$/;

/** `Rao, Asha_4711` is Asha Rao. */
export function nameOf(member: Member): string {
  const called = member.number === null ? member.student : withoutNumber(member.student);
  const [last = "", first = "", ...more] = called.split(/\s*,\s*/);
  if (nameSuffix.test(first) && more.length === 0) return called;
  return first === "" ? last : [`${first} ${last}`, ...more].join(", ");
}

const mostListed = 10;

/** Names in a sentence. */
export function namesText(students: readonly string[]): string {
  const more = students.length > mostListed ? `; and ${students.length - mostListed} more` : "";
  const shown = students.slice(0, mostListed).map((name) => oneLine(name));
  return shown.join("; ") + more;
}

export const withoutNumber = (student: string): string => student.replace(/_\d+$/, "");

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

/** Adds a row for each member without a submission, and names the students who are no members. */
export function withRoster(
  report: ClassReport,
  members: readonly Member[],
): { readonly report: ClassReport; readonly notOnRoster: readonly string[] } {
  const students = [...new Set(report.grades.map(({ student }) => student))];
  const missing = new Set(members);
  const isOfSeveral =
    report.seeds !== undefined || report.grades.some(({ handedInAs }) => handedInAs !== undefined);
  const times = new Map<string, string>();
  const notOnRoster = students.filter((student) => {
    const member = findMember(student, [...missing]);
    if (member !== undefined) missing.delete(member);
    // A roster with times is about one homework. Of two students with the same name, nobody knows whose time it is.
    if (member?.handedInAt !== undefined && !isOfSeveral && isUnambiguous(member, student, members))
      times.set(student, member.handedInAt);
    return member === undefined;
  });
  const taken = new Set(students);
  for (const { student } of missing) taken.add(unusedName(student, taken));
  const timed = report.grades.map((grade): Grade => {
    const at = times.get(grade.student);
    return at === undefined || grade.result.kind === "not handed in" ? grade : { ...grade, handedIn: { at } };
  });
  return {
    report: { ...report, grades: withMissing(report.exercises, timed, [...taken].slice(students.length)) },
    notOnRoster,
  };
}

/** Finds a member by the platform's number, or else by name, or else by the name in another order. */
export const findMember = (student: string, members: readonly Member[]): Member | undefined =>
  memberByName(student, members) ?? memberByReversedName(student, members);

/** Canvas calls Ben O'Neil `oneilben`. Undefined if that may be two people, such as Li Wei and Wei Li. */
export function memberByReversedName(student: string, members: readonly Member[]): Member | undefined {
  const name = normalizedName(student.replace(/(?:(?:_late)?(?:_\d+)+)?(?: \(\d+\))?$/i, ""));
  const found = members.filter(({ turned }) => turned.includes(name));
  return found.length === 1 ? found[0] : undefined;
}

/** Whether a member has this name, whatever else tells them apart. */
export const sameName =
  (name: string) =>
  (member: Member): boolean =>
    normalizedName(withoutNumber(member.student)) === normalizedName(name);

/** Whether a student can only be this member: nobody else has the name, or a number, an account or an address tells it. */
export function isUnambiguous(member: Member, student: string, members: readonly Member[]): boolean {
  const { number, account, email } = member;
  const isTold = [number, account, email].some((text) => text && student.toLowerCase().endsWith(text));
  return isTold || members.filter(sameName(withoutNumber(member.student))).length === 1;
}

export function memberByName(student: string, members: readonly Member[]): Member | undefined {
  const [, name = student, number] =
    /^(.+?)(?:(?:_late)?_(\d+)(?:_\d+)*)?(?: \(\d+\))?$/i.exec(student) ?? [];
  const byNumber = members.find((member) => number !== undefined && member.number === number);
  if (byNumber !== undefined) return byNumber;
  const [email] = student.match(/[^\s@]+@\S+$/) ?? [];
  const called =
    email === undefined ? [normalizedName(name), normalizedName(student)] : [normalizedName(email)];
  return (
    members.find((member) => member.names.some((one) => called.includes(one))) ??
    // GitHub Classroom names repositories after the assignment and the account.
    members
      .filter(({ account }) => account !== undefined && student.toLowerCase().endsWith(`-${account}`))
      .sort((a, b) => b.account!.length - a.account!.length)[0]
  );
}

function unusedName(student: string, taken: ReadonlySet<string>): string {
  let called = student;
  for (let nth = 2; taken.has(called); nth++) called = `${student} (${nth})`;
  return called;
}
