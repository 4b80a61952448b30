/** Applies a roster to the report of `paxoslab grade`, whose rows keep the names that the platform gave them. */
import { isHandedIn } from "./attempts.ts";
import { byStudent, withMissing } from "./grades.ts";
import { Directory } from "./matching.ts";
import {
  matchSubmissions,
  hasForeignNumber,
  isHeldBack,
  withoutConflicts,
  type Account,
  type Decision,
} from "./owners.ts";
import { nameOf, type Member } from "./roster.ts";
import type { ClassReport, Grade } from "./schema.ts";
import { collectWork, gradesOf, withEvidence, type CollectedWork, type Work } from "./work.ts";

export interface RosteredReport extends CollectedWork {
  readonly report: ClassReport;
  readonly roster: Directory;
  /** The name of each member's rows in the report. */
  readonly rows: ReadonlyMap<Member, string>;
  /** Students who are graded and uploaded although they match nobody on the roster. */
  readonly notOnRoster: readonly string[];
}

/**
 * Attaches the submissions to the roster's members, with their names and times. Members without a submission get rows too.
 *
 * @throws RangeError if a decision names a student who is not on the roster.
 */
export function withRoster(
  report: ClassReport,
  members: readonly Member[],
  decisions: readonly Decision[] = [],
): RosteredReport {
  const roster = new Directory(members);
  const isJoined = spansAssignments(report);
  const accounts = withoutConflicts(
    matchSubmissions(byStudent(report.grades), { roster, decisions, isJoined }),
    roster,
  );
  // A roster's times apply to only one assignment.
  const collected = collectWork(accounts, isJoined ? [] : members, roster);
  const unassigned = accounts.filter(({ match }) => match.members.length === 0);
  const rows = rowNames(collected.work, accounts);
  const assigned = collected.work.flatMap((work) => {
    const student = rows.get(work.member);
    return student === undefined ? [] : gradesOf(work, student);
  });
  const grades = [...assigned, ...unassigned.flatMap(asUnassigned)];
  const whole = withMissing(report.exercises, grades, [...rows.values()], report.grades);
  const workOf = new Map(collected.work.map((work) => [rows.get(work.member), work]));
  const downloads = new Map(
    accounts.map(({ student, grades: own }) => [student, own.find((grade) => grade.download)]),
  );
  const named = whole.map((grade) => {
    const work = workOf.get(grade.student);
    if (work === undefined) return grade;
    const download = downloads.get(grade.student)?.download;
    return { ...withName(withEvidence(grade, work.evidence), work.member), ...(download && { download }) };
  });
  const unknown = unassigned.filter((account) => account.match.basis === "unknown" && !isHeldBack(account));
  const notOnRoster = unknown.map(({ student }) => student);
  return { ...collected, report: { ...report, grades: named }, roster, rows, notOnRoster };
}

/** Whether the report joins several assignments, which have their own seeds or their own names for a student. */
export const spansAssignments = ({ seeds, grades }: ClassReport): boolean =>
  seeds !== undefined ||
  grades.some(({ handedInAs, others }) => handedInAs !== undefined && others === undefined);

function withName(grade: Grade, member: Member): Grade {
  const { isUnassigned: _, ...rest } = grade;
  return {
    ...rest,
    // A roster may have numbers and no names.
    ...(member.student !== member.number && { name: nameOf(member) }),
    ...(member.number !== null && { number: member.number }),
    ...(member.email !== undefined && { email: member.email }),
  };
}

function asUnassigned(account: Account): readonly Grade[] {
  const [name, ...others] = new Set(account.match.candidates.map(nameOf));
  const isNamesake = account.match.basis === "ambiguous" && others.length === 0;
  return account.grades.map(({ isUnassigned: _earlier, ...grade }) => ({
    ...grade,
    ...(isNamesake && { name: name! }),
    ...(isHeldBack(account) && { isUnassigned: true }),
  }));
}

/**
 * Chooses a unique name for each member's rows. The name from the learning platform's download is preferred, because it
 * contains the number that uploads need. Otherwise, the name on the roster is used.
 */
function rowNames(work: readonly Work[], accounts: readonly Account[]): ReadonlyMap<Member, string> {
  const own = Map.groupBy(
    accounts.filter(({ match, isGroup }) => match.members.length === 1 && !isGroup),
    ({ match }) => match.members[0]!,
  );
  const ambiguous = accounts.filter(({ match }) => match.basis === "ambiguous");
  const taken = new Set(accounts.map(({ student }) => student));
  const rank = ({ identity, grades }: Account): number =>
    2 * Number(identity.platform !== null) + Number(grades.some(isHandedIn));
  const names = work.flatMap(({ member, entries }): [Member, string][] => {
    const [account] = (own.get(member) ?? [])
      .filter((candidate) => !hasForeignNumber(candidate, member))
      .sort((a, b) => rank(b) - rank(a));
    if (account !== undefined) return [[member, account.student]];
    // If all students with this name have submitted, none gets a "not handed in" row, even though it is unknown who wrote
    // what.
    const possible = ambiguous.filter(({ match }) => match.candidates.includes(member));
    if (entries.length === 0 && possible.length >= (possible[0]?.match.candidates.length ?? Infinity))
      return [];
    const name = unusedName(member.student, taken);
    taken.add(name);
    return [[member, name]];
  });
  return new Map(names);
}

function unusedName(student: string, taken: ReadonlySet<string>): string {
  let candidate = student;
  for (let index = 2; taken.has(candidate); index++) candidate = `${student} (${index})`;
  return candidate;
}
