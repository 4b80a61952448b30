import type { Core, WorkerPool, Post } from "./core.ts";

/** The number of states from which a helper thread repays its start-up time. */
const minStatesForHelper = 10_000;

/** The number of states to expand before waking the helper again. */
const interval = 2 ** 18;

/** Starts and wakes the helper thread that stores the states of a search. */
export class HelperThread {
  readonly #core: Core;
  readonly #help: WorkerPool;
  /** Undefined until the thread is first needed. */
  #helpers: readonly Post[] | undefined;
  /** The number of expanded states when the helper was last woken. */
  #calledAt = -Infinity;

  constructor(core: Core, help: WorkerPool) {
    this.#core = core;
    this.#help = help;
  }

  /**
   * Starts the helper, or wakes it if it has stopped after being idle. After each wake-up the search expands `interval` more
   * states before it tries again, so that the helper has time to respond.
   */
  wakeIfNeeded(expanded: number): void {
    const { calls, order } = this.#core;
    if (order === null || expanded < this.#calledAt + interval) return;
    if (calls.size() < (this.#help.from ?? minStatesForHelper) || calls.hasHelper() === 1) return;
    this.#calledAt = expanded;
    this.#helpers ??= this.#help.start();
    this.#helpers[0]?.(order);
  }
}
