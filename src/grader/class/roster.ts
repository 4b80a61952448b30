import { basename } from "node:path";
import Papa from "papaparse";
import { withUnixLineEnds } from "../../platform/files/index.ts";
import { isTime, parseTimestamp, withoutZone, zoneOf } from "../course/times.ts";
import titles from "./roster-titles.json" with { type: "json" };
import { wordsIn, lastWordsFirst, transliterated, normalizedName } from "./names.ts";

/** A member of a class. */
export interface Member {
  /** The name in reports, followed by the platform's number if the roster has it. */
  readonly student: string;
  /** All names that the student's submission may have, normalised by {@link normalizedName}. */
  readonly names: readonly string[];
  /** Rotations of the name that put its last words first, also normalised. */
  readonly turned: readonly string[];
  /** The words of the name, normalized; empty if the row has no name. */
  readonly words: readonly string[];
  /** Email addresses, accounts and student numbers, in lower case. */
  readonly logins: readonly string[];
  /** The platform's number for the student. */
  readonly number: string | null;
  /** The university's number for the student, as written. */
  readonly studentNumber?: string;
  readonly email?: string;
  /** The GitHub account in lower case. Repository names end with it. */
  readonly account?: string;
  /** The group whose submission counts for the student. */
  readonly group?: string;
  /** The name of the file that has this row. */
  readonly table?: string;
  /** The time of the submission, as written in the roster. */
  readonly handedInAt?: string;
  /** That time in an earlier download of the same table. */
  readonly replacedTime?: string | undefined;
  /** The deadline that an override in Moodle gives the student. */
  readonly dueAt?: string;
  /** How late the submission is in Gradescope's table of scores, as in `26:03:10`. */
  readonly lateness?: string;
  /** The column "Status", as written. */
  readonly status?: string;
  /** The maximum grade of the assignment, which Moodle's grading worksheet has in each row. */
  readonly maximum?: number;
  /** The grades that the platform already has for the student. */
  readonly recorded?: readonly RecordedGrade[];
  /** Set if the row comes from Moodle's grading worksheet, whose numbers are specific to one assignment. */
  readonly isOfMoodle?: true;
  /** Set if the row comes from Canvas's gradebook, with its assignments. */
  readonly isOfCanvas?: true;
  /** The headers of columns that contain a time but are not recognised. */
  readonly unreadTimes?: readonly string[];
}

/** A cell of the column "Grade" in Moodle's worksheet, or of an assignment's column in Canvas's gradebook. */
export interface RecordedGrade {
  readonly text: string;
  /** The assignment's title in Canvas. */
  readonly assignment?: string;
  /** The feedback beside the grade in Moodle. */
  readonly comment?: string;
}

/** The maximum number of rows above the header, such as a title or a date. */
const maxHeaderRow = 20;

/**
 * Reads the members of a class from a table of a platform or a spreadsheet. Columns may be separated by
 * commas, semicolons or tabs, and a title may precede the header. A list of names without a header is
 * accepted too.
 *
 * @param mayBeEmpty accepts a header without rows, as in a table of times whose last row was deleted.
 * @throws RangeError if there are no names.
 */
export function readRoster(text: string, file: string, mayBeEmpty = false): readonly Member[] {
  if (text.startsWith("PK\u0003\u0004"))
    throw new RangeError(`${file} is an Excel workbook, not a text file; save it as CSV.`);
  const rows = rowsOf(text);
  if (rows.length === 0) throw new RangeError(`${file} is empty, but should have a row for each student.`);
  const header = rows.slice(0, maxHeaderRow).findIndex((row) => hasStudents(rolesOf(row)));
  if (header === -1 && rows.every((row) => row.filter((cell) => cell !== "").length === 1))
    return rows.map((row) => memberOf({ name: row.find((cell) => cell !== "")! }));
  if (header === -1) {
    throw new RangeError(
      `${file} has no column with the students' names. Name one column "Name", or two columns "First name" and "Last name".`,
    );
  }
  const roles = rolesOf(rows[header]!);
  const members = studentRows(rows[header]!, rows.slice(header + 1))
    .map((row) => ({ ...memberOf(cellsOf(row, roles, rows[header]!)), table: basename(file) }))
    .filter(({ student }) => student !== "" && !isNotAStudent(student));
  if (members.length > 0 || mayBeEmpty) return withoutUsualStatus(withoutUsualDueDate(members));
  throw new RangeError(`${file} has a header but no students below it.`);
}

/**
 * Moodle fills in the assignment's due date for everybody without an override, and that date must not replace the course's
 * deadline. It is the earliest one, or one that nearly everybody has. An override that is dropped here is flagged later.
 */
function withoutUsualDueDate(members: readonly Member[]): readonly Member[] {
  const byDate = Map.groupBy(members, ({ dueAt = "" }) => dueAt);
  const momentOf = (date: string): number =>
    parseTimestamp(date, { zone: "Z", ofDay: "23:59:59" }) ?? Infinity;
  const earliest = Math.min(...[...byDate.keys()].map(momentOf));
  return members.map((member) => {
    const { dueAt, ...rest } = member;
    if (dueAt === undefined) return member;
    return momentOf(dueAt) === earliest || byDate.get(dueAt)!.length > 0.75 * members.length ? rest : member;
  });
}

/** Outside Moodle's worksheet, a status that most of the class shares, such as "Enrolled", is irrelevant. */
function withoutUsualStatus(members: readonly Member[]): readonly Member[] {
  const byStatus = Map.groupBy(members, ({ status }) => status);
  return members.map((member) => {
    const { status, ...rest } = member;
    const isUsual = byStatus.get(status)!.length > Math.max(1, members.length / 2);
    return isUsual && !member.isOfMoodle && !/\d/.test(status ?? "") ? rest : member;
  });
}

/** In Classroom 50's roster.csv and scores.csv, `username` is the account at GitHub. Elsewhere it is a login. */
const isOfClassroom50 = (header: readonly string[]): boolean =>
  header.includes("username") &&
  ["first_name", "github_id", "submission_tag"].some((title) => header.includes(title));

type Rows = readonly (readonly string[])[];

/** Keeps one row per student. Classroom 50's roster also lists the staff, and its scores list every submission, newest first. */
function studentRows(header: readonly string[], rows: Rows): Rows {
  if (!isOfClassroom50(header)) return rows;
  const [account, role] = [header.indexOf("username"), header.indexOf("role")];
  const students = rows.filter((row) => !["teacher", "hta", "ta"].includes(row[role] ?? ""));
  // Students who have only been invited have no account yet.
  return [...Map.groupBy(students, (row) => row[account] || row).values()].map(([newest]) => newest!);
}

function rowsOf(text: string): readonly (readonly string[])[] {
  // Excel may state the delimiter in the first line, and text copied from a chat may be in a code fence.
  const lines = withUnixLineEnds(text).replaceAll(/^```.*\n?/gm, "");
  const [, declared] = /^sep=(.)\n/i.exec(lines) ?? [];
  const table = declared === undefined ? lines : lines.slice(lines.indexOf("\n") + 1);
  return [declared, "\t", ";", ",", "|"]
    .filter((delimiter) => delimiter !== undefined)
    .map(
      (delimiter) => Papa.parse<string[]>(table, { delimiter, newline: "\n", skipEmptyLines: "greedy" }).data,
    )
    .map((rows) => rows.map((row) => row.map(plainCell)))
    .reduce((best, rows) => (delimiterScore(rows) > delimiterScore(best) ? rows : best));
}

/** Normalises white space, and unwraps `="0047"`, which spreadsheets write to preserve leading zeros. */
const plainCell = (cell: string): string =>
  cell
    .replace(/[\s\u200B\uFEFF]+/gu, " ")
    .trim()
    .replace(/^="(.*)"$/, "$1");

/** Scores the rows that a delimiter produces, by the number of recognised headers. The number of columns breaks ties. */
function delimiterScore(rows: readonly (readonly string[])[]): number {
  const known = rows
    .slice(0, maxHeaderRow)
    .map(rolesOf)
    .filter(hasStudents)
    .map((roles) => roles.filter((role) => role !== null).length);
  const width = Math.max(0, ...rows.slice(0, maxHeaderRow).map((row) => row.length));
  return Math.max(0, ...known) + width / (width + 1);
}

type Cells = Partial<Record<Exclude<Role, "other" | "either" | "anyTime" | "timeOrDue">, string>> & {
  readonly others?: readonly string[];
  readonly unreadTimes?: readonly string[];
  readonly inCanvas?: readonly RecordedGrade[];
};

function cellsOf(row: readonly string[], roles: readonly (Role | null)[], titles: readonly string[]): Cells {
  const cell = (role: Role): string => row[roles.indexOf(role)] ?? "";
  // In nbgrader's students.csv, `id` is a username, which is also the name of the student's folder.
  const logins = /^(?![\d.]+$)\S+$/.test(cell("number")) ? [cell("number")] : [];
  const others = [
    ...row.filter((text, index) => ["other", "studentNumber"].includes(roles[index] ?? "") && text !== ""),
    ...logins,
  ];
  const identity = { number: cell("number"), name: cell("name"), first: cell("first"), last: cell("last") };
  const times = row.flatMap((text, index) =>
    roles[index] === "time" ? [inZoneOf(titles[index]!, text)] : [],
  );
  const time = times.find(isWrittenTime) ?? times.find((text) => /\d/.test(text)) ?? "";
  const unreadTimes = titles.filter((_, index) => roles[index] === null && isWrittenTime(row[index] ?? ""));
  // Canvas puts each assignment's number behind its title.
  const inCanvas = titles.flatMap((title, index) => {
    const [assignment, text = ""] = [/^(.+) \(\d+\)$/.exec(title)?.[1], row[index]];
    return assignment === undefined ? [] : { assignment, text };
  });
  return {
    ...identity,
    studentNumber:
      row.find((text, index) => roles[index] === "studentNumber" && text !== "") ?? logins[0] ?? "",
    grade: cell("grade"),
    comment: cell("comment"),
    inCanvas,
    time,
    due: cell("due"),
    lateness: cell("lateness"),
    account: cell("account"),
    group: cell("group"),
    status: cell("status"),
    maximum: cell("maximum"),
    others,
    unreadTimes,
  };
}

const isBlank = (text: string): boolean => /^(?:-|N\/A)?$/.test(text);

/** Whether the text is a written date, as opposed to a number that Excel might interpret as one. */
const isWrittenTime = (text: string): boolean =>
  /\d\D+\d/.test(text) && (isTime(text, "day first") || isTime(text, "month first"));

/** A time zone in the header, as in "Handed in (UTC)", applies to every time in the column. */
function inZoneOf(title: string, time: string): string {
  const zone = zoneOf(title);
  return zone === "" || !isWrittenTime(time) || zoneOf(time) !== "" ? time : `${time} ${zone}`;
}

/** Parses a number that may have a decimal comma, as in "100,00". */
export const parsePoints = (text: string): number => Number(text.replace(/,(?=\d{1,2}$)/, "."));

export function memberOf({
  name = "",
  first = "",
  last = "",
  number = "",
  time = "",
  due = "",
  lateness = "",
  account = "",
  group = "",
  status = "",
  maximum = "",
  studentNumber = "",
  grade = "",
  comment = "",
  inCanvas = [],
  others = [],
  unreadTimes = [],
}: Cells): Member {
  // Moodle's worksheet contains "Participant 4711", some spreadsheets 4711.0.
  const [, participant = "", digits = null] = /^(?:(\D*[\s/]\D*?)\s*)?(\d+)(?:\.0+)?$/.exec(number) ?? [];
  // The name columns may be empty: GitHub Classroom puts names under "identifier", and Moodle omits them for anonymous
  // grading.
  const email = others.find((text) => text.includes("@")) ?? "";
  const instead = (digits === null ? number : participant.trim()) || account || email;
  const fullName = name || `${first} ${last}`.trim() || instead || (digits ?? "");
  const isNameless = `${name}${first}${last}` === "" && digits !== null;
  // "Rao, Asha" also means "Asha Rao", and the first part of an email address is often an account name.
  const turned = fullName.split(",").toReversed().join(" ");
  const names = [fullName, turned, `${last} ${first}`, account, ...others].flatMap((text) => [
    text,
    text.split("@")[0]!,
    transliterated(text),
  ]);
  const isOfMoodle = (participant !== "" || maximum !== "") && digits !== null;
  const recorded =
    isOfMoodle && !isBlank(grade)
      ? [{ text: grade, comment }]
      : inCanvas.filter(({ text }) => !isBlank(text));
  return {
    student: digits === null || fullName === digits ? fullName : `${fullName}_${digits}`,
    names: [...new Set(names.map(normalizedName))].filter((text) => text !== ""),
    turned: lastWordsFirst(fullName).map(normalizedName),
    // In an anonymous download, Moodle writes "Participant", or its translation, in place of the name, so that word counts
    // too.
    words: isNameless ? [] : [fullName, transliterated(fullName), participant].flatMap(wordsIn),
    logins: [account, ...others].filter((text) => text !== "").map((text) => text.toLowerCase()),
    number: digits,
    ...(status !== "" && { status }),
    ...(/^\d+:\d\d:\d\d$/.test(lateness) && { lateness }),
    ...(group !== "" && { group }),
    ...(email !== "" && { email: email.toLowerCase() }),
    ...(account !== "" && { account: account.toLowerCase() }),
    // Moodle has a dash for students without a submission.
    ...(/\d/.test(time) && { handedInAt: time }),
    ...(parsePoints(maximum) > 0 && { maximum: parsePoints(maximum) }),
    ...(studentNumber !== "" && { studentNumber }),
    ...(recorded.length > 0 && { recorded }),
    ...(inCanvas.length > 0 && { isOfCanvas: true }),
    ...(isOfMoodle && { isOfMoodle, ...(isWrittenTime(due) && { dueAt: due }) }),
    ...(unreadTimes.length > 0 && { unreadTimes }),
  };
}

export const withoutNumber = (student: string): string => student.replace(/_\d+$/, "");

/** Suffixes such as "Jr.". The comma in "Ben O'Neil, Jr." does not mean that the last name comes first. */
const nameSuffix = /^(?:[JS]r\.?|II|III|IV)$/;

/** The member's name with the first name first and without the number: `Rao, Asha_4711` becomes `Asha Rao`. */
export function nameOf(member: Member): string {
  const fullName = member.number === null ? member.student : withoutNumber(member.student);
  const [last = "", first = "", ...more] = fullName.split(/\s*,\s*/);
  if (nameSuffix.test(first) && more.length === 0) return fullName;
  return first === "" ? last : [`${first} ${last}`, ...more].join(", ");
}

/** Rows of gradebooks and spreadsheets that are not students. */
const isNotAStudent = (student: string): boolean =>
  /^(points possible|student, test|total|sum|average|mean)(_\d+)?$/i.test(student);

/**
 * The role of a column, which is recognised by its header. Three roles depend on the other columns. An `either` column, such as
 * "Name", holds the last name beside a first-name column ("Name; Vorname"), the first name beside a last-name column, and
 * otherwise the full name. An `anyTime` column holds the submission time unless there is a `time` column. So does a
 * `timeOrDue` column, which otherwise holds the deadline.
 */
type Role = keyof typeof titles;

const roles: ReadonlyMap<string, Role> = new Map(
  Object.entries(titles).flatMap(([role, names]) =>
    names.split(", ").map((name): [string, Role] => [normalizedName(name), role as Role]),
  ),
);

/** The role of each column; null for columns without one. */
function rolesOf(header: readonly string[]): readonly (Role | null)[] {
  const named = header.map((title) =>
    title === "username" && isOfClassroom50(header)
      ? "account"
      : (roles.get(normalizedName(withoutZone(title).plain)) ?? null),
  );
  const timed = named.map((role) => (role !== "timeOrDue" ? role : named.includes("time") ? "due" : "time"));
  const found = timed.map((role) => (role !== "anyTime" ? role : timed.includes("time") ? null : "time"));
  const either = found.includes("first") ? "last" : found.includes("last") ? "first" : "name";
  const isWhole = found.includes("first") === found.includes("last");
  return found.map((role) => (role === "either" ? (isWhole ? "name" : either) : role));
}

/** Whether students can be told apart by these columns. */
const hasStudents = (header: readonly (Role | null)[]): boolean =>
  (["name", "last", "account", "number"] as const).some((role) => header.includes(role));
