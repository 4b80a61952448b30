import { scoresChart } from "../../figures/index.ts";
import {
  type CaseResult,
  callsOf,
  pointsNotes,
  complaint,
  behavesLikeText,
  harmfulCase,
  mendFirst,
  needsText,
  runOf,
} from "../../judge/core/index.ts";
import type { Judged } from "../../judge/study/solution-runner.ts";
import type { CheckResult, JudgedCase } from "./exercises.ts";

/** Converts the judge's result to the report that the client displays. */
export function reportOf(judged: Judged): CheckResult {
  const { printed } = judged;
  if (judged.kind === "not judged") return { kind: "not judged", sentence: judged.sentence, printed };
  const { behavesLike, cases, bonus, of, points, remarks = [] } = judged.verdict;
  const notes = pointsNotes(judged.verdict);
  return {
    kind: "judged",
    points,
    of,
    cases: mendFirst(cases).map(judgedCase),
    ...(bonus && { bonus: judgedCase(bonus) }),
    remarks: [
      ...(notes === null ? [] : [notes]),
      ...(behavesLike === null ? [] : [behavesLikeText(behavesLike)]),
      ...remarks,
    ],
    behavesLike,
    printed,
    ...(judged.scores && { scores: scoresChart(judged.scores) }),
    ...(judged.finale !== undefined && { finale: judged.finale }),
  };
}

/** Converts the result of one check to the form that the client displays. */
export function judgedCase(result: CaseResult): JudgedCase {
  const { name, outcome, why, followsFrom, hint } = result;
  const calls = callsOf(outcome);
  const summary = runOf(outcome)?.summary;
  return {
    name,
    outcome: outcome.kind === "misbehaved" ? "failed" : outcome.kind,
    sentence: complaint(outcome) ?? needsText(result),
    why,
    ...(calls.length > 0 && { calls }),
    ...(harmfulCase([result]) !== undefined && { showsHarm: true }),
    ...(summary && { summary }),
    run: runOf(outcome)?.playback ?? null,
    followsFrom: followsFrom ?? null,
    hint: hint === undefined ? null : hint - 1,
  };
}
