/** The judge sees every solution as `acceptor.ts`. This module relates its verdict to the file that the student handed in. */
import { catalogued, type Verdict } from "../../judge/core/index.ts";
import type { Text } from "../intake/entry.ts";
import { conflictProblem } from "../../text/index.ts";

/** Rewrites a verdict's messages to refer to the student's own file and, in a notebook, to the cell. */
export function inOwnFile(verdict: Verdict, { file, notebook }: Text): Verdict {
  const judgedAs = `${verdict.exercise}.ts`;
  if (file === undefined || file.path.endsWith(judgedAs)) return verdict;
  const inCell = (match: string, line: string): string => {
    const origin = notebook?.lines[Math.min(Number(line), notebook.lines.length) - 1];
    return origin === undefined ? match : `cell ${origin.cell}, line ${origin.line}`;
  };
  const reworded = <T extends { readonly sentence: string }>(finding: T): T =>
    finding.sentence.includes(judgedAs)
      ? {
          ...finding,
          sentence: finding.sentence
            .replaceAll(/\bline (\d+)(?=\))/g, inCell)
            .replaceAll(judgedAs, () => file.path),
        }
      : finding;
  return {
    ...verdict,
    disqualified: verdict.disqualified && reworded(verdict.disqualified),
    cases: verdict.cases.map((check) => {
      const { outcome } = check;
      if (outcome.kind === "failed")
        return { ...check, outcome: { ...outcome, finding: reworded(outcome.finding) } };
      if (outcome.kind === "misbehaved")
        return { ...check, outcome: { ...outcome, fault: reworded(outcome.fault) } };
      return check;
    }),
  };
}

/**
 * Explains why a project needs manual review, or returns null. A stage normally fails with a run that the judge has seen for
 * itself. If there is none, the search or the sandbox broke down, because the solution is extremely slow or has tampered with it.
 */
export function doubtAboutStages({ exercise, cases, disqualified, points, of }: Verdict): string | null {
  if (catalogued(exercise).isProject !== true) return null;
  const timeout =
    disqualified?.kind === "takes too long" || disqualified?.kind === "is gone"
      ? [disqualified.sentence]
      : [];
  const [reason] = [
    ...cases.flatMap(({ name, outcome }) =>
      outcome.kind === "misbehaved"
        ? `The stage “${name}” could not be completed. ${outcome.fault.sentence}`
        : [],
    ),
    ...timeout,
  ];
  return reason === undefined
    ? null
    : `${reason} That gives ${points} of ${of} points; read the solution before you accept them.`;
}

/** A check that has thrown an error gives no points, although the solution may deserve them. */
export function doubtAboutJudge({ cases, points, of }: Verdict): string | null {
  const [reason] = cases.flatMap(({ name, outcome }) =>
    outcome.kind === "not run" && outcome.isJudgeError === true
      ? `The check “${name}” was not run, because ${outcome.because}.`
      : [],
  );
  return reason === undefined
    ? null
    : `${reason} That gives ${points} of ${of} points; read the solution before you accept them.`;
}

/**
 * Explains why a file needs manual review: it has conflict markers, or is a notebook that may have lost points because of
 * how it was read. Otherwise null.
 */
export function doubtAbout(verdict: Verdict, { file, notebook }: Text): string | null {
  const { disqualified, cases, points, of } = verdict;
  const hasConflict = disqualified?.sentence.includes(conflictProblem) === true;
  if ((notebook === undefined && !hasConflict) || points === of) return null;
  const faults = cases.flatMap(({ outcome }) => (outcome.kind === "misbehaved" ? [outcome.fault] : []));
  const fault =
    disqualified?.kind === "does not load"
      ? disqualified
      : faults.find(({ sentence }) => sentence.includes("ReferenceError"));
  const reasons = [
    ...(fault === undefined ? [] : [fault.sentence]),
    ...(notebook?.choices.slice(0, maxChoices) ?? []),
  ];
  if (reasons.length === 0) return null;
  return `${reasons.join(" ")} That gives ${points} of ${of} points. If ${file?.path} deserves more, correct it and grade again.`;
}

/** A doubt mentions at most this many of the choices made in reading a notebook. The grade's note lists all of them. */
const maxChoices = 3;
