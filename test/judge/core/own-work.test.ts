import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  capText,
  withoutOwnWork,
  withOwnWork,
  type Outcome,
  type Verdict,
} from "../../../src/judge/core/index.ts";
import { always } from "../../support/always.ts";

const harm = "two different values are chosen";

/** A verdict with the judge's own points. `passed` has a + or a - for each check. */
function verdictOf(worth: readonly number[], passed: string, isUnsafe = false): Verdict {
  const cases = worth.map((of, index) => {
    const outcome: Outcome =
      passed[index] === "+" ? { kind: "passed" } : { kind: "failed", finding: { sentence: "Wrong." } };
    return { name: `check ${index}`, why: "", of, outcome };
  });
  const of = worth.reduce((a, b) => a + b);
  const earned = cases.reduce((sum, one) => sum + (one.outcome.kind === "passed" ? one.of : 0), 0);
  const points = isUnsafe ? Math.min(earned, of / 2) : earned;
  const rest = { disqualified: null, behavesLike: null, questions: 0, harm: isUnsafe ? harm : null };
  return { exercise: "proposer", seed: 1, points, of, cases, ...rest };
}

describe("withOwnWork", () => {
  const worth = [3, 1, 2, 4];
  const rules = { stub: [0, 1], unsafe: 0.5 };

  it.each([
    ["the stub", "++--", false, 0],
    ["a correct solution", "++++", false, 10],
    ["four of the six points that the stub leaves", "++-+", false, 6.67],
    ["the same, if it breaks what the stub did", "+--+", false, 5],
    ["the same, if it is unsafe", "++-+", true, 3.33],
    ["less than the stub", "-++-", false, 0],
  ])("scores %s", (_, passed, isUnsafe, points) => {
    expect(withOwnWork(verdictOf(worth, passed, isUnsafe), rules)).toMatchObject({ points, of: 10 });
  });

  it("explains each step to the student", () => {
    expect(capText(withOwnWork(verdictOf(worth, "++-+", true), { ...rules, of: 30 }))).toMatchInlineSnapshot(
      `"Only your own work counts. The checks that passed are worth 8 and the untouched stub gets 4, so you have 4 of the other 6 points, or 6.67 of 10. The points are halved, because the solution is unsafe: two different values are chosen. In this course, that is 10 of 30."`,
    );
    expect(capText(withOwnWork(verdictOf(worth, "++++"), rules))).toBeNull();
  });

  it("keeps a failed check visible in the points if the course gives it no weight", () => {
    const verdict = withOwnWork(verdictOf(worth, "++-+"), { ...rules, weights: [3, 1, 0, 4] });
    expect([verdict.points, verdict.ownWork?.points]).toEqual([6.67, 10]);
  });

  it.each([
    ["safety", 4],
    ["progress", 8],
  ])("gives a project that fails its last stage on %s %i of 10 points", (property, points) => {
    const verdict = verdictOf([2, 2, 2, 2, 2], "++++-");
    const counterexample = { property, story: [], trace: {} as never };
    const outcome = { kind: "failed", finding: { sentence: "Wrong.", counterexample } } as const;
    const cases = verdict.cases.with(4, { ...verdict.cases[4]!, outcome });
    expect(withOwnWork({ ...verdict, cases }, { stub: [], unsafe: 0.5 }).points).toBe(points);
  });

  const check = fc.record({
    of: fc.integer({ min: 1, max: 4 }),
    isGiven: fc.boolean(),
    passes: fc.boolean(),
  });
  const checks = fc.array(check, { maxLength: 20 }).filter((all) => all.some(({ isGiven }) => !isGiven));

  it("agrees with adding up the checks one by one, and can be undone", () => {
    always(
      fc.property(checks, fc.boolean(), fc.constantFrom(0, 0.25, 0.5, 1), (all, isUnsafe, unsafe) => {
        let [own, left] = [0, 0];
        for (const { of, isGiven, passes } of all) {
          if (!isGiven) left += of;
          if (!isGiven && passes) own += of;
          if (isGiven && !passes) own -= of;
        }
        const passed = all.map(({ passes }) => (passes ? "+" : "-")).join("");
        const verdict = verdictOf(
          all.map(({ of }) => of),
          passed,
          isUnsafe,
        );
        const stub = all.flatMap(({ isGiven }, index) => (isGiven ? index : []));
        const scored = withOwnWork(verdict, { stub, unsafe });
        const exact = (Math.max(0, own) / left) * verdict.of * (isUnsafe ? unsafe : 1);
        expect(Math.abs(scored.points - exact)).toBeLessThan(0.0051);
        expect(withOwnWork(scored, { stub, unsafe })).toEqual(scored);
        expect(withoutOwnWork(scored)).toEqual(verdict);
      }),
    );
  });
});
