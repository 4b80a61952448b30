import { assert, describe, expect, it } from "vitest";
import { ownerOf } from "../../../src/grader/intake/naming.ts";
import {
  doubtsAboutClass,
  marksOf,
  parseReport,
  readCourse,
  readRoster,
  withCourse,
  withRoster,
  type ClassReport,
  type Format,
} from "../../../src/grader/index.ts";
import { textIn, pagesIn } from "../fixtures.ts";
import { right, wrong, absent, classOf } from "../class-of-six.ts";

const course = (text: string): ReturnType<typeof readCourse> => readCourse(text, "course.yaml");
const pointsIn = (report: ClassReport, text: string): readonly number[] =>
  withCourse(report, course(text)).grades.map((grade) => marksOf(grade).points);

const places = { roster: "roster.csv", course: "course.yaml" };

describe("withCourse", () => {
  it("scales the judge's points to the course's maximum", () => {
    assert(wrong.result.kind === "judged");
    const share = wrong.result.verdict.points / wrong.of;
    expect(pointsIn(classOf([right, wrong]), "points: { acceptor: 20 }")).toEqual([
      20,
      expect.closeTo(share * 20, 1),
    ]);
  });

  it("accepts a fractional maximum", () => {
    const report = withCourse(classOf([right, absent]), course("points: { acceptor: 12.5 }"));
    expect(report.grades.map((grade) => marksOf(grade).points)).toEqual([12.5, 0]);
    expect(pagesIn(report).get("index.html")).toContain("all 12.5");
  });

  it.each([
    ["2026-12-01T23:59:00", 20],
    ["2026-12-02T00:10:00", 20],
    ["2026-12-02T00:20:00", 18],
    ["2026-12-03T10:00:00", 16],
    ["2026-12-05T10:00:00", 0],
    // It is 23:30 where the course is.
    ["2026-12-01T18:00:00Z", 20],
  ])("gives a submission made at %s %d points", (at, points) => {
    const rules = `
      points: { acceptor: 20 }
      deadline: 2026-12-01 23:59 +05:30
      grace: 15 minutes
      late: { perDay: 10%, most: 3 }`;
    expect(pointsIn(classOf([{ handedIn: { at } }]), rules)).toEqual([points]);
  });

  it("assumes one late day if Canvas marks a submission as late without a time", () => {
    const { handedIn } = ownerOf("raoasha_LATE_4711_90210_acceptor-1.ts");
    const report = classOf([{ handedIn: handedIn! }]);
    expect(pointsIn(report, "points: { acceptor: 20 }\nlate: { perDay: 2 }")).toEqual([18]);
  });

  it("applies manual adjustments, even to students without a submission", () => {
    const report = classOf([{ student: "Asha Rao_4711" }, { ...absent, student: "Bela Sen_4712" }]);
    const changed = withCourse(
      report,
      course(`
        points: { acceptor: 20 }
        adjust:
          - { student: asha rao, exercise: acceptor, points: -1.5, because: "copied a comment" }
          - { student: 4712, exercise: acceptor, points: +8, because: "oral exam" }`),
    );
    expect(changed.grades.map((grade) => marksOf(grade).points)).toEqual([18.5, 8]);
    // What an earlier version of the file has changed counts no more.
    expect(pointsIn(changed, "")).toEqual([right.of, 0]);
  });
});

describe("the submission time", () => {
  it.each([
    ["asha_2026-12-01-10-05-00", "2026-12-01T10:05:00"],
    ["asha_attempt_2026-12-01T10:05:09Z", "2026-12-01T10:05:09Z"],
    ["asha 2026-12-01 10h05", "2026-12-01T10:05:00"],
    ["asha_2026-12-01", "2026-12-01"],
    ["Asha Rao 2026-12-01 10-05 PM acceptor.ts", "2026-12-01T10:05:00 PM"],
    ["Asha Rao 2026-12-01 10-05 UTC-4 acceptor.ts", "2026-12-01T10:05:00 UTC-4"],
    ["asha_2026-12-01_10-05_pm_EST_acceptor.ts", "2026-12-01T10:05:00 pm EST"],
    ["Asha Rao 2026-12-01 10-05 HW1 acceptor.ts", "2026-12-01T10:05:00"],
  ])("is read from the file name %s", (name, at) => {
    expect(ownerOf(name).handedIn).toEqual({ at });
  });

  it("is read from Moodle's worksheet", () => {
    const members = readRoster(
      `Identifier,Full name,Last modified (submission)\nParticipant 4711,Asha Rao,"Wednesday, 2 December 2026, 10:00 AM"\nParticipant 4712,Bela Sen,-\n`,
      "roster.csv",
    );
    const { report } = withRoster(classOf([{ student: "Asha Rao_4711" }]), members);
    expect(pointsIn(report, "deadline: 2026-12-01\nlate: { perDay: 1 }")).toEqual([right.of - 1, 0]);
  });

  describe("with ambiguous or missing dates", () => {
    const at = (...times: readonly string[]): ClassReport =>
      classOf(times.map((time, nth) => ({ student: `Student ${nth}`, handedIn: { at: time } })));
    const rules = "deadline: 2026-12-02\nlate: { perDay: 1 }";

    it("needs the `dates` setting if day and month could be swapped", () => {
      expect(() => pointsIn(at("1/12/2026 10:00", "3/12/2026 10:00"), rules)).toThrow(
        /Student 0.*"1\/12\/2026 10:00".*1 December or 12 January.*"dates: day first".* in course\.yaml/,
      );
      expect(pointsIn(at("1/12/2026 10:00", "3/12/2026"), `${rules}\ndates: day first`)).toEqual([
        right.of,
        right.of - 1,
      ]);
    });

    it("takes the order of day and month from an unambiguous row", () => {
      expect(pointsIn(at("12/1/2026 9:00 PM", "12/13/2026"), rules)).toEqual([right.of, right.of - 11]);
      const roster = readRoster(
        "Name,Submitted on\nStudent 0,3/12/2026\nSomebody,24/12/2026\n",
        "roster.csv",
      );
      const { report } = withRoster(at("3/12/2026"), roster);
      expect(withCourse(report, course(rules), roster).grades.map((grade) => marksOf(grade).points)).toEqual([
        0,
        right.of - 1,
      ]);
    });
  });

  it("is flagged if it cannot be parsed, and costs no points", () => {
    const report = classOf([{ student: "Asha", handedIn: { at: "the 1st" } }, { student: "Bela" }]);
    const rules = course("deadline: 2026-12-01\nlate: { perDay: 1 }");
    expect(withCourse(report, rules).grades[0]!.marks).toMatchObject({
      points: right.of,
      changes: [{ points: 0, because: `not known if late: the time "the 1st" cannot be read` }],
    });
    expect(doubtsAboutClass(report, null, rules, places)).toMatchObject([
      { text: expect.stringContaining("have no time"), lines: ["Bela"] },
      { text: expect.stringMatching(/cannot be read.*Instead of "the 1st", write/), lines: ["Asha"] },
    ]);
  });

  it("is flagged if missing, with the roster columns that might contain it", () => {
    const report = classOf([{ student: "Asha" }, { student: "Bela" }]);
    const roster = readRoster("Name,Moment\nAsha,2026-12-02 10:00\nBela,\n", "roster.csv");
    const doubtsWith = (rules: string) =>
      doubtsAboutClass(report, withRoster(report, roster), course(rules), places);
    expect(doubtsWith("deadline: 2026-12-01")).toMatchObject([
      { text: expect.stringMatching(/There are times in "Moment".*"Handed in"/), lines: ["Asha", "Bela"] },
    ]);
    expect(doubtsWith("points: { acceptor: 20 }")).toEqual([]);
  });
});

describe("a course file", () => {
  it.each([
    ["an unknown key", "dedline: 2026-12-01", /^course\.yaml: Unknown key "dedline".*mean "deadline"\?$/],
    ["an unknown exercise", "points: { aceptor: 20 }", /Unknown exercise "aceptor".*mean "acceptor"\?$/],
    ["non-numeric points", "points: { acceptor: many }", /points of acceptor must be a number from 1/],
    ["an invalid deadline", "deadline: tomorrow", /deadline must be a date or a time/],
    ["a time without its unit", "grace: 15", /grace must be a duration with a unit/],
    ["a penalty without a unit", "late: { perDay: 0.1 }", /Write "10%" or "0\.1 points"\.$/],
    [
      "a text with a colon",
      "adjust:\n  - because: oral exam: good",
      /Line 2: .* because: "oral exam: good"$/,
    ],
    ["a decimal comma", "points: { acceptor: 12,5 }", /Line 1: 12,5 has a comma; write 12\.5\.$/],
    ["an ambiguous deadline", "deadline: 1/12/2026", /1 December or 12 January.*"dates: day first"/],
    ["a penalty above 100 percent", "late: { perDay: 110% }", /perDay of late must be a percentage/],
    [
      "a change without a reason",
      "adjust: [{ student: Asha, exercise: acceptor, points: 1 }]",
      /needs "because"/,
    ],
    ["adjustments that are not a list", "adjust: { student: Asha }", /adjust must be a list/],
    ["broken YAML", "points: { acceptor: 20", /course\.yaml: .+ line 1/],
    ["a list", "- 1", /must be a mapping/],
  ])("is refused for %s", (_, text, sentence) => {
    expect(() => course(text)).toThrow(sentence);
  });

  it("may be JSON or empty", () => {
    expect(course(`{ "points": { "acceptor": 20 } }`).points.get("acceptor")).toBe(20);
    expect(course("").adjust).toEqual([]);
  });

  const change = (student: string): string =>
    `adjust: [{ student: "${student}", exercise: acceptor, points: 1, because: "x" }]`;

  it("matches Canvas's surname-first names, or suggests the closest", () => {
    const report = classOf([{ student: "oneilben_4712" }, { student: "raoasha_4711" }]);
    expect(pointsIn(report, change("Ben O'Neil"))).toEqual([right.of + 1, right.of]);
    expect(() => pointsIn(report, change("Ben O'Neal"))).toThrow(
      /Unknown student "Ben O'Neal".*"oneilben_4712"\? If the student has left the course, remove the entry\.$/,
    );
    const two = classOf([{ student: "Li Wei_1" }, { student: "Wei Li_2" }]);
    expect(pointsIn(two, change("Wei Li"))).toEqual([right.of, right.of + 1]);
  });

  it("is rejected for an unknown or ambiguous student, with the candidates", () => {
    const report = classOf([{ student: "Asha Rao_1" }, { student: "Bela Sen_2" }, { student: "Bela Sen_3" }]);
    expect(() => pointsIn(report, change("Asha Roa"))).toThrow(
      /Unknown student "Asha Roa".*"Asha Rao_1"\? If the student has left the course, remove the entry\.$/,
    );
    expect(() => pointsIn(report, change("Bela Sen"))).toThrow(/any of these: Bela Sen_2; Bela Sen_3/);
    expect(pointsIn(report, change("Bela Sen_3"))).toEqual([right.of, right.of, right.of + 1]);
  });

  it("says what to do with the entry of a student who has left", () => {
    const report = classOf([{ student: "Asha Rao_1" }, { student: "Bela Sen_2" }]);
    expect(() => pointsIn(report, change("Yusuf Khan"))).toThrow(
      'Unknown student "Yusuf Khan" (adjust). If the student has left the course, remove the entry.',
    );
  });
});

describe("reports with adjusted points", () => {
  const marked = withCourse(
    classOf([{ student: "Asha", handedIn: { at: "2026-12-02" } }]),
    course(`
      points: { acceptor: 20 }
      deadline: 2026-12-01
      late: { perDay: 10% }
      adjust: [{ student: Asha, exercise: acceptor, points: +1, because: "<b>found a mistake</b>" }]`),
  );
  const rendered = (format: Format): string =>
    format === "html" ? [...pagesIn(marked).values()].join("\n") : textIn(marked, format);

  it.each(["markdown", "html", "csv", "junit", "gradescope"] as const)(
    "%s lists each adjustment with its reason",
    (format) => {
      expect(rendered(format)).toContain("−2 (handed in 1 day late), +1 (");
      expect(rendered(format)).toContain("19");
      if (format === "html") expect(rendered(format)).not.toContain("<b>found");
    },
  );

  it("Canvas and Moodle get the adjusted total", () => {
    expect(rendered("canvas")).toMatch(/^Points Possible,,,20\nAsha,,,19$/m);
    expect(rendered("moodle")).toMatch(/^,Asha,19,20,2/m);
  });

  it("the adjustments survive a JSON round trip", () => {
    expect(parseReport(rendered("json"), "grades.json")).toEqual(JSON.parse(JSON.stringify(marked)));
  });
});
