import { DateTime } from "luxon";
import type { Course } from "./course.ts";
import { inZone, nameOfZone, parseTimestamp, zoneOf, type DayOrder } from "./times.ts";

/** A deadline in the calendar of its course. All moments are in milliseconds. */
export class Deadline {
  /** The last second that is on time. */
  readonly end: number;
  /** How to read submission times and extensions. */
  readonly #reading: { readonly zone: string; readonly order: DayOrder | null };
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
  timeOf(text: string): number | null {
    return parseTimestamp(text, { ...this.#reading, ofDay: "00:00:00" });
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
