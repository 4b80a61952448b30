import { DateTime } from "luxon";
import type { Course } from "./course.ts";
import { inZone, minutesOf, nameOfZone, parseTimestamp, zoneOf, type DayOrder } from "./times.ts";
import { isZoneDataStale } from "./zone-data.ts";

/**
 * How to read a submission time: as the first or the last second that it can mean, or as the first that it could mean with newer
 * time zone data.
 */
export type TimeReading = "earliest" | "latest" | "newer zone data";

/** A change of a zone's rules almost always moves its clocks by an hour or less. */
const hour = 3_600_000;

/** A deadline in the calendar of its course. All moments are in milliseconds. */
export class Deadline {
  /** The last second that is on time. */
  readonly end: number;
  /** How to read submission times and extensions. */
  readonly #reading: { readonly zone: string; readonly order: DayOrder | null };
  /** The zone in which the deadline is written. */
  readonly #zone: string;
  /** The zone in which days are counted. */
  readonly #calendar: string;
  readonly #grace: Course["grace"];

  /** Null if the exercise has no deadline. */
  static of(exercise: string, course: Course, order = course.dates): Deadline | null {
    const written = course.deadlines.get(exercise);
    return written === undefined ? null : new Deadline(written, course, order);
  }

  private constructor(written: string, { timeZone, grace }: Course, order: DayOrder | null) {
    const own = zoneOf(written);
    this.#reading = { zone: timeZone ?? own, order };
    this.#zone = own || this.#reading.zone;
    // An offset does not say when the clocks change, so the course's zone takes precedence over it.
    this.#calendar = own.includes("/") ? own : this.#reading.zone;
    this.#grace = grace;
    this.end = this.endOf(written)!;
  }

  /** The last second of an extension; null if it cannot be read. */
  endOf(text: string): number | null {
    return parseTimestamp(text, { ...this.#reading, ofDay: "23:59:59" });
  }

  /** The moment of a submission; null if it cannot be read. */
  timeOf(text: string, reading: TimeReading = "earliest"): number | null {
    if (reading === "latest") return this.endOf(text);
    const at = parseTimestamp(text, { ...this.#reading, ofDay: "00:00:00" });
    return at !== null && reading === "newer zone data" && this.#doubtsZoneData(zoneOf(text), at)
      ? at - hour
      : at;
  }

  /** The data matters only between two different zones, one of which has rules. A submission's offset can confirm or contradict it. */
  #doubtsZoneData(own: string, at: number): boolean {
    const [submitted, due] = [own || this.#reading.zone, this.#zone];
    const isFixed = (zone: string): boolean => /^[Z+-]/.test(zone) && !zone.includes("/");
    if (submitted === due || (isFixed(submitted) && isFixed(due))) return false;
    if (!isFixed(submitted)) return isZoneDataStale(at);
    const apart = Math.abs(minutesOf(submitted) - DateTime.fromMillis(at, inZone(due)).offset);
    // Many platforms record all times in UTC, which says nothing about the course's zone.
    if (minutesOf(submitted) === 0) return isZoneDataStale(at);
    return apart > 0 && (apart <= 60 || isZoneDataStale(at));
  }

  /** Each late day ends at the deadline's time of day, so it has 23 or 25 hours when the clocks change. */
  daysLate(at: number, end = this.end): number {
    const due = this.#local(end);
    if (at <= due.plus(this.#grace).toMillis()) return 0;
    const days = Math.floor(this.#local(at).diff(due, "days").days);
    const ends = days === 0 ? [due] : due.plus({ days }).getPossibleOffsets();
    return ends.some((last) => at <= last.toMillis()) ? days : days + 1;
  }

  /** `Sunday 18 October 2026, 23:59 (Asia/Kolkata)`. The zone is omitted unless the course file gives one. */
  toString(): string {
    const time = this.#local(this.end).toFormat("cccc d LLLL y, HH:mm", { locale: "en" });
    return this.#calendar === "" ? time : `${time} (${nameOfZone(this.#calendar).replace(/^[+-]/, "UTC$&")})`;
  }

  #local(moment: number): DateTime {
    return DateTime.fromMillis(moment, inZone(this.#calendar));
  }
}
