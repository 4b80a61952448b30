/**
 * Reads the points of verdicts that release 0.6 or an earlier one has stored, which must stay as they were issued. Each check that
 * passed earned its points, and an unsafe solution was capped. With `scoring: own-work`, the verdict has the course's points.
 */
import { earnedPoints, type Verdict } from "../../judge/core/index.ts";
import { attemptsOf, withAttempts } from "../class/attempts.ts";
import { roundPoints } from "../class/grades.ts";
import type { Attempt, Change, ClassReport, Marks } from "../class/schema.ts";
import { failedRunOf, weightsIn, type Weights } from "./checks.ts";

const usualCap = 0.5;

export interface Worth extends Pick<Marks, "judged" | "cases"> {
  readonly verdict: Verdict;
  readonly cap: readonly Change[];
}

/** @param share the course's `unsafe`, if it still has that key. */
export function issuedWorth(
  verdict: Verdict,
  of: number,
  weights: Weights | undefined,
  share: number | undefined,
): Worth {
  const { exercise, cases, disqualified, harm, ownWork } = verdict;
  const weigh = weights && weightsIn(verdict, weights).map((weight, index) => weight ?? cases[index]!.of);
  const all = weigh?.reduce((sum, weight) => sum + weight, 0) ?? 0;
  const weighted = weigh && { cases: weigh.map((weight) => roundPoints((weight / all) * of)) };
  if (ownWork !== undefined)
    return { verdict, judged: roundPoints((ownWork.points / ownWork.of) * of), ...weighted, cap: [] };
  const limit = typeof harm === "string" && share === undefined ? usualCap * verdict.of : verdict.of;
  const points = typeof harm === "string" ? Math.min(earnedPoints(verdict), limit) : verdict.points;
  const earned = weigh?.reduce(
    (sum, weight, index) => sum + weight * Number(cases[index]!.outcome.kind === "passed"),
    0,
  );
  const part = earned === undefined ? points / verdict.of : disqualified === null ? earned / all : 0;
  const judged = roundPoints(part * of);
  // Verdicts before release 0.2.0 do not say whether the solution is safe.
  const failedRun = harm === undefined && share !== undefined ? failedRunOf(exercise, cases) : null;
  const reason =
    typeof harm === "string"
      ? `with this solution, ${harm}`
      : failedRun && `the solution fails the check “${failedRun}”`;
  const cap = roundPoints((share ?? usualCap) * of);
  // `isCap` recognises a cap in stored reports by the words up to "since".
  const because = `at most ${roundPoints(100 * (share ?? usualCap))}% of the points, since ${reason}`;
  return {
    verdict: { ...verdict, points },
    judged,
    ...weighted,
    cap: reason === null || judged <= cap ? [] : [{ points: roundPoints(cap - judged), because }],
  };
}

/**
 * A semester stores its verdicts before the course's rules, and its grades after them. `scoring: own-work` was applied to both, so
 * only the grades are sure to have the points that were issued.
 */
export function withIssuedVerdicts(report: ClassReport, grades: ClassReport | null): ClassReport {
  const keyOf = ({ result, file }: Attempt): string | null =>
    result.kind === "judged" && result.verdict.rule === undefined
      ? JSON.stringify([result.verdict.exercise, result.verdict.seed, result.verdict.questions, file?.sha256])
      : null;
  const issued = new Map(grades?.grades.flatMap(attemptsOf).map((one) => [keyOf(one), one.result]));
  issued.delete(null);
  if (issued.size === 0) return report;
  const asIssued = (one: Attempt): Attempt => ({ ...one, result: issued.get(keyOf(one)) ?? one.result });
  return {
    ...report,
    grades: report.grades.map((grade) => withAttempts(grade, attemptsOf(grade).map(asIssued))),
  };
}
