import { expect, it } from "vitest";
import { folderOfSuite } from "../../support/folders.ts";
import { aboutChecks, aboutLateness, aboutLeftovers, type Outcome } from "./instructor.ts";
import { violationsIn, type Counts } from "./property.ts";
import type { Truth } from "./truth.ts";

const folder = folderOfSuite();
/** In semester 1212, a student has both an undated email and a file that the instructor corrects. */
const seeds = [...Array.from({ length: 20 }, (_, seed) => seed), 1212];

it("every semester total is correct or flagged, and following the advice clears all warnings", async () => {
  const counts: Counts = {};
  for (const seed of seeds) expect(await violationsIn(seed, folder, counts)).toEqual([]);
  expect(counts["clean semesters"]).toBeGreaterThan(0);
  expect(counts["listed students with a wrong total"]).toBeGreaterThan(0);
  expect(counts["tidy: listed"]).toBe(0);
});

it.each([
  ["ungraded files", aboutLeftovers],
  ["a solution on which no check ran", aboutChecks],
  ["a deadline that has moved", aboutLateness],
])("the semester property fails for a grader that does not flag %s", async (_, about) => {
  const tamper = (outcome: Outcome): Outcome => ({
    ...outcome,
    doubts: outcome.doubts.filter(({ text }) => !text.includes(about)),
  });
  const violations: string[] = [];
  for (let seed = 0; seed < 100 && violations.length === 0; seed++)
    violations.push(...(await violationsIn(seed, folder, {}, tamper)));
  expect(violations.join("\n")).toMatch(/silently, .* points instead of/);
});

it.each<[string, (outcome: Outcome, truth: Truth) => Outcome["doubts"], RegExp]>([
  ["lists nobody", () => [], /silently, .* points instead of/],
  [
    "lists everybody",
    (_, { homework, enrolled }) =>
      homework.map((one) => ({ text: "", lines: enrolled.map(({ email }) => email), homework: one })),
    /needlessly, .* is listed/,
  ],
])("the semester property fails for a grader that %s", async (_, doubtsOf, violation) => {
  const tamper = (outcome: Outcome, truth: Truth): Outcome => ({
    ...outcome,
    doubts: doubtsOf(outcome, truth),
  });
  expect((await violationsIn(1, folder, {}, tamper)).join("\n")).toMatch(violation);
});
