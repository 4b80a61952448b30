/** Decides which grades the instructor has to review. The course's rules, if any, must have been applied to them. */
import { createHash } from "node:crypto";
import { catalogued, type Outcome, type Verdict } from "../../judge/core/index.ts";
import { attemptsOf } from "./attempts.ts";
import { marksOf, roundPoints } from "./grades.ts";
import type { Attempt, ClassReport, Grade } from "./schema.ts";

/** Identifies what a student has handed in for an exercise, so that a review holds for nothing else. */
export function digestOf(grade: Grade): string {
  const attempts = attemptsOf(grade).map(
    ({ file, result }) => file?.sha256 ?? (result.kind === "not readable" ? result.sentence : ""),
  );
  const others = (grade.leftovers ?? []).map(({ name, sha256 }) => sha256 ?? name);
  return createHash("sha256")
    .update([...attempts, ...others].sort().join())
    .digest("hex")
    .slice(0, 8);
}

const isSettled = ({ marks }: Grade): boolean => marks?.of === 0 || marks?.decision !== undefined;

export const isOpenToReview = (grade: Grade): boolean => !isSettled(grade) && !grade.isUnassigned;

/** A bonus or another addition does not make up for points that the student should have had anyway. */
function hasLostPoints(grade: Grade): boolean {
  const { judged, changes, of } = marksOf(grade);
  return roundPoints(changes.reduce((sum, { points }) => sum + Math.min(0, points), judged)) < of;
}

/** Any leftover but an attachment could explain lost points. A rival or a draft casts doubt on full points too. */
export function hasOpenLeftovers(grade: Grade): boolean {
  const { leftovers = [], result } = grade;
  if (!isOpenToReview(grade)) return false;
  return leftovers.some(({ kind, name, isCommon, isAttachment }) => {
    if (kind === "rival" || kind === "draft") return true;
    if (isAttachment) return false;
    const isListedAlready = result.kind === "not readable" && result.sentence.includes(name);
    return kind !== "version" && !isCommon && !isListedAlready && hasLostPoints(grade);
  });
}

/** The attempts that do not count matter only if they could have been worth more. */
const relevantAttempts = (grade: Grade): readonly Attempt[] =>
  hasLostPoints(grade) ? attemptsOf(grade) : [grade];

/** Why no check ran on a solution, unless {@link problemsToReview} already lists it. */
export function whyUnchecked(grade: Grade): string | undefined {
  const [reason] = relevantAttempts(grade).flatMap(({ result, doubt }) =>
    result.kind === "judged" && doubt === undefined ? (obstacleIn(result.verdict) ?? []) : [],
  );
  return reason;
}

/**
 * A check has run if it has passed, failed, or found calls on which the solution misbehaves. A missing name does not count,
 * because it may exist outside the sandbox, as `process` does.
 */
function obstacleIn({ disqualified, cases }: Verdict): string | null {
  if (disqualified !== null) return disqualified.sentence;
  const obstacles = cases.map(({ outcome }) => {
    if (outcome.kind === "not run") return outcome.because;
    if (outcome.kind !== "misbehaved") return null;
    const { calls, sentence } = outcome.fault;
    return calls === undefined || /ReferenceError|is not available in an exercise/.test(sentence)
      ? sentence
      : null;
  });
  return obstacles.includes(null) ? null : (obstacles[0] ?? null);
}

/** Why a solution has lost some of its checks to the sandbox, unless it is listed for another problem with its verdict. */
export function whyRefused(grade: Grade): string | undefined {
  if (!hasLostPoints(grade) || whyUnchecked(grade) !== undefined) return undefined;
  const sentences = attemptsOf(grade).flatMap(({ result, doubt }) =>
    result.kind === "judged" && doubt === undefined
      ? result.verdict.cases.flatMap(({ outcome }) =>
          outcome.kind === "misbehaved"
            ? outcome.fault.sentence
            : outcome.kind === "failed"
              ? outcome.finding.sentence
              : [],
        )
      : [],
  );
  return sentences.find(namesForbiddenGlobal);
}

/** The sandbox replaces some globals with functions that throw, and lacks others that Node has. Any other name is a typo. */
function namesForbiddenGlobal(sentence: string): boolean {
  const missing = /ReferenceError: '?([\w$]+)'? is not defined/.exec(sentence)?.[1] ?? "";
  return (
    sentence.includes("is not available in an exercise") || missing in globalThis || missing === "require"
  );
}

/** The missing name, or the exception or endless loop that has failed most checks, unless the solution is listed for another problem with its verdict. */
export function whyCrashed(grade: Grade): string | undefined {
  if ((whyUnchecked(grade) ?? whyRefused(grade)) !== undefined) return undefined;
  const [reason] = relevantAttempts(grade).flatMap(({ result, doubt, isStub }) =>
    result.kind === "judged" && doubt === undefined && !isStub ? (decisiveCrashIn(result.verdict) ?? []) : [],
  );
  return reason;
}

function decisiveCrashIn({ exercise, cases }: Verdict): string | null {
  const { isProject } = catalogued(exercise);
  // The stages after a project's failed one do not say why their scenarios fail.
  const skipped = isProject ? cases.filter(({ outcome }) => outcome.kind === "not run").length : 0;
  const crashes = cases.flatMap(({ outcome }) => crashIn(outcome) ?? []);
  const same = [...Map.groupBy(crashes, ({ cause }) => cause).values()].find(
    ([first, ...others]) => first!.cause === undefinedName || 1 + others.length + skipped > cases.length / 2,
  );
  if (same === undefined) return null;
  const [plainest] = same.map(({ sentence }) => sentence).sort((a, b) => a.length - b.length);
  return `In ${same.length + skipped} of ${cases.length} ${isProject ? "stages" : "checks"}: ${plainest}`;
}

const undefinedName = "undefined name";

/** What a stub, or a student, throws in place of code that is still to be written. */
const placeholder = /^(?!TypeError).*(?:\bto ?do\b|implement|not (?:yet|written|done)|\bstub\b|your code)/i;

/** A verdict records an exception only in its sentence. The `cause` is equal for crashes that one slip explains. */
function crashIn(outcome: Outcome): { readonly cause: string; readonly sentence: string } | null {
  if (outcome.kind === "passed" || outcome.kind === "not run") return null;
  const { sentence } = outcome.kind === "failed" ? outcome.finding : outcome.fault;
  // An endless loop that allocates memory ends the solution's process before it times out.
  const isStopped =
    outcome.kind === "misbehaved" && ["takes too long", "is gone"].includes(outcome.fault.kind);
  if (isStopped || sentence.endsWith("Is there an endless loop?")) return { cause: "loop", sentence };
  const [, error] = / (?:throws:|threw) (.+?)(?: \(.*line \d+\))?$/.exec(sentence) ?? [];
  if (error === undefined || placeholder.test(error)) return null;
  // One forgotten import can leave several names undefined.
  return { cause: error.startsWith("ReferenceError") ? undefinedName : error, sentence };
}

/** The errors with which the grader has failed on a grade, unless its points no longer depend on a verdict. */
export function failuresOf(grade: Grade): readonly string[] {
  if (grade.marks?.of === 0 || grade.marks?.decision === "set") return [];
  return attemptsOf(grade).flatMap(({ result }) => (result.kind === "not judged" ? result.sentence : []));
}

/** Files without a known student, unreadable submissions, and doubtful verdicts. */
export function problemsToReview({ grades, leftOut = [] }: ClassReport): readonly string[] {
  const problems = grades
    .filter((grade) => !isSettled(grade))
    .flatMap((grade) =>
      relevantAttempts(grade).flatMap(({ result, doubt }) => {
        if (result.kind === "not readable") return `${grade.student}: ${result.sentence}`;
        return doubt === undefined ? [] : `${grade.student}, ${grade.exercise}: ${doubt}`;
      }),
    );
  return [...leftOut.map(({ path, because }) => `${path}: ${because}`), ...new Set(problems)];
}
