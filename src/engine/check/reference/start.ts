import { sameData, type Model, type ProtocolTypes } from "../../../protocols/core/index.ts";
import { isWithin, successors } from "./actions.ts";
import { initialOutcome } from "./semantics.ts";

/** Why no search can begin after the model's `startAfter`, in a sentence; null if one can. */
export function startProblem<V extends ProtocolTypes>(model: Model<V>): string | null {
  if (model.startAfter === undefined) return null;
  const conflict = (["time", "symmetry", "eventually"] as const).find((key) => model[key] !== undefined);
  if (conflict !== undefined)
    return `model.startAfter cannot be combined with model.${conflict}: omit one of them.`;
  let { state } = initialOutcome(model);
  for (const [index, action] of model.startAfter.entries()) {
    const subject = `Action ${index + 1} of model.startAfter (${action.kind})`;
    const outcome = successors(model, state).find((step) => sameData(step.action, action))?.outcome;
    if (outcome === undefined || !isWithin(model, outcome.state))
      return `${subject} is not possible at that point in this model.`;
    if (outcome.broken !== null) return `${subject} already violates "${outcome.broken.property}".`;
    state = outcome.state;
  }
  return null;
}
