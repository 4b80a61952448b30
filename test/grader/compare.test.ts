import { assert, describe, expect, it } from "vitest";
import {
  comparedWith,
  mergeReports,
  parseReport,
  readCourse,
  withCourse,
  type ClassReport,
  type Grade,
} from "../../src/grader/index.ts";
import { textIn, pagesIn } from "./fixtures.ts";
import { right, absent, issued, six, wrong } from "./class-of-six.ts";
const all = { points: right.of, of: right.of };

const classOf = (
  seed: number,
  grades: Readonly<Record<string, ClassReport["grades"][number]>>,
): ClassReport => ({
  ...six,
  seed,
  grades: Object.entries(grades).map(([student, grade]) => ({ ...grade, student })),
});

const old = classOf(7, { "Asha | Rao": absent, Bela: right, Chandra: right, Esha: absent });
const regraded = classOf(8, { "Asha | Rao": right, Bela: right, Dev: right });
const compared = comparedWith(regraded, old);

it("comparedWith lists changed points, including added and removed students", () => {
  expect(compared.compared).toEqual({
    seed: 7,
    differences: [
      {
        student: "Asha | Rao",
        exercise: "acceptor",
        before: null,
        after: all,
        because: "was not handed in, is now judged",
      },
      { student: "Dev", exercise: "acceptor", before: null, after: all },
      { student: "Chandra", exercise: "acceptor", before: all, after: null },
    ],
  });
});

it("comparedWith compares the points after the course's adjustments", () => {
  const course = readCourse(
    "adjust: [{ student: Bela, exercise: acceptor, points: -1, because: late }]",
    "c.yaml",
  );
  const { differences } = comparedWith(withCourse(regraded, course), regraded).compared!;
  expect(differences).toEqual([
    {
      student: "Bela",
      exercise: "acceptor",
      before: all,
      after: { ...all, points: right.of - 1 },
      because: "only one of the gradings had a course file",
    },
  ]);
});

it("comparedWith ignores an exercise that only one report has", () => {
  expect(
    comparedWith(regraded, { ...old, exercises: ["ballots"], grades: [] }).compared!.differences,
  ).toEqual([]);
});

it("the Markdown, HTML and JSON reports include the comparison", () => {
  const points = `${right.of} of ${right.of}`;
  expect(textIn(compared, "markdown")).toContain(`| Asha \\| Rao | acceptor | – | ${points} |`);
  expect(pagesIn(compared).get("index.html")).toMatch(/seed 7<\/h2>.*<td>Asha \| Rao<\/td>/);
  expect(parseReport(textIn(compared, "json"), "new.json").compared).toEqual(compared.compared);
  expect(textIn(comparedWith(old, old), "markdown")).toContain("No points differ.");
});

it("mergeReports rejects two gradings of the same students and suggests --compare", () => {
  expect(() => mergeReports([old, regraded])).toThrow(/seed 7 and another has seed 8\..*--compare old\.json/);
  expect(() => mergeReports([old, classOf(8, { Zoya: right })])).toThrow(/another has seed 8\.$/);
});

describe("comparing two gradings", () => {
  const harm = "two different values are chosen";
  const unsafe = issued("three acceptors choose", { harm, points: right.of / 2 });
  const file = (sha256: string) => ({ path: "acceptor.ts", size: 1, sha256 });

  function graded(grade: Grade, { paxoslab = "0.2.0", course = null as string | null, sha256 = "a" } = {}) {
    const report = { ...classOf(7, { Bela: { ...grade, file: file(sha256) } }), paxoslab };
    return course === null ? report : withCourse(report, readCourse(course, "course.yaml"));
  }
  const cause = (then: ClassReport, now: ClassReport) =>
    comparedWith(now, then).compared!.differences[0]!.because;

  it.each([null, "points: { acceptor: 20 }", "weights: { acceptor: { crashes and restarts: 5 } }"])(
    "attributes a difference to the earlier rule, with the course file %s",
    (course) => {
      const compared = comparedWith(graded(wrong, { course }), graded(unsafe, { course })).compared!;
      expect(compared.differences[0]!.because).toBe(
        "the earlier points were given by the rule of release 0.6 and earlier",
      );
      expect(compared.note).toContain("grade the whole class with one version");
    },
  );

  it("a report says by which rule its points were given", () => {
    const ownWork = { explanation: "Only your own work counts.", points: 4, of: 13 };
    const rules = [wrong, unsafe, issued("refuses", { ownWork, points: 4 })].map(
      (grade) => /Points by (.*)\./.exec(textIn(graded(grade), "markdown"))![1],
    );
    expect(rules).toEqual([
      "the rule of release 0.7",
      "the rule of release 0.6 and earlier",
      'the rule of release 0.6 and earlier, with "scoring: own-work"',
    ]);
  });

  it("a stored report has the points before the cap beside the capped ones", () => {
    const [header, row] = textIn(graded(unsafe), "csv")
      .trim()
      .split(/\r?\n/)
      .map((line) => line.split(","));
    expect([row![header!.indexOf("points")], row!.at(-1), header!.at(-1)]).toEqual([
      "6.5",
      "10",
      "points before cap",
    ]);
    expect(pagesIn(graded(unsafe, { course: "points: { acceptor: 20 }" })).get("Bela.html")).toContain(
      "The final grade is 10 of 20.",
    );
  });

  it("attributes a difference to a changed judge, file, seed or rule", () => {
    const less = wrong;
    assert(wrong.result.kind === "judged");
    const reseeded = { ...wrong, result: { ...wrong.result, verdict: { ...wrong.result.verdict, seed: 1 } } };
    const stricter = comparedWith(graded(less), graded(right, { paxoslab: "0.1.0" }));
    expect(textIn(stricter, "markdown")).toContain(stricter.compared!.note);
    const adjusted = "adjust: [{ student: Bela, exercise: acceptor, points: -1, because: copied }]";
    expect([
      stricter.compared!.differences[0]!.because,
      cause(graded(right), graded(less, { sha256: "b", paxoslab: "0.3.0" })),
      cause(graded(right), graded(reseeded)),
      cause(graded(unsafe, { course: "unsafe: 50%" }), graded(unsafe, { course: "unsafe: 25%" })),
      cause(graded(right, { course: "title: A" }), graded(right, { course: adjusted })),
      cause(graded(right), graded(right, { course: "points: { acceptor: 20 }" })),
    ]).toMatchInlineSnapshot(`
      [
        "the checks that passed were worth 9.75 of 13, now 8.53 of 13, with another version of the judge",
        "another file was submitted",
        "the checks that passed were worth 9.75 of 13, now 8.53 of 13, with another seed",
        "the cap for unsafe solutions has changed",
        "newly applied: “copied”",
        "only one of the gradings had a course file",
      ]
    `);
  });
});
