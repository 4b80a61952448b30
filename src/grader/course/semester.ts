/** Joins a semester's homework by its roster, and splits the grades again for each platform. */
import { csvTable } from "../../platform/files/index.ts";
import { hasEvidence } from "../class/attempts.ts";
import { roundPoints, totalOf, byStudent, marksOf, withMissing } from "../class/grades.ts";
import { rowsWithGrades, withForeignGrades } from "../class/foreign-grades.ts";
import { Directory } from "../class/matching.ts";
import {
  matchSubmissions,
  hasForeignNumber,
  isAnonymous,
  isHeldBack,
  withoutConflicts,
  type Account,
} from "../class/owners.ts";
import { nameOf, type Member } from "../class/roster.ts";
import { normalizedName } from "../class/names.ts";
import type { ClassReport, Grade, TimedFiles } from "../class/schema.ts";
import { collectWork, gradesOf, withEvidence, type CollectedWork } from "../class/work.ts";
import type { Platform } from "../intake/naming.ts";
import type { Course, Homework } from "./course.ts";
import {
  doubtsAboutGroups,
  doubtsAboutOwners,
  doubtsAboutTables,
  doubtsAboutTimes,
  type Doubt,
  type InputPaths,
} from "./doubts.ts";
import { inFile } from "./fields.ts";
import { doubtsAboutGrades, doubtsAboutPoints } from "./grade-doubts.ts";
import { createLatenessCalculator } from "./late.ts";
import { staleTimes } from "./stale-times.ts";
import { withCourse } from "./with-course.ts";

export interface GradedHomework extends Homework {
  /** The verdicts, with the students named as in the learning platforms' downloads. */
  readonly report: ClassReport;
  /** The rows of the tables among the submissions, such as Moodle's grading worksheet. */
  readonly sheets: readonly Member[];
  /** The pairing of times and files that the previous run recorded. */
  readonly timed?: readonly TimedFiles[];
  /** The grades of the previous run. */
  readonly earlier?: ClassReport | null;
  /** The submissions that were added, changed or removed after the report was made. Absent if that was not checked. */
  readonly changed?: readonly string[];
}

/** The grades of all homework in a semester, with the roster and the course's rules applied. */
export class Semester {
  /** All graded homework with the course's rules applied, and with the students named as on the roster. */
  readonly report: ClassReport;
  /** A unique name for each roster member, in roster order. */
  readonly members: ReadonlyMap<Member, string>;
  readonly #graded: readonly GradedHomework[];
  readonly #course: Course;
  readonly #roster: Directory;
  /** The collected submissions, keyed by the name of the homework. */
  readonly #collected: ReadonlyMap<string, CollectedWork>;
  /** The name in the reports of each submission that counts for no member. */
  readonly #unmatched: ReadonlyMap<Account, string>;

  /** @throws RangeError as {@link withCourse} does. */
  constructor(graded: readonly GradedHomework[], course: Course, members: readonly Member[]) {
    const roster = new Directory(members);
    [this.#graded, this.#course, this.#roster] = [graded, course, roster];
    this.members = namesOf(roster);
    const matched = graded.flatMap((homework) => {
      const sources = { roster, tables: homework.sheets, decisions: course.owners, homework: homework.name };
      return inFile(course.file, () => matchSubmissions(submissionsIn(homework), sources));
    });
    const accounts = Map.groupBy(withoutConflicts(matched, roster), ({ homework }) => homework);
    this.#collected = new Map(
      graded.map(({ name, sheets }) => [name, collectWork(accounts.get(name) ?? [], sheets, roster)]),
    );
    const collected = [...this.#collected.values()];
    this.#unmatched = new Map(collected.flatMap((homework) => nameUnmatched(homework, this.members)));
    const handedIn = collected.flatMap(({ work, unmatched }) => [
      ...work.flatMap((studentWork) => gradesOf(studentWork, this.members.get(studentWork.member)!)),
      ...unmatched.flatMap(({ account, grades }) =>
        grades.map((grade) => ({
          ...withEvidence(grade, account),
          student: this.#unmatched.get(account)!,
          handedInAs: account.student,
          ...(account.identity.email !== undefined && { email: account.identity.email }),
        })),
      ),
    ]);
    const exercises = graded.flatMap((homework) => homework.exercises);
    const people = new Set([...this.members.values(), ...this.#unmatched.values()]);
    const workOf = new Map(
      graded.flatMap((homework) => {
        const { work } = this.#collected.get(homework.name)!;
        const byName = new Map(work.map((own) => [this.members.get(own.member), own]));
        return homework.exercises.map((slug) => [slug, byName] as const);
      }),
    );
    const grades = withMissing(exercises, handedIn, [...people]).map((grade) => {
      const work = workOf.get(grade.exercise)!.get(grade.student);
      if (work === undefined) return grade;
      const { email } = work.member;
      return { ...withEvidence(grade, work.evidence), ...(email !== undefined && { email }) };
    });
    const seeds = Object.fromEntries(
      graded.flatMap((homework) => homework.exercises.map((slug) => [slug, homework.report.seed])),
    );
    const report: ClassReport = { version: 1, seed: graded[0]!.report.seed, seeds, exercises, grades };
    this.report = withCourse(report, course, members, this.members);
  }

  /** The report of one homework, for everybody who is on the roster or has handed it in. */
  reportOf(homework: GradedHomework): ClassReport {
    const { name, exercises, report, earlier = null } = homework;
    const { work, unmatched } = this.#collected.get(name)!;
    const rows = new Map([
      ...work.map((own) => [this.members.get(own.member)!, rowsWithGrades(own)] as const),
      ...unmatched.map(({ account }) => [this.#unmatched.get(account)!, account.rows] as const),
    ]);
    const grades = this.report.grades.filter(
      (grade) => exercises.includes(grade.exercise) && rows.has(grade.student),
    );
    const title = [this.report.title, name].filter(Boolean).join(", ");
    const { timed } = this.#staleTimes(homework);
    const { timeZoneData } = this.report;
    return withForeignGrades(
      {
        ...report,
        title,
        ...(timeZoneData !== undefined && { timeZoneData }),
        exercises,
        grades,
        ...(timed.length > 0 && { timed }),
      },
      { rows, title: name, earlier },
    );
  }

  #staleTimes({ name, exercises, timed = [], changed }: GradedHomework): ReturnType<typeof staleTimes> {
    // Skip the check if submissions have changed since judging, because the spreadsheets may already describe the new files.
    if (changed !== undefined && changed.length > 0) return { timed, doubts: () => [] };
    const found = staleTimes(this.#collected.get(name)!.work, exercises, timed, this.#roster);
    return changed === undefined ? { ...found, timed } : found;
  }

  /** The report of one homework, with the students named as on a learning platform. Null if nobody submitted through it. */
  reportFor(platform: Platform, homework: GradedHomework): ClassReport | null {
    const accounts = this.#collected
      .get(homework.name)!
      .accounts.filter((account) => account.identity.platform === platform);
    if (accounts.length === 0) return null;
    const report = this.reportOf(homework);
    const gradesOfOwner = new Map(byStudent(report.grades));
    const inWorksheet = new Set(
      accounts.flatMap(({ rows, match, isGroup }) => (rows.length > 0 && !isGroup ? match.members : [])),
    );
    const grades = accounts
      .flatMap((account) => this.#recipients(account, inWorksheet))
      .flatMap(({ student, owner, download }) =>
        (gradesOfOwner.get(owner) ?? []).map((grade) => ({ ...grade, student, name: owner, download })),
      );
    return { ...report, grades };
  }

  /** The students who receive a submission's grade on its platform, with their names there. */
  #recipients(account: Account, inWorksheet: ReadonlySet<Member>): readonly Recipient[] {
    const { student, identity, match, rows, isGroup } = account;
    const download = account.grades.find((grade) => grade.download !== undefined)?.download ?? "";
    const [member] = match.members;
    if (member === undefined) {
      const owner = this.#unmatched.get(account);
      return owner === undefined || isHeldBack(account) ? [] : [{ student, owner, download }];
    }
    if (identity.platform === "moodle") {
      // The members of a group get their grades through their own rows of the worksheet.
      const hasOtherRow = rows.length === 0 && inWorksheet.has(member);
      return isGroup || hasOtherRow ? [] : [{ student, owner: this.members.get(member)!, download }];
    }
    return match.members.map((recipient) => {
      const isOwn = isGroup ? recipient.number === identity.number : !hasForeignNumber(account, recipient);
      const platformName = isOwn
        ? student
        : [normalizedName(nameOf(recipient)), recipient.number].filter(Boolean).join("_");
      return { student: platformName, owner: this.members.get(recipient)!, download: isOwn ? download : "" };
    });
  }

  /** What the instructor must decide or correct before the points of this homework are certain. */
  doubtsAbout(homework: GradedHomework, paths: InputPaths): readonly Doubt[] {
    const collected = this.#collected.get(homework.name)!;
    const { grades } = this.reportOf(homework);
    const counted = byStudent(grades.filter((grade) => marksOf(grade).of > 0));
    const exercisesOf = new Map(
      counted.map(([student, own]) => [student, own.map(({ exercise }) => exercise)]),
    );
    // Files and times do not matter for a student who is excused.
    const work = collected.work.filter(({ member }) => exercisesOf.has(this.members.get(member)!));
    const submitted = work.flatMap(({ member, entries }) => {
      const student = this.members.get(member)!;
      const own = entries.flatMap((entry) => entry.grades.map((grade) => ({ ...grade, student })));
      return own.filter(({ exercise }) => exercisesOf.get(student)!.includes(exercise));
    });
    const daysLate = createLatenessCalculator(this.#course, homework.exercises, homework.sheets);
    // Any other submission is listed for its owner, or counts for nobody.
    const anonymous = collected.accounts.filter(isAnonymous).map((account) => this.#unmatched.get(account));
    const reviewed = new Set([...this.members.values(), ...anonymous]);
    return [
      ...doubtsAboutOwners(collected.accounts, { ...collected, work }, this.#roster, paths),
      ...doubtsAboutGroups(collected.accounts, homework.sheets),
      ...doubtsAboutTables({ ...collected, work }, this.#roster, paths, daysLate),
      ...doubtsAboutTimes(submitted, this.#course, paths, homework.sheets),
      ...this.#staleTimes(homework).doubts(paths),
      ...doubtsAboutPoints(grades, this.#course),
      ...doubtsAboutGrades(
        grades.filter(({ student }) => reviewed.has(student)),
        paths,
      ),
    ];
  }

  /** A row for each member of the roster, with the points of each homework and their sum. */
  totals(): string {
    const grades = new Map(byStudent(this.report.grades));
    // This column comes last, because scripts may find the others by their position.
    const hasNumbers = [...this.members.keys()].some(({ studentNumber }) => studentNumber !== undefined);
    const rows = [...this.members].map(([{ email, number, studentNumber = "" }, name]) => {
      const own = grades.get(name)!;
      const { points, of } = totalOf(own);
      const each = this.#graded.map(({ exercises }) =>
        totalOf(own.filter((grade) => exercises.includes(grade.exercise))),
      );
      const cells = each.map((total) => (total.of === 0 ? "excused" : total.points));
      const percent = of === 0 ? "" : roundPoints((100 * points) / of);
      return [name, email, number, ...cells, points, of, percent, ...(hasNumbers ? [studentNumber] : [])];
    });
    const head = [
      "name",
      "email",
      "id",
      ...this.#graded.map(({ name }) => name),
      "points",
      "of",
      "percent",
      ...(hasNumbers ? ["student number"] : []),
    ];
    // Excel needs the byte order mark for accented names.
    return `\uFEFF${csvTable([head, ...rows])}`;
  }
}

interface Recipient {
  /** The student's name on the platform. */
  readonly student: string;
  /** The student in the semester's reports. */
  readonly owner: string;
  readonly download: string;
}

/**
 * A unique name for each member, with an email address for namesakes. @throws RangeError if two cannot be told apart.
 */
function namesOf(roster: Directory): ReadonlyMap<Member, string> {
  const names = roster.members.map((member): [Member, string] => [member, roster.label(member)]);
  const twice = [...Map.groupBy(names, ([, name]) => name)].find(([, entries]) => entries.length > 1);
  if (twice === undefined) return new Map(names);
  throw new RangeError(
    `The roster has ${twice[0]} twice: remove a row, or give the two different email addresses.`,
  );
}

/**
 * Groups the grades by their original submission names, because judging merges equal names from different downloads.
 */
function submissionsIn({ exercises, report }: GradedHomework): ReadonlyMap<string, readonly Grade[]> {
  const grades = report.grades.filter(
    (grade) => exercises.includes(grade.exercise) && (hasEvidence(grade) || grade.download !== undefined),
  );
  return Map.groupBy(grades, ({ student, handedInAs }) => handedInAs ?? student);
}

/** Names for submissions without a roster member. They are unique, and stable from one homework to the next. */
function nameUnmatched(
  { unmatched }: CollectedWork,
  members: ReadonlyMap<Member, string>,
): [Account, string][] {
  const taken = new Set(members.values());
  const stableName = ({ identity, student }: Account): string =>
    identity.platform === "moodle" ? identity.name : student;
  const namesakes = Map.groupBy(unmatched, ({ account }) => stableName(account));
  return unmatched.map(({ account }) => {
    if (isAnonymous(account)) return [account, account.student];
    const name = stableName(account);
    const isShared =
      taken.has(name) || namesakes.get(name)!.length > 1 || account.match.candidates.length > 0;
    return [account, isShared ? `${account.student} (not on the roster)` : name];
  });
}
