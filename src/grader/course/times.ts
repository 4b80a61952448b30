/** Parses dates and times in the formats that people, platforms and spreadsheets use. */
import { DateTime, IANAZone } from "luxon";
import { findContradiction } from "./time-contradictions.ts";
import { findUnknownWord, monthsByWord, wordsOf } from "./time-words.ts";

/** Which comes first in a date such as 1/12/2026. */
export type DayOrder = "day first" | "month first";

export interface ParseOptions {
  /** The zone of a time without one, such as `Asia/Kolkata`, `+05:30` or `Z`; empty for the machine's. */
  readonly zone: string;
  /**
   * A written time stands for an interval: a date for a day, a time without seconds for a minute, and one in the hour that occurs
   * twice when the clocks go back for both. This selects the interval's first second or its last.
   */
  readonly ofDay: "00:00:00" | "23:59:59";
  /** Without it, a date such as 1/12/2026 is rejected as ambiguous. */
  readonly order?: DayOrder | null;
}

/**
 * Parses `2026-12-01 23:59`, `2026-12-01T23:59+05:30`, `1.12.2026 23:59`, `12/1/2026 11:59 PM`, Excel's `46357.99`, and
 * `Dienstag, 1. Dezember 2026, 23:59` in the languages of Moodle.
 *
 * @returns milliseconds; null for anything else, for a time that contradicts itself or has an unknown word, and for `1/12/2026` without an order.
 */
export function parseTimestamp(text: string, options: ParseOptions): number | null {
  const read = readTime(text, options);
  return read === null || (read.unknownWord ?? read.contradiction) !== undefined ? null : read.moment;
}

/** The word that keeps an otherwise valid time from being parsed. */
export const unknownWordIn = (text: string, options: ParseOptions): string | undefined =>
  readTime(text, options)?.unknownWord;

/** Why the parts of a time cannot all be true, as in `17:00 am`. */
export const contradictionIn = (text: string, options: ParseOptions): string | undefined =>
  readTime(text, options)?.contradiction;

interface ReadTime {
  readonly moment: number;
  readonly unknownWord: string | undefined;
  readonly contradiction: string | undefined;
}

function readTime(text: string, { zone: defaultZone, ofDay, order = null }: ParseOptions): ReadTime | null {
  const { plain: beforeZone, zone } = withoutZone(text.normalize("NFC"));
  // A time may give an offset as well as the name of its zone.
  const { plain, zone: offset } = zone.includes("/") ? withoutZone(beforeZone) : { plain: beforeZone, zone };
  const clock = timeOfDay(plain, ofDay.slice(-2));
  const rest =
    clock === null ? plain : plain.replace(clock.written, " ").replace(morning, " ").replace(afternoon, " ");
  const day = parseExcelSerial(plain) ?? parseDate(rest, order);
  if (day === null) return null;
  const time = day.time ?? clock?.time ?? ofDay;
  const local = DateTime.fromISO(`${day.date}T${time}`, inZone(zone || defaultZone));
  if (!local.isValid) return null;
  const readings = local.getPossibleOffsets();
  const written = offset === "" ? readings : readings.filter((one) => one.offset === minutesOf(offset));
  const moments = (written.length > 0 ? written : readings).map(Number);
  // In "IST +05:30", the offset settles what the abbreviation means.
  const [abbreviation] = (/^[+-]/.test(offset) && /\b(?![AP]M\b)[A-Z]{2,5}(?=\W*$)/.exec(rest)) || [];
  const words = abbreviation === undefined ? rest : rest.slice(0, rest.lastIndexOf(abbreviation));
  const zoneName = (): string => nameOfZone(zone || defaultZone);
  const word = findUnknownWord(words, time, zoneName, whereZoneGoes(plain, clock?.written));
  return {
    moment: (ofDay === "23:59:59" ? Math.max : Math.min)(...moments),
    // A misspelt zone is reported whole.
    unknownWord: word && (nameAtEnd.exec(rest)?.[1] ?? word),
    contradiction:
      clock?.contradiction ??
      doubtAboutOffset(offset, plain) ??
      (written.length === 0 ? `${zone} is not at ${offset} on that day` : undefined) ??
      findContradiction({
        date: day.date,
        clock: day.time ?? clock?.time,
        words,
        abbreviation,
        readings,
        zoneName,
      }),
  };
}

/** The text in which people name a zone: directly after the time of day, and at the end. */
function whereZoneGoes(text: string, clock: string | undefined): string {
  const parts = clock === undefined ? [text] : text.split(clock);
  return `${parts[1]?.split(/\d/)[0] ?? ""} ${parts.join("0").split(/\d/).at(-1)}`;
}

/** @param plain the text before the offset. */
function doubtAboutOffset(offset: string, plain: string): string | undefined {
  const [short] = /(?<=\s)[+-]\d:\d\d$/.exec(plain) ?? [];
  if (short !== undefined) return `${short} could be an offset or a time of day`;
  const hours = /^[+-]/.test(offset) ? minutesOf(offset) / 60 : 0;
  return hours < -12 || hours > 14 ? `no time zone is at ${offset}` : undefined;
}

/** The minutes by which an offset such as `+05:30` or `Z` is ahead of UTC. */
export const minutesOf = (offset: string): number => DateTime.fromMillis(0, inZone(offset)).offset;

/** Luxon's options for a zone. */
export const inZone = (zone: string): { readonly zone: string } => ({
  zone: zone === "" ? "system" : nameOfZone(zone),
});

/** The name by which `Intl` knows a zone. */
export function nameOfZone(zone: string): string {
  if (zone !== "") return zone === "Z" ? "UTC" : zone;
  // With a TZ such as ":/etc/localtime", the machine has an offset but no name.
  const now = DateTime.local();
  return IANAZone.create(now.zoneName).isValid ? now.zoneName : now.toFormat("ZZ");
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

/** Whether the text has the form of a time. Its words are not checked, because their meaning depends on the zone. */
export const isTime = (text: string, order: DayOrder | null = null): boolean =>
  readTime(text, { ...utc, order }) !== null;

/** The two readings of an ambiguous date such as 1/12/2026, in words, or null if it is unambiguous. */
export function ambiguousReadings(text: string): readonly [string, string] | null {
  const day = readTime(text, { ...utc, order: "day first" })?.moment ?? null;
  const month = readTime(text, { ...utc, order: "month first" })?.moment ?? null;
  return day === null || month === null || day === month ? null : [dayText(day), dayText(month)];
}

const dayText = (moment: number): string =>
  new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "long", timeZone: "UTC" }).format(moment);

/** The zone at the end of a time, such as `Asia/Kolkata` or `+05:30`; empty if there is none. */
export const zoneOf = (text: string): string => withoutZone(text).zone;

const offsetAtEnd =
  /(?:(?<=\d)|\s)(?:Z|\(?(?:UTC|GMT)\)?)$|(?:(?<=:\d\d(?:\.\d+)?)|\s)(?:UTC|GMT)?([+-])(\d\d):?(\d\d)$/i;
const shortOffsetAtEnd = / \(?(?:UTC|GMT)([+-])(\d\d?)(?::(\d\d))?\)?$/i;
/** Only in capitals, because "ut" is Tuesday in Slovak. */
const universalTime = /(?<=[\d (])UT(?=(?:[+-][\d:]+)?\)?$)/;
const nameAtEnd = / ?[ ([]([a-z]+(?:\/[\w+-]+)+)[)\]]?$/i;

/** Splits the zone from a time or from the header of a column of times. */
export function withoutZone(text: string): { readonly plain: string; readonly zone: string } {
  const whole = text.replaceAll(/\s+/g, " ").trim().replace(universalTime, "UTC");
  const named = nameAtEnd.exec(whole);
  if (named !== null && IANAZone.create(named[1]!).isValid)
    return { plain: whole.slice(0, named.index), zone: named[1]! };
  const [offset, sign, hours, minutes = "00"] = offsetAtEnd.exec(whole) ?? shortOffsetAtEnd.exec(whole) ?? [];
  if (offset === undefined) return { plain: whole, zone: "" };
  const plain = whole.slice(0, -offset.length);
  return { plain, zone: hours === undefined ? "Z" : `${sign}${pad(Number(hours))}:${minutes}` };
}

const clockForm =
  /(?:T|(?<!\d))(\d{1,2})[:h](\d\d)(?::(\d\d)(?:[.,]\d+)?)?(?!\d)(?: ?([ap])\. ?m\.| ?([ap])(?:m\b|$))?/i;

/** `3. december 2026 kl. 14.05` */
const clockWithDot = /(?<=\d{4}\D* )(\d{1,2})\.(\d\d)$/;

/** Korean, Japanese and Chinese put these words before the hour. */
const [morning, afternoon] = [/오전|午前|上午/, /오후|午後|下午/];

/** Finds the time of day in the text, and converts it to the 24-hour clock. */
function timeOfDay(
  text: string,
  defaultSecond: string,
): { readonly written: string; readonly time: string; readonly contradiction: string | undefined } | null {
  const [written, hour = "", minute, second = defaultSecond, dotted, plain] =
    clockForm.exec(text) ?? clockWithDot.exec(text) ?? [];
  if (written === undefined) return null;
  const half =
    (dotted ?? plain)?.toLowerCase() ?? (afternoon.test(text) ? "p" : morning.test(text) ? "a" : null);
  const hours = half === null ? Number(hour) : (Number(hour) % 12) + (half === "p" ? 12 : 0);
  const isOtherHalf =
    half === "a" ? Number(hour) > 12 : Number(hour) === 0 && (dotted ?? plain) !== undefined && half === "p";
  // In German, "am" precedes a date, which matters only at 12.
  const mayBeGerman = hour === "12" && /^ \d+\./.test(text.split(written)[1]!) && written.endsWith("am");
  const contradiction = [
    half !== null && Number(hour) > 23 && `${hour}:${minute} is not a time of day`,
    isOtherHalf &&
      `${hour}:${minute} is ${half === "a" ? "after" : "before"} noon, but is marked as ${half}.m.`,
    mayBeGerman && '"am" could mean after midnight, or be the German word',
  ].find((reason) => reason !== false);
  return { written, time: `${pad(hours)}:${minute}:${second}`, contradiction };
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
  return { date: date!, ...(/[.,]/.test(text) && { time: time! }) };
}

function parseDate(text: string, order: DayOrder | null): Day | null {
  const numbers = text.match(/\d+/g) ?? [];
  const months = new Set(wordsOf(text.toLowerCase()).flatMap((word) => monthsByWord(word)));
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
