import type { DurationLikeObject } from "luxon";
import { roundPoints } from "../class/grades.ts";
import type { Decision } from "../class/owners.ts";
import { isRecord } from "../../text/index.ts";
import {
  fieldsOf,
  inFile,
  listOf,
  parseNumber,
  parseCourseYaml,
  requireKnown,
  slugs,
  parseDayOrder,
  parseTime,
  parseTimeZone,
  parseDays,
  parseGrace,
  numberAndUnit,
  type Fields,
  type TimeSettings,
} from "./fields.ts";
import {
  parseAdjustment,
  parseDecision,
  parseExcuse,
  parseExtension,
  type Adjustment,
  type CourseContext,
  type Exemption,
  type Extension,
} from "./records.ts";

/** The grading rules of a course, from a file that the instructor writes. */
export interface Course extends TimeSettings {
  /** The file name, for messages. */
  readonly file: string;
  /** The name of the course or the assignment, for the pages of students. */
  readonly title: string | null;
  /** The folders of custom exercises, relative to the course file. */
  readonly exercises: readonly string[];
  /** The exercises whose solutions are hidden from learners. */
  readonly hiddenSolutions: readonly string[];
  /** What the instructor should know about keys that no longer affect new grades. */
  readonly notes: readonly string[];
  /** The points of exercises, if they differ from the judge's. */
  readonly points: ReadonlyMap<string, number>;
  /** The homework assignments of a semester, in the order of the file. */
  readonly homework: readonly Homework[];
  /** The deadline of each exercise, as written. */
  readonly deadlines: ReadonlyMap<string, string>;
  /** How late a submission may be without a deduction. */
  readonly grace: DurationLikeObject;
  readonly late: LateRule | null;
  /** Extended deadlines for individual students. */
  readonly extensions: readonly Extension[];
  /** For each exercise with custom weights, the weight of each check, keyed by a part of its name. */
  readonly weights: ReadonlyMap<string, ReadonlyMap<string, number>>;
  /** The cap for unsafe solutions in verdicts of release 0.6 and earlier, as a share of the points. */
  readonly unsafe: ReadonlyMap<string, number>;
  readonly adjust: readonly Adjustment[];
  /** Exercises that do not count for individual students. */
  readonly excused: readonly Exemption[];
  /** The instructor's decisions about submissions whose owner is uncertain. */
  readonly owners: readonly Decision[];
  /** The date, as written, after which `paxoslab semester` reminds the instructor to delete the personal data. */
  readonly keepUntil: string | null;
}

export interface Homework {
  /** Also the name of its folders. */
  readonly name: string;
  readonly exercises: readonly string[];
  readonly deadline: string | null;
  /** Overrides the course's late rule, except that free days are always counted across the course. */
  readonly late: LateRule | null;
}

export interface LateRule {
  /** The deduction per started day: points, or a share of the exercise's points. */
  readonly perDay: { readonly amount: number; readonly isShare: boolean };
  /** The maximum number of late days, not counting free days. A submission that is later gets no points. */
  readonly most: number;
  /** The number of penalty-free late days that each student has for the whole course. */
  readonly free: number;
}

/**
 * The folders of a course's custom exercises, which must be registered before the rest is parsed. @throws RangeError
 */
export const exercisesIn = (text: string, file: string): readonly string[] =>
  inFile(file, () => parseFolders((parseCourseYaml(text) as Fields)["exercises"]));

function parseFolders(value: unknown): readonly string[] {
  return listOf(value, "exercises").map((folder) => {
    if (typeof folder === "string" && folder.trim() !== "") return folder;
    throw new RangeError("exercises must be a list of folders, each with a judge.ts in it.");
  });
}

function parseHiddenSolutions(value: unknown): readonly string[] {
  if (value === "all") return slugs();
  if (!Array.isArray(value))
    throw new RangeError('hideSolutions must be "all", or a list such as [acceptor, learner].');
  for (const slug of value) requireKnown(String(slug), slugs(), "exercise", "hideSolutions");
  return value.map(String);
}

/** The keys that chose a rule for points before there was only one. */
function notesOn({ scoring, unsafe }: Fields, file: string): readonly string[] {
  const rule =
    "there is one rule for points, under which doing nothing earns none and an unsafe solution at most three quarters (docs/upgrading.md)";
  return [
    ...(scoring === undefined
      ? []
      : [
          `"scoring" in ${file} has no effect any more, so delete it: ${rule}. Stored grades stay as they are.`,
        ]),
    ...(unsafe === undefined
      ? []
      : [`"unsafe" in ${file} applies only to grades that an earlier release has stored: ${rule}.`]),
  ];
}

function parseTitle(value: unknown): string {
  if (typeof value === "string" && value.trim() !== "") return value.trim();
  throw new RangeError('title must be a string, for example "Distributed Systems, homework 2".');
}

const keys =
  "title exercises hideSolutions homework scoring points deadline timeZone dates grace late extensions excused weights unsafe adjust owners keepUntil";

/** Parses a course in YAML or JSON. @throws RangeError with the problem and its position. */
export const readCourse = (text: string, file: string, allowsUnknownWords = false): Course =>
  inFile(file, () => {
    const fields = fieldsOf(parseCourseYaml(text), "the file", keys.split(" "));
    const { title, exercises, points, deadline, dates, grace, late, weights, unsafe, keepUntil } = fields;
    const times: TimeSettings = {
      allowsUnknownWords,
      dates: dates === undefined ? null : parseDayOrder(dates),
      timeZone: fields["timeZone"] === undefined ? null : parseTimeZone(fields["timeZone"]),
    };
    const homework = parseHomework(fields["homework"], times);
    const deadlines = new Map([
      ...forExercises(deadline, "deadline").map(
        ([slug, time]) => [slug, parseTime(time, "deadline", times)] as const,
      ),
      ...homework.flatMap((entry) =>
        entry.exercises.flatMap((slug) => (entry.deadline === null ? [] : [[slug, entry.deadline] as const])),
      ),
    ]);
    const entries = <T>(
      key: string,
      read: (value: unknown, where: string, known: CourseContext) => T,
    ): readonly T[] =>
      listOf(fields[key], key).map((value, index) =>
        read(value, `entry ${index + 1} of ${key}`, { homework, deadlines, ...times }),
      );
    return {
      file,
      title: title === undefined ? null : parseTitle(title),
      exercises: parseFolders(exercises),
      hiddenSolutions: parseHiddenSolutions(fields["hideSolutions"] ?? []),
      notes: notesOn(fields, file),
      points: new Map(
        Object.entries(byExercise(points, "points")).map(([slug, value]) => [slug, parsePoints(value, slug)]),
      ),
      homework,
      deadlines,
      ...times,
      grace: grace === undefined ? {} : parseGrace(grace),
      late: late === undefined ? null : parseLateRule(late, "late", ["perDay", "most", "free"]),
      extensions: entries("extensions", parseExtension),
      excused: entries("excused", parseExcuse),
      weights: new Map(Object.entries(byExercise(weights, "weights")).map(parseWeights)),
      unsafe: parseUnsafeCaps(unsafe),
      adjust: entries("adjust", parseAdjustment),
      owners: entries("owners", parseDecision),
      keepUntil: keepUntil === undefined ? null : parseTime(keepUntil, "keepUntil", times),
    };
  });

function parseHomework(value: unknown = {}, times: TimeSettings): readonly Homework[] {
  if (!isRecord(value))
    throw new RangeError('homework must be a mapping, for example "hw1: { exercises: [ballots] }".');
  const all = Object.entries(value).map(([name, fields]): Homework => {
    if (!/^[\p{L}\p{N}][\p{L}\p{N}_-]*$/u.test(name) || name.toLowerCase() === "total")
      throw new RangeError(
        `"${name}" is not a valid name for a homework and its folder. Use a name like hw1.`,
      );
    const { exercises, deadline, late } = fieldsOf(fields, name, ["exercises", "deadline", "late"]);
    const listed = typeof exercises === "string" ? [exercises] : listOf(exercises, `exercises of ${name}`);
    if (listed.length === 0) throw new RangeError(`${name} needs "exercises".`);
    return {
      name,
      exercises: listed.map((slug) => requireKnown(String(slug), slugs(), "exercise", name)),
      deadline: deadline === undefined ? null : parseTime(deadline, `deadline of ${name}`, times),
      late: late === undefined ? null : parseLateRule(late, `late of ${name}`, ["perDay", "most"]),
    };
  });
  const twice = all
    .flatMap(({ exercises }) => exercises)
    .find((slug, index, listed) => listed.indexOf(slug) < index);
  if (twice !== undefined) throw new RangeError(`${twice} appears twice under homework. List it only once.`);
  return all;
}

const byExercise = (value: unknown, where: string): Fields =>
  value === undefined ? {} : fieldsOf(value, where, slugs(), "exercise");

/** Expands a value that is given either once for all exercises or per exercise. */
const forExercises = (value: unknown, where: string): readonly (readonly [string, unknown])[] =>
  typeof value === "string" ? slugs().map((slug) => [slug, value]) : Object.entries(byExercise(value, where));

/** An exercise's points are limited because the report's histogram has an entry for each whole number of points. */
const maxPoints = 1_000;

function parsePoints(value: unknown, slug: string): number {
  const points = parseNumber(value);
  if (points >= 1 && points <= maxPoints && roundPoints(points) === points) return points;
  throw new RangeError(`points of ${slug} must be a number from 1 to ${maxPoints}, such as 20 or 12.5.`);
}

function parseLateRule(value: unknown, where: string, known: readonly string[]): LateRule {
  const { perDay, most, free } = fieldsOf(value, where, known);
  const [number, unit] = numberAndUnit(perDay);
  const amount = parseNumber(number);
  const isShare = unit === "%";
  if (!(amount >= 0) || (isShare && amount > 100))
    throw new RangeError(`perDay of ${where} must be a percentage such as 10%, or a number of points.`);
  if (amount > 0 && amount < 1 && unit === "")
    throw new RangeError(
      `perDay of ${where}: ${number} could mean a percentage or points. Write "${roundPoints(100 * amount)}%" or "${number} points".`,
    );
  return {
    perDay: { amount: isShare ? amount / 100 : amount, isShare },
    most: most === undefined ? Infinity : parseDays(most, `most of ${where}`),
    free: free === undefined ? 0 : parseDays(free, `free of ${where}`),
  };
}

function parseWeights([slug, value]: readonly [string, unknown]): [string, ReadonlyMap<string, number>] {
  if (!isRecord(value))
    throw new RangeError(`weights of ${slug} must map checks to numbers, such as "crashes and restarts: 5".`);
  const weights = Object.entries(value).map(([name, weight]): [string, number] => {
    const number = parseNumber(weight);
    if (number >= 0) return [name, number];
    throw new RangeError(
      `weights of ${slug}: "${name}" needs a number such as 3, or 0 if it does not count.`,
    );
  });
  return [slug, new Map(weights)];
}

function parseUnsafeCaps(value: unknown): Course["unsafe"] {
  return new Map(
    forExercises(value, "unsafe").map(([slug, share]) => {
      const [number, unit] = numberAndUnit(share);
      const percent = parseNumber(number);
      if (unit === "%" && percent >= 0 && percent <= 100) return [slug, percent / 100];
      throw new RangeError("unsafe must be a percentage such as 50%, or one for each exercise.");
    }),
  );
}
