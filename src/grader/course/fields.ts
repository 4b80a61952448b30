/** Parses the values of a course file. Each function throws a RangeError that says where the problem is. */
import type { DurationLikeObject } from "luxon";
import { catalogue } from "../../judge/core/index.ts";
import { parseYaml } from "../../platform/files/yaml/index.ts";
import { closestMatch } from "../../protocols/core/index.ts";
import { isRecord } from "../../text/index.ts";
import {
  contradictionIn,
  isTime,
  ambiguousReadings,
  unknownWordIn,
  withoutZone,
  type DayOrder,
} from "./times.ts";

/** A YAML mapping in a course file. All scalars are strings. */
export type Fields = Readonly<Record<string, unknown>>;

export const slugs = (): readonly string[] => catalogue.map(({ slug }) => slug);

/** Prefixes any RangeError from `work` with the file's name. @throws RangeError */
export function inFile<T>(file: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (error instanceof RangeError) throw new RangeError(`${file}: ${error.message}`, { cause: error });
    throw error;
  }
}

export const parseCourseYaml = (text: string): unknown =>
  // Parse scalars as strings, so that student numbers keep leading zeros and the name "No" does not become false.
  parseYaml(text, { schema: "failsafe" }) ?? {};

export function fieldsOf(value: unknown, where: string, known: readonly string[], noun = "key"): Fields {
  if (!isRecord(value)) throw new RangeError(`${where} must be a mapping, for example "${known[0]}: …".`);
  for (const key of Object.keys(value)) requireKnown(key, known, noun, where);
  return value;
}

export function requireKnown(word: string, known: readonly string[], noun: string, where: string): string {
  if (known.includes(word)) return word;
  const meant = closestMatch(word, known);
  const advice = meant === null ? `expected one of ${known.join(", ")}.` : `did you mean "${meant}"?`;
  throw new RangeError(`Unknown ${noun} "${word}" (${where}); ${advice}`);
}

export function listOf(value: unknown, where: string): readonly unknown[] {
  if (value === undefined || value === "") return [];
  if (Array.isArray(value)) return value;
  throw new RangeError(`${where} must be a list: begin each entry with "- ".`);
}

/** Parses a decimal number, or returns NaN. */
export const parseNumber = (value: unknown): number =>
  typeof value === "string" && /^[+-]?\d+(\.\d+)?$/.test(value.trim()) ? Number(value) : Number.NaN;

export function requireString(fields: Fields, key: string, where: string): string {
  const value = fields[key];
  if (typeof value === "string" && value.trim() !== "") return value.trim();
  throw new RangeError(`${where} needs "${key}".`);
}

export function parseDayOrder(value: unknown): DayOrder {
  if (value === "day first" || value === "month first") return value;
  throw new RangeError(`dates must be "day first" or "month first", which determines what 1/12/2026 means.`);
}

export function parseTimeZone(value: unknown): string {
  const sample = "2026-12-01 23:59";
  const time = `${sample} ${String(value)}`;
  const { plain, zone } = withoutZone(time);
  if (plain === sample && zone !== "" && isTime(time)) return zone;
  const meant = closestMatch(String(value), Intl.supportedValuesOf("timeZone")) ?? "America/New_York";
  throw new RangeError(`timeZone must be the name of a time zone, such as ${meant}, not "${String(value)}".`);
}

/** How the times in a course file are read. */
export interface TimeSettings {
  /** How to read a date such as 1/12/2026, if the file specifies that. */
  readonly dates: DayOrder | null;
  /** The zone of all times that do not have their own. */
  readonly timeZone: string | null;
  /** For commands that do not grade, and may run where an abbreviation such as IST is not the machine's zone. */
  readonly allowsUnknownWords: boolean;
}

export function parseTime(
  value: unknown,
  where: string,
  { dates: order, timeZone, allowsUnknownWords }: TimeSettings,
): string {
  const written = typeof value === "string" ? value.trim() : "";
  const options = { zone: timeZone ?? "", ofDay: "23:59:59", order } as const;
  const word = unknownWordIn(written, options);
  if (word !== undefined && !allowsUnknownWords)
    throw new RangeError(
      `${where}: "${word}" in "${written}" is not understood. Write the time like 2026-12-01 23:59, ` +
        'and give its zone by the full name, as in "timeZone: Asia/Kolkata", because abbreviations are ambiguous.',
    );
  const contradiction = contradictionIn(written, options);
  if (contradiction !== undefined && !allowsUnknownWords)
    throw new RangeError(
      `${where}: "${written}" cannot be right: ${contradiction.replace(/\.$/, "")}. Write the time like 2026-12-01 23:59.`,
    );
  if (isTime(written, order)) return written;
  const days = ambiguousReadings(written);
  throw new RangeError(
    days === null
      ? `${where} must be a date or a time such as 2026-12-01 23:59.`
      : `${where}: ${written} could mean ${days.join(" or ")}. Write "dates: day first" or "dates: month first".`,
  );
}

export function parseDays(value: unknown, where: string): number {
  const days = parseNumber(value);
  if (Number.isInteger(days) && days >= 0) return days;
  throw new RangeError(`${where} must be a whole number of days.`);
}

const units: Readonly<Record<string, string>> = { m: "minutes", h: "hours", d: "days" };

/** Parses `15 minutes`, `2 h` or `1 day`. */
export function parseGrace(value: unknown): DurationLikeObject {
  const form = /^(\d+(?:\.\d+)?) *(m|min(?:ute)?s?|h|hours?|d|days?)$/i;
  const [, count, unit] = form.exec(typeof value === "string" ? value.trim() : "") ?? [];
  if (unit !== undefined) return { [units[unit[0]!.toLowerCase()]!]: Number(count) };
  throw new RangeError(
    `grace must be a duration with a unit, for example "15 minutes", "2 hours" or "1 day".`,
  );
}

/** The number and the unit of `10 %` or `0.5 points`. */
export function numberAndUnit(value: unknown): readonly [string, string] {
  const text = typeof value === "string" ? value : "";
  const [, number = text, unit = ""] = /^(.*?)\s*(%|points?)?$/i.exec(text.trim()) ?? [];
  return [number, unit];
}
