/**
 * The one rule for points. Three quarters of them are shared among the checks on the code that the student writes. A check that code
 * could pass by doing nothing counts only if one of its `needs` passes too. The last quarter is for a solution that is safe and passes
 * every check.
 */
import type { Scale } from "./catalogue.ts";
import type { Case } from "./exercise.ts";
import type { CaseResult, Verdict } from "./verdict-data.ts";

const lastShare = 0.25;

/** Rounds to two decimal places. */
export const roundPoints = (points: number): number => Math.round(points * 100) / 100;

const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, one) => sum + one, 0);

type Check = Pick<Case<never>, "name" | "points" | "needs">;

interface Checked {
  readonly points?: number;
  readonly cases: readonly Check[];
}

export const maximumOf = ({ points, cases }: Checked): number =>
  points ?? sumOf(cases.map((one) => one.points));

/** What checks with these weights are worth. Each rounding error is carried to the next, so that a student can add them up. */
export function worthOf(weights: readonly number[], maximum: number): readonly number[] {
  const upTo = (end: number): number =>
    roundPoints(((1 - lastShare) * maximum * sumOf(weights.slice(0, end))) / (sumOf(weights) || 1));
  return weights.map((_, index) => roundPoints(upTo(index + 1) - upTo(index)));
}

/** The checks that an entry of `needs` can mean. It must mean exactly one. */
export function checksCalled<T extends Check>(need: string, checks: readonly T[]): readonly T[] {
  const exact = checks.filter(({ name }) => name === need);
  return exact.length > 0 ? exact : checks.filter(({ name }) => name.startsWith(need));
}

/**
 * The part of its points that each check earns, and what a check that earns less than it has passed is waiting for.
 * @param passed for each check, the part of it that has passed, which is 0 or 1 except in a project.
 */
export function creditsOf(
  checks: readonly Check[],
  passed: readonly number[],
): readonly Pick<CaseResult, "credit" | "needs">[] {
  const credits = checks.map(({ needs = [] }, index) => {
    const needed = needs.flatMap((need) => checksCalled(need, checks));
    const counts = needs.length === 0 || needed.some((one) => passed[checks.indexOf(one)] === 1);
    return counts || passed[index] === 0
      ? { credit: passed[index]! }
      : { credit: 0, needs: needed.map(({ name }) => name) };
  });
  // A course may give a weight to a check that has none, and that anybody could pass by doing nothing.
  const hasWorked = credits.some(({ credit }, index) => credit > 0 && checks[index]!.points > 0);
  return hasWorked ? credits : credits.map((one) => ({ ...one, credit: 0 }));
}

/** Computes the points of a verdict from its checks, so that it can be done again with a course's maximum and weights. */
export function onScale(verdict: Verdict, { of = verdict.of, weights: own = [] }: Scale): Verdict {
  const weights = verdict.cases.map(({ weight }, index) => own[index] ?? weight!);
  const cases = worthOf(weights, of).map((worth, index) => ({ ...verdict.cases[index]!, of: worth }));
  const earned = roundPoints(sumOf(cases.map(earnedBy)));
  const isWaived = ({ weight }: CaseResult, index: number): boolean => weight! > 0 && weights[index] === 0;
  const isComplete =
    earned > 0 &&
    typeof verdict.harm !== "string" &&
    cases.every((one, index) => one.outcome.kind === "passed" || isWaived(one, index));
  return { ...verdict, points: verdict.disqualified === null ? (isComplete ? of : earned) : 0, of, cases };
}

/** The points that a check has earned. */
export const earnedBy = ({ of, credit, outcome }: CaseResult): number =>
  roundPoints(of * (credit ?? Number(outcome.kind === "passed")));

/** The last quarter, as a line below the checks. A verdict of release 0.6 or earlier has none. */
export function lastQuarterOf({ rule, points, of, cases }: Verdict): readonly CaseResult[] {
  if (rule === undefined) return [];
  const isEarned = points === of;
  return [
    {
      name: "is safe, and passes every check",
      why: "",
      of: roundPoints(of - sumOf(cases.map((one) => one.of))),
      outcome: isEarned ? { kind: "passed" } : { kind: "not run", because: "another check has not passed" },
    },
  ];
}
