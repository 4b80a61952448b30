// Converts a run into a script of the model checker, which names every message and timer.
import {
  eachOutcome,
  sameData,
  type NodeId,
  type Protocol,
  type ProtocolTypes,
  type Script,
  type ScriptAction,
} from "../../protocols/core/index.ts";
import type { StepTaken, TraceEvent } from "../sim/index.ts";
import type { RecordedRun } from "./run.ts";

type Action = ScriptAction<ProtocolTypes>;

/** The script with which `play` repeats a recorded run. Lost messages simply stay in flight. */
export function scriptOf(
  { trace: { events }, taken }: RecordedRun,
  protocol: Protocol<ProtocolTypes>,
): Script<ProtocolTypes> {
  const steps = new Map(taken.map((step) => [step.event, step]));
  const lastDelivery = new Map(
    events.flatMap((event, index) => (event.kind === "deliver" ? [[event.id, index]] : [])),
  );
  const hasCrashed = new Set<NodeId>();
  const script: Action[] = [];
  /** The latest step, and the index after its last effect if it runs to completion. */
  let current = { event: -1, end: 0 };
  for (const [index, event] of events.entries()) {
    if (event.kind === "crash") {
      const crash = { kind: "crash", node: event.node } as const;
      const isFirstStart = events[current.event]?.kind === "start" && !hasCrashed.has(event.node);
      const crashAfter = index - current.event - 1;
      if (index >= current.end) script.push(crash);
      else if (isFirstStart) script.push({ ...crash, startEffects: crashAfter });
      else script.push({ ...script.pop()!, crashAfter } as Action);
      hasCrashed.add(event.node);
      current = { event: index, end: 0 };
    }
    const step = steps.get(index);
    if (step !== undefined) current = { event: index, end: index + 1 + step.transition.effects.length };
    const action = actionOf(event, event.kind === "deliver" && lastDelivery.get(event.id) !== index);
    if (action === null || (action.kind === "restart" && !hasCrashed.has(action.node))) continue;
    const outcome = step !== undefined && "chose" in event ? outcomeOf(step, protocol) : 0;
    script.push(outcome === 0 ? action : ({ ...action, outcome } as Action));
  }
  return script;
}

function actionOf(event: TraceEvent, arrivesAgain: boolean): Action | null {
  switch (event.kind) {
    case "deliver":
      return {
        kind: arrivesAgain ? "duplicate" : "deliver",
        from: event.from,
        to: event.node,
        message: event.message,
      };
    case "timer":
      return { kind: "timer", node: event.node, timer: event.timer };
    case "request":
      return { kind: "request", node: event.node, request: event.request };
    case "start":
      return { kind: "restart", node: event.node, disk: "kept" };
    default:
      return null;
  }
}

/** The number of the first outcome of a step's choices that has the recorded result. */
function outcomeOf(
  { before, input, context, transition }: StepTaken<ProtocolTypes>,
  protocol: Protocol<ProtocolTypes>,
): number {
  let outcome = -1;
  for (const result of eachOutcome((choose) => protocol.step(before, input, { ...context, choose }))) {
    outcome++;
    if (sameData(result, transition)) break;
  }
  return outcome;
}
