import { expect, it } from "vitest";
import { readCourse } from "../../src/grader/index.ts";
import { planHtml, planOf } from "../../src/site/plan.ts";

const htmlOf = (course: string) => planHtml(planOf(readCourse(course, "course.yaml", true)), "/ds/");

it("the plan shows the title as text, and each deadline with its zone", () => {
  const html = htmlOf(`title: <b>Systems</b>
timeZone: Asia/Kolkata
deadline: 2026-12-01
homework: { hw1: { exercises: [ballots], deadline: 2026-10-11 12:00 Z }, hw2: { exercises: [quorum] } }`);
  expect(html).not.toContain("<b>");
  expect(html.match(/due [^<]+/g)).toEqual([
    "due Sunday 11 October 2026, 17:30 (Asia/Kolkata)",
    "due Tuesday 1 December 2026, 23:59 (Asia/Kolkata)",
  ]);
});

it("a course without homework shows its deadlines, if it has any", () => {
  expect(htmlOf("deadline: 2026-12-01 18:00 +05:30")).toMatch(/All exercises.*18:00 \(UTC\+05:30\)/s);
  expect(htmlOf("timeZone: UTC\ndeadline: 2026-12-01 18:00 IST")).toContain("due 2026-12-01 18:00 IST");
  expect(htmlOf("hideSolutions: all")).toBe("");
});
