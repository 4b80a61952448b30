import { describe, expect, it, onTestFinished } from "vitest";
import { totalOf } from "../../../src/grader/class/grades.ts";
import { doubtsAboutClass, readCourse, withCourse } from "../../../src/grader/index.ts";
import { currentZoneData, pinnedNode, zoneData } from "../../../src/grader/course/zone-data.ts";
import { createRandom } from "../../../src/protocols/core/index.ts";
import { reportOf, unjudged } from "../fixtures.ts";

const verdict = {
  seed: 1,
  points: 14,
  of: 14,
  cases: [],
  disqualified: null,
  behavesLike: null,
  questions: 0,
  harm: null,
};
const solved = ["ballots", "quorum"].map((exercise) =>
  unjudged("Asha", exercise, {
    of: 14,
    result: { kind: "judged", isolation: { kind: "quickjs" }, verdict: { ...verdict, exercise } } as never,
  }),
);

function graded(rules: string, ...times: readonly string[]) {
  const course = readCourse(rules, "course.yaml");
  const report = withCourse(
    reportOf(...times.map((at, nth) => ({ ...solved[nth]!, handedIn: { at } }))),
    course,
  );
  const doubts = doubtsAboutClass(report, null, course, { roster: "class.csv", course: "course.yaml" });
  return {
    report,
    points: totalOf(report.grades).points,
    flags: doubts.flatMap(({ text, lines = [] }) => [text, ...lines]).join("\n"),
  };
}

const london = "timeZone: Europe/London\ndeadline: 2026-10-11 23:59\n";
const penalty = "late: { perDay: 10% }\n";

describe("a time that stands for an interval", () => {
  it.each([
    [
      "the first late day, which begins within the grace period",
      `${london}${penalty}grace: 15 minutes`,
      "2026-10-12",
    ],
    ["the day of a deadline at 17:00", `deadline: 2026-10-11 17:00\n${penalty}`, "2026-10-11"],
    ["that day as Excel's number", `deadline: 2026-10-11 17:00\n${penalty}`, "46306"],
    [
      "the minute in which the deadline falls",
      `deadline: 2026-10-11 17:00:00\n${penalty}`,
      "2026-10-11 17:00",
    ],
    [
      "the hour that occurs twice",
      `timeZone: Europe/London\ndeadline: 2026-10-25 01:45 +01:00\n${penalty}`,
      "2026-10-25 01:30",
    ],
  ])("is flagged if it is %s", (_, rules, at) => {
    expect(graded(rules, at).flags).toContain(
      `"${at}" was read as early as possible. At the latest, the student would have 1.4 points less.`,
    );
  });

  it.each([
    ["all of it is on time", `${london}${penalty}`, "2026-10-11"],
    ["all of it is one day late", `${london}${penalty}`, "2026-10-12"],
    ["lateness costs nothing", `${london}grace: 15 minutes`, "2026-10-12"],
    ["a free day covers it", `${london}late: { perDay: 10%, free: 1 }\ngrace: 15 minutes`, "2026-10-12"],
    [
      "the instructor has confirmed the grade",
      `${london}${penalty}grace: 15 minutes\nadjust: [{ student: Asha, exercise: ballots, points: 0, because: ok }]`,
      "2026-10-12",
    ],
  ])("is not flagged if %s", (_, rules, at) => {
    expect(graded(rules, at).flags).toBe("");
  });

  it("is flagged exactly if some times of day give another total, even through free days that two exercises share", () => {
    const random = createRandom(1);
    const flagged = Array.from({ length: 60 }, () => {
      const hour = random.pick(["09", "17", "23"]);
      const rules = `timeZone: Europe/London\ndeadline: { ballots: "2026-10-11 ${hour}:59", quorum: "2026-10-12 ${hour}:59" }
late: { perDay: 10%, free: ${random.integer(0, 3)}, most: ${random.integer(1, 2)} }\ngrace: ${random.pick([0, 15])} minutes`;
      const days = [random.integer(10, 16), random.integer(10, 16)].map((day) => `2026-10-${day}`);
      const clocks = ["00:00", "12:00", "23:59"];
      const totals = clocks.flatMap((one) =>
        clocks.map((other) => graded(rules, `${days[0]} ${one}`, `${days[1]} ${other}`).points),
      );
      const isFlagged = graded(rules, ...days).flags !== "";
      expect(isFlagged, `${rules}\n${days.join()}`).toBe(new Set(totals).size > 1);
      return isFlagged;
    });
    expect(new Set(flagged).size).toBe(2);
  });
});

it.each([
  ["Monday, 13 October 2026, 10:00", "", 'is a Tuesday, not "Monday"'],
  ["2026-10-12 17:00 AM", "", "17:00 is after noon"],
  ["13/10/2026 10:00", "dates: month first", "cannot be read"],
])("the submission time %j is flagged, since it cannot be true", (at, rules, text) => {
  expect(graded(`${london}${penalty}${rules}`, at).flags).toContain(text);
});

describe("the age of the time zone data", () => {
  function pretendZoneDataIs(version: string) {
    const original = Object.getOwnPropertyDescriptor(process.versions, "tz")!;
    Object.defineProperty(process.versions, "tz", { ...original, value: version });
    onTestFinished(() => void Object.defineProperty(process.versions, "tz", original));
  }
  const berlin = (year: number) => `timeZone: Europe/Berlin\ndeadline: ${year}-12-01 23:59\n${penalty}`;

  it.runIf(process.versions.node === pinnedNode)(
    "is current in the Node that a Gradescope bundle installs",
    () => {
      expect(zoneData()).toBe(currentZoneData);
    },
  );

  it("is recorded in the report", () => {
    expect(graded(london, "2026-10-11").report.timeZoneData).toBe(process.versions["tz"]);
  });

  it.each([
    ["newer data is known", "2026b", 2026, "2026-12-01 23:30 Z", true],
    ["the deadline is long after the data", currentZoneData, 2028, "2028-12-01 23:30 Z", true],
    ["the submission's offset contradicts the data", currentZoneData, 2026, "2026-12-02 01:30 +02:00", true],
    ["the data is current", currentZoneData, 2026, "2026-12-01 23:30 Z", false],
    ["the submission's offset confirms the data", "2026b", 2026, "2026-12-02 00:30 +01:00", false],
    ["both times are local", "2026b", 2026, "2026-12-02 00:30", false],
    ["it is late by more than an hour", "2026b", 2026, "2026-12-02 00:30 Z", false],
  ])("is doubted for a late submission or not, where %s", (_, version, year, at, isFlagged) => {
    pretendZoneDataIs(version);
    const { points, flags } = graded(berlin(year), at);
    expect(points).toBe(12.6);
    expect(flags.includes(`time zone data ${version}`)).toBe(isFlagged);
  });
});
