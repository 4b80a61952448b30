import { count } from "../figures/words.ts";
import { isUnsafe, type FailingRun, type Finding } from "./exercise.ts";
import type { MisbehaviourKind } from "./subject.ts";
import { catalogued } from "./catalogue.ts";

/** The result for one solution. */
export interface Verdict {
  readonly exercise: string;
  /** With this seed, the module gets this verdict again. */
  readonly seed: number;
  readonly points: number;
  readonly of: number;
  readonly cases: readonly CaseResult[];
  /** The fault that disqualifies the solution, or null. */
  readonly disqualified: Fault | null;
  /** The planted bug that gives the same answers, or null. */
  readonly behavesLike: string | null;
  /** Sentences about things that cost no points. Verdicts of earlier versions have none. */
  readonly remarks?: readonly string[];
  /**
   * What the solution can do because it is not safe: “two plans can be chosen”. Then it gets half of the points at most.
   * Null if the judge has found nothing of the kind. Verdicts of earlier versions do not say it.
   */
  readonly harm?: string | null;
  /** For an unsafe solution: the points of the checks that it passes, before the cap. */
  readonly pointsBeforeCap?: number;
  /** How many different questions were asked. */
  readonly questions: number;
}

export interface CaseResult {
  readonly name: string;
  readonly why: string;
  /** The points of the case. */
  readonly of: number;
  readonly outcome: Outcome;
  /** The name of the case with the cause, if this one probably fails for the same reason. */
  readonly followsFrom?: string;
  /** The number of the hint in the exercise's README that helps: 2 for "Hint 2". */
  readonly hint?: number;
}

export type Outcome =
  | { readonly kind: "passed" }
  /** The solution answered, and the answers are wrong. */
  | { readonly kind: "failed"; readonly finding: Finding }
  /** The solution gave no valid answer. */
  | { readonly kind: "misbehaved"; readonly fault: Fault }
  /** Skipped because of an earlier fault. */
  | { readonly kind: "not run"; readonly because: string };

export interface Fault {
  readonly kind: MisbehaviourKind;
  readonly sentence: string;
  /** The lines of a program that reproduces it. */
  readonly calls?: readonly string[];
}

/** The share of the points that an unsafe solution gets at most, unless a course sets its own. */
export const unsafeShare = 0.5;

/** Whether the solution has all points. */
export const isPass = ({ points, of }: Verdict): boolean => points === of;

/** The points of the checks that pass, before any cap. Works for verdicts without `pointsBeforeCap` too. */
export const earnedPoints = ({ cases, disqualified }: Pick<Verdict, "cases" | "disqualified">): number =>
  disqualified === null
    ? cases.reduce((sum, { of, outcome }) => sum + (outcome.kind === "passed" ? of : 0), 0)
    : 0;

export interface TextOptions {
  /** `first`: full details only for the first mistake and for the first one with a run. By default `all`. */
  readonly details?: "all" | "first";
}

/** Why the points are fewer than those of the cases that hold; null if they are not. */
export function capText(verdict: Verdict): string | null {
  const { disqualified, harm, points } = verdict;
  if (disqualified !== null) return `No points: ${disqualified.sentence}`;
  const earned = earnedPoints(verdict);
  return typeof harm === "string" && points < earned
    ? `Capped at half of the points, because the judge found a run in which ${harm}. The checks that it passes are worth ${earned}.`
    : null;
}

/** A verdict as text: a line for each passed case, and the details of failed ones. */
export function verdictText(verdict: Verdict, { details = "all" }: TextOptions = {}): string {
  const cases = mendFirst(verdict.cases);
  const wrong = cases.filter(({ outcome }) => outcome.kind === "failed" || outcome.kind === "misbehaved");
  const first = [
    wrong[0],
    wrong.find(({ outcome }) => outcome.kind === "failed" && isUnsafe(outcome.finding)) ??
      wrong.find(({ outcome }) => runOf(outcome) !== null),
  ];
  const lines = cases.flatMap((one, nth) =>
    details === "all" || first.includes(one) ? caseText(one, cases.slice(0, nth)) : [caseLine(one)],
  );
  const { remarks = [] } = verdict;
  const cap = capText(verdict);
  return [
    headline(verdict),
    ...(cap === null ? [] : ["", cap]),
    ...(verdict.behavesLike === null ? [] : ["", behavesLikeText(verdict.behavesLike)]),
    ...(wrong.length < 2 ? [] : ["", `Start with this check: ${wrong[0]!.name}.`]),
    "",
    ...lines,
    ...(remarks.length === 0 ? [] : ["", ...remarks]),
  ].join("\n");
}

export function headline({ exercise, points, of, cases }: Verdict): string {
  const { title } = catalogued(exercise);
  const passed = cases.filter(({ outcome }) => outcome.kind === "passed").length;
  const score = `${points} of ${count(of, "point")}`;
  return points === of
    ? `${title}: ${score}. All checks passed.`
    : `${title}: ${score}; ${passed} of ${count(cases.length, "check")} passed.`;
}

/** What to mend first comes first: each cause with what follows from it, and then all that holds. */
export function mendFirst<Case extends Pick<CaseResult, "name" | "outcome" | "followsFrom">>(
  cases: readonly Case[],
): readonly Case[] {
  const isWrong = ({ outcome }: Case): boolean => outcome.kind === "failed" || outcome.kind === "misbehaved";
  const causes = cases.filter((one) => isWrong(one) && one.followsFrom === undefined);
  return [
    ...causes.flatMap((cause) => [cause, ...cases.filter(({ followsFrom }) => followsFrom === cause.name)]),
    ...cases.filter((one) => !isWrong(one)),
  ];
}

/** What is said of a case that fails together with another. */
export const sameMistakeText = (cause: string): string => `Probably the same mistake as in “${cause}”.`;

/** The recognised mistake. Nobody has read the code: what is known are its answers. */
export const behavesLikeText = (idea: string): string =>
  `Your code behaves exactly like a solution that ${idea}.`;

/** The mistake of one case as a sentence, or null. */
export function complaint(outcome: Outcome): string | null {
  switch (outcome.kind) {
    case "passed":
      return null;
    case "failed":
      return outcome.finding.sentence;
    case "misbehaved":
      return outcome.fault.sentence;
    case "not run":
      return `Not run, because ${outcome.because}.`;
  }
}

export const signs: Readonly<Record<Outcome["kind"], string>> = {
  passed: "✓",
  failed: "✗",
  misbehaved: "✗",
  "not run": "–",
};

export const runOf = (outcome: Outcome): FailingRun | null =>
  (outcome.kind === "failed" ? outcome.finding.counterexample : undefined) ?? null;

export const runTitle = (run: FailingRun | null): string =>
  run?.isBeginning ? "The failing run begins like this:" : "The failing run:";

/** The calls that reproduce a failure; empty if there are none. */
export function callsOf(outcome: Outcome): readonly string[] {
  if (outcome.kind === "failed") return outcome.finding.calls ?? [];
  return outcome.kind === "misbehaved" ? (outcome.fault.calls ?? []) : [];
}

export const callsTitle = "To reproduce it, paste this at the end of your file:";

const caseLine = ({ name, of, outcome }: CaseResult): string =>
  `${signs[outcome.kind]} ${name} (${outcome.kind === "passed" ? of : `0 of ${of}`})`;

/** @param before the cases above it: what one of them has told already is not told again. */
function caseText(one: CaseResult, before: readonly CaseResult[]): readonly string[] {
  const sentence = complaint(one.outcome);
  if (sentence === null || one.outcome.kind === "not run") return [caseLine(one)];
  const told = before.find(({ outcome }) => complaint(outcome) === sentence);
  if (told !== undefined) return [caseLine(one), `    The same as in “${told.name}”.`];
  const run = runOf(one.outcome);
  const story = run?.story.map((text, index) => `  ${String(index + 1).padStart(4)}. ${text}`) ?? [];
  const calls = callsOf(one.outcome).map((line) => `      ${line}`);
  return [
    caseLine(one),
    ...(one.followsFrom === undefined ? [] : [`    ${sameMistakeText(one.followsFrom)}`]),
    `    ${sentence}`,
    ...(one.followsFrom === undefined && one.why !== "" ? [`    Why it matters: ${one.why}`] : []),
    ...(calls.length === 0 ? [] : [`    ${callsTitle}`, ...calls]),
    ...(story.length === 0 ? [] : [`    ${runTitle(run)}`, ...story]),
  ];
}
