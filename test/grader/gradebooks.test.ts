import { assert, describe, expect, it } from "vitest";
import { parse } from "valibot";
import { memberOf, render, type ClassReport, type Format, type Grade } from "../../src/grader/index.ts";
import { uploadedToCanvas, uploadedToMoodle, type Gradebook } from "./importers.ts";
import { classroom50Result } from "./published.ts";
import { withNames, reportOf, textIn } from "./fixtures.ts";

/** What somebody gets for an exercise of 20 points; null for nothing handed in. */
const graded = (student: string, exercise: string, points: number | null): Grade => ({
  student,
  exercise,
  of: 20,
  ...(points === null
    ? { result: { kind: "not handed in" } }
    : {
        result: { kind: "not readable", sentence: "It is not readable." },
        marks: { judged: points, of: 20, changes: [], points },
      }),
});

const at = (hour: number): Date => new Date(Date.UTC(2026, 11, 1, hour));

function fileOf(
  report: ClassReport,
  format: Format,
  upload = {},
): { readonly text: string; readonly notes: string } {
  const rendered = render(report, format, {}, { madeAt: at(10), ...upload });
  assert(rendered.kind === "text");
  return { text: rendered.text, notes: (rendered.notes ?? []).join("\n") };
}

const gradesIn = (book: Gradebook): readonly (number | null)[] =>
  [...book.values()].map(({ grade }) => grade);

const nobody: Gradebook = new Map(["1", "2"].map((number) => [number, { grade: null }]));

describe("the Moodle export", () => {
  const two = (first: number | null, second: number | null): ClassReport =>
    reportOf(graded("Asha Rao_1", "acceptor", first), graded("Bela Sen_2", "acceptor", second));

  it("scales grades to the assignment's maximum", () => {
    const { text } = fileOf(two(20, 13), "moodle", { maximum: 100 });
    const after = uploadedToMoodle(text, nobody, { maximum: 100, at: at(11) });
    expect(gradesIn(after)).toEqual([100, 65]);
    expect(after.get("2")!.comment).toMatch(/^Total: 13 of 20<br>The acceptor: 13 of 20<br>/);
  });

  it("uses unscaled points if the maximum is unknown, and says which maximum to set", () => {
    const { text, notes } = fileOf(two(20, 13), "moodle");
    const after = uploadedToMoodle(text, nobody, { maximum: 20, at: at(11) });
    expect(gradesIn(after)).toEqual([20, 13]);
    expect(notes).toMatchInlineSnapshot(`
      "Moodle imports the points without scaling, so give the assignment the maximum grade 20. They are scaled only if Moodle's grading worksheet is given and has a column "Maximum grade".
      When you upload the file, tick “Allow updating records that have been modified more recently in Moodle than in the spreadsheet”. Otherwise, Moodle keeps a grade that has changed there since the file was made. If anybody has entered grades by hand, first grade again with a fresh worksheet, so that theirs are kept."
    `);
  });

  it("caps grades at the maximum", () => {
    const { text, notes } = fileOf(two(22, 13), "moodle", { maximum: 100 });
    const after = uploadedToMoodle(text, nobody, { maximum: 100, at: at(11) });
    expect(gradesIn(after)).toEqual([100, 65]);
    expect(notes).toContain("these are capped at 100: Asha Rao");
  });

  it("overwrites the earlier grades after a regrade", () => {
    const first = fileOf(two(20, 13), "moodle", { maximum: 100 });
    const second = fileOf(two(10, 14), "moodle", { maximum: 100, madeAt: at(12) });
    const before = uploadedToMoodle(first.text, nobody, { maximum: 100, at: at(11) });
    const after = uploadedToMoodle(second.text, before, { maximum: 100, at: at(13) });
    expect(gradesIn(after)).toEqual([50, 70]);
  });

  it("overwrites newer grades in Moodle only if the upload option is ticked", () => {
    const { text, notes } = fileOf(two(20, 13), "moodle", { maximum: 100 });
    const before: Gradebook = new Map(
      [...nobody].map(([number]) => [number, { grade: 1, changedAt: at(11) }]),
    );
    expect(gradesIn(uploadedToMoodle(text, before, { maximum: 100, at: at(12) }))).toEqual([1, 1]);
    const ticked = uploadedToMoodle(text, before, { maximum: 100, at: at(12), isTicked: true });
    expect(gradesIn(ticked)).toEqual([100, 65]);
    expect(notes).toMatchInlineSnapshot(`
      "The grades are on the scale of Moodle's worksheet: 20 points correspond to 100.
      When you upload the file, tick “Allow updating records that have been modified more recently in Moodle than in the spreadsheet”. Otherwise, Moodle keeps a grade that has changed there since the file was made. If anybody has entered grades by hand, first grade again with a fresh worksheet, so that theirs are kept."
    `);
  });

  it.each([true, false])("records a zero (Moodle ignores a plain 0: %s)", (ignoresZero) => {
    const { text } = fileOf(two(0, 13), "moodle", { maximum: 100 });
    const after = uploadedToMoodle(text, nobody, { maximum: 100, at: at(11), ignoresZero });
    expect(after.get("1")!.grade?.toFixed(2)).toBe("0.00");
  });

  it("takes participant IDs from the roster", () => {
    const members = [memberOf({ name: "Asha Rao", number: "Participant 1" })];
    const { text } = fileOf(withNames(reportOf(graded("Asha Rao", "acceptor", 20)), members), "moodle");
    const after = uploadedToMoodle(text, nobody, { maximum: 20, at: at(11) });
    expect(gradesIn(after)).toEqual([20, null]);
  });

  it("keeps the grade and the comment that somebody has typed for a student without a submission", () => {
    const typed = { grade: 80, comment: "On paper.", changedAt: at(9) };
    const before = new Map([...nobody, ["2", typed] as const]);
    const { text } = fileOf(two(20, null), "moodle", { maximum: 100 });
    const after = uploadedToMoodle(text, before, { maximum: 100, at: at(11), isTicked: true });
    expect(after.get("2")).toEqual(typed);
  });
});

describe("the Canvas export", () => {
  const typed: Gradebook = new Map([
    ["1", { grade: 5 }],
    ["2", { grade: 80 }],
  ]);

  it("records a zero, and keeps the manual score of a student without a submission", () => {
    const report = reportOf(graded("raoasha_1", "acceptor", 0), graded("senbela_2", "acceptor", null));
    const { text, notes } = fileOf(report, "canvas");
    expect(gradesIn(uploadedToCanvas(text, typed, "acceptor"))).toEqual([0, 80]);
    expect(notes).toContain("maximums: acceptor 20.");
    expect(notes).not.toContain("mpty cell");
  });

  it("leaves out a student for whom an empty cell would erase a manual score, and has none for a single exercise", () => {
    const report = reportOf(graded("senbela_2", "acceptor", 13), graded("senbela_2", "proposer", null));
    const { text, notes } = fileOf(report, "canvas");
    expect(uploadedToCanvas(text, typed, "proposer").get("2")!.grade).toBe(80);
    expect(notes).toContain("would delete a score in Canvas: senbela_2.");
    const alone = fileOf(reportOf(report.grades[1]!), "canvas");
    expect(uploadedToCanvas(alone.text, typed, "proposer").get("2")!.grade).toBe(80);
  });
});

describe("a homework of two exercises", () => {
  const excused = (student: string, exercise: string): Grade => ({
    ...graded(student, exercise, null),
    marks: { judged: 0, of: 0, changes: [{ points: 0, because: "excused" }], points: 0 },
  });
  const report = reportOf(
    graded("both_1", "acceptor", 20),
    graded("both_1", "proposer", 13),
    graded("one_2", "acceptor", 15),
    graded("one_2", "proposer", null),
    graded("partly excused_3", "acceptor", 15),
    excused("partly excused_3", "proposer"),
    excused("excused_4", "acceptor"),
    excused("excused_4", "proposer"),
    graded("neither_5", "acceptor", null),
    graded("neither_5", "proposer", null),
  );

  it("is one assignment in Canvas, without empty cells", () => {
    const { text, notes } = fileOf(report, "canvas", { assignment: "hw1" });
    expect(text.trim().split(/\r?\n/)).toEqual([
      "Student,ID,Section,hw1",
      "Points Possible,,,40",
      "both_1,1,,33",
      "one_2,2,,15",
      "partly excused,3,,30",
      "excused_4,4,,EX",
    ]);
    expect(notes).toMatch(/titles and maximums: hw1 40\.$/);
  });

  it("costs no points in Moodle for the part that is excused", () => {
    const before: Gradebook = new Map([["3", { grade: null }]]);
    const after = uploadedToMoodle(fileOf(report, "moodle").text, before, { maximum: 40, at: at(11) });
    expect(gradesIn(after)).toEqual([30]);
  });
});

describe("the Classroom 50 export", () => {
  it.each([
    ["a part of a point", 12.34, 12],
    ["a bonus above the maximum", 22, 20],
    ["nothing", 0, 0],
  ])("gives an integer score within the maximum for %s", (_, points, score) => {
    const text = textIn(reportOf(graded("ana", "acceptor", points)), "classroom50");
    const result = parse(classroom50Result, JSON.parse(text));
    expect(result).toMatchObject({ score, "max-score": 20 });
  });
});

it("the Moodle and Canvas exports escape formula-like names and match students by ID", () => {
  const members = [memberOf({ name: "-Ann", number: "1" }), memberOf({ name: "=1+1", number: "2" })];
  const report = withNames(reportOf(graded("-Ann", "acceptor", 20), graded("=1+1", "acceptor", 13)), members);
  const [forMoodle, forCanvas] = [fileOf(report, "moodle").text, fileOf(report, "canvas").text];
  expect(gradesIn(uploadedToMoodle(forMoodle, nobody, { maximum: 20, at: at(11) }))).toEqual([20, 13]);
  expect(gradesIn(uploadedToCanvas(forCanvas, nobody, "acceptor"))).toEqual([20, 13]);
  for (const text of [forMoodle, forCanvas]) expect(text).toMatch(/'-Ann,[^]*'=1\+1,/);
});

it("Moodle's feedback comment lists each adjustment with its sign and reason", () => {
  const { marks, ...grade } = graded("Asha Rao_1", "acceptor", 20);
  const changes = [
    { points: -2, because: "late" },
    { points: 1, because: "explained it; +well" },
  ];
  const { text } = fileOf(reportOf({ ...grade, marks: { ...marks!, changes } }), "moodle");
  expect(text).toContain("changed: −2 (late), +1 (explained it; &#43;well)");
});
