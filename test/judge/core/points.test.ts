import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  anyPort,
  earnedBy,
  exerciseOfFunctions,
  inDisplayOrder,
  inProcess,
  judge,
  onScale,
  verdictText,
} from "../../../src/judge/core/index.ts";
import { checksCalled } from "../../../src/judge/core/points.ts";
import { always } from "../../support/always.ts";
import { exercises } from "./all-exercises.ts";

interface Check {
  readonly points: number;
  readonly passes: boolean;
  readonly needs?: readonly number[];
}

function verdictOn(checks: readonly Check[]) {
  const exercise = exerciseOfFunctions<object>("ledger", {
    points: 12,
    answers: {},
    mutants: [],
    cases: checks.map(({ points, passes, needs = [] }, index) => ({
      name: `check ${index}`,
      why: "",
      points,
      needs: needs.map((other) => `check ${other}`),
      run: () => (passes ? null : "Wrong."),
    })),
  });
  return judge(exercise, inProcess(anyPort(exercise.port), {}), { seed: 1 });
}

const [acts, refrains, isSafe] = [{ points: 2 }, { points: 1, needs: [0] }, { points: 0 }];
const passing = (...passes: boolean[]) =>
  verdictOn([acts, refrains, isSafe].map((check, index) => ({ ...check, passes: passes[index]! })));

test("the checks share three quarters, and the last is for passing them all", () => {
  expect(passing(true, true, true).points).toBe(12);
  expect(passing(true, true, false).points).toBe(9);
  expect(passing(true, false, true).points).toBe(6);
});

test("a check that doing nothing passes earns nothing, and says what it needs", () => {
  expect(verdictText(passing(false, true, true))).toMatchInlineSnapshot(`
    "The ledger: 0 of 12 points; 2 of 3 checks passed.

    ✗ check 0 (0 of 6)
        Wrong.
    ✓ check 1 (0 of 3)
        Doing nothing could pass this too, so it counts once you also pass “check 0”.
    ✓ check 2 (required)
    – is safe, and passes every check (0 of 3)"
  `);
});

test("a course's weights pay for a check of safety, but not for doing nothing", () => {
  const scale = { of: 20, weights: [null, null, 2] };
  expect(onScale(passing(true, false, true), scale).points).toBe(12);
  expect(onScale(passing(false, true, true), scale).points).toBe(0);
});

test("a check to which a course gives the weight 0 is not needed for the last quarter", () => {
  expect(onScale(passing(true, false, true), { weights: [null, 0] }).points).toBe(12);
});

const checks = fc
  .array(
    fc.record({ points: fc.nat(4), passes: fc.boolean(), needs: fc.array(fc.nat(7), { maxLength: 2 }) }),
    { minLength: 2, maxLength: 8 },
  )
  .map((all) =>
    all.map((one, index) => ({
      ...one,
      needs: one.needs.filter((other) => other < all.length && other !== index),
    })),
  )
  .filter((all) => all.some(({ points }) => points > 0));

test("the points follow the rule as it is written, the lines add up, and no repair lowers them", async () => {
  await always(
    fc.property(checks, fc.nat(7), (all, repaired) => {
      const weightOf = (some: typeof all) => some.reduce((sum, { points }) => sum + points, 0);
      const counted = all.filter(
        ({ passes, needs }) => passes && (needs.length === 0 || needs.some((other) => all[other]!.passes)),
      );
      const expected = (9 * weightOf(counted)) / weightOf(all) + (all.every(({ passes }) => passes) ? 3 : 0);
      const verdict = verdictOn(all);
      expect(verdict.points).toBeCloseTo(expected, 1);
      expect(inDisplayOrder(verdict).reduce((sum, one) => sum + earnedBy(one), 0)).toBeCloseTo(
        verdict.points,
        6,
      );
      const better = all.map((one, index) => (index === repaired ? { ...one, passes: true } : one));
      expect(verdictOn(better).points).toBeGreaterThanOrEqual(verdict.points);
    }),
    300,
  );
});

test.each(exercises)("each of the needs of $slug names one other check", ({ cases }) => {
  const unclear = cases.flatMap((one) =>
    (one.needs ?? []).filter(
      (need) => checksCalled(need, cases).filter((other) => other !== one).length !== 1,
    ),
  );
  expect(unclear).toEqual([]);
});
