import { uninterrupted } from "../interruption.ts";
import { findStep, type NumberedStep, type Space } from "./space.ts";
import type { StateStore } from "./state-store.ts";

/**
 * The steps of a shortest path from `initial` to a stored state. The store records only the parent of each state, so
 * each step is found by expanding that parent again.
 */
export function reconstructPath(
  space: Space<unknown>,
  store: StateStore,
  initial: Int32Array,
  state: number,
): readonly NumberedStep[] {
  const steps: NumberedStep[] = [];
  let vector = initial;
  for (const next of store.pathTo(state)) {
    const step = uninterrupted(() =>
      findStep(space, vector, (found) => store.matchesState(next, found.vector)),
    );
    if (step === null) throw new Error("Internal error: a stored state cannot be reached from its parent.");
    steps.push({ actionCode: step.actionCode, actionId: step.actionId });
    vector = step.vector;
  }
  return steps;
}
