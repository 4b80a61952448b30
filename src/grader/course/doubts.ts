/**
 * Finds what the instructor must review: every guess and every conflict between the inputs, with the edit that resolves
 * it.
 */
import { oneLine } from "../../judge/core/index.ts";
import { csvTable } from "../../platform/files/index.ts";
import { attemptsOf, hasEvidence, isHandedIn } from "../class/attempts.ts";
import type { Directory } from "../class/matching.ts";
import { namesText } from "../class/members.ts";
import { isAnonymous, type Account } from "../class/owners.ts";
import type { Member } from "../class/roster.ts";
import type { Grade } from "../class/schema.ts";
import { lacksTime, correctionsFile, type CollectedWork } from "../class/work.ts";
import type { Course } from "./course.ts";
import { lateRuleFor } from "./late.ts";
import { Deadline } from "./deadline.ts";
import { contradictionIn, inferDayOrder, isTime } from "./times.ts";

/** An item for the instructor to review, because it could make a grade wrong. */
export interface Doubt {
  readonly text: string;
  /** The affected items, one per line. Where possible, the lines can be pasted into the file that needs editing. */
  readonly lines?: readonly string[];
  /** If set, `paxoslab grade` only prints a warning and still exits with 0. */
  readonly isMild?: true;
}

/** The files that advice refers to. */
export interface InputPaths {
  readonly roster: string;
  readonly course: string;
  /**
   * In a semester, the homework's name and the path of its times spreadsheet. Otherwise, times come from the roster.
   */
  readonly homework?: { readonly name: string; readonly times: string };
}

/**
 * Asks the instructor to enter some students' times in the spreadsheet that is actually read.
 *
 * @param lead the text up to and including the verb of the request.
 */
export function askForTimes(
  lead: string,
  students: readonly string[],
  { homework, roster }: InputPaths,
): Doubt {
  const unique = [...new Set(students)];
  if (homework === undefined)
    return { text: `${lead} their times in a column "Handed in" of ${roster}:`, lines: unique };
  const table = csvTable([["Name", "Handed in"], ...unique.map((student) => [student, "YYYY-MM-DD HH:MM"])]);
  return { text: `${lead} their times in ${homework.times}:`, lines: table.trimEnd().split(/\r?\n/) };
}

const anonymityText =
  "The submissions are anonymous, so they count towards nobody's total, and the course's entries about students do not apply to them. " +
  "Once you have revealed the identities, replace the download and any worksheet with new ones, and grade again.";

/** Lists the submissions with an uncertain owner, as entries to paste under `owners` in the course file. */
export function doubtsAboutOwners(
  accounts: readonly Account[],
  { work }: CollectedWork,
  roster: Directory,
  paths: InputPaths,
): readonly Doubt[] {
  const doubtful = accounts.filter(
    ({ match, grades }) => match.doubt !== undefined && grades.some(hasEvidence),
  );
  const anonymity = doubtful.some(isAnonymous) ? [{ text: anonymityText }] : [];
  const open = doubtful.filter((account) => !isAnonymous(account));
  if (open.length === 0) return anonymity;
  const entries = open.map(({ student, identity, homework, match, isGroup, grades }) => {
    // A student's Canvas number is the same for every homework, so the entry need not be limited to this one.
    const isLasting = identity.platform === "canvas" && !isGroup && match.members.length === 0;
    const scope = homework === "" || isLasting ? "" : ` homework: ${homework},`;
    const mayBeMixed =
      match.basis === "ambiguous" &&
      !grades.some(({ download }) => download) &&
      grades.length + (grades[0]!.others?.length ?? 0) > 1;
    const hint = mayBeMixed
      ? " If its files are from different students, put the email address into their names instead."
      : "";
    const counts = match.members.length === 0 ? "nobody" : roster.labels(match.members);
    return `- { submission: ${JSON.stringify(student)},${scope} student: WHO } # ${match.doubt} For now it counts for ${counts}.${hint}`;
  });
  const idle = work.flatMap(({ member, entries: own }) => (own.length === 0 ? roster.label(member) : []));
  return [
    ...anonymity,
    {
      text:
        `The owners of these submissions are uncertain. Correct ${paths.roster}, or add these lines under "owners:" in ` +
        `${paths.course} and replace WHO with a name, an email address, a list of them, or "nobody":`,
      lines: [...entries, ...(idle.length === 0 ? [] : [`# Without a submission: ${namesText(idle)}.`])],
    },
  ];
}

/**
 * Lists the Moodle groups whose grades cannot be uploaded. Moodle imports a grade by the student's participant number, which a
 * group's folder name lacks, so the grading worksheet is needed. An anonymous folder could be a group's too.
 */
export function doubtsAboutGroups(accounts: readonly Account[], tables: readonly Member[]): readonly Doubt[] {
  const lines = accounts
    .filter(
      (account) =>
        account.identity.platform === "moodle" &&
        ((account.isGroup && account.match.members.length > 0) || isAnonymous(account)),
    )
    .map(({ student }) => student);
  const text =
    "The grades for these submissions cannot be uploaded. Add Moodle's grading worksheet to the homework's folder:";
  return lines.length === 0 || tables.some(({ isOfMoodle }) => isOfMoodle) ? [] : [{ text, lines }];
}

/** Tables that disagree with the files or with each other. */
export function doubtsAboutTables(
  { work, strayRows }: CollectedWork,
  roster: Directory,
  paths: InputPaths,
  daysLate: (time: string) => number | null,
): readonly Doubt[] {
  const rowText = (student: string, { handedInAt, table }: Member): string =>
    `${student}: ${handedInAt} in ${table}`;
  const withoutFile = work.flatMap(({ member, withoutFile: rows }) =>
    rows.map((row) => rowText(roster.label(member), row)),
  );
  const unplaced = work.flatMap(({ member, unplaced: row, entries }) =>
    row === undefined
      ? []
      : `${rowText(roster.label(member), row)}, for ${entries.map(({ account }) => account.student).join(" or ")}`,
  );
  const rivals = work.flatMap(({ member, rivalTimes }) =>
    rivalTimes
      .filter((times) => new Set(times.map((time) => daysLate(time) ?? 0)).size > 1)
      .map((times): Doubt => {
        const student = roster.label(member);
        const text = `${student} has different times for one submission, of which the last counts: ${times.join("; ")}.`;
        return paths.homework === undefined
          ? { text: `${text} If that is wrong, correct ${paths.roster}.`, isMild: true }
          : askForTimes(
              `${text} If ${correctionsFile} has several rows for them, delete the wrong ones. Otherwise, give`,
              [student],
              paths,
            );
      }),
  );
  const listed = [
    {
      text: "These students have a time but no file. Download the submissions again, or delete the time from the table:",
      lines: withoutFile,
    },
    {
      text: `These rows match no student in ${paths.roster}, or several. Correct their name or email address, or delete them:`,
      lines: strayRows.map((row) => rowText([row.student, row.email].filter(Boolean).join(" "), row)),
    },
    {
      text:
        "These times could be those of several submissions. Put the date into the name of each file that came " +
        'by email, as in "Asha Rao 2026-10-13 ballots.ts", and delete the row if no file needs it:',
      lines: unplaced,
    },
  ];
  return [...listed.filter(({ lines }) => lines.length > 0), ...rivals];
}

/**
 * Lists the submissions whose lateness had to be guessed.
 *
 * @param grades with the names by which a spreadsheet can refer to the students.
 * @param tables spreadsheet rows, which may have times in a column with an unrecognised header.
 */
export function doubtsAboutTimes(
  grades: readonly Grade[],
  course: Course,
  paths: InputPaths,
  tables: readonly Member[],
): readonly Doubt[] {
  const attempts = grades.filter(isHandedIn).flatMap((grade) =>
    attemptsOf(grade).map((attempt) => ({
      student: grade.student,
      exercise: grade.exercise,
      lacksTime: lacksTime(attempt, grade),
      time: attempt.handedIn,
    })),
  );
  const studentsOf = (selected: typeof attempts): readonly string[] => selected.map(({ student }) => student);
  const due = attempts.filter(({ exercise }) => course.deadlines.has(exercise));
  const guessed = attempts.filter(
    (attempt) => attempt.lacksTime && attempt.time && lateRuleFor(attempt.exercise, course),
  );
  const timeless = due.filter((attempt) => attempt.lacksTime && attempt.time === undefined);
  const times = [...due.map(({ time }) => time?.at), ...tables.map(({ handedInAt }) => handedInAt)];
  const order = course.dates ?? inferDayOrder(times.flatMap((time) => time ?? []));
  const unread = due.filter(
    ({ exercise, time }) =>
      time?.at !== undefined && Deadline.of(exercise, course, order)!.timeOf(time.at) === null,
  );
  const doubts: Doubt[] = [];
  if (guessed.length > 0) {
    const needsDeadline = guessed.some(({ exercise }) => !course.deadlines.has(exercise));
    const text =
      "Canvas marks these students as late without saying how late, so one day is assumed, or none with an extension." +
      (needsDeadline ? ` Set a deadline in ${course.file}.` : "");
    doubts.push(askForTimes(`${text} Give`, studentsOf(guessed), paths));
  }
  if (timeless.length > 0) {
    const text = `These students' submissions have no time, so they count as on time.${unreadColumnsText(tables)}`;
    // The times in Moodle's worksheet are only about submissions in Moodle.
    const isWorksheet = paths.homework === undefined && tables.some(({ isOfMoodle }) => isOfMoodle);
    const verb = isWorksheet
      ? 'If a file came by email, put the date into its name, as in "Asha Rao 2026-10-13 ballots.ts". Otherwise, give'
      : "Give";
    doubts.push({ ...askForTimes(`${text} ${verb}`, studentsOf(timeless), paths), isMild: true });
  }
  if (unread.length > 0) {
    const first = unread[0]!.time!.at!;
    const cause = contradictionIn(first, { zone: course.timeZone ?? "", ofDay: "00:00:00", order });
    const example = `${JSON.stringify(first)}${cause === undefined ? "" : ` (${cause})`}`;
    const text = `These students' times cannot be read, so they count as on time. Instead of ${example}, write 2026-12-01 23:59.`;
    const hasUnknownWord = unread.some(({ time }) => dayOrders.some((either) => isTime(time!.at!, either)));
    const advice =
      hasUnknownWord && cause === undefined
        ? `If they name a zone, set "timeZone" in ${course.file}. Otherwise, give`
        : "Give";
    doubts.push({
      ...askForTimes(`${text} ${advice}`, studentsOf(unread), paths),
      ...(!hasUnknownWord && { isMild: true }),
    });
  }
  return doubts;
}

const dayOrders = ["day first", "month first"] as const;

function unreadColumnsText(rows: readonly Member[]): string {
  const titles = [...new Set(rows.flatMap(({ unreadTimes }) => unreadTimes ?? []))];
  if (titles.length === 0) return "";
  const columns = titles.map((title) => `"${oneLine(title)}"`).join(", ");
  return ` There are times in ${columns}, which are read if you call the right column "Handed in".`;
}
