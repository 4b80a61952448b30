import murmurhash from "murmurhash";
import { createRandom } from "../../protocols/core/index.ts";
import { callsTo, ExtraFields, Memo } from "./calls.ts";
import { causesOf, matchingMistake, type JudgedRun } from "./causes.ts";
import { asFinding, type Case, type Exercise } from "./exercise.ts";
import { anyPort, type AnyPort, type CallsOf } from "./port.ts";
import { capitalised } from "./sentences.ts";
import { isDisqualifying, Misbehaviour, misbehaviourIn, type Subject } from "./subject.ts";
import { earnedPoints, type CaseResult, type Fault, type Outcome, type Verdict } from "./verdict.ts";
import { listed } from "./imports.ts";

export interface JudgeOptions {
  /** An integer. It determines every question, so keep it secret until the marks are published. */
  readonly seed: number;
  /** How many timeouts or crashes of one function to accept before its other calls are skipped. By default 2. */
  readonly patience?: number;
  /** `first failure` stops at the first failed case, if only pass or fail matters. By default `end`. */
  readonly until?: "first failure" | "end";
  /** The variables in which the solution may keep something from one call to the next. */
  readonly outside?: readonly string[];
  /** Called after each case: all cases together can take seconds. */
  readonly judged?: (result: CaseResult) => void;
}

/** How many questions to repeat. */
const rechecked = 60;

/** Runs all cases of an exercise against a solution. Always returns a verdict, whatever the solution does. */
export function judge<Module, Calls extends CallsOf<Calls>>(
  exercise: Exercise<Module, Calls>,
  subject: Subject,
  options: JudgeOptions,
): Verdict {
  const { slug } = exercise;
  const { seed, patience = 2 } = options;
  const memo = new Memo(subject, patience);
  const extraFields = new ExtraFields();
  const calls = callsTo<Calls>(memo, exercise.answers, extraFields);
  const runs = runCases(exercise, calls, memo, options);
  const results = runs.map(({ result }) => result);
  const remarks = [...extraFields.remarks, ...runs.flatMap(({ remark }) => remark ?? [])];
  const secret =
    disqualifying(results) === null
      ? recheck(memo, anyPort(exercise.port), { ...options, seed: seedFor(seed, slug, "again") })
      : null;
  const disqualified = disqualifying(results) ?? secret;
  // What it answers depends on what was asked before, so no case says anything.
  const cases = secret === null ? results : results.map((one) => ({ ...one, outcome: notRun }));
  const earned = earnedPoints({ cases, disqualified });
  const total = cases.reduce((sum, { of }) => sum + of, 0);
  const harm = disqualified === null && runs.some(doesHarm) ? (exercise.harm ?? null) : null;
  const most = harm === null ? total : total / 2;
  const points = Math.min(earned, most);
  const hasLostPoints = points < total && disqualified === null && options.until !== "first failure";
  const questions = memo.asked.length;
  const behavesLike = hasLostPoints ? matchingMistake(exercise, memo, memo.asked) : null;
  const causes = hasLostPoints ? causesOf(exercise, memo, runs) : new Map<string, string>();
  return {
    exercise: slug,
    seed,
    points,
    of: total,
    cases: cases.map((one) => withCause(one, causes, cases)),
    disqualified,
    behavesLike,
    ...(remarks.length === 0 ? {} : { remarks }),
    harm,
    ...(harm !== null && { pointsBeforeCap: earned }),
    questions,
  };
}

const notRun: Outcome = { kind: "not run", because: "the fault costs all points" };

/** Whether the solution is not safe. */
const doesHarm = <Calls>({ case: { costs }, result: { outcome } }: JudgedRun<Calls>): boolean =>
  outcome.kind === "failed" && [costs, outcome.finding.costs].includes("half");

/** A case that follows from another one gets that one's hint. */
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

interface CaseRun {
  readonly result: CaseResult;
  /** A remark that costs no points. */
  readonly remark: string | null;
}

function runCases<Module, Calls extends CallsOf<Calls>>(
  { slug, cases }: Exercise<Module, Calls>,
  calls: Calls,
  memo: Memo,
  options: JudgeOptions,
): readonly (CaseRun & JudgedRun<Calls>)[] {
  const runs: (CaseRun & JudgedRun<Calls>)[] = [];
  let hasPaid = false;
  for (const one of cases) {
    const because = reasonToStop(
      runs.map(({ result }) => result),
      options,
    );
    const seed = seedFor(options.seed, slug, one.name);
    let next =
      because === null
        ? runCase(one, calls, seed)
        : { result: resultOf(one, { kind: "not run", because }), remark: null };
    const changed = memo.takeChanged();
    if (changed !== null && !hasPaid && next.result.outcome.kind === "passed") {
      hasPaid = true;
      next = { ...next, result: { ...resultOf(one, misbehaved(changed)), why: whyNotInPlace } };
    }
    runs.push({ ...next, case: one, seed, asked: memo.takeRecent() });
    options.judged?.(next.result);
  }
  return runs;
}

/** Arguments that are changed in place cost the points of one case. */
const whyNotInPlace =
  "Others may still need the old state: the disk, a recorded run, or the next question. The other cases are judged as if this were allowed.";

function reasonToStop(runs: readonly CaseResult[], options: JudgeOptions): string | null {
  if (disqualifying(runs) !== null) return "the fault costs all points";
  const isWrong = runs.some(({ outcome }) => outcome.kind !== "passed");
  return isWrong && options.until === "first failure" ? "an earlier case has failed" : null;
}

/** The fault that disqualifies the solution, if there is one. */
function disqualifying(runs: readonly CaseResult[]): Fault | null {
  const faults = runs.flatMap(({ outcome }) => (outcome.kind === "misbehaved" ? [outcome.fault] : []));
  return faults.find(({ kind }) => isDisqualifying(kind)) ?? null;
}

function runCase<Calls>(one: Case<Calls>, calls: Calls, seed: number): CaseRun {
  try {
    const finding = asFinding(one.run(calls, createRandom(seed)));
    if (finding === null) return { result: resultOf(one, { kind: "passed" }), remark: null };
    return finding.costs === "nothing"
      ? { result: resultOf(one, { kind: "passed" }), remark: `${capitalised(one.name)}: ${finding.sentence}` }
      : { result: resultOf(one, { kind: "failed", finding }), remark: null };
  } catch (error) {
    return { result: resultOf(one, misbehaved(faultOf(error))), remark: null };
  }
}

const resultOf = <Calls>({ name, why, points, hint }: Case<Calls>, outcome: Outcome): CaseResult => ({
  name,
  why: (outcome.kind === "failed" ? outcome.finding.why : undefined) ?? why,
  of: points,
  outcome,
  ...(typeof hint === "number" && { hint }),
});

/** Asks again, everything if the solution has a variable for a secret. Null if the answers are the same. */
function recheck(memo: Memo, port: AnyPort, { seed, outside = [] }: JudgeOptions): Fault | null {
  try {
    memo.recheck(createRandom(seed), outside.length === 0 ? rechecked : Infinity);
    return null;
  } catch (error) {
    const fault = faultOf(error);
    const kind = "answers differently when asked again";
    if (outside.length > 0) return { kind, sentence: keptText(outside, port) };
    return isDisqualifying(fault.kind)
      ? fault
      : { kind, sentence: `The same question had an answer at first, and none later. ${fault.sentence}` };
  }
}

const misbehaved = (fault: Fault | Misbehaviour): Outcome => ({
  kind: "misbehaved",
  fault: fault instanceof Misbehaviour ? { kind: fault.kind, sentence: fault.message } : fault,
});

/** Rethrows errors that the submission did not cause: they are bugs of the judge. */
function faultOf(error: unknown): Fault {
  const misbehaviour = misbehaviourIn(error);
  if (misbehaviour === null) throw error;
  return { kind: misbehaviour.kind, sentence: misbehaviour.message };
}

/** A seed derived from another seed and names. MurmurHash is reversible, so the result does not keep `seed` secret. */
export function seedFor(seed: number, ...names: readonly string[]): number {
  return murmurhash.v3(JSON.stringify(names), seed | 0);
}

/** Tells the author of a solution whose answers depend on more than the arguments where it keeps something. */
export function keptText(names: readonly string[], { state }: Pick<AnyPort, "state">): string {
  const isOne = names.length === 1;
  const where = names[0]!.startsWith("this.")
    ? "from one call to the next"
    : `in ${isOne ? "a variable" : "variables"} outside of the functions`;
  const instead =
    state === undefined
      ? "The answer must depend on the arguments alone."
      : `Keep ${isOne ? "it" : "them"} in ${state}.`;
  return `You keep ${listed(names.slice(0, 3))} ${where}. ${instead}`;
}
