import type { Call } from "./history.ts";
import type { AnySpecification, Candidate } from "./specification.ts";

/** A call as the search represents it: an operation that must, or may, take effect once within an interval. */
export interface Task extends Candidate {
  /** The index of the call in the history. */
  readonly index: number;
  readonly client: number;
}

/** Converts a call to a task. A completed call must take effect with its result, whereas a pending one is optional. */
export function asObserved(call: Call<unknown, unknown>, index: number): Task {
  const { client, operation, invokedAt: from } = call;
  const isRequired = call.returnedAt !== null;
  const until = call.returnedAt ?? Infinity;
  return {
    index,
    client,
    operation,
    from,
    until,
    isRequired,
    observed: isRequired ? call : null,
    refused: [],
  };
}

/** Makes a task optional, so that it may take effect within its interval with any result, or not at all. */
export function asOptional(task: Task): Task {
  return { ...task, isRequired: false, observed: null };
}

/** Makes a task take effect within its interval with any result except these. */
export function asAnythingBut(task: Task, refused: readonly unknown[]): Task {
  return { ...task, isRequired: true, observed: null, refused };
}

/** Whether the search can ignore the task, because it is optional and never changes the state. */
export function isIdle({ isRequired, operation }: Task, { isReadOnly }: AnySpecification): boolean {
  return !isRequired && isReadOnly !== undefined && isReadOnly(operation, null);
}

/**
 * The invocations and returns of a search's tasks, in typed arrays. Tasks are numbered in order of invocation.
 *
 * Each task has a *slot* that no concurrent task shares, so a set of concurrent tasks fits into a small bit set, however
 * long the history is.
 */
export interface Timeline {
  readonly from: Float64Array;
  readonly until: Float64Array;
  /** The tasks, sorted by return. */
  readonly byReturn: Int32Array;
  readonly slot: Int32Array;
  /** The number of 32-bit words for a set of slots. */
  readonly words: number;
}

/** @param tasks - sorted by invocation. */
export function timelineOf(tasks: readonly Task[]): Timeline {
  const from = new Float64Array(tasks.length);
  const until = new Float64Array(tasks.length);
  const byReturn = new Int32Array(tasks.length);
  for (let task = 0; task < tasks.length; task++) {
    from[task] = tasks[task]!.from;
    until[task] = tasks[task]!.until;
    byReturn[task] = task;
  }
  // Two calls that never return both end at Infinity, and Infinity - Infinity is NaN.
  byReturn.sort((a, b) => (until[a] === until[b] ? a - b : until[a]! - until[b]!));
  const slot = new Int32Array(tasks.length);
  const free: number[] = [];
  let [slots, ended] = [0, 0];
  for (let task = 0; task < tasks.length; task++) {
    while (until[byReturn[ended]!]! < from[task]!) free.push(slot[byReturn[ended++]!]!);
    slot[task] = free.pop() ?? slots++;
  }
  return { from, until, byReturn, slot, words: Math.max(1, Math.ceil(slots / 32)) };
}

/** The instant at which a call takes effect, which Herlihy and Wing call its linearization point. */
export interface LinearizationPoint {
  /** The index of the call in the history. */
  readonly call: number;
  /** A time between its invocation and its return. Calls with the same time take effect in the order listed. */
  readonly at: number;
}

/**
 * Combines the linearizations of separate objects into one. (Locality: Herlihy and Wing, theorem 1.)
 *
 * Each call takes effect as early as its predecessors on the same object allow, which is always before it returns.
 * Sorting by these times therefore also respects real time across objects.
 */
export function mergeOrders(orders: readonly (readonly Task[])[]): readonly LinearizationPoint[] {
  const points: LinearizationPoint[] = [];
  for (const order of orders) {
    let at = -Infinity;
    for (const { index, from } of order) {
      at = Math.max(at, from);
      points.push({ call: index, at });
    }
  }
  return points.sort((a, b) => a.at - b.at);
}
