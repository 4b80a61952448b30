import type { Part } from "./decide.ts";
import { explain } from "./explanation.ts";
import { lacking, minimal } from "./minimal.ts";
import { searchFor, type Answer } from "./search.ts";
import { mostStepsForStory, mustPrecede, sourcesOf } from "./sources.ts";
import type { AnySpecification } from "./specification.ts";
import { asAnythingBut, asOptional, type Task } from "./task.ts";

/**
 * The call that is wrong, and the few calls that contradict it.
 *
 * Every beginning of a linearizable history is linearizable. So there is a first return after which no order is left, and that
 * call is to blame. What returned later is no part of it.
 *
 * The other calls are not removed, since that could cause a violation: a read whose write was removed. They
 * become *optional*: each may take effect within its interval with any result, or not at all. Even then no
 * order exists, so the whole history, which allows less, has none either. The part is locally minimal: if one
 * more of its calls becomes optional, an order exists.
 *
 * Where this needs many calls, or too many steps, `needsOthers` is true, and the other calls keep their results.
 */
export interface Counterexample<Result> {
  /** The object of these calls, as the specification's `partition` names it; "" without a partition. */
  readonly part: string;
  /** The indexes of these calls in the history, sorted by invocation. */
  readonly calls: readonly number[];
  /** The call among them that returned last. Its result fits no order. */
  readonly blamed: number;
  /**
   * The results that this call could have returned instead; null if there are too many, or the search for them
   * is too long.
   */
  readonly couldReturn: readonly Result[] | null;
  /** The last few of the calls that would explain its result on their own, except those in `calls`. They are not part of the proof. */
  readonly sources: readonly number[];
  /** Whether these calls have an order if the results of the others do not count. */
  readonly needsOthers?: boolean;
  /** False if the limit of steps left calls in the part that may not be needed, or has kept the search from the call to blame. */
  readonly isMinimal: boolean;
  /** The counterexample in words. */
  readonly explanation: string;
}

/** The largest number of results to list. */
const mostResults = 4;
const mostSources = 3;
/** A part with more calls says little. */
const mostCalls = 8;
/** How many earlier calls may be those that contradict the call to blame, and how many of them say something. */
const mostSuspects = 16;
const mostMissing = 2;
/** The limit of steps for one question about a part. */
const mostStepsForPart = 200_000;

/** Looks for an order of some calls. It gives up after this many steps, and when all questions together have taken too many. */
type Ask = (tasks: readonly Task[], most?: number) => Answer;

/**
 * Reduces a part of a history that is not linearizable.
 *
 * @param stuckAt - no order of all calls passes its return; undefined if the first such call is not known.
 * @param maxSteps - for all questions together.
 */
export function cutDown(
  specification: AnySpecification,
  part: Part,
  stuckAt: Task | undefined,
  maxSteps: number,
): Required<Counterexample<unknown>> {
  let stepsLeft = maxSteps;
  const ask: Ask = (tasks, most = Infinity) => {
    // The preparation of a search costs about one step for each task.
    stepsLeft -= tasks.length;
    if (stepsLeft <= 0) return "undecided";
    const search = searchFor(specification, part.name, tasks);
    const answer = search.run(Math.min(stepsLeft, most));
    stepsLeft -= search.steps;
    return answer;
  };
  const { tasks, blamed, isCertain } = firstWrong(part.tasks, stuckAt, ask);
  const returned = tasks.filter(({ isRequired }) => isRequired).sort(nearestTo(blamed));
  const alone = contradicting(tasks, returned, ask);
  const calls = (alone ?? [...without(tasks, returned, ask), blamed]).toSorted((a, b) => a.from - b.from);
  const sources = alone === null ? [] : sourcesOf(specification, part.name, tasks, blamed);
  const shownSources = sources.slice(-mostSources).filter((task) => !calls.includes(task));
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

/** The first call whose return leaves no order, and what was known of all calls by then. */
function firstWrong(
  tasks: readonly Task[],
  stuckAt: Task | undefined,
  ask: Ask,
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
  // The search for an order of all calls has passed the returns before this one, and mostly this is the one.
  let low = returns.findIndex((task) => task.until === (stuckAt ?? task).until);
  let high = returns.length - 1;
  let isCertain = true;
  for (let probe = low; low < high; probe = (low + high) >> 1) {
    const answer = ask(until(probe));
    if (answer === "found") low = probe + 1;
    else high = probe;
    if (answer === "undecided") isCertain = false;
  }
  return { tasks: until(high), blamed: returns[high]!, isCertain };
}

/**
 * The fewest calls that have no order though all others are optional. Null if they are many, or it is too hard to find out.
 *
 * @param returned - the call to blame, and then the others that have returned, by how near they are.
 */
function contradicting(tasks: readonly Task[], returned: readonly Task[], ask: Ask): readonly Task[] | null {
  let isDecided = true;
  const isViolation = (required: readonly Task[]): boolean => {
    const answer = isDecided ? ask(withOptional(tasks, required), mostStepsForPart) : "undecided";
    isDecided = answer !== "undecided";
    return answer === "impossible";
  };
  // Most violations need only a few calls before the one that fails.
  for (let window = 4; ; window *= 2) {
    const nearest = returned.slice(0, window);
    if (isDecided && nearest.length < returned.length && !isViolation(nearest)) continue;
    const required = minimal(nearest, isViolation);
    return isDecided && required.length <= mostCalls ? required : null;
  }
}

/** The fewest of the nearest calls without which there would be an order; none if they are many, or it is too hard to find out. */
function without(tasks: readonly Task[], [, ...others]: readonly Task[], ask: Ask): readonly Task[] {
  const hasOrderWithout = (some: readonly Task[]): boolean => {
    const left = tasks.map((task) => (some.includes(task) ? asOptional(task) : task));
    return ask(left, mostStepsForPart) === "found";
  };
  // Each call that may be absent makes the search wider.
  for (let window = 4; window <= mostSuspects; window *= 2) {
    const suspects = others.slice(0, window);
    if (suspects.length === 0 || !hasOrderWithout(suspects)) continue;
    const fewest = lacking([], false, suspects, hasOrderWithout);
    return fewest.length <= mostMissing ? fewest : [];
  }
  return [];
}

/**
 * First the call itself, then the calls that returned before its invocation, which explain most, then the
 * concurrent ones.
 */
function nearestTo(call: Task) {
  const distance = (other: Task): number => (other === call ? 0 : other.until < call.from ? 1 : 2);
  return (a: Task, b: Task): number => distance(a) - distance(b) || b.until - a.until;
}

function withOptional(tasks: readonly Task[], required: readonly Task[]): readonly Task[] {
  const kept = new Set(required);
  return tasks.map((task) => (kept.has(task) ? task : asOptional(task)));
}

/** Results of this call that would be linearizable with all that was known when it returned, and whether there are no more. */
function otherResults(
  specification: AnySpecification,
  part: string,
  tasks: readonly Task[],
  blamed: Task,
): { readonly results: readonly unknown[]; readonly areAll: boolean } {
  // This needs results that no client has received.
  const unmerged = { ...specification, telling: () => () => true };
  const results: unknown[] = [];
  for (;;) {
    const other = asAnythingBut(blamed, results);
    const search = searchFor(
      unmerged,
      part,
      tasks.map((task) => (task === blamed ? other : task)),
    );
    const answer = search.run(mostStepsForStory);
    if (answer === "impossible") return { results, areAll: true };
    const told = answer === "found" ? search.resultOf(other) : null;
    if (told === null || results.length === mostResults) return { results, areAll: false };
    results.push(told.result);
  }
}
