/** The entries of a course file that concern individual students. */
import type { Decision } from "../class/owners.ts";
import {
  fieldsOf,
  parseNumber,
  requireKnown,
  slugs,
  requireString,
  parseTime,
  type Fields,
  type TimeSettings,
} from "./fields.ts";
import { zoneOf } from "./times.ts";

export interface Exemption {
  readonly student: string;
  readonly exercises: readonly string[];
  readonly because: string | null;
}

export interface Extension extends Exemption {
  /** The extended deadline, as written in the file. */
  readonly until: string;
}

export interface Adjustment {
  readonly student: string;
  readonly exercise: string;
  /** `set` replaces the points and the others add to them. Only a bonus is expected to exceed the maximum. */
  readonly kind: "signed" | "unsigned" | "bonus" | "set";
  readonly points: number;
  readonly because: string;
  /** The digest of the submission that was reviewed. The entry applies to no other. */
  readonly reviewed?: string;
}

/** The parts of the course to which an entry may refer. */
export interface CourseContext extends TimeSettings {
  readonly homework: readonly { readonly name: string; readonly exercises: readonly string[] }[];
  readonly deadlines: ReadonlyMap<string, string>;
}

const exemptionKeys = ["student", "exercise", "homework", "because"];

/** An entry without an exercise or a homework applies to all exercises. */
function parseExemption(fields: Fields, where: string, { homework }: CourseContext): Exemption {
  const text = (key: string): string | null =>
    (fields[key] ?? "") === "" ? null : requireString(fields, key, where);
  const [exercise, name] = [text("exercise"), text("homework")];
  if (exercise !== null) requireKnown(exercise, slugs(), "exercise", where);
  const names = homework.map((entry) => entry.name);
  if (name !== null) requireKnown(name, names, "homework", where);
  const exercises =
    exercise === null ? (homework.find((entry) => entry.name === name)?.exercises ?? slugs()) : [exercise];
  return { student: requireString(fields, "student", where), exercises, because: text("because") };
}

export function parseExcuse(value: unknown, where: string, known: CourseContext): Exemption {
  const fields = fieldsOf(value, where, exemptionKeys);
  if (!fields["exercise"] && !fields["homework"])
    throw new RangeError(`${where} needs "homework" or "exercise".`);
  return parseExemption(fields, where, known);
}

export function parseExtension(value: unknown, where: string, known: CourseContext): Extension {
  const fields = fieldsOf(value, where, [...exemptionKeys, "until"]);
  const base = parseExemption(fields, where, known);
  const deadlines = new Set(base.exercises.flatMap((slug) => known.deadlines.get(slug) ?? []));
  if (deadlines.size === 0) {
    const which = base.exercises.length === slugs().length ? "" : ` of ${base.exercises.join(", ")}`;
    throw new RangeError(`${where}: there is no deadline${which} to extend.`);
  }
  const until = requireString(fields, "until", where);
  for (const deadline of deadlines)
    parseTime(until, `until in ${where}`, { ...known, timeZone: known.timeZone ?? zoneOf(deadline) });
  return { ...base, until };
}

export function parseAdjustment(value: unknown, where: string): Adjustment {
  const amounts = ["points", "set", "bonus"] as const;
  const fields = fieldsOf(value, where, ["student", "exercise", ...amounts, "because", "reviewed"]);
  const text = (key: string): string => requireString(fields, key, where);
  const [student, exercise, because] = [text("student"), text("exercise"), text("because")];
  requireKnown(exercise, slugs(), "exercise", where);
  const [key, other] = amounts.filter((amount) => amount in fields);
  if (key === undefined || other !== undefined)
    throw new RangeError(`${where} needs exactly one of "points", "set" and "bonus".`);
  const points = parseNumber(text(key));
  const entry = {
    student,
    exercise,
    points,
    because,
    ...("reviewed" in fields && { reviewed: text("reviewed") }),
  };
  if (key !== "points") {
    if (points >= 0) return { ...entry, kind: key };
    throw new RangeError(`${key} in ${where} must be a number that is not negative, for example 10.`);
  }
  if (Number.isNaN(points))
    throw new RangeError(`points in ${where} must be a number, for example +2 or -1.5.`);
  const isSigned = points <= 0 || text(key).startsWith("+");
  return { ...entry, kind: isSigned ? "signed" : "unsigned" };
}

export function parseDecision(value: unknown, where: string, known: CourseContext): Decision {
  const fields = fieldsOf(value, where, ["submission", "student", "exercise", "homework"]);
  const written: readonly unknown[] = [fields["student"]].flat();
  const students = written.map((student) => requireString({ student }, "student", where));
  const submission = requireString(fields, "submission", where);
  const { exercises } = parseExemption({ ...fields, student: submission }, where, known);
  return { submission, exercises, students: students.filter((student) => student !== "nobody") };
}
