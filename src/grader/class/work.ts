/** Collects the submissions of each student for one homework, with the times that its tables give them. */
import { attemptsOf, isHandedIn, withAttempts } from "./attempts.ts";
import { pointsOf } from "./grades.ts";
import { identityOfRow, type Directory } from "./matching.ts";
import { hasForeignNumber, type Account } from "./owners.ts";
import { parseTimestamp } from "../course/times.ts";
import { platformOf } from "../intake/naming.ts";
import type { Member } from "./roster.ts";
import type { Attempt, Grade } from "./schema.ts";
import { latenessIn, readStatus } from "./status.ts";

/** The spreadsheet in which an instructor corrects times. It overrides all other sources. */
export const correctionsFile = "times.csv";

/** A submission with its time. */
export interface Entry {
  readonly account: Account;
  /** Only the grades of exercises that were submitted. */
  readonly grades: readonly Grade[];
  /** The spreadsheet row that supplied the time. */
  readonly row?: Member;
}

/** Everything that belongs to a student, including submissions without a solution and rows without a time. */
interface Evidence {
  readonly grades: readonly Grade[];
  readonly rows: readonly Member[];
}

export interface Work {
  readonly evidence: Evidence;
  readonly member: Member;
  readonly entries: readonly Entry[];
  /** Rows that record a submission for which there is no file. */
  readonly withoutFile: readonly Member[];
  /** Conflicting times for the same submission. The last one counts. */
  readonly rivalTimes: readonly (readonly string[])[];
  /** The number of the student's rows in {@link correctionsFile}. */
  readonly corrections: number;
  /** A spreadsheet row whose time could belong to any of the student's several submissions. */
  readonly unplaced?: Member;
}

export interface CollectedWork {
  readonly accounts: readonly Account[];
  /** For each member of the roster, in its order. */
  readonly work: readonly Work[];
  /** The submissions that count for no member. */
  readonly unmatched: readonly Entry[];
  /** Rows with a time that belong to no member and no submission. */
  readonly strayRows: readonly Member[];
}

/** Whether it is unknown if the attempt was on time. Canvas marks late files, so its unmarked files were on time. */
export const lacksTime = ({ handedIn }: Attempt, { download = "" }: Grade): boolean =>
  handedIn?.at === undefined && (handedIn?.isLate === true || platformOf(download) !== "canvas");

const hasTime = ({ handedInAt }: Member): boolean => handedInAt !== undefined;
const isSubmitted = ({ grades }: Account): boolean => grades.some(isHandedIn);
const isOfMoodle = ({ identity }: Account): boolean => identity.platform === "moodle";
const entryOf = (account: Account): Entry => ({ account, grades: account.grades.filter(isHandedIn) });

/** @param tables the rows of the homework's tables, which may be those of the roster. */
export function collectWork(
  accounts: readonly Account[],
  tables: readonly Member[],
  roster: Directory,
): CollectedWork {
  const accountsOf = byMember(accounts, ({ match }) => match.members);
  const linked = new Map(accounts.flatMap((account) => account.rows.map((row) => [row, account])));
  const members = new Set(roster.members);
  const ownersOf = (row: Member): readonly Member[] => {
    if (members.has(row)) return [row];
    const owners = row.isOfMoodle ? [] : roster.match(identityOfRow(row)).members;
    return owners.length > 0 ? owners : (linked.get(row)?.match.members ?? []);
  };
  const rowsOf = byMember(
    tables.filter((row) => hasTime(row) || (row.status ?? row.recorded) !== undefined),
    ownersOf,
  );
  // Normally, a time in Moodle's worksheet applies only to a Moodle submission. If no folder has a Moodle name, the folders
  // were renamed by hand, so the worksheet is treated like any other spreadsheet.
  const isRenamed = !accounts.some(isOfMoodle);
  const inDoubt = new Set(accounts.filter(isSubmitted).flatMap(({ match }) => match.candidates));
  const work = roster.members.map((member): Work => {
    const [own, rows] = [accountsOf.get(member) ?? [], rowsOf.get(member) ?? []];
    const { worksheet = [], others = [] } = Object.groupBy(rows.filter(hasTime), (row) =>
      row.isOfMoodle && !isRenamed ? "worksheet" : "others",
    );
    const evidence = { grades: own.flatMap(({ grades }) => grades), rows };
    const found = { ...workOf(member, own, oldestFirst(worksheet), others), evidence };
    // Do not report a missing file if a submission with an uncertain owner, which is already reported, may be this member's.
    return inDoubt.has(member) ? { ...found, withoutFile: [] } : found;
  });
  const isStray = (row: Member): boolean => {
    const account = linked.get(row);
    return account === undefined || (!isSubmitted(account) && account.match.candidates.length > 0);
  };
  return {
    accounts,
    work,
    unmatched: accounts
      .filter((account) => isSubmitted(account) && account.match.members.length === 0)
      .map((account) => withTime(entryOf(account), account.rows.findLast(hasTime))),
    strayRows: tables.filter((row) => hasTime(row) && ownersOf(row).length === 0 && isStray(row)),
  };
}

/** A submission's time in Moodle only ever grows, so it orders a student's rows from several worksheets. */
function oldestFirst(rows: readonly Member[]): readonly Member[] {
  const momentOf = ({ handedInAt }: Member): number =>
    parseTimestamp(handedInAt!, { zone: "Z", ofDay: "00:00:00" }) ?? 0;
  return rows.toSorted((a, b) => momentOf(a) - momentOf(b));
}

function byMember<T>(all: readonly T[], membersOf: (item: T) => readonly Member[]): ReadonlyMap<Member, T[]> {
  const found = new Map<Member, T[]>();
  for (const item of all)
    for (const member of membersOf(item)) found.set(member, [...(found.get(member) ?? []), item]);
  return found;
}

/** @param worksheet the student's rows in Moodle's worksheet, whose times apply only to a submission made in Moodle. */
function workOf(
  member: Member,
  accounts: readonly Account[],
  worksheet: readonly Member[],
  rows: readonly Member[],
): Omit<Work, "evidence"> {
  const submitted = accounts.filter(isSubmitted);
  const worksheetOf = (account: Account): readonly Member[] => (isOfMoodle(account) ? worksheet : []);
  const entries = submitted.map((account) => withTime(entryOf(account), worksheetOf(account).at(-1)));
  const corrections = rows.filter(({ table }) => table === correctionsFile);
  const row = corrections.at(-1) ?? rows.at(-1);
  const targets = row === undefined ? [] : targetsAmong(entries);
  const rivalTimes = entries.map((entry) => {
    const { account } = entry;
    if (!targets.includes(entry)) return timesIn(worksheetOf(account));
    if (corrections.length > 0) return timesIn(corrections);
    const own = account.grades.find(isHandedIn)!.handedIn?.at;
    return [
      ...(own === undefined || needsTime(entry) ? [] : [own]),
      ...timesIn([...worksheetOf(account), ...rows]),
    ];
  });
  return {
    member,
    entries: entries.map((entry) => (targets.includes(entry) ? withTime(entry, row) : entry)),
    withoutFile: [...(submitted.some(isOfMoodle) ? [] : worksheet), ...(entries.length === 0 ? rows : [])],
    corrections: corrections.length,
    rivalTimes: rivalTimes.filter((times) => new Set(times).size > 1),
    ...(row !== undefined && entries.length > 1 && targets.length !== 1 && { unplaced: row }),
  };
}

const timesIn = (rows: readonly Member[]): readonly string[] => rows.map(({ handedInAt }) => handedInAt!);

const needsTime = ({ grades }: Entry): boolean =>
  grades.some((grade) => attemptsOf(grade).some((attempt) => lacksTime(attempt, grade)));

/**
 * The submissions to which a spreadsheet row's time applies. These are the ones without a time, if there are any. Otherwise,
 * the row overrides the time of the student's only submission or, if there are several, the times from Moodle's worksheet.
 */
function targetsAmong(entries: readonly Entry[]): readonly Entry[] {
  const timeless = entries.filter(needsTime);
  if (timeless.length > 0) return timeless;
  return entries.length === 1 ? entries : entries.filter(({ row }) => row !== undefined);
}

/** Gives the row's time to the attempts that lack one, or else to the last attempt. */
function withTime(entry: Entry, row: Member | undefined): Entry {
  if (row === undefined) return entry;
  const isLacking = needsTime(entry);
  const grades = entry.grades.map((grade) => {
    const attempts = attemptsOf(grade).map((attempt, index) =>
      (isLacking ? lacksTime(attempt, grade) : index === 0) ? timedBy(row, attempt, entry.account) : attempt,
    );
    return { ...withAttempts(grade, attempts), ...(grade.marks && { marks: grade.marks }) };
  });
  return { ...entry, grades, row };
}

/** Keeps the platform's opinion of the attempt's lateness, so that it can be compared with the course's deadline. */
function timedBy(row: Member, attempt: Attempt, { identity }: Account): Attempt {
  const at = row.handedInAt!;
  const timed = { ...attempt, handedIn: { at } };
  const inTable = latenessIn(row);
  if (inTable !== null) return { ...timed, onPlatform: { ...inTable, at } };
  if (identity.platform !== "canvas" || attempt.handedIn?.at !== undefined) return timed;
  return { ...timed, onPlatform: { name: "Canvas", isLate: attempt.handedIn?.isLate === true } };
}

/**
 * One grade for each exercise that a student has handed in. If several submissions solve the same exercise, the one with the
 * most points comes first. A course may later choose another, once late penalties are applied.
 *
 * @param student the name of the student's rows.
 */
export function gradesOf({ member, entries }: Work, student: string): readonly Grade[] {
  const grades = entries.flatMap(({ account, grades: own }) =>
    own.map(({ download, ...rest }): Grade => {
      // Canvas sends feedback to the student whose number is in the file's name, so drop a name with somebody else's number.
      const isOwn = download !== undefined && (isOfMoodle(account) || !hasForeignNumber(account, member));
      const grade = { ...rest, ...(isOwn && { download }) };
      const attempts = attemptsOf(grade).map((attempt) => creditedTo(student, member, account, attempt));
      return { ...withAttempts(grade, attempts), ...(grade.marks && { marks: grade.marks }), student };
    }),
  );
  return [...Map.groupBy(grades, ({ exercise }) => exercise).values()].map((same) => {
    const sorted = same.toSorted((a, b) => pointsOf(b) - pointsOf(a));
    return same.length === 1 ? same[0]! : withAttempts(sorted[0]!, sorted.flatMap(attemptsOf));
  });
}

/** Gives a grade the leftovers of all the student's submissions, and what the statuses in their rows say. */
export function withEvidence(grade: Grade, { grades, rows }: Evidence): Grade {
  const statuses = rows.flatMap((row) =>
    row.status === undefined ? [] : readStatus(row.status, hasTime(row) || grades.some(isHandedIn)),
  );
  // A stored report may carry the statuses of an older table, which these replace.
  const stored = grades
    .flatMap(({ exercise, leftovers = [] }) => (exercise === grade.exercise ? leftovers : []))
    .filter(({ kind }) => statuses.length === 0 || (kind !== "status" && kind !== "draft"));
  const { leftovers: _, extendedTo: earlier = [], ...rest } = grade;
  const leftovers = [...stored, ...statuses.flatMap((status) => status.leftovers)];
  const granted = statuses.length === 0 ? earlier : statuses.flatMap((status) => status.extendedTo);
  const extendedTo = [...new Set([...granted, ...rows.flatMap(({ dueAt }) => dueAt ?? [])])];
  return {
    ...rest,
    ...(leftovers.length > 0 && { leftovers }),
    ...(extendedTo.length > 0 && { extendedTo }),
  };
}

/**
 * Records the name under which an attempt was judged. A group's name goes into `group` rather than `handedInAs`, so that the
 * number in it is not mistaken for the member's own.
 */
function creditedTo(student: string, member: Member, account: Account, attempt: Attempt): Attempt {
  if (!account.isGroup)
    return student === account.student ? attempt : { handedInAs: account.student, ...attempt };
  // Only one member has the program, or the group would be listed for copying from itself.
  const { program: _program, likeness: _likeness, isPublished: _isPublished, ...shared } = attempt;
  return { ...(account.match.members[0] === member ? attempt : shared), group: account.student };
}
