// The mutable state of the search in search.ts: the tasks that are linearized so far, and the stack for backtracking.
//
// Suppose that A lasts from time 0 to 2, B from 1 to 5 and C from 3 to 4. At first the barrier is the return of A, so only A and
// B are open. If B is done first, the barrier stays and B is marked in the bit set `slots`. Once A is done too, the barrier moves
// to the return of C, which becomes open.
//
// Invariant: every task that returns before the barrier is done, and no task that is invoked after it is.

import type { Task, Timeline } from "./task.ts";

/** The absence of a task, which also ends a list. */
export const none = -1;

/**
 * The set of tasks that are done. Adding or removing one takes constant time, however long the history is.
 *
 * The remaining tasks form a linked list in order of invocation. A task is unlinked when it is done, and relinked on
 * backtracking (Wing and Gong 1993; Lowe 2017, section 3). The *barrier* is the earliest return of a remaining task, and
 * the remaining tasks that were invoked before it are *open*: only they may come next.
 */
export class Progress {
  readonly #time: Timeline;
  readonly #isRequired: Uint8Array;
  readonly #isDone: Uint8Array;
  /** The links of the list, indexed by task. The last index is the head. */
  readonly #next: Int32Array;
  readonly #previous: Int32Array;
  readonly #head: number;
  /** The tasks that are done, in order. One that never takes effect is stored as `~task`. */
  readonly #trail: Int32Array;

  /** The length of the trail. */
  length = 0;
  /** The number of returns before the barrier. */
  barrier = 0;
  /** The highest value that `barrier` has reached, or would have reached but for pruning. */
  furthest = 0;
  requiredLeft = 0;
  /** A bit set of the slots (see `Timeline`) of the tasks that are done but return after the barrier. */
  readonly slots: Int32Array;

  /** @param tasks - sorted by invocation, as in the timeline. */
  constructor(tasks: readonly Task[], time: Timeline) {
    const count = tasks.length;
    this.#time = time;
    this.#isRequired = new Uint8Array(count);
    this.#isDone = new Uint8Array(count);
    this.#next = new Int32Array(count + 1);
    this.#previous = new Int32Array(count + 1);
    this.#head = count;
    this.#trail = new Int32Array(count);
    this.slots = new Int32Array(time.words);
    this.#previous[0] = count;
    for (let task = 0; task < count; task++) {
      this.#next[task] = task + 1;
      this.#previous[task + 1] = task;
      if (!tasks[task]!.isRequired) continue;
      this.#isRequired[task] = 1;
      this.requiredLeft++;
    }
  }

  /** The task whose return is the barrier. */
  get due(): number {
    return this.#time.byReturn[this.barrier]!;
  }

  /** The first remaining task by invocation, or the number of tasks if none remains. */
  get oldest(): number {
    return this.#next[this.#head]!;
  }

  isDone(task: number): boolean {
    return this.#isDone[task] === 1;
  }

  /** The first open task by invocation, or `none`. */
  get first(): number {
    return this.#ifOpen(this.#next[this.#head]!);
  }

  /** The next open task by invocation, or `none`. */
  after(task: number): number {
    return this.#ifOpen(this.#next[task]!);
  }

  #ifOpen(task: number): number {
    if (task === this.#head || this.barrier === this.#trail.length) return none;
    return this.#time.from[task]! <= this.#time.until[this.due]! ? task : none;
  }

  /** The tasks that took effect, in order. */
  *done(): Generator<number> {
    for (const entry of this.#trail.subarray(0, this.length)) if (entry >= 0) yield entry;
  }

  /** Marks the task as done. `isLeftOut` means that it never takes effect. */
  do(task: number, isLeftOut: boolean): void {
    const { byReturn, slot } = this.#time;
    const [next, previous] = [this.#next[task]!, this.#previous[task]!];
    this.#next[previous] = next;
    this.#previous[next] = previous;
    this.#trail[this.length++] = isLeftOut ? ~task : task;
    this.#isDone[task] = 1;
    this.requiredLeft -= this.#isRequired[task]!;
    this.slots[slot[task]! >> 5]! |= 1 << slot[task]!;
    while (this.barrier < byReturn.length && this.#isDone[this.due] === 1) {
      const returned = slot[this.due]!;
      this.slots[returned >> 5]! &= ~(1 << returned);
      this.barrier++;
    }
    if (this.barrier > this.furthest) this.furthest = this.barrier;
  }

  /** Undoes tasks until the trail has this length. The caller must restore `barrier` and `slots`. */
  undoTo(length: number): void {
    while (this.length > length) {
      const entry = this.#trail[--this.length]!;
      const task = entry >= 0 ? entry : ~entry;
      this.#next[this.#previous[task]!] = task;
      this.#previous[this.#next[task]!] = task;
      this.#isDone[task] = 0;
      this.requiredLeft += this.#isRequired[task]!;
    }
  }
}

/** Flags, indexed by task, that describe how each task behaves in an unobserved state. */
interface UnobservedTasks {
  /** The task must take effect, but cannot do so in an unobserved state. */
  readonly isStuck: Uint8Array;
  /** The task may lead from an unobserved state to an observed one. */
  readonly isEscape: Uint8Array;
}

/**
 * Prunes the search in an *unobserved* state, which is one that no result can distinguish (see the specification's `telling`).
 * Such a state is a dead end if some required task cannot take effect in it, and that task returns before the invocation of any
 * remaining task that could lead to an observed state. Without this check, the search would try every subset of the tasks in
 * between.
 */
export class DeadEnds {
  readonly #time: Timeline;
  /** For each position (rank) in the order of returns, the first rank from there on whose task cannot take effect. */
  readonly #stuckFrom: Int32Array;
  /** For each task, the first task from there on, in order of invocation, that may lead to an observed state. */
  readonly #escapeFrom: Int32Array;
  readonly #count: number;

  constructor({ isStuck, isEscape }: UnobservedTasks, time: Timeline) {
    const count = isStuck.length;
    this.#time = time;
    this.#count = count;
    this.#stuckFrom = new Int32Array(count + 1);
    this.#escapeFrom = new Int32Array(count + 1);
    this.#stuckFrom[count] = count;
    this.#escapeFrom[count] = count;
    for (let index = count - 1; index >= 0; index--) {
      this.#stuckFrom[index] = isStuck[time.byReturn[index]!] === 1 ? index : this.#stuckFrom[index + 1]!;
      this.#escapeFrom[index] = isEscape[index] === 1 ? index : this.#escapeFrom[index + 1]!;
    }
  }

  /** The rank of a return that the search cannot get past if the current state is unobserved, or `none`. */
  ahead(progress: Progress): number {
    const { byReturn, from, until } = this.#time;
    let rank = this.#stuckFrom[progress.barrier]!;
    while (rank < this.#count && progress.isDone(byReturn[rank]!)) rank = this.#stuckFrom[rank + 1]!;
    if (rank === this.#count) return none;
    const deadline = until[byReturn[rank]!]!;
    let escape = this.#escapeFrom[progress.oldest]!;
    while (escape < this.#count && from[escape]! <= deadline) {
      if (!progress.isDone(escape)) return none;
      escape = this.#escapeFrom[escape + 1]!;
    }
    return rank;
  }
}

/** The choice, made at the return of an optional task, that it never takes effect. */
export const never = -1;

/** The backtracking stack. Each frame holds a configuration and the next choice to try from it. */
export class Choices {
  depth = 0;
  readonly #length: Int32Array;
  readonly #barrier: Int32Array;
  readonly #slots: Int32Array;
  readonly #state: Int32Array;
  /** For each frame, the next task to try. */
  readonly task: Int32Array;
  /** For each frame, the index of that task's next outcome to try, or `never`. */
  readonly outcome: Int32Array;

  constructor(tasks: number, words: number) {
    const capacity = tasks + 1;
    this.#length = new Int32Array(capacity);
    this.#barrier = new Int32Array(capacity);
    this.#slots = new Int32Array(capacity * words);
    this.#state = new Int32Array(capacity);
    this.task = new Int32Array(capacity);
    this.outcome = new Int32Array(capacity);
  }

  push(progress: Progress, state: number, task: number, outcome: number): void {
    const top = this.depth++;
    this.#length[top] = progress.length;
    this.#barrier[top] = progress.barrier;
    this.#slots.set(progress.slots, top * progress.slots.length);
    this.#state[top] = state;
    this.task[top] = task;
    this.outcome[top] = outcome;
  }

  /** Undoes all progress since the top frame, and returns that frame's state. */
  restore(progress: Progress): number {
    const top = this.depth - 1;
    const words = progress.slots.length;
    progress.undoTo(this.#length[top]!);
    progress.barrier = this.#barrier[top]!;
    for (let word = 0; word < words; word++) progress.slots[word] = this.#slots[top * words + word]!;
    return this.#state[top]!;
  }
}
