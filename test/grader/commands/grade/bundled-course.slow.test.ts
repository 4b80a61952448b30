import { cpSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { root } from "../../../../dev/places.ts";
import { bundleCourse, type BundledCourse } from "../../../../src/grader/commands/grade/bundled-course.ts";
import { rulesNotApplied } from "../../../../src/grader/commands/grade/platform-rules.ts";
import { folderOfSuite, writeFiles } from "../../../support/folders.ts";

const folder = folderOfSuite();

const bundled = (course: string, graded: readonly string[] = []): Promise<BundledCourse> =>
  bundleCourse(join(writeFiles(folder, { "course.yaml": course }), "course.yaml"), graded);

const personal = `
title: Consensus # Asha Rao complained
deadline: 2026-10-11 23:59
late: { perDay: 10%, free: 4 }
keepUntil: 2027-10-01
extensions: [{ student: Bela Sen, until: 2026-10-25, because: in hospital }]
excused: []
adjust: [{ student: Asha Rao, exercise: ballots, points: +2, because: oral exam }]
`;

it("an autograder bundle has the class-wide rules, but no comments or student names", async () => {
  const { files } = await bundled(personal);
  expect(files).toEqual([
    {
      path: "course/course.yaml",
      content: "title: Consensus\ndeadline: 2026-10-11 23:59\nlate:\n  perDay: 10%\n  free: 4\n",
    },
  ]);
});

it("the rules that a platform cannot apply are listed with their remedies", async () => {
  const course = await bundled(personal);
  expect(rulesNotApplied("gradescope", course, [])).toMatchInlineSnapshot(`
    [
      "The entries of "extensions" name students, so the bundle omits them. Grant the extensions in Gradescope, whose due date for a student the autograder reads.",
      "The entries of "adjust" name students, so the bundle omits them. For final grades, export the submissions and grade them with paxoslab semester.",
      "Gradescope cannot count free late days across assignments, so each assignment grants all of them. For final grades, export the submissions and grade them with paxoslab semester.",
    ]
  `);
  expect(rulesNotApplied("actions", course, [])).toMatchInlineSnapshot(`
    [
      "The entries of "extensions", "adjust" name students, so the bundle omits them. To apply them to a folder of submissions that the workflow has graded, download its artifact and run: paxoslab grade --from grades.json --course course.yaml",
      "A push has no submission time, so deadlines and late rules do not apply to a student's repository. For final grades, collect the submissions and their times, and use paxoslab semester.",
    ]
  `);
});

it.each([
  ["gradescope", "deadline: 2026-10-11\nlate: { perDay: 10% }", 0],
  ["gradescope", "late: { perDay: 10% }", 1],
  ["actions", "points: { ballots: 20 }\ndeadline: { quorum: 2026-10-11 }", 0],
  ["actions", "deadline: { ballots: 2026-10-11 }", 1],
] as const)("on %s, %j leaves %d rules for ballots unapplied", async (platform, text, count) => {
  expect(rulesNotApplied(platform, await bundled(text), ["ballots"])).toHaveLength(count);
});

it("a course's own exercise is bundled only if it is graded, and without a hidden solution or stray files", async () => {
  cpSync(join(root, "docs/example-course/tickets"), join(folder, "own/tickets"), { recursive: true });
  writeFiles(folder, { "own/tickets/notes.md": "Bela Sen found a gap." });
  const course = `exercises: [own/tickets]
hideSolutions: [tickets]
points: { tickets: 5, ballots: 20 }
homework: { hw1: { exercises: [ballots] }, hw2: { exercises: tickets } }`;

  const { files } = await bundled(course, ["tickets"]);
  expect(files.map(({ path }) => path)).toEqual([
    "course/course.yaml",
    "course/tickets/judge.ts",
    "course/tickets/judge.min.js",
    "course/tickets/tickets.ts",
  ]);
  expect(files[0]!.content).toMatch(/^exercises:\n {2}- tickets\n/m);
  expect(files[2]!.content).not.toMatch(/\/\*|\/\/ /);

  expect((await bundled(course, ["ballots"])).files).toEqual([
    {
      path: "course/course.yaml",
      content: "homework:\n  hw1:\n    exercises:\n      - ballots\npoints:\n  ballots: 20\n",
    },
  ]);
});
