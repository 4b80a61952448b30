/** Parses dates and times in the formats that people, platforms and spreadsheets use. */

/** Which comes first in a date such as 1/12/2026. */
export type DayOrder = "day first" | "month first";

export interface ParseOptions {
  /** The offset for a time without one, such as `+05:30`; empty for the local time zone. */
  readonly zone: string;
  /** The time for a date without one. It also supplies missing seconds, so that a deadline includes its last minute. */
  readonly ofDay: "00:00:00" | "23:59:59";
  /** Without it, a date such as 1/12/2026 is rejected as ambiguous. */
  readonly order?: DayOrder | null;
}

/**
 * Parses `2026-12-01 23:59`, `2026-12-01T23:59+05:30`, `1.12.2026 23:59`, `12/1/2026 11:59 PM`, Excel's `46357.99`, and
 * `Dienstag, 1. Dezember 2026, 23:59` in the languages of Moodle.
 *
 * @returns milliseconds; null for anything else, and for `1/12/2026` without an order.
 */
export function parseTimestamp(text: string, { zone, ofDay, order = null }: ParseOptions): number | null {
  const { plain, offset } = withoutZone(text);
  const clock = timeOfDay(plain, ofDay.slice(-2));
  const rest = clock === null ? plain : plain.replace(clock.written, " ");
  const day = parseExcelSerial(plain) ?? parseDate(rest, order);
  if (day === null) return null;
  const moment = Date.parse(`${day.date}T${day.time ?? clock?.time ?? ofDay}${offset || zone}`);
  return Number.isNaN(moment) ? null : moment;
}

/** Infers the day/month order from dates such as 13/12/2026. Returns null if there is no evidence, or it conflicts. */
export function inferDayOrder(texts: readonly string[]): DayOrder | null {
  const isOnly = (order: DayOrder, other: DayOrder): boolean =>
    texts.some((text) => isTime(text, order) && !isTime(text, other));
  const [day, month] = [isOnly("day first", "month first"), isOnly("month first", "day first")];
  if (day === month) return null;
  return day ? "day first" : "month first";
}

const utc = { zone: "Z", ofDay: "00:00:00" } as const;

export const isTime = (text: string, order: DayOrder | null = null): boolean =>
  parseTimestamp(text, { ...utc, order }) !== null;

/** The two readings of an ambiguous date such as 1/12/2026, in words, or null if it is unambiguous. */
export function ambiguousReadings(text: string): readonly [string, string] | null {
  const day = parseTimestamp(text, { ...utc, order: "day first" });
  const month = parseTimestamp(text, { ...utc, order: "month first" });
  return day === null || month === null || day === month ? null : [dayText(day), dayText(month)];
}

const dayText = (moment: number): string =>
  new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "long", timeZone: "UTC" }).format(moment);

/** The UTC offset in a time, such as `+05:30`; empty if there is none. */
export const zoneOf = (text: string): string => withoutZone(text).offset;

const zoneAtEnd =
  /(?:(?<=\d)|\s)(?:Z|\(?(?:UTC|GMT)\)?)$|(?:(?<=:\d\d(?:\.\d+)?)|\s)(?:UTC|GMT)?([+-]\d\d):?(\d\d)$/i;

/** Splits the UTC offset from a time or from the header of a column of times. */
export function withoutZone(text: string): { readonly plain: string; readonly offset: string } {
  const whole = text.replaceAll(/\s+/g, " ").trim();
  const [zone, hours, minutes] = zoneAtEnd.exec(whole) ?? [];
  if (zone === undefined) return { plain: whole, offset: "" };
  return {
    plain: whole.slice(0, -zone.length),
    offset: hours === undefined ? "Z" : `${hours}:${minutes}`,
  };
}

const clockForm =
  /(?:T|(?<!\d))(\d{1,2})[:h](\d\d)(?::(\d\d)(?:[.,]\d+)?)?(?!\d)(?: ?([ap])\. ?m\.| ?([ap])m\b)?/i;

/** `3. december 2026 kl. 14.05` */
const clockWithDot = /(?<=\d{4}\D* )(\d{1,2})\.(\d\d)$/;

/** Finds the time of day in the text, and converts it to the 24-hour clock. */
function timeOfDay(
  text: string,
  defaultSecond: string,
): { readonly written: string; readonly time: string } | null {
  const [written, hour = "", minute, second = defaultSecond, dotted, plain] =
    clockForm.exec(text) ?? clockWithDot.exec(text) ?? [];
  if (written === undefined) return null;
  const half = (dotted ?? plain)?.toLowerCase() ?? (/오후|午後|下午/.test(text) ? "p" : null);
  const hours = half === null ? Number(hour) : (Number(hour) % 12) + (half === "p" ? 12 : 0);
  return { written, time: `${pad(hours)}:${minute}:${second}` };
}

interface Day {
  readonly date: string;
  readonly time?: string;
}

const pad = (part: number): string => String(part).padStart(2, "0");

/** Returns null for a date such as 30 February, which `Date.parse` would roll over to 2 March. */
function dayOf(year: number, month: number, day: number): Day | null {
  const moment = new Date(Date.UTC(year, month - 1, day));
  const isThere = moment.getUTCMonth() === month - 1 && moment.getUTCDate() === day;
  return isThere ? { date: moment.toISOString().slice(0, 10) } : null;
}

/** Parses an Excel serial date: days since the end of 1899, with the time as the fraction. */
function parseExcelSerial(text: string): Day | null {
  if (!/^[4-6]\d{4}([.,]\d+)?$/.test(text)) return null;
  const days = Number(text.replace(",", ".")) - 25_569;
  const [date, time] = new Date(Math.round(days * 86_400) * 1_000).toISOString().split(/[T.]/);
  return { date: date!, time: time! };
}

function parseDate(text: string, order: DayOrder | null): Day | null {
  const numbers = text.match(/\d+/g) ?? [];
  const months = new Set(
    (text.toLowerCase().match(/[\p{L}\p{M}]+/gu) ?? []).flatMap((word) => monthsByWord(word)),
  );
  const [first, second, third] = numbers.map(Number) as [number, number, number];
  const isYear = (index: number): boolean => numbers[index]?.length === 4;
  const [month] = months;
  if (month !== undefined) {
    if (months.size > 1 || numbers.length !== 2 || isYear(0) === isYear(1)) return null;
    return isYear(0) ? dayOf(first, month, second) : dayOf(second, month, first);
  }
  if (numbers.length !== 3) return null;
  if (isYear(0)) return dayOf(first, second, third);
  const year = isYear(2) ? third : numbers[2]!.length === 2 ? 2_000 + third : Number.NaN;
  // With dots, the day comes first in all countries.
  if (order === "day first" || /^\D*\d+\.\s?\d+\./.test(text)) return dayOf(year, second, first);
  if (order === "month first" || first === second) return dayOf(year, first, second);
  return null;
}

/** The Moodle languages whose month names are recognised. */
const languages = "en de fr es it nl pl pt sv da nb fi cs sk tr ru uk el hu hi ca ro id sl et lv".split(" ");

/**
 * The months that a word can mean. Some abbreviations are ambiguous (`mar` is Tuesday in Spanish), and a date with two
 * months is rejected.
 */
const monthsByWord = (word: string): readonly number[] => (monthsByName ??= monthNames()).get(word) ?? [];

let monthsByName: ReadonlyMap<string, readonly number[]> | undefined;

function monthNames(): ReadonlyMap<string, readonly number[]> {
  const names = new Map<string, number[]>();
  for (const language of languages)
    for (const month of ["long", "short"] as const) {
      const form = new Intl.DateTimeFormat(language, { day: "numeric", month, timeZone: "UTC" });
      for (let index = 1; index <= 12; index++) {
        const parts = form.formatToParts(Date.UTC(2026, index - 1, 1));
        const written = parts.find(({ type }) => type === "month")!.value.toLowerCase();
        // Catalan has "de gener", and many languages put a full stop after an abbreviation.
        const name = written.match(/[\p{L}\p{M}]+/gu)?.at(-1);
        if (name !== undefined) names.set(name, [...(names.get(name) ?? []), index]);
      }
    }
  return names;
}
