import { muted } from "../../engine/check/index.ts";
import {
  originOf,
  describeTrace,
  type Sentence,
  type StepTaken,
  type Trace,
} from "../../engine/sim/index.ts";
import type { Phrasebook, ProtocolTypes } from "../../protocols/core/index.ts";
import { Anomalies } from "../../figures/player/index.ts";

/**
 * Narrates a whole trace, pointing out duplicates, messages from before a restart, and effects that a crash has cut off.
 *
 * @param steps the steps of the nodes. By default a run with a crash is repeated to get them.
 */
export function tellWithAnomalies<V extends ProtocolTypes>(
  trace: Trace<V>,
  phrases?: Partial<Phrasebook<V>>,
  steps = stepsIfCrashed(trace),
): readonly Sentence[] {
  const anomalies = new Anomalies(trace, steps);
  return describeTrace(trace, phrases).map((one) => ({
    ...one,
    text: anomalies.annotate(one.text, one.from),
  }));
}

function stepsIfCrashed<V extends ProtocolTypes>(trace: Trace<V>): readonly StepTaken<V>[] {
  const steps: StepTaken<V>[] = [];
  if (trace.events.some(({ kind }) => kind === "crash"))
    muted(() => originOf(trace)?.repeat({ onStep: (step) => steps.push(step) }));
  return steps;
}
