// Reduces a non-linearizable history to the call that is to blame and a few calls that contradict it.
//
// For example, if write(1) returns, then write(2) returns, and then a read returns 1, the read is blamed. The
// counterexample keeps write(2), which had certainly overwritten the value, and names write(1) as the source of the
// result.
//
// Invariant: calls are never removed, only made optional, so a violation in the reduced history is one in the original.

import type { Part } from "./decide.ts";
import { explain } from "./explanation.ts";
import { quickXplain, minimal } from "./minimal.ts";
import { searchFor, type Answer } from "./search.ts";
import { maxStepsPerDetail, mustPrecede, sourcesOf } from "./sources.ts";
import type { AnySpecification } from "./specification.ts";
import { asAnythingBut, asOptional, type Task } from "./task.ts";

/**
 * A call whose result cannot be linearized, and a few calls that contradict it.
 *
 * Every prefix of a linearizable history is linearizable, so there is a first return after which no linearization exists.
 * That call is blamed, and later returns are ignored.
 *
 * The other calls are not removed, since that could itself cause a violation, such as a read without its write. Instead
 * they become *optional*, meaning that each may take effect within its interval with any result, or not at all. If no
 * linearization exists even then, the original history has none either. The set of calls is locally minimal: making any
 * one more of them optional would allow a linearization.
 *
 * If this would need too many calls or steps, `needsOthers` is true and the other calls keep their results.
 */
export interface Counterexample<Result> {
  /** The object that the calls operate on, as the specification's `partition` names it, or "" without a partition. */
  readonly part: string;
  /** The indices of these calls in the history, sorted by invocation. */
  readonly calls: readonly number[];
  /** The call to blame, whose result fits no linearization. Of the listed calls, it returned last. */
  readonly blamed: number;
  /**
   * The results that this call could have returned instead, or null if there are too many or finding them takes too long.
   */
  readonly couldReturn: readonly Result[] | null;
  /**
   * The last few calls that would on their own explain the blamed result, such as the write of a stale value. Those already in
   * `calls` are left out. They only help to explain the violation, and are not part of its proof.
   */
  readonly sources: readonly number[];
  /** Whether the violation also depends on the results of calls that are not listed. */
  readonly needsOthers?: boolean;
  /** False if the step limit may have left unnecessary calls in the list, or prevented finding the first call to blame. */
  readonly isMinimal: boolean;
  /** The counterexample in English. */
  readonly explanation: string;
}

/** The maximum numbers of alternative results and of sources to list. */
const maxResults = 4;
const maxSources = 3;
/** A counterexample with more calls than this is not informative. */
const maxCalls = 8;
/** For `findConflictingCalls`: how many nearby calls it examines, and how many it may report. */
const maxSuspects = 16;
const maxConflicting = 2;
/** The step limit for a single query. */
const maxStepsPerQuery = 200_000;

/**
 * Checks whether some calls have a linearization. It gives up after `limit` steps, or when the overall budget is exhausted.
 */
type Query = (tasks: readonly Task[], limit?: number) => Answer;

/**
 * Builds a counterexample for an object whose history is not linearizable.
 *
 * @param stuckAt - the call whose return the search could not get past, if that is known.
 * @param maxSteps - the budget for all queries together.
 */
export function buildCounterexample(
  specification: AnySpecification,
  part: Part,
  stuckAt: Task | undefined,
  maxSteps: number,
): Required<Counterexample<unknown>> {
  let stepsLeft = maxSteps;
  const query: Query = (tasks, limit = Infinity) => {
    // Setting up a search costs about one step per task.
    stepsLeft -= tasks.length;
    if (stepsLeft <= 0) return "undecided";
    const search = searchFor(specification, part.name, tasks);
    const answer = search.run(Math.min(stepsLeft, limit));
    stepsLeft -= search.steps;
    return answer;
  };
  const { tasks, blamed, isCertain } = findBlamedCall(part.tasks, stuckAt, query);
  const returned = tasks.filter(({ isRequired }) => isRequired).sort(nearestTo(blamed));
  const alone = findMinimalViolation(tasks, returned, query);
  const calls = (alone ?? [...findConflictingCalls(tasks, returned, query), blamed]).toSorted(
    (a, b) => a.from - b.from,
  );
  const sources = alone === null ? [] : sourcesOf(specification, part.name, tasks, blamed);
  const shownSources = sources.slice(-maxSources).filter((task) => !calls.includes(task));
  const source = sources.at(-1);
  const earlier = tasks.map((task) => (task === blamed ? asOptional(task) : task));
  const supersededBy = calls.findLast(
    (task) =>
      source !== undefined &&
      task.until < blamed.from &&
      !sources.includes(task) &&
      mustPrecede(specification, part.name, earlier, [source, task]),
  );
  const { results, areAll } = otherResults(specification, part.name, tasks, blamed);
  const [others, needsOthers] = [part.tasks.length - calls.length, alone === null];
  return {
    part: part.name,
    calls: calls.map(({ index }) => index),
    blamed: blamed.index,
    couldReturn: areAll ? results : null,
    sources: shownSources.toSorted((a, b) => a.from - b.from).map(({ index }) => index),
    needsOthers,
    isMinimal: isCertain,
    explanation: explain(
      { calls, blamed, sources, supersededBy, results, areAll, others, needsOthers },
      specification,
    ),
  };
}

/**
 * Finds by binary search the call to blame, whose return is the first after which no linearization exists. It also returns the
 * history as it was at that moment.
 */
function findBlamedCall(
  tasks: readonly Task[],
  stuckAt: Task | undefined,
  query: Query,
): {
  readonly tasks: readonly Task[];
  readonly blamed: Task;
  readonly isCertain: boolean;
} {
  const returns = tasks.filter(({ isRequired }) => isRequired).toSorted((a, b) => a.until - b.until);
  const until = (last: number): readonly Task[] => {
    const known = new Set(returns.slice(0, last + 1));
    return tasks
      .filter(({ from }) => from <= returns[last]!.until)
      .map((task) => (known.has(task) ? task : { ...asOptional(task), until: Infinity }));
  };
  // The full search got past every return before that of `stuckAt`, so that call is usually the one to blame and is probed first.
  let low = returns.findIndex((task) => task.until === (stuckAt ?? task).until);
  let high = returns.length - 1;
  let isCertain = true;
  for (let probe = low; low < high; probe = (low + high) >> 1) {
    const answer = query(until(probe));
    if (answer === "found") low = probe + 1;
    else high = probe;
    if (answer === "undecided") isCertain = false;
  }
  return { tasks: until(high), blamed: returns[high]!, isCertain };
}

/**
 * A minimal set of calls that has no linearization even if all others are optional. Returns null if the set is too large
 * or too expensive to find.
 *
 * @param returned - the blamed call, followed by the other completed calls, nearest first.
 */
function findMinimalViolation(
  tasks: readonly Task[],
  returned: readonly Task[],
  query: Query,
): readonly Task[] | null {
  let isDecided = true;
  const isViolation = (required: readonly Task[]): boolean => {
    const answer = isDecided ? query(withOptional(tasks, required), maxStepsPerQuery) : "undecided";
    isDecided = answer !== "undecided";
    return answer === "impossible";
  };
  // Most violations involve only a few calls before the blamed one.
  for (let window = 4; ; window *= 2) {
    const nearest = returned.slice(0, window);
    if (isDecided && nearest.length < returned.length && !isViolation(nearest)) continue;
    const required = minimal(nearest, isViolation);
    return isDecided && required.length <= maxCalls ? required : null;
  }
}

/**
 * A minimal set of calls near the blamed one such that a linearization exists once they are made optional. The result is empty if
 * that set is too large or too expensive to find.
 */
function findConflictingCalls(
  tasks: readonly Task[],
  [, ...others]: readonly Task[],
  query: Query,
): readonly Task[] {
  const hasOrderWithout = (some: readonly Task[]): boolean => {
    const left = tasks.map((task) => (some.includes(task) ? asOptional(task) : task));
    return query(left, maxStepsPerQuery) === "found";
  };
  // Each optional call widens the search, so start with a few.
  for (let window = 4; window <= maxSuspects; window *= 2) {
    const suspects = others.slice(0, window);
    if (suspects.length === 0 || !hasOrderWithout(suspects)) continue;
    const fewest = quickXplain([], false, suspects, hasOrderWithout);
    return fewest.length <= maxConflicting ? fewest : [];
  }
  return [];
}

/**
 * Returns a comparator that sorts calls by their relevance to `call`. The call itself comes first, then the calls that returned
 * before its invocation, which explain the most, and then the concurrent ones.
 */
function nearestTo(call: Task) {
  const distance = (other: Task): number => (other === call ? 0 : other.until < call.from ? 1 : 2);
  return (a: Task, b: Task): number => distance(a) - distance(b) || b.until - a.until;
}

function withOptional(tasks: readonly Task[], required: readonly Task[]): readonly Task[] {
  const kept = new Set(required);
  return tasks.map((task) => (kept.has(task) ? task : asOptional(task)));
}

/** Finds the results that the blamed call could have returned instead, and whether that list is complete. */
function otherResults(
  specification: AnySpecification,
  part: string,
  tasks: readonly Task[],
  blamed: Task,
): { readonly results: readonly unknown[]; readonly areAll: boolean } {
  // The search normally merges the states that no received result distinguishes (see `telling`). That must be disabled here,
  // because such states may differ in the other results that they allow.
  const unmerged = { ...specification, telling: () => () => true };
  const results: unknown[] = [];
  for (;;) {
    const other = asAnythingBut(blamed, results);
    const search = searchFor(
      unmerged,
      part,
      tasks.map((task) => (task === blamed ? other : task)),
    );
    const answer = search.run(maxStepsPerDetail);
    if (answer === "impossible") return { results, areAll: true };
    const newResult = answer === "found" ? search.resultOf(other) : null;
    if (newResult === null || results.length === maxResults) return { results, areAll: false };
    results.push(newResult.result);
  }
}
