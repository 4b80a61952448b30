import { readerOf, type State, type StateSpace } from "./states.ts";
import { applyStep, stepsOf, type Step } from "./steps.ts";

export interface Reached {
  readonly state: State;
  readonly run: readonly Step[];
}

/**
 * Every reachable state with a run that leads to it, shortest runs first.
 *
 * A proposal is made only while its quorum's promises are at exactly its ballot, so that the run shows each promise that
 * the proposer received. No state is lost, because the steps of any run can be sorted by ballot.
 */
export function reachableStates(space: StateSpace): readonly Reached[] {
  const steps = stepsOf(space);
  const reached: Reached[] = [{ state: space.maxima.map(() => 0), run: [] }];
  const seen = new Set<string>();
  for (const { state, run } of reached) {
    const read = readerOf(state);
    for (const step of steps) {
      if (!step.isEnabled(read)) continue;
      if (step.kind === "propose" && step.quorum.some((one) => read(space.promiseField(one)) > step.ballot))
        continue;
      const next = applyStep(state, step);
      const key = String.fromCodePoint(...next);
      if (seen.has(key)) continue;
      seen.add(key);
      reached.push({ state: next, run: [...run, step] });
    }
  }
  return reached;
}
