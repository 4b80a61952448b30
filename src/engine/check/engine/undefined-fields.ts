import {
  hasOutcomes,
  sameData,
  undefinedFieldIn,
  type Protocol,
  type ProtocolTypes,
  type Time,
  type Transition,
} from "../../../protocols/core/index.ts";
import { checkpoint } from "../interruption.ts";
import { stepFault, type StepCall } from "../step.ts";

/** A step that a search has taken, with the stored form of each outcome. */
export interface TakenStep<V extends ProtocolTypes> extends StepCall<V> {
  readonly now: Time;
  readonly outcomes: readonly Transition<V>[];
}

/** A state as a step returned it, and as the search stores it. */
export interface Variant {
  readonly returned: unknown;
  readonly stored: unknown;
}

/** The most steps to repeat. Code that can see such a field usually shows it within a few. */
const maxRepeats = 20_000;

/**
 * A search drops the `undefined` fields of a state, but `Object.keys` and `in` would see them in a real process. This repeats
 * steps on the states as they were returned, and on the states that those steps return in turn.
 *
 * @param found the returned states that have such a field.
 * @param stepsFrom the steps that the search has taken from a stored state.
 * @throws StepFault if a result differs.
 */
export function repeatWithUndefinedFields<V extends ProtocolTypes>(
  protocol: Protocol<V>,
  found: readonly Variant[],
  stepsFrom: (stored: unknown) => readonly TakenStep<V>[],
): void {
  const pending = [...found];
  const seen = new Set<string>();
  let repeats = 0;
  for (const { returned, stored } of pending) {
    const key = JSON.stringify(returned, (_, value: unknown) => (value === undefined ? "\0" : value));
    if (seen.has(key)) continue;
    seen.add(key);
    for (const step of stepsFrom(stored)) {
      if (++repeats > maxRepeats) return;
      checkpoint();
      const results = resultsOf(protocol, step, returned as V["state"]);
      if (results === null) throw stepFault(protocol, step, "is not deterministic", whyItDiffers(returned));
      for (const [index, { state }] of results.entries())
        if (undefinedFieldIn(state) !== null)
          pending.push({ returned: state, stored: step.outcomes[index]!.state });
    }
  }
}

/** The step's outcomes in this state, or null if they are not those of the search. */
function resultsOf<V extends ProtocolTypes>(
  protocol: Protocol<V>,
  { node: self, input, now, outcomes }: TakenStep<V>,
  state: V["state"],
): readonly Transition<V>[] | null {
  const results: Transition<V>[] = [];
  const isSame = hasOutcomes(
    (choose) => protocol.step(state, input, { self, now, choose }),
    outcomes,
    (result, expected) => {
      results.push(result);
      return sameData(result.state, expected.state) && sameData(result.effects, expected.effects);
    },
  );
  return isSame ? results : null;
}

const whyItDiffers = (state: unknown): string =>
  `an earlier step set ${undefinedFieldIn(state)} to undefined, which the checker treats as a missing field, ` +
  "but this step can tell the two apart, as `Object.keys` and `in` do. Use null instead.";
