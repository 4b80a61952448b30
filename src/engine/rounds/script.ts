// Converts between schedules and the scripts of the model checker, which name every message and timer.
import {
  isStartCrash,
  eachOutcome,
  sameData,
  type Input,
  type NodeId,
  type Protocol,
  type ProtocolTypes,
  type Script,
  type ScriptAction,
} from "../../protocols/core/index.ts";
import type { StepTaken, TraceEvent } from "../sim/index.ts";
import { recordSchedule, type RecordedRun } from "./run.ts";
import type { Schedule, SingleStep } from "./schedule.ts";
import type { System } from "./system.ts";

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

/** No counterexample of a small model has more messages in flight to one server, or more timers. */
const maxIndex = 50;

/**
 * Extends a schedule by the actions that a script lets servers take. It ends before the first action that is impossible.
 *
 * @param script without requests, which the schedule must have put in flight as calls.
 */
export function withScript(system: System, base: Schedule, script: Script<ProtocolTypes>): Schedule {
  const startCrashes = script.filter(isStartCrash).map(({ node, startEffects }) => ({ node, startEffects }));
  const schedule = startCrashes.length === 0 ? base : { ...base, startCrashes };
  const rounds = [...schedule.rounds];
  for (const action of script.slice(startCrashes.length)) {
    const step = stepFor(system, { ...schedule, rounds }, action);
    if (step === null) break;
    const crashAfter = "crashAfter" in action ? action.crashAfter : undefined;
    rounds.push(crashAfter === undefined ? step : { ...step, crashAfter });
  }
  return { ...schedule, rounds };
}

/** Finds the position of a message or a timer by trying each one. */
function stepFor(system: System, schedule: Schedule, action: Action): SingleStep | null {
  if (action.kind === "crash" || action.kind === "restart")
    return { kind: "step", action: action.kind, node: action.node };
  if (action.kind !== "deliver" && action.kind !== "timer") return null;
  const [node, wanted]: [NodeId, Input<ProtocolTypes>] =
    action.kind === "timer"
      ? [action.node, { kind: "timer", timer: action.timer }]
      : [action.to, { kind: "message", from: action.from, message: action.message }];
  const before = recordSchedule(system, schedule).trace.events.length;
  for (let index = 0; index < maxIndex; index++) {
    const step = { kind: "step", action: action.kind, node, index } as const;
    const event = recordSchedule(system, { ...schedule, rounds: [...schedule.rounds, step] }).trace.events[
      before
    ];
    if (event?.kind === "timer" && sameData({ kind: "timer", timer: event.timer }, wanted)) return step;
    if (
      event?.kind === "deliver" &&
      sameData({ kind: "message", from: event.from, message: event.message }, wanted)
    )
      return step;
  }
  return null;
}
