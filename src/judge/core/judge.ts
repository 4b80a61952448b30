/**
 * Runs the checks of an exercise against a solution, and adds up the verdict.
 *
 * The solution is a black box of pure functions, usually in another process. A sample of the questions is asked again at the
 * end to detect hidden state.
 *
 * Invariant: a solution counts as unsafe if and only if a failed check has shown a run that violates a safety invariant.
 */
import murmurhash from "murmurhash";
import { createRandom } from "../../protocols/core/index.ts";
import { callsTo, ExtraFields, withArguments } from "./calls.ts";
import { causesOf, matchingMistake } from "./causes.ts";
import {
  asFinding,
  isUnsafe,
  unchangedStub,
  type AnyExercise,
  type CapturePrinted,
  type Case,
  type Exercise,
  type Judging,
  type SavedFailures,
  type StageProgress,
} from "./exercise.ts";
import { listed } from "./imports.ts";
import { Memo, Sampler, type Recorder } from "./memo.ts";
import type { AnyPort, CallsOf } from "./port.ts";
import { capitalise } from "../../text/index.ts";
import { isDisqualifying, misbehaviourIn, thrown, type Misbehaviour, type Subject } from "./subject.ts";
import { Transcript } from "./transcript.ts";
import { creditsOf, maximumOf, onScale, worthOf } from "./points.ts";
import type { CaseResult, Fault, Outcome, Verdict } from "./verdict.ts";

export interface JudgeOptions {
  /** An integer. It determines the names and numbers in the questions, so keep it secret until the marks are published. */
  readonly seed: number;
  /** How many timeouts or crashes of one function to tolerate before its other calls are skipped. Default: 2. */
  readonly maxTimeouts?: number;
  /** `first failure` stops at the first failed check, for callers that only need pass or fail. Default: `end`. */
  readonly until?: "first failure" | "end";
  /** Skips shrinking and the search for causes, which change the feedback but not the score. */
  readonly isScoreOnly?: boolean;
  /** Selects a different set of generated inputs from the one that students get, for longer searches. Default: 0. */
  readonly corpus?: number;
  /** Makes the search of a project {@link longerSearch} times as long, and gives it this seed instead of the grader's. */
  readonly longerSeed?: number | undefined;
  /**
   * Set if the solution is already known to break the contract. The searches for safety violations then run even if no check has
   * failed yet.
   */
  readonly isSuspect?: boolean;
  /** The variables in which the solution might keep state between calls. */
  readonly outside?: readonly string[];
  /** Called after each check, since all of them together can take seconds. */
  readonly judged?: (result: CaseResult) => void;
  /** Called while a stage of a project is running. */
  readonly onProgress?: (progress: StageProgress) => void;
  /** Earlier failures of a project, which are tried first. */
  readonly savedFailures?: SavedFailures;
  /** Lets a project show the solution's output at the step of a failing run that printed it. */
  readonly capturePrinted?: CapturePrinted;
  /**
   * Asked about an error that a check throws by itself. If it returns true, that check counts as not run, and the others are
   * still judged. By default the error is thrown, which is what the author of an exercise wants.
   */
  readonly survives?: (error: unknown) => boolean;
}

/**
 * How many questions are repeated: a few, or many if the solution has a variable that could hold hidden state. A project always
 * gets many, because hidden state could stand in for its disk, which would show only in the few steps after a restart.
 */
const rechecked = { usually: 60, withVariables: 5_000, inProject: 2_000 };

/** Always returns a verdict, whatever the solution does. */
export function judge<Module, Calls extends CallsOf<Calls>>(
  exercise: Exercise<Module, Calls>,
  subject: Subject,
  options: JudgeOptions,
): Verdict {
  const { slug } = exercise;
  const { seed, maxTimeouts = 2 } = options;
  const memo = exercise.isStaged
    ? new Sampler(subject, createRandom(seedFor(seed, slug, "sample")), rechecked.inProject)
    : new Memo(subject, maxTimeouts);
  const extraFields = new ExtraFields();
  const runs = runCases(exercise, callsTo<Calls>(memo, exercise.answers, extraFields), memo, options);
  const results = runs.map(({ result }) => result);
  const remarks = [...extraFields.remarks, ...runs.flatMap(({ remark }) => remark ?? [])];
  const hiddenState =
    disqualifying(results) === null
      ? recheck(memo, exercise, { ...options, seed: seedFor(seed, slug, "again") })
      : null;
  const disqualified = disqualifying(results) ?? hiddenState;
  // With hidden state, each answer depends on the earlier questions, so no result means anything.
  const valid = hiddenState === null ? results : results.map((one) => ({ ...one, outcome: notRun }));
  const passed = runs.map((run) => (disqualified === null ? run.passed : 0));
  const cases = creditsOf(exercise.cases, passed).map((credit, index) => ({ ...valid[index]!, ...credit }));
  const bonus = valid[cases.length];
  const harm = disqualified === null && cases.some(showsHarm) ? (exercise.harm ?? null) : null;
  const hasFailed = cases.some(({ outcome }) => outcome.kind !== "passed");
  const isExplained = hasFailed && disqualified === null && !isScoreOnly(options);
  const behavesLike = isExplained ? matchingMistake(exercise, memo.asked) : null;
  const isRun = (name: string): boolean => exercise.cases.some((one) => one.name === name && one.isRun);
  const causes = causesOf(cases, isRun, behavesLike !== null && behavesLike !== unchangedStub);
  const verdict: Verdict = {
    exercise: slug,
    seed,
    rule: "needs",
    points: 0,
    of: maximumOf(exercise),
    cases: cases.map((one) => withCause(withoutRules(one), causes, cases)),
    ...(bonus && { bonus }),
    disqualified,
    behavesLike,
    ...(remarks.length === 0 ? {} : { remarks }),
    harm,
    questions: memo.count,
  };
  return onScale(verdict, {});
}

/** The verdict on a solution that could not be run. */
export function unjudged(exercise: AnyExercise, seed: number, fault: Fault): Verdict {
  const outcome: Outcome = { kind: "not run", because: "the fault costs all points" };
  const cases = exercise.cases.map(({ name, why, points }) => ({
    name,
    why,
    of: 0,
    weight: points,
    credit: 0,
    outcome,
  }));
  const rest = { cases, disqualified: fault, behavesLike: null, questions: 0 };
  return onScale(
    { exercise: exercise.slug, seed, rule: "needs", points: 0, of: maximumOf(exercise), ...rest },
    {},
  );
}

const isScoreOnly = (options: JudgeOptions): boolean =>
  options.isScoreOnly ?? options.until === "first failure";

const disqualifiedReason = "the solution is disqualified";
const notRun: Outcome = { kind: "not run", because: disqualifiedReason };

const showsHarm = ({ outcome }: CaseResult): boolean =>
  outcome.kind === "failed" && isUnsafe(outcome.finding);

/** If a check failed as a consequence of another one, records that cause and gives the check the cause's hint. */
function withCause(
  one: CaseResult,
  causes: ReadonlyMap<string, string>,
  cases: readonly CaseResult[],
): CaseResult {
  const cause = cases.find(({ name }) => name === causes.get(one.name));
  if (cause === undefined) return one;
  const { name: followsFrom, hint } = cause;
  return { ...one, followsFrom, ...(hint !== undefined && { hint }) };
}

/** The names of rules are internal to an exercise, and the hint is already in the result. */
function withoutRules(result: CaseResult): CaseResult {
  if (result.outcome.kind !== "failed") return result;
  const { rules: _, hint: __, ...finding } = result.outcome.finding;
  return { ...result, outcome: { kind: "failed", finding } };
}

interface CaseRun {
  readonly result: CaseResult;
  /** A remark that costs no points. */
  readonly remark: string | null;
}

/** Each run comes with the part of the check that has `passed`. */
function runCases<Module, Calls extends CallsOf<Calls>>(
  exercise: Exercise<Module, Calls>,
  calls: Calls,
  memo: Recorder,
  options: JudgeOptions,
): readonly (CaseRun & { readonly passed: number })[] {
  const { slug, cases, bonus, isStaged, sources } = exercise;
  const runs: (CaseRun & { readonly passed: number })[] = [];
  const worth = worthOf(
    cases.map(({ points }) => points),
    maximumOf(exercise),
  );
  const hasFailed = (): boolean => runs.some(({ result }) => result.outcome.kind !== "passed");
  const judging: Judging = {
    seed: seedFor(options.seed, slug),
    corpus: options.corpus ?? 0,
    longerSeed: options.longerSeed ?? null,
    isScoreOnly: isScoreOnly(options),
    isSuspect: () => options.isSuspect === true || hasFailed(),
    transcript: () => new Transcript(sources),
    randomFor: (name) => createRandom(seedFor(options.seed, slug, name)),
    savedFailures: options.savedFailures ?? {},
    onProgress: (progress) => options.onProgress?.(progress),
    capturePrinted: options.capturePrinted ?? null,
  };
  const reasonToSkip = (): string | null => {
    if (disqualifying(runs.map(({ result }) => result)) !== null) return disqualifiedReason;
    if (hasFailed() && isStaged) return "an earlier stage has failed";
    return hasFailed() && options.until === "first failure" ? "an earlier check has failed" : null;
  };
  let isMutationCharged = false;
  for (const one of bonus === undefined ? cases : [...cases, bonus]) {
    const because = reasonToSkip();
    let next =
      because === null
        ? runCase(one, calls, judging, options)
        : { result: resultOf(one, { kind: "not run", because }), remark: null };
    let passed = Number(next.result.outcome.kind === "passed");
    if (memo.mutation !== null && !isMutationCharged && passed === 1) {
      isMutationCharged = true;
      const outcome = mutated(memo.mutation, judging.transcript());
      next = { ...next, result: { ...resultOf(one, outcome), why: whyNotInPlace } };
    }
    const { credit } = one;
    const isOver = disqualifying([...runs, next].map(({ result }) => result)) !== null;
    if (credit !== undefined && !isOver && (passed === 1 || options.until !== "first failure")) {
      // This treats a disqualifying fault, or a bug in the judge, as a check does.
      const run = (): null => ((passed = credit(calls, judging)), null);
      const { result } = runCase({ ...one, run }, calls, judging, options);
      if (result.outcome.kind !== "passed") [next, passed] = [{ ...next, result }, 0];
    }
    const of = worth[runs.length] ?? 0;
    const result = { ...next.result, of, ...(one === bonus && { isBonus: true as const }) };
    runs.push({ ...next, result, passed });
    options.judged?.(withoutRules(result));
  }
  return runs;
}

function mutated({ question, fault }: NonNullable<Recorder["mutation"]>, transcript: Transcript): Outcome {
  transcript.note("This call modifies one of its arguments. The judge freezes them, so there it throws.");
  transcript.add({ name: question.call, args: question.args });
  const { kind, message } = withArguments(fault, question);
  return { kind: "misbehaved", fault: { kind, sentence: message, calls: transcript.lines() } };
}

/** Explains why arguments must not be modified in place. That mistake costs only the last quarter of the points. */
const whyNotInPlace =
  "The caller may still need the old state, for example as the copy on disk or in a recorded run. The other checks are judged as if modifying it were allowed.";

/** The fault that disqualifies the solution, if there is one. */
function disqualifying(runs: readonly CaseResult[]): Fault | null {
  const faults = runs.flatMap(({ outcome }) => (outcome.kind === "misbehaved" ? [outcome.fault] : []));
  return faults.find(({ kind }) => isDisqualifying(kind)) ?? null;
}

function runCase<Calls>(
  one: Case<Calls>,
  calls: Calls,
  judging: Judging,
  { survives }: JudgeOptions,
): CaseRun {
  try {
    const finding = asFinding(one.run(calls, judging.randomFor(one.name), judging));
    if (finding === null) return { result: resultOf(one, { kind: "passed" }), remark: null };
    return finding.costs === "nothing"
      ? { result: resultOf(one, { kind: "passed" }), remark: `${capitalise(one.name)}: ${finding.sentence}` }
      : { result: resultOf(one, { kind: "failed", finding }), remark: null };
  } catch (error) {
    const isSurvived = misbehaviourIn(error) === null && survives?.(error) === true;
    const outcome = isSurvived ? judgeError(error) : misbehaved(causedBySolution(error));
    return { result: resultOf(one, outcome), remark: null };
  }
}

function resultOf<Calls>(check: Case<Calls>, outcome: Outcome): CaseResult {
  const { why = check.why, hint = check.hint } = outcome.kind === "failed" ? outcome.finding : {};
  return {
    name: check.name,
    // The check's reason explains a wrong answer, and would mislead after an exception or a timeout.
    why: outcome.kind === "misbehaved" ? "" : why,
    of: 0,
    weight: check.points,
    outcome,
    ...(typeof hint === "number" && { hint }),
  };
}

/** Repeats questions in a fresh instance of the solution. Returns null if the answers are the same. */
function recheck(
  memo: Recorder,
  { port, isStaged }: { readonly port: Pick<AnyPort, "state">; readonly isStaged?: true },
  { seed, outside = [] }: JudgeOptions,
): Fault | null {
  const count = outside.length === 0 ? rechecked.usually : rechecked.withVariables;
  try {
    memo.recheck(createRandom(seed), isStaged ? rechecked.inProject : count);
    return null;
  } catch (error) {
    const fault = causedBySolution(error);
    const kind = "answers differently when asked again";
    if (outside.length > 0 && !fault.isCostly) return { kind, sentence: keptText(outside, port) };
    return fault.isDisqualifying
      ? { kind: fault.kind, sentence: fault.message }
      : { kind, sentence: `A call that succeeded at first failed when it was repeated. ${fault.message}` };
  }
}

const misbehaved = ({ kind, message, calls }: Misbehaviour): Outcome => ({
  kind: "misbehaved",
  fault: { kind, sentence: message, ...(calls && { calls }) },
});

const judgeError = (error: unknown): Outcome => ({
  kind: "not run",
  because: `the judge has a bug, which this solution has triggered (${thrown(error).replace(/\.$/, "")})`,
  isJudgeError: true,
});

/** Rethrows any error that the solution did not cause, because that is a bug in the judge. */
function causedBySolution(error: unknown): Misbehaviour {
  const misbehaviour = misbehaviourIn(error);
  if (misbehaviour === null) throw error;
  return misbehaviour;
}

/** A seed derived from another seed and names. MurmurHash is reversible, so the result does not keep `seed` secret. */
export function seedFor(seed: number, ...names: readonly string[]): number {
  return murmurhash.v3(JSON.stringify(names), seed | 0);
}

/** Tells the author of a solution with hidden state which variables hold it. */
export function keptText(names: readonly string[], { state }: Pick<AnyPort, "state">): string {
  const isOne = names.length === 1;
  const where = names[0]!.startsWith("this.")
    ? "from one call to the next"
    : `in ${isOne ? "a variable" : "variables"} outside of the functions`;
  const instead =
    state === undefined
      ? "The result must depend on the arguments alone."
      : `Keep ${isOne ? "it" : "them"} in ${state}.`;
  return `You keep ${listed(names.slice(0, 3))} ${where}. ${instead}`;
}
