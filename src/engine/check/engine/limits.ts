// When a search checks its limits of time and memory, and which limits it can honour.
import type { Limits } from "../report.ts";
import { modelCalls } from "../surroundings.ts";
import { mostCoreBytes } from "./core.ts";

/** The default memory limit, in bytes. */
export const defaultMemory = 2 ** 31;

/** What a search cannot honour of these limits, in a sentence. */
export function warningAbout({ memory = defaultMemory }: Limits): string | undefined {
  if (memory <= mostCoreBytes) return undefined;
  const most = (mostCoreBytes / 2 ** 20).toLocaleString("en");
  return `The memory limit cannot be used in full: WebAssembly has 32-bit addresses, so a search stores at most ${most} MB of states, with any number of threads.`;
}

/** An upper bound on the memory needed for the states that the second thread has not stored yet. */
export const unsettledBytes = (memory: number): number => 2 ** 23 + Math.min(memory, mostCoreBytes) / 64;

/** How many states may be expanded or generated between two checks, as long as all steps are cached. */
const period = 1_024;

/** How many states the core expands in one call, as long as they have proved cheap. */
const longStride = 32;

/**
 * A check costs as much as expanding a cached state, so it is rare while the search runs on its caches. The model's code
 * may take any time and return states of any size, so a check is due after each call of it. The schedule depends on
 * counts alone, so a memory limit always ends a search at the same state.
 */
export class CheckSchedule {
  #dueAt = 0;
  #modelCalls = 0;
  #wasModelCalled = false;
  /** How many states had been expanded at the last check. */
  #checkedAt = 0;
  /** Checks happen only at multiples of this. */
  #stride = 1;

  /** How many states will have been expanded when a check may be due next. */
  nextStop(expanded: number): number {
    return expanded + this.#stride - (expanded % this.#stride);
  }

  isDue(expanded: number, generated: number): boolean {
    if (expanded % this.#stride !== 0) return false;
    return this.hasCalledModel() || this.#wasModelCalled || expanded + generated >= this.#dueAt;
  }

  /** Whether the model's code has run since this was last asked. */
  hasCalledModel(): boolean {
    if (this.#modelCalls === modelCalls()) return false;
    this.#modelCalls = modelCalls();
    return (this.#wasModelCalled = true);
  }

  /** A long vector counts as several states. */
  countVector(length: number): void {
    this.#dueAt -= length >> 5;
  }

  restart(expanded: number, generated: number): void {
    const wereCheap = !this.#wasModelCalled && expanded - this.#checkedAt >= longStride;
    this.#stride = wereCheap ? longStride : 1;
    this.#wasModelCalled = false;
    this.#checkedAt = expanded;
    this.#dueAt = expanded + generated + period;
  }
}
