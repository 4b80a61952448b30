import { assert, describe, expect, it } from "vitest";
import {
  marksOf,
  mergeReports,
  readCourse,
  withCourse,
  type ClassReport,
  type Grade,
} from "../../../src/grader/index.ts";
import type { Verdict } from "../../../src/judge/core/index.ts";
import { marksText } from "../../../src/grader/class/grades.ts";
import { testsOf } from "../../../src/grader/reports/platforms.ts";
import { createRandom } from "../../../src/protocols/core/index.ts";
import { right, wrong, classOf, issued } from "../class-of-six.ts";

/** The points of each grade, and what was changed. */
function gradeSummaries(report: ClassReport, rules: string): readonly string[] {
  const course = readCourse(`points: { acceptor: 20, learner: 20, quorum: 20 }\n${rules}`, "course.yaml");
  return withCourse(report, course).grades.map((grade) => {
    const { points, changes } = marksOf(grade);
    return [points, ...changes.map(({ because }) => because)].join("; ");
  });
}

const at = (time: string): Partial<Grade> => ({ handedIn: { at: time } });

describe("an extension", () => {
  const rules = `
deadline: 2026-12-01
late: { perDay: 10% }
extensions:
  - { student: Asha, until: 2026-12-08, because: ill }
  - { student: Bela, exercise: learner, until: 2026-12-08 }`;

  it("moves the deadline of one student, for all exercises or one", () => {
    const report = classOf([
      at("2026-12-05"),
      { exercise: "learner", ...at("2026-12-10") },
      { student: "Bela", ...at("2026-12-02") },
    ]);
    expect(gradeSummaries(report, rules)).toMatchInlineSnapshot(`
      [
        "20; deadline extended to 2026-12-08: ill",
        "16; deadline extended to 2026-12-08: ill; handed in 2 days late",
        "18; handed in 1 day late",
      ]
    `);
  });

  it("applies even if Canvas marks a submission as late without a time", () => {
    const report = classOf([{ handedIn: { isLate: true } }, { student: "Bela", handedIn: { isLate: true } }]);
    expect(gradeSummaries(report, rules)).toMatchInlineSnapshot(`
      [
        "20; deadline extended to 2026-12-08: ill",
        "18; handed in late, the platform does not say how much: one day",
      ]
    `);
  });
});

describe("free late days", () => {
  const rules = `
deadline: { acceptor: 2026-12-01, learner: 2026-12-08, quorum: 2026-12-08 }
late: { perDay: 10%, most: 3, free: 4 }`;

  it("are used where they save the most points, and once for exercises with the same deadline", () => {
    const report = classOf([
      { exercise: "learner", ...at("2026-12-11") },
      { exercise: "quorum", ...at("2026-12-11") },
      { exercise: "acceptor", ...at("2026-12-03") },
    ]);
    expect(gradeSummaries(report, rules)).toMatchInlineSnapshot(`
      [
        "20; handed in 3 days late, all free; 4 of 4 free late days used",
        "20; handed in 3 days late, all free; 4 of 4 free late days used",
        "18; handed in 2 days late, 1 of them free; 4 of 4 free late days used",
      ]
    `);
  });

  it("are not used where they save nothing", () => {
    const damaged = {
      ...at("2026-12-03"),
      result: { kind: "not readable", sentence: "It is damaged." },
    } as const;
    const report = classOf([damaged, { exercise: "learner", ...at("2026-12-12") }]);
    expect(gradeSummaries(report, rules)).toMatchInlineSnapshot(`
      [
        "0; handed in 2 days late, not free; 4 of 4 free late days used for learner",
        "20; handed in 4 days late, all free; 4 of 4 free late days used",
      ]
    `);
  });

  it("are not spent on homework that is too late anyway or is manually set to zero", () => {
    const report = classOf([
      { exercise: "learner", ...at("2026-12-19") },
      { exercise: "acceptor", ...at("2026-12-02") },
    ]);
    const one = rules.replace("free: 4", "free: 1");
    expect(gradeSummaries(report, one)).toMatchInlineSnapshot(`
      [
        "0; handed in 11 days late, not free; at most 3 are allowed; 1 of 1 free late days used for acceptor",
        "20; handed in 1 day late, on a free day; 1 of 1 free late days used",
      ]
    `);
    const copied = `${one}\nadjust: [{ student: Asha, exercise: acceptor, points: -20, because: copied }]`;
    expect(gradeSummaries(classOf([{ exercise: "learner", ...at("2026-12-09") }, report.grades[1]!]), copied))
      .toMatchInlineSnapshot(`
      [
        "20; handed in 1 day late, on a free day; 1 of 1 free late days used",
        "0; handed in 1 day late, not free; 1 of 1 free late days used for learner; copied",
      ]
    `);
  });

  it("are shared between assignments that were graded separately", () => {
    const moodle = (number: number, grade: Partial<Grade>): ClassReport => ({
      ...classOf([{ student: `Asha Rao_${number}`, ...grade }]),
      seed: number,
      exercises: [grade.exercise!],
    });
    const first = moodle(4711, { exercise: "acceptor", ...at("2026-12-02") });
    const second = moodle(5822, { exercise: "learner", ...at("2026-12-09") });
    const one = rules.replace("free: 4", "free: 1");
    const free = "20; handed in 1 day late, on a free day; 1 of 1 free late days used";
    expect([gradeSummaries(first, one), gradeSummaries(second, one)]).toEqual([[free], [free]]);
    expect(gradeSummaries(mergeReports([first, second]), one)).toEqual([
      free,
      "18; handed in 1 day late, not free; 1 of 1 free late days used for acceptor",
    ]);
  });

  it("are spent only once if Canvas marks submissions as late without a time", () => {
    const late = { handedIn: { isLate: true } } as const;
    const report = classOf([late, { exercise: "learner", ...late }]);
    expect(
      gradeSummaries(report, "late: { perDay: 10%, free: 1 }").map((text) => text.split(";")[0]),
    ).toEqual(["20", "18"]);
  });

  it("are allocated as well as by brute force, in random courses", () => {
    const random = createRandom(7, "free late days");
    for (let nth = 0; nth < 200; nth++) {
      const days = ["acceptor", "learner", "quorum"].map((exercise, place) => ({
        exercise,
        day: random.integer(0, 6),
        until: 1 + 7 * place,
        of: random.pick([1, 5, 12.5, 20]),
      }));
      const late = { perDay: random.integer(0, 60), most: random.integer(0, 5), free: random.integer(0, 5) };
      const course = readCourse(
        JSON.stringify({
          points: Object.fromEntries(days.map(({ exercise, of }) => [exercise, of])),
          deadline: Object.fromEntries(days.map(({ exercise, until }) => [exercise, `2026-12-${until}`])),
          late: { ...late, perDay: `${late.perDay}%` },
        }),
        "course.json",
      );
      const handedIn = days.map(({ exercise, day, until }) => ({
        exercise,
        ...at(`2026-12-${until + day}`),
      }));
      const pointsWith = (free: readonly number[]): number =>
        days.reduce((sum, { day, of }, place) => {
          const paid = Math.max(0, day - free[place]!);
          const points = paid > late.most ? 0 : Math.max(0, of - (paid * late.perDay * of) / 100);
          return sum + points;
        }, 0);
      const counts = Array.from({ length: late.free + 1 }, (_, count) => count);
      const uses = counts.flatMap((a) => counts.flatMap((b) => counts.map((c) => [a, b, c])));
      const allowed = uses.filter((use) => use.reduce((sum, count) => sum + count, 0) <= late.free);
      const { grades } = withCourse(classOf(handedIn), course);
      const sum = grades.reduce((all, grade) => all + marksOf(grade).points, 0);
      // Points are rounded to two decimal places for each exercise.
      expect(sum).toBeCloseTo(Math.max(...allowed.map(pointsWith)), 1);
    }
  });
});

it("a `set` adjustment overrides the late penalty and can be combined only with a bonus", () => {
  const entry = (amount: string): string =>
    `\n  - { student: Asha, exercise: acceptor, ${amount}, because: exam }`;
  const rules = `deadline: 2026-12-01\nlate: { perDay: 10% }\nadjust:${entry("set: 12")}`;
  const report = classOf([at("2026-12-03")]);
  expect(gradeSummaries(report, rules)).toEqual(["12; handed in 2 days late; set to 12: exam"]);
  expect(gradeSummaries(report, rules + entry("bonus: 1"))).toEqual([expect.stringMatching(/^13;/)]);
  expect(() => gradeSummaries(report, rules + entry("points: +1"))).toThrow(
    /sets the points of Asha, acceptor and also changes them/,
  );
});

describe("`weights` in a course file", () => {
  assert(right.result.kind === "judged" && wrong.result.kind === "judged");
  const failed = wrong.result.verdict.cases.findIndex(({ outcome }) => outcome.kind === "failed");
  const { name } = wrong.result.verdict.cases[failed]!;

  it("sets the points of each check", () => {
    const rest = wrong.result.kind === "judged" ? wrong.result.verdict.cases : [];
    const others = rest.filter((one) => one.name !== name).map((one) => `    ${JSON.stringify(one.name)}: 0`);
    const kept = rest.find(({ outcome }) => outcome.kind === "passed");
    const rules = `weights:\n  acceptor:\n${others.join("\n")}\n    ${JSON.stringify(name)}: 3`;
    expect(gradeSummaries(classOf([wrong, right]), rules)).toEqual(["0", "20"]);
    const course = readCourse(
      `points: { acceptor: 20 }\n${rules.replace(`${JSON.stringify(kept!.name)}: 0`, `${JSON.stringify(kept!.name)}: 1`)}`,
      "course.yaml",
    );
    const [grade] = withCourse(classOf([wrong]), course).grades;
    expect(marksText(grade!)).toMatchInlineSnapshot(
      `"The checks gave 3.75 of 20 points. The final grade is 3.75 of 20."`,
    );
    expect(testsOf(grade!).reduce((sum, { points }) => sum + points, 0)).toBe(3.75);
  });

  it("identifies a check by a unique substring of its name", () => {
    expect(() => gradeSummaries(classOf([right]), "weights: { acceptor: { never choose two plans: 5 } }"))
      .toThrowErrorMatchingInlineSnapshot(`
      [RangeError: course.yaml: weights: "never choose two plans" matches several checks of acceptor:
        three acceptors choose a value, and never two
        three acceptors never choose two values, even when one crashes and restarts]
    `);
    expect(() => gradeSummaries(classOf([right]), "weights: { acceptor: { nothing: 5 } }")).toThrow(
      /has no check "nothing"/,
    );
    expect(gradeSummaries(classOf([right]), "weights: { acceptor: { crashes and restarts: 5 } }")).toEqual([
      "20",
    ]);
  });
});

it("in a report of an earlier release, the points of an unsafe solution stay capped", () => {
  const { result } = issued("no check", {});
  assert(result.kind === "judged");
  const { verdict } = result;
  const finding = { sentence: "Two plans are chosen." };
  const released = "three acceptors with up to three proposers and three ballots never choose two plans";
  const cases = verdict.cases.map((one) =>
    one.name.startsWith("three acceptors choose")
      ? { ...one, name: released, outcome: { kind: "failed", finding } as const }
      : one,
  );
  const harm = "two plans can be chosen";
  const graded = (change: Partial<Verdict>): ReturnType<typeof classOf> =>
    classOf([{ result: { ...right.result, verdict: { ...verdict, cases, ...change } } as never }, right]);
  const capped = graded({ harm, points: right.of / 2 });
  expect(gradeSummaries(capped, "")).toEqual(["10", "20"]);
  expect(gradeSummaries(capped, "unsafe: 100%")).toEqual([expect.stringMatching(/^15\.38/), "20"]);
  const because = "at most 25% of the points, since with this solution, two plans can be chosen";
  expect(gradeSummaries(capped, "unsafe: 25%")).toEqual([`5; ${because}`, "20"]);
  // A report of an earlier version does not say whether a solution is safe.
  const earlier = graded({ harm: undefined, points: right.of - 3 } as never);
  expect(gradeSummaries(earlier, "")).toEqual([expect.stringMatching(/^15\.38/), "20"]);
  expect(gradeSummaries(earlier, "unsafe: 50%")[0]).toMatch(
    /^10; at most 50% .* fails the check “three acceptors with/,
  );
});

it.each([
  ["unsafe: half", /unsafe must be a percentage such as 50%/],
  ["extensions: [{ student: Asha, until: 2026-12-08 }]", /there is no deadline to extend/],
  ["deadline: 2026-12-01\nextensions: [{ student: Asha }]", /entry 1 of extensions needs "until"/],
  ["late: { perDay: 10%, free: some }", /free of late must be a whole number/],
  [
    "adjust: [{ student: Asha, exercise: acceptor, points: +1, set: 3, because: x }]",
    /exactly one of "points", "set"/,
  ],
  [
    "adjust: [{ student: Asha, exercise: acceptor, set: -3, because: x }]",
    /set in entry 1 of adjust must be a number that is not negative/,
  ],
  ["owners: [{ submission: chenwei_5005 }]", /entry 1 of owners needs "student"/],
  ["weights: { acceptor: 3 }", /weights of acceptor must map checks/],
])("readCourse rejects %s", (text, sentence) => {
  expect(() => readCourse(text, "course.yaml")).toThrow(sentence);
});
