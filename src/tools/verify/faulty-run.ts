// Adds a narration of the failing run to the error for a step that breaks its contract.
import { guardedModel, StepFault, type Model, muted, whileWatched } from "../../engine/check/index.ts";
import { TwinError, type Protocol, type Script, type ProtocolTypes } from "../../protocols/core/index.ts";
import { playIn } from "./counterexample.ts";
import { datedLines, storyLines } from "./drawn-run.ts";
import { tellWithAnomalies } from "./failing-story.ts";
import { phrasesOf } from "./story.ts";

/** Runs `work`. If it throws a StepFault, rethrows that with the run leading to the faulty step in its message. */
export function explainingFaults<V extends ProtocolTypes, T>(model: Model<V>, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof StepFault) || error.script === null || error.script.length === 0) throw error;
    // A step of a class may fail only because an earlier copy has lost something, which the simulator's twin then reports.
    let fault = error;
    const story = storyOf(model, error.script as Script<V>, (other) => {
      if (other.cause instanceof TwinError && !(fault.cause instanceof TwinError)) fault = other;
    });
    if (fault !== error) throw fault;
    throw error.withLines(["", "The last step of this run is the one that fails:", ...storyLines(story)]);
  }
}

function storyOf<V extends ProtocolTypes>(
  model: Model<V>,
  script: Script<V>,
  onFault: (fault: StepFault) => void,
): readonly string[] {
  const { nodes, network, requests } = model;
  const protocol = ignoringFaults(guardedModel(model).protocol, onFault);
  const unchecked = { protocol, nodes, ...(network && { network }), ...(requests && { requests }) };
  const { trace, impossible } = whileWatched(() => muted(() => playIn(unchecked, script)));
  // The faulty step may never return, so the run must not be repeated unwatched.
  const narrated = tellWithAnomalies(trace, phrasesOf(model), []);
  const lines = model.time === undefined ? narrated.map(({ text }) => text) : datedLines(narrated);
  // A protocol that is not deterministic may take another course this time.
  return impossible === null ? lines : [...lines, impossible];
}

/** A protocol whose faulty steps do nothing, so that the simulator can play a run to its end. */
const ignoringFaults = <V extends ProtocolTypes>(
  protocol: Protocol<V>,
  onFault: (fault: StepFault) => void,
): Protocol<V> => ({
  ...protocol,
  step(state, input, context) {
    try {
      return protocol.step(state, input, context);
    } catch (error) {
      if (!(error instanceof StepFault)) throw error;
      onFault(error);
      return { state, effects: [] };
    }
  },
});
