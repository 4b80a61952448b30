import type { Core, Help, Post } from "./core.ts";

/** The number of states from which a helper thread repays its start-up time. */
const worthHelp = 10_000;

/** The number of states to expand before waking the helper again. */
const interval = 2 ** 18;

/** Starts and wakes the helper thread that stores the states of a search. */
export class SecondThread {
  readonly #core: Core;
  readonly #help: Help;
  /** Undefined until the thread is first needed. */
  #helpers: readonly Post[] | undefined;
  /** The number of expanded states when the helper was last woken. */
  #calledAt = -Infinity;

  constructor(core: Core, help: Help) {
    this.#core = core;
    this.#help = help;
  }

  /** The helper stops after being idle for a while, so it is woken again, but not before it has had time to respond. */
  callIfNeeded(expanded: number): void {
    const { calls, order } = this.#core;
    if (order === null || expanded < this.#calledAt + interval) return;
    if (calls.size() < (this.#help.from ?? worthHelp) || calls.helped() === 1) return;
    this.#calledAt = expanded;
    this.#helpers ??= this.#help.start();
    this.#helpers[0]?.(order);
  }
}
