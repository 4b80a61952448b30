/**
 * The points of a course that says `scoring: own-work`. The scale runs from what the untouched stub gets to full marks, so a
 * check that the stub passes earns nothing, and failing it costs as much as failing any other.
 */
import { catalogued, type OwnWorkRules } from "./catalogue.ts";
import { earnedPoints, harmText, runOf, unsafeShare, type Verdict } from "./verdict.ts";

/** Rounds to two decimal places. */
export const roundPoints = (points: number): number => Math.round(points * 100) / 100;

/** Recomputes the points from the checks, so it does not matter which rules gave the verdict its present ones. */
export function withOwnWork(verdict: Verdict, rules: OwnWorkRules): Verdict {
  const { cases, of, disqualified } = verdict;
  const harm = harmOf(verdict);
  const scaled = ({ own, left }: Tally, maximum: number): number =>
    disqualified === null ? roundPoints((own / left) * (harm === null ? 1 : rules.unsafe) * maximum) : 0;
  const tally = tallyOf(
    verdict,
    rules.stub,
    cases.map((one) => one.of),
  );
  const points = scaled(tally, of);
  const course = rules.of ?? of;
  const weighted = scaled(rules.weights ? tallyOf(verdict, rules.stub, rules.weights) : tally, course);
  const { own, left, given } = tally;
  const sentences = [
    given > 0 &&
      points < of &&
      `Only your own work counts. The checks that passed are worth ${earnedPoints(verdict)} and the untouched stub gets ${given}, so you have ${own} of the other ${left} points, or ${roundPoints((own / left) * of)} of ${of}.`,
    harm !== null &&
      own > 0 &&
      rules.unsafe < 1 &&
      `The points are ${rules.unsafe === 0.5 ? "halved" : `scaled to ${roundPoints(100 * rules.unsafe)}%`}, because ${harm}.`,
  ];
  const explanation = sentences.filter((sentence) => sentence !== false).join(" ");
  return { ...verdict, points, ownWork: { explanation, points: weighted, of: course } };
}

/** The verdict with the points of the course that this process has loaded, if any. */
export function inCourse(verdict: Verdict): Verdict {
  const { ownWork } = catalogued(verdict.exercise);
  return ownWork === undefined ? verdict : withOwnWork(verdict, ownWork);
}

/** Gives a verdict the judge's own points again. */
export function withoutOwnWork({ ownWork, ...verdict }: Verdict): Verdict {
  if (ownWork === undefined) return verdict;
  const cap = typeof verdict.harm === "string" ? unsafeShare * verdict.of : verdict.of;
  return { ...verdict, points: Math.min(earnedPoints(verdict), cap) };
}

interface Tally {
  /** What the stub's checks are worth, and what the others are. */
  readonly given: number;
  readonly left: number;
  /** How far the solution is ahead of the stub. */
  readonly own: number;
}

function tallyOf({ cases }: Verdict, stub: readonly number[], weights: readonly number[]): Tally {
  const worth = (counts: (index: number) => boolean): number =>
    weights.reduce((sum, weight, index) => (counts(index) ? sum + weight : sum), 0);
  const given = worth((index) => stub.includes(index));
  const passed = worth((index) => cases[index]!.outcome.kind === "passed");
  return { given, left: worth(() => true) - given, own: Math.max(0, passed - given) };
}

/** Why the solution is unsafe, as a clause, or null. A project has no `harm`, because the judge's own points have no cap for it. */
function harmOf({ harm, cases }: Verdict): string | null {
  if (typeof harm === "string") return harmText(harm, cases);
  return cases.some(({ outcome }) => runOf(outcome)?.property === "safety")
    ? "the judge found a run in which a client gets a wrong answer"
    : null;
}
