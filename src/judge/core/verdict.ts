import { capitalise, formatCount as count } from "../../text/index.ts";
import { brokenRuleLines, numberedSteps } from "./broken-rule-report.ts";
import { isUnsafe, type FailingRun } from "./exercise.ts";
import { catalogued } from "./catalogue.ts";
import { earnedBy, lastQuarterOf, roundPoints } from "./points.ts";
import type { CaseResult, Outcome, Verdict } from "./verdict-data.ts";

export type { CaseResult, Fault, Outcome, Verdict } from "./verdict-data.ts";

/** Whether the solution has all points. */
export const isPass = ({ points, of }: Verdict): boolean => points === of;

/** What the checks have earned, without the last quarter or, in a stored verdict, the cap for unsafe solutions. */
export const earnedPoints = ({ cases, disqualified }: Pick<Verdict, "cases" | "disqualified">): number =>
  disqualified === null ? roundPoints(cases.reduce((sum, one) => sum + earnedBy(one), 0)) : 0;

export interface TextOptions {
  /**
   * With `first`, only two failed checks are shown in detail: the first one, and the first that shows a safety violation or,
   * failing that, has a run. Default: `all`.
   */
  readonly details?: "all" | "first";
  /** If {@link hasManyFailures}, shows only the first in detail, and omits the checks that have earned their points. @internal */
  readonly isBrief?: boolean;
}

/** The first failed check that shows a run in which a safety invariant is violated. */
export const harmfulCase = (cases: readonly CaseResult[]): CaseResult | undefined =>
  cases.find(
    ({ outcome }) =>
      outcome.kind === "failed" &&
      isUnsafe(outcome.finding) &&
      (runOf(outcome) !== null || callsOf(outcome).length > 0),
  );

/** Why a solution counts as unsafe, as a clause. A stored verdict may have no run to show. */
const harmText = (harm: string, cases: readonly CaseResult[]): string =>
  harmfulCase(cases) === undefined
    ? `the solution is unsafe: ${harm}`
    : `the judge found a run in which ${harm}`;

/** What the list of checks does not say about the points, in sentences. */
export function pointsNotes(verdict: Verdict): string | null {
  const { rule, cases, disqualified, harm, points, ownWork } = verdict;
  if (disqualified !== null) return `No points: ${disqualified.sentence}`;
  if (ownWork !== undefined) return ownWork.explanation || null;
  if (typeof harm !== "string") return null;
  if (rule !== undefined) return `${capitalise(harmText(harm, cases))}.`;
  const earned = earnedPoints(verdict);
  return points < earned
    ? `Capped at half of the points, because ${harmText(harm, cases)}. The checks that passed are worth ${earned}.`
    : null;
}

/** Why a check that has passed earns nothing, or null if it does. */
export const needsText = ({ needs }: CaseResult): string | null =>
  needs === undefined
    ? null
    : `Doing nothing could pass this too, so it counts once you also pass ${needs.map((name) => `“${name}”`).join(" or ")}.`;

const isWrong = ({ outcome }: Pick<CaseResult, "outcome">): boolean =>
  outcome.kind === "failed" || outcome.kind === "misbehaved";

/** Two failures are usually one mistake and the run in which it does harm, which belong together. */
export const hasManyFailures = ({ cases }: Verdict): boolean => cases.filter(isWrong).length > 2;

/** Whether this is a bonus stage that has not been earned. Most learners never attempt it, so it is not presented as a failure. */
export const isOffer = (one: CaseResult): boolean => one.isBonus === true && isWrong(one);

export const signOf = (one: CaseResult): string => (isOffer(one) ? "○" : signs[one.outcome.kind]);

/** A verdict as text: a line for each check, and the details of those that failed. */
export function verdictText(
  verdict: Verdict,
  { details = "all", isBrief = false }: TextOptions = {},
): string {
  const cases = inDisplayOrder(verdict);
  const wrong = cases.filter((one) => isWrong(one) && !isOffer(one));
  const first = [wrong[0], harmfulCase(wrong) ?? wrong.find(({ outcome }) => runOf(outcome) !== null)];
  const shown = details === "all" ? wrong : wrong.filter((one) => first.includes(one));
  const isCut = isBrief && hasManyFailures(verdict);
  const detailed = isCut ? wrong.slice(0, 1) : shown;
  const listed = cases.filter(({ outcome, needs }) => !isCut || outcome.kind !== "passed" || needs);
  const lines = listed.flatMap((one) =>
    detailed.includes(one)
      ? caseText(one, detailed.slice(0, detailed.indexOf(one)))
      : [
          caseLine(one),
          ...(isOffer(one) ? offerLines(one) : []),
          ...(one.needs ? [`    ${needsText(one)}`] : []),
        ],
  );
  const { remarks = [] } = verdict;
  const notes = pointsNotes(verdict);
  return [
    headline(verdict),
    ...(notes === null ? [] : ["", notes]),
    ...(verdict.behavesLike === null ? [] : ["", behavesLikeText(verdict.behavesLike)]),
    ...(isCut || wrong.length < 2 ? [] : ["", `Start with this check: ${wrong[0]!.name}.`]),
    "",
    ...lines,
    ...(remarks.length === 0 ? [] : ["", ...remarks]),
  ].join("\n");
}

const offerLines = ({ why, outcome }: CaseResult): readonly string[] => [
  `    Optional: ${why}`,
  `    Not yet: ${complaint(outcome)}`,
  ...(runOf(outcome) === null ? [] : ["    To step through that run, check the project in the lab."]),
];

export function headline({ exercise, points, of, cases }: Verdict): string {
  const { title, isProject } = catalogued(exercise);
  const noun = isProject ? "stage" : "check";
  const passed = cases.filter(({ outcome }) => outcome.kind === "passed").length;
  const score = `${points} of ${count(of, "point")}`;
  return points === of
    ? `${title}: ${score}. All ${noun}s passed.`
    : `${title}: ${score}; ${passed} of ${count(cases.length, noun)} passed.`;
}

/** A project's stages in their own order, or the checks of any other exercise in that of {@link mendFirst}. Then the last quarter, and any bonus. */
export function inDisplayOrder(verdict: Verdict): readonly CaseResult[] {
  const { exercise, cases, bonus } = verdict;
  return [
    ...(catalogued(exercise).isProject ? cases : mendFirst(cases)),
    ...lastQuarterOf(verdict),
    ...(bonus ? [{ ...bonus, isBonus: true as const }] : []),
  ];
}

/** Sorts failed checks by the number of calls that reproduce them. Those without calls, such as a whole run, come last. */
export function plainestFirst<Case extends Pick<CaseResult, "outcome">>(
  failed: readonly Case[],
): readonly Case[] {
  const size = ({ outcome }: Case): number =>
    callsOf(outcome).length === 0
      ? Number.MAX_VALUE
      : callsOf(outcome).filter((line) => /^const r\d/.test(line)).length;
  return failed.toSorted((a, b) => size(a) - size(b));
}

/** Sorts checks in the order in which to fix them: each cause followed by its consequences, and then those that did not fail. */
export function mendFirst<Case extends Pick<CaseResult, "name" | "outcome" | "followsFrom">>(
  cases: readonly Case[],
): readonly Case[] {
  const causes = plainestFirst(cases.filter((one) => isWrong(one) && one.followsFrom === undefined));
  return [
    ...causes.flatMap((cause) => [cause, ...cases.filter(({ followsFrom }) => followsFrom === cause.name)]),
    ...cases.filter((one) => !isWrong(one)),
  ];
}

export const sameMistakeText = (cause: string): string => `Probably the same mistake as in “${cause}”.`;

/** Names a recognised mistake. The judge has only compared answers, so it makes no claim about the source. */
export const behavesLikeText = (idea: string): string =>
  `Your code behaves exactly like a solution that ${idea}.`;

/** Why a check did not pass, as a sentence. Null if it passed. */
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

export const summaryTitle = "The run as seen from outside:";

/** The calls that reproduce a failure; empty if there are none. */
export function callsOf(outcome: Outcome): readonly string[] {
  if (outcome.kind === "failed") return outcome.finding.calls ?? [];
  return outcome.kind === "misbehaved" ? (outcome.fault.calls ?? []) : [];
}

export const callsTitle = "To reproduce it, paste this at the end of your file:";

/** A line of the calls as it appears in {@link verdictText}. */
export const indentedCall = (line: string): string => `      ${line}`;

const evidenceOf = (outcome: Outcome): string =>
  JSON.stringify([complaint(outcome), callsOf(outcome), runOf(outcome)?.story]);

/** What a check has earned, as "3" or "0 of 3". One without points is "required" for the last quarter, unless it is a "bonus". */
export function pointsLabel(one: CaseResult): string {
  if (one.of === 0) return one.isBonus ? "bonus" : "required";
  return earnedBy(one) === one.of ? `${one.of}` : `${earnedBy(one)} of ${one.of}`;
}

const caseLine = (one: CaseResult): string => `${signOf(one)} ${one.name} (${pointsLabel(one)})`;

/** @param before the checks whose details are shown above, which are not repeated. */
function caseText(one: CaseResult, before: readonly CaseResult[]): readonly string[] {
  const same = before.find(({ outcome }) => evidenceOf(outcome) === evidenceOf(one.outcome));
  if (same !== undefined) return [caseLine(one), `    The same as in “${same.name}”.`];
  const run = runOf(one.outcome);
  const story = run === null ? [] : numberedSteps(run, 6);
  const summary = run?.summary ?? [];
  const calls = callsOf(one.outcome).map(indentedCall);
  return [
    caseLine(one),
    ...(one.followsFrom === undefined ? [] : [`    ${sameMistakeText(one.followsFrom)}`]),
    `    ${complaint(one.outcome)}`,
    ...brokenRuleLines(run?.breach).map((line) => `    ${line}`),
    ...(one.followsFrom === undefined && one.why !== "" ? [`    Why it matters: ${one.why}`] : []),
    ...(calls.length === 0 ? [] : [`    ${callsTitle}`, ...calls]),
    ...(summary.length === 0 ? [] : [`    ${summaryTitle}`, ...summary.map((line) => `      · ${line}`)]),
    ...(story.length === 0 ? [] : [`    ${runTitle(run)}`, ...story]),
  ];
}
