import type { Core, Help, Post } from "./core.ts";

/** From so many states on, a second thread is worth its start. */
const worthHelp = 10_000;

/** How many states to expand before it is called again. */
const interval = 2 ** 18;

/** Calls the thread that stores the states of a search. */
export class SecondThread {
  readonly #core: Core;
  readonly #help: Help;
  /** Undefined until the thread is wanted. */
  #helpers: readonly Post[] | undefined;
  /** At which state it was called last. */
  #calledAt = -Infinity;

  constructor(core: Core, help: Help) {
    this.#core = core;
    this.#help = help;
  }

  /** The thread leaves when it has had nothing to do for a while. So it is called again, but gets time to come. */
  callIfNeeded(expanded: number): void {
    const { calls, order } = this.#core;
    if (order === null || expanded < this.#calledAt + interval) return;
    if (calls.size() < (this.#help.from ?? worthHelp) || calls.helped() === 1) return;
    this.#calledAt = expanded;
    this.#helpers ??= this.#help.start();
    this.#helpers[0]?.(order);
  }
}
