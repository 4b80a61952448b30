// When a search checks its limits of time and memory, and which limits it can honour.
import type { Limits } from "../report.ts";
import { modelCalls } from "../surroundings.ts";
import { Core, maxCoreBytes } from "./core.ts";

/** The default memory limit, in bytes. */
export const defaultMemory = 2 ** 31;

/** Creates a core for a search with these limits. */
export const createCore = ({ help, memory = defaultMemory }: Limits): Core =>
  help === undefined ? new Core() : new Core(memory);

/** A warning if the search cannot honour these limits. */
export function limitWarning({ memory = defaultMemory }: Limits): string | undefined {
  if (memory <= maxCoreBytes) return undefined;
  const max = (maxCoreBytes / 2 ** 20).toLocaleString("en");
  return `The memory limit cannot be used in full: WebAssembly has 32-bit addresses, so a search stores at most ${max} MB of states, with any number of threads.`;
}

/** An upper bound on the memory needed for states that the helper thread has not stored yet. */
export const pendingBytes = (memory: number): number => 2 ** 23 + Math.min(memory, maxCoreBytes) / 64;

/** How many states may be expanded or generated between two checks, as long as all steps are cached. */
const period = 1_024;

/** The number of states that the core expands per call while all steps are cache hits. */
const longStride = 32;

/**
 * Decides when a search checks its time and memory limits. A check costs as much as expanding a cached state, so checks
 * are rare while the search runs on its caches. The model's code may take any time and return states of any size, so a
 * check is due after each call to it. The schedule depends only on counts, so a memory limit always stops a search at
 * the same state.
 */
export class CheckSchedule {
  #dueAt = 0;
  #modelCalls = 0;
  #wasModelCalled = false;
  /** How many states had been expanded at the last check. */
  #checkedAt = 0;
  /** A check happens only when the number of expanded states is a multiple of this stride. */
  #stride = 1;

  /** The number of expanded states at which the next check may be due. */
  nextStop(expanded: number): number {
    return expanded + this.#stride - (expanded % this.#stride);
  }

  isDue(expanded: number, generated: number): boolean {
    if (expanded % this.#stride !== 0) return false;
    return this.hasCalledModel() || this.#wasModelCalled || expanded + generated >= this.#dueAt;
  }

  /** Whether the model's code has run since the last call of this method. */
  hasCalledModel(): boolean {
    if (this.#modelCalls === modelCalls()) return false;
    this.#modelCalls = modelCalls();
    return (this.#wasModelCalled = true);
  }

  /** Brings the next check forward for a long vector, which costs as much as several states. */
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
