import {
  shorteningSeconds,
  stopCondition,
  tellWithAnomalies,
  datedLines,
  storyLines,
  type AnyModel,
} from "../../verify/index.ts";
import { StepFault, muted } from "../../../engine/check/index.ts";
import { swarm, type Swarm } from "../../../engine/sim/index.ts";
import type { Property, Protocol, ProtocolTypes } from "../../../protocols/core/index.ts";

/**
 * A step that fails is replaced by one that decides this value. The property `noFault` treats that decision as a violation, so
 * the simulator ends the run there and shrinks it as usual.
 */
const marker = "paxoslab: this step fails";

const noFault: Property<ProtocolTypes, boolean> = {
  name: "no step fails",
  initial: false,
  observe: (hasFailed, _, event) => hasFailed || (event.kind === "decide" && event.decision === marker),
  violation: (hasFailed) => (hasFailed ? marker : null),
};

interface Options {
  readonly phrases: AnyModel["phrases"];
  readonly shouldStop: () => boolean;
}

/**
 * Calls `play`, which must execute the first fault run of `plan`. If a step of the protocol breaks its contract, that run is
 * shrunk and its trace is added to the error.
 */
export function withStepFaultTrace<T>(plan: Swarm<ProtocolTypes>, options: Options, play: () => T): T {
  try {
    return play();
  } catch (error) {
    throw error instanceof StepFault ? addShrunkRun(error, plan, options) : error;
  }
}

function addShrunkRun(
  fault: StepFault,
  plan: Swarm<ProtocolTypes>,
  { phrases, shouldStop }: Options,
): StepFault {
  const shouldStopShrinking = stopCondition({ seconds: shorteningSeconds, shouldStop });
  let latest = fault;
  const protocol: Protocol<ProtocolTypes> = {
    ...plan.protocol,
    step(state, input, context) {
      try {
        return plan.protocol.step(state, input, context);
      } catch (error) {
        if (!(error instanceof StepFault)) throw error;
        latest = error;
        return { state, effects: [{ kind: "decide", decision: marker }] };
      }
    },
  };
  const { failure } = muted(() =>
    swarm({ ...plan, protocol, properties: [noFault], stepInvariants: [], runs: 1, shouldStopShrinking }),
  );
  const again = ["", `To reproduce it, run the same command with --random 1 --seed ${plan.from}.`];
  // A step that is not deterministic may not fail a second time.
  if (failure === null) return fault.withLines(again);
  const { trace } = failure.run;
  const end = trace.events.findIndex((event) => event.kind === "decide" && event.decision === marker);
  const story = storyLines(
    datedLines(tellWithAnomalies({ ...trace, events: trace.events.slice(0, end) }, phrases)),
  );
  return latest.withLines(["", "The last step of this run is the one that fails:", ...story, ...again]);
}
