import { expect, it } from "vitest";
import { Deadline, readCourse } from "../../../src/grader/index.ts";
import { createRandom } from "../../../src/protocols/core/index.ts";

const deadlineIn = (course: string) => Deadline.of("ballots", readCourse(course, "course.yaml"))!;
const newYork = "timeZone: America/New_York\n";

it.each([
  ["deadline: 2026-12-01 23:59 America/New_York", "2026-12-02 02:00 Z", 0],
  [`${newYork}deadline: 2026-12-01`, "2026-12-02 05:00 Z", 1],
  [`${newYork}deadline: 2026-10-31 23:59`, "2026-11-01 23:30", 1],
  [`${newYork}deadline: 2026-10-31 23:59 -04:00`, "2026-11-01 23:30", 1],
  [`${newYork}deadline: 2026-10-31\ngrace: 1 day`, "2026-11-01 23:30", 0],
  [`${newYork}deadline: 2027-03-13 23:59`, "2027-03-15 00:30", 2],
  [`${newYork}deadline: 2026-11-01 01:30`, "2026-11-01 01:15 -05:00", 0],
  ["timeZone: Asia/Kolkata\ndeadline: 2026-12-01 23:59 -12:00", "2026-12-02 17:00", 0],
])("with %j, a submission at %s is %i days late", (course, at, days) => {
  const deadline = deadlineIn(course);
  expect(deadline.daysLate(deadline.timeOf(at)!)).toBe(days);
});

it.each([
  ["America/New_York", "2026-10-30"],
  ["Europe/Berlin", "2027-03-26"],
  ["Australia/Lord_Howe", "2026-10-02"],
  ["America/Santiago", "2026-04-02"],
  ["America/Santiago", "2026-09-04"],
  ["Asia/Kathmandu", "2026-12-30"],
])("in %s, the late days after %s are the difference of the local dates", (timeZone, day) => {
  const deadline = deadlineIn(`timeZone: ${timeZone}\ndeadline: ${day}`);
  const [random, dates] = [createRandom(1), new Intl.DateTimeFormat("sv", { timeZone })];
  for (let run = 0; run < 300; run++) {
    const at =
      deadline.end +
      1_000 * (86_400 * random.integer(0, 5) + 1_800 * random.integer(-4, 4) + random.integer(-1, 1));
    const days = (Date.parse(dates.format(at)) - Date.parse(day)) / 86_400_000;
    expect(deadline.daysLate(at), new Date(at).toISOString()).toBe(days);
  }
});

it.each([
  ["deadline: 2026-12-01 noon", 'deadline: "noon" in "2026-12-01 noon" is not understood'],
  ["deadline: 2026-12-01 23:59 America/NewYork", '"America/NewYork" in'],
  [`${newYork}deadline: 2026-12-01 23:59 PST`, '"PST" in'],
  [
    `${newYork}deadline: 2026-12-01\nextensions: [{ student: Asha, until: 2026-12-03 morning }]`,
    'entry 1 of extensions: "morning"',
  ],
  ["timeZone: Europe/Berln", "such as Europe/Berlin"],
  ["timeZone: IST", 'not "IST"'],
])("a course file with %j is refused", (course, message) => {
  expect(() => deadlineIn(course)).toThrow(message);
});

const berlin = "timeZone: Europe/Berlin\ndeadline: ";

it.each([
  ["bis 17:00 am 1.12.2026", "17:00 is after noon"],
  ["23:59 am 1. Dezember 2026", "23:59 is after noon"],
  ["12:30 am 1.12.2026", "the German word"],
  ["2026-12-01 0:30 PM", "0:30 is before noon"],
  ["2026. 12. 1. 오전 17:00", "17:00 is after noon"],
  ["Monday 1 December 2026", 'is a Tuesday, not "Monday"'],
  ["Mi, 1.12.2026 23:59", 'is a Tuesday, not "Mi"'],
  ["2026年 12月 1日(水曜日) 23:10", "is a Tuesday"],
  ["2026-12-01 23:59 +02:00 Europe/Berlin", "Europe/Berlin is not at +02:00"],
  ["2026-12-01T23:59+02:00[Europe/Berlin]", "Europe/Berlin is not at +02:00"],
  ["2026-12-01 23:59 CET +02:00", "CET is not at +02:00"],
  ["2026-12-01 23:59 CEST", "CEST is not at +01:00"],
  ["2026-12-01 23:59 Central European Summer Time", "Europe/Berlin is not on Central European Summer"],
  ["2027-03-28 02:30", "the clocks skip 02:30"],
  ["2026-11-31 23:59", "must be a date"],
])("the deadline %j contradicts itself or does not exist", (deadline, message) => {
  expect(() => deadlineIn(`${berlin}"${deadline}"`)).toThrow(message);
});

it.each([
  ["17:00 pm 1.12.2026", "2026-12-01T16:00:59Z"],
  ["bis 9:00 am 1.12.2026", "2026-12-01T08:00:59Z"],
  ["Tue 1 Dec 2026 12:30 AM", "2026-11-30T23:30:59Z"],
  ["2026-12-01 23:59 CET +01:00", "2026-12-01T22:59:59Z"],
  ["2026-07-01 23:59 CEST", "2026-07-01T21:59:59Z"],
  ["2026-10-25T02:30+02:00[Europe/Berlin]", "2026-10-25T00:30:59Z"],
  ["46357", "2026-12-01T22:59:59Z"],
])("the parts of the deadline %j agree", (deadline, end) => {
  expect(deadlineIn(`${berlin}"${deadline}"`).end).toBe(Date.parse(end));
});

it("a weekday is accepted with its own date in every language, and rejected with the next", () => {
  const deadline = deadlineIn(`${berlin}2026-12-01`);
  for (const language of "en de fr es it nl pl sv da nb fi cs tr ru uk el hu hi ca ro id ja ko".split(" "))
    for (let day = 14; day <= 20; day++) {
      const weekday = new Date(Date.UTC(2026, 11, day)).toLocaleDateString(language, {
        weekday: "long",
        timeZone: "UTC",
      });
      expect(deadline.timeOf(`${weekday}, 2026-12-${day} 10:00`), weekday).not.toBeNull();
      expect(deadline.timeOf(`${weekday}, 2026-12-${day + 1} 10:00`), weekday).toBeNull();
    }
});
