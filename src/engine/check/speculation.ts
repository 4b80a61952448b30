// The dead-message analysis and the reduced search also call `step` with reordered and repeated messages. Correct code may never
// return from such a *speculative* step. The engine cannot stop it, so the host supplies a guard that can.
import { survivingTermination } from "./surroundings.ts";

/** Runs a piece of speculative work, which normally takes milliseconds. @throws AbandonedSpeculation */
export type SpeculationGuard = <T>(work: () => T) => T;

/** The work was terminated or not begun, so the search that it belongs to must be discarded. */
export class AbandonedSpeculation extends Error {
  override readonly name = "AbandonedSpeculation";

  constructor() {
    super("A speculative step exceeded a limit.");
  }
}

let current: SpeculationGuard | undefined;
let pieces = 0;

/** The number of pieces of speculative work that all searches together have begun. */
export const speculations = (): number => pieces;

/** Installs a guard, unless there is one, until the returned function is called. */
export function guardSpeculation(guard: SpeculationGuard): () => void {
  const outer = current;
  current ??= guard;
  return () => (current = outer);
}

export const speculate: SpeculationGuard = (work) => {
  pieces++;
  return current === undefined ? work() : survivingTermination(() => current!(work));
};
