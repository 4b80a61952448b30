import { expect, it } from "vitest";
import { Deadline, readCourse } from "../../../../src/programs/grader/index.ts";
import { createRandom } from "../../../../src/protocols/core/index.ts";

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
