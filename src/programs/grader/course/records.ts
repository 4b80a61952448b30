/** The entries of a course file that concern individual students. */
import type { Decision } from "../class/owners.ts";
import { fieldsOf, numberIn, requireKnown, slugs, textIn, timeOf, type Fields } from "./fields.ts";
import type { DayOrder } from "./times.ts";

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
}

/** The parts of the course to which an entry may refer. */
export interface Dates {
  readonly homework: readonly { readonly name: string; readonly exercises: readonly string[] }[];
  readonly deadlines: ReadonlyMap<string, string>;
  readonly dates: DayOrder | null;
}

const exemptionKeys = ["student", "exercise", "homework", "because"];

/** An entry without an exercise or a homework applies to all exercises. */
function exemption(fields: Fields, place: string, { homework }: Dates): Exemption {
  const text = (key: string): string | null =>
    (fields[key] ?? "") === "" ? null : textIn(fields, key, place);
  const [exercise, name] = [text("exercise"), text("homework")];
  if (exercise !== null) requireKnown(exercise, slugs(), "exercise", place);
  const names = homework.map((one) => one.name);
  if (name !== null) requireKnown(name, names, "homework", place);
  const exercises =
    exercise === null ? (homework.find((one) => one.name === name)?.exercises ?? slugs()) : [exercise];
  return { student: textIn(fields, "student", place), exercises, because: text("because") };
}

export function excuse(value: unknown, place: string, known: Dates): Exemption {
  const fields = fieldsOf(value, place, exemptionKeys);
  if (!fields["exercise"] && !fields["homework"])
    throw new RangeError(`${place} needs "homework" or "exercise".`);
  return exemption(fields, place, known);
}

export function extension(value: unknown, place: string, known: Dates): Extension {
  const fields = fieldsOf(value, place, [...exemptionKeys, "until"]);
  const its = exemption(fields, place, known);
  if (!its.exercises.some((slug) => known.deadlines.has(slug))) {
    const which = its.exercises.length === slugs().length ? "" : ` of ${its.exercises.join(", ")}`;
    throw new RangeError(`${place}: there is no deadline${which} to extend.`);
  }
  return { ...its, until: timeOf(textIn(fields, "until", place), `until in ${place}`, known.dates) };
}

export function adjustment(value: unknown, place: string): Adjustment {
  const amounts = ["points", "set", "bonus"] as const;
  const fields = fieldsOf(value, place, ["student", "exercise", ...amounts, "because"]);
  const text = (key: string): string => textIn(fields, key, place);
  const [student, exercise, because] = [text("student"), text("exercise"), text("because")];
  requireKnown(exercise, slugs(), "exercise", place);
  const [key, other] = amounts.filter((one) => one in fields);
  if (key === undefined || other !== undefined)
    throw new RangeError(`${place} needs exactly one of "points", "set" and "bonus".`);
  const points = numberIn(text(key));
  if (key !== "points") {
    if (points >= 0) return { student, exercise, kind: key, points, because };
    throw new RangeError(`${key} in ${place} must be a number that is not negative, for example 10.`);
  }
  if (Number.isNaN(points))
    throw new RangeError(`points in ${place} must be a number, for example +2 or -1.5.`);
  const isSigned = points <= 0 || text(key).startsWith("+");
  return { student, exercise, kind: isSigned ? "signed" : "unsigned", points, because };
}

export function decision(value: unknown, place: string, known: Dates): Decision {
  const fields = fieldsOf(value, place, ["submission", "student", "exercise", "homework"]);
  const written: readonly unknown[] = [fields["student"]].flat();
  const students = written.map((student) => textIn({ student }, "student", place));
  const submission = textIn(fields, "submission", place);
  const { exercises } = exemption({ ...fields, student: submission }, place, known);
  return { submission, exercises, students: students.filter((student) => student !== "nobody") };
}
