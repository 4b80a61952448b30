// The linearizability search for a single object. A *task* is a call, and progress.ts explains the *barrier*.
//
// Invariant: applying the done tasks in order to the initial state gives the current state and their observed results.
// Invariant: each configuration is expanded at most once, so "impossible" means that all reachable ones were tried.

import { sameData } from "../../core/index.ts";
import { ConfigurationSet } from "./configurations.ts";
import { Choices, DeadEnds, never, none, Progress } from "./progress.ts";
import { stateKey, type AnySpecification, type Observed } from "./specification.ts";
import { isIdle, timelineOf, type Task, type Timeline } from "./task.ts";

export type Answer = "found" | "impossible" | "undecided";

/**
 * Searches for an order of the tasks in which the sequential specification gives the observed results.
 *
 * This is the depth-first search of Wing and Gong (*Testing and Verifying Concurrent Objects*, 1993) with the memoisation
 * of Lowe (*Testing for Linearizability*, 2017). A *configuration* consists of the set of done tasks and the object's
 * state. All tasks that return before the barrier are done and none that is invoked after it is, so the barrier and the
 * slots of the other done tasks identify the set.
 *
 * Two heuristics are added. The task at the barrier is tried first, and a read-only task takes effect as soon as the
 * state allows its result, with no alternative tried.
 */
class Search {
  readonly #specification: AnySpecification;
  readonly #tasks: readonly Task[];
  readonly #time: Timeline;
  readonly #isReadOnly: Uint8Array;
  readonly #states: StateTable;
  readonly #seen: ConfigurationSet;
  readonly #progress: Progress;
  readonly #choices: Choices;
  /** For each task without an observed result, the result that it had when it last took effect. */
  readonly #results = new Map<number, unknown>();
  #deadEnds: DeadEnds | null = null;
  #state: number;
  #steps = 0;
  #answer: Answer = "undecided";

  /** @param part - the name of the object. */
  constructor(specification: AnySpecification, part: string, tasks: readonly Task[]) {
    this.#specification = specification;
    this.#tasks = tasks.filter((task) => !isIdle(task, specification)).sort((a, b) => a.from - b.from);
    this.#time = timelineOf(this.#tasks);
    this.#isReadOnly = new Uint8Array(this.#tasks.length);
    for (const [number, { isRequired, operation, observed }] of this.#tasks.entries()) {
      if (isRequired && specification.isReadOnly?.(operation, observed) === true)
        this.#isReadOnly[number] = 1;
    }
    this.#states = new StateTable(specification.telling?.(this.#tasks) ?? (() => true));
    this.#seen = new ConfigurationSet(this.#time.words);
    this.#progress = new Progress(this.#tasks, this.#time);
    this.#choices = new Choices(this.#tasks.length, this.#time.words);
    this.#state = this.#states.idOf(specification.initial(part));
    this.#enter();
  }

  /** The number of operations that the search has applied to the specification. */
  get steps(): number {
    return this.#steps;
  }

  /** The task whose return the search has not yet got past. */
  get stuckAt(): Task | undefined {
    return this.#tasks[this.#time.byReturn[this.#progress.furthest]!];
  }

  /** The tasks that took effect, in the order found. */
  get order(): readonly Task[] {
    return Array.from(this.#progress.done(), (task) => this.#tasks[task]!);
  }

  /** The result of a task in the order found. */
  resultOf(task: Task): Observed<unknown> {
    if (task.observed !== null) return task.observed;
    const number = this.#tasks.indexOf(task);
    return this.#results.has(number) ? { result: this.#results.get(number) } : null;
  }

  /** Continues the search for about this many steps. */
  run(maxSteps: number): Answer {
    const until = this.#steps + maxSteps;
    while (this.#answer === "undecided" && this.#steps < until) {
      if (this.#choose()) this.#enter();
      else this.#leave();
    }
    return this.#answer;
  }

  /** Makes the next choice at the current configuration. Returns false if none is left. */
  #choose(): boolean {
    const { task: tasks, outcome: outcomes, depth } = this.#choices;
    const top = depth - 1;
    let task = tasks[top]!;
    if (outcomes[top] === never) {
      outcomes[top] = 0;
      this.#steps++;
      this.#progress.do(task, true);
      return true;
    }
    for (let outcome = outcomes[top]!; task !== none; outcome = 0) {
      // The read-only tasks have already been tried in this state.
      const taken = this.#isReadOnly[task] === 1 ? none : this.#apply(task, outcome);
      if (taken !== none) {
        tasks[top] = task;
        outcomes[top] = taken + 1;
        this.#progress.do(task, false);
        return true;
      }
      task = this.#next(task);
    }
    tasks[top] = none;
    return false;
  }

  /** The next task to try. The one at the barrier comes first, followed by the other open tasks in order of invocation. */
  #next(task: number): number {
    const { due } = this.#progress;
    const next = task === due ? this.#progress.first : this.#progress.after(task);
    return next === due ? this.#progress.after(next) : next;
  }

  /**
   * Applies the first allowed outcome of a task, beginning with the given one. Returns its index, or `none`.
   */
  #apply(task: number, firstOutcome: number): number {
    this.#steps++;
    const { operation, observed, isRequired } = this.#tasks[task]!;
    const outcomes = this.#specification.outcomes(this.#states.state(this.#state), operation);
    for (let index = firstOutcome; index < outcomes.length; index++) {
      const { state, result } = outcomes[index]!;
      if (!allows(this.#tasks[task]!, result)) continue;
      const next = this.#states.idOf(state);
      // An optional task that does not change the state can be postponed.
      if (!isRequired && next === this.#state) continue;
      if (observed === null) this.#results.set(task, result);
      this.#state = next;
      return index;
    }
    return none;
  }

  /** Classifies the tasks by how they behave in an unobserved state, of which `unobserved` is the representative. */
  #findDeadEnds(unobserved: number): DeadEnds {
    const isStuck = new Uint8Array(this.#tasks.length);
    const isEscape = new Uint8Array(this.#tasks.length);
    for (const [number, task] of this.#tasks.entries()) {
      const outcomes = this.#specification.outcomes(this.#states.state(unobserved), task.operation);
      const allowed = outcomes.filter(({ result }) => allows(task, result));
      if (task.isRequired && allowed.length === 0) isStuck[number] = 1;
      if (allowed.some(({ state }) => this.#states.idOf(state) !== unobserved)) isEscape[number] = 1;
    }
    return new DeadEnds({ isStuck, isEscape }, this.#time);
  }

  /** Whether the current state is a dead end. If so, this also records how far the search could have got. */
  #isDeadEnd(): boolean {
    const { unobserved } = this.#states;
    if (unobserved === null || this.#state !== unobserved) return false;
    this.#deadEnds ??= this.#findDeadEnds(unobserved);
    const rank = this.#deadEnds.ahead(this.#progress);
    if (rank === none) return false;
    this.#progress.furthest = Math.max(this.#progress.furthest, rank);
    return true;
  }

  /** Expands the current configuration, or backtracks if it is a dead end or has been visited before. */
  #enter(): void {
    const progress = this.#progress;
    this.#settleReads();
    if (progress.requiredLeft === 0) {
      this.#answer = "found";
    } else if (!this.#isDeadEnd() && this.#seen.add(progress.barrier, this.#state, progress.slots)) {
      const { due } = progress;
      this.#choices.push(progress, this.#state, due, this.#tasks[due]!.isRequired ? 0 : never);
    } else {
      this.#goBack();
    }
  }

  /**
   * Applies every open read-only task that the state allows. No linearization is lost, because such a task changes
   * nothing and can therefore be moved forward in any order that has it later.
   */
  #settleReads(): void {
    const progress = this.#progress;
    let task = progress.first;
    while (task !== none) {
      if (this.#isReadOnly[task] === 1 && this.#apply(task, 0) !== none) progress.do(task, false);
      task = progress.after(task);
    }
  }

  #leave(): void {
    this.#choices.depth--;
    this.#goBack();
  }

  /** Backtracks to the last choice. If there is none, the history is not linearizable. */
  #goBack(): void {
    if (this.#choices.depth === 0) this.#answer = "impossible";
    else this.#state = this.#choices.restore(this.#progress);
  }
}

function allows({ observed, refused }: Task, result: unknown): boolean {
  if (observed !== null) return sameData(result, observed.result);
  return !refused.some((other) => sameData(result, other));
}

/** Interns states, so that they can be compared by id. */
class StateTable {
  readonly #isObserved: (state: unknown) => boolean;
  readonly #states: unknown[] = [];
  readonly #ids = new Map<unknown, number>();
  /** The id that all unobserved states share. The first such state represents the others. */
  unobserved: number | null = null;

  /** @param isObserved - whether some result can distinguish a state from the others. */
  constructor(isObserved: (state: unknown) => boolean) {
    this.#isObserved = isObserved;
  }

  idOf(state: unknown): number {
    const key = stateKey(state);
    let id = this.#ids.get(key);
    if (id !== undefined) return id;
    if (this.#isObserved(state)) id = this.#add(state);
    else id = this.unobserved ??= this.#add(state);
    this.#ids.set(key, id);
    return id;
  }

  #add(state: unknown): number {
    return this.#states.push(state) - 1;
  }

  state(id: number): unknown {
    return this.#states[id];
  }
}

/** Either a {@link Search}, or the result of a shortcut that has already found the answer. */
interface OrderSearch {
  readonly steps: number;
  readonly run: (maxSteps: number) => Answer;
  /** After a failed search, the first task whose return it could not get past. */
  readonly stuckAt: Task | undefined;
  readonly order: readonly Task[];
  readonly resultOf: (task: Task) => Observed<unknown>;
}

/** Uses the specification's shortcut if that applies, and otherwise starts a search. `part` is the name of the object. */
export function searchFor(
  specification: AnySpecification,
  part: string,
  tasks: readonly Task[],
): OrderSearch {
  const { shortcut, initial } = specification;
  const found = (shortcut?.(tasks, initial(part)) ?? "does not apply") as
    | readonly Task[]
    | "impossible"
    | "does not apply";
  if (found === "does not apply") return new Search(specification, part, tasks);
  return {
    steps: tasks.length,
    run: () => (found === "impossible" ? "impossible" : "found"),
    stuckAt: undefined,
    order: found === "impossible" ? [] : found,
    resultOf: ({ index }) =>
      found === "impossible" ? null : (found.find((task) => task.index === index)?.observed ?? null),
  };
}
