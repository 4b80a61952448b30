import {
  dataKey,
  isStartCrash,
  sameData,
  type Script,
  type ProtocolTypes,
  type ScriptAction,
  type Eventually,
  type FairAction,
  type Model,
  type SystemState,
} from "../../../protocols/core/index.ts";
import { normalised, shiftCounters } from "../liveness/relative-states.ts";
import type { Loop } from "../report.ts";
import { apply, initialOutcome, type Outcome } from "./semantics.ts";
import { isNoOp, successors, type Successor } from "./actions.ts";

/**
 * Checks a liveness counterexample. The run repeats the end of its script (the cycle) forever, or stutters if there is
 * no cycle. Returns the `eventually` property that it violates and its final state, or null if no obligation is
 * pending, the cycle cannot repeat, or the run is unfair.
 */
export function unmetIn<V extends ProtocolTypes>(
  model: Model<V>,
  script: Script<V>,
  { from, rise = 0 }: Loop = { from: script.length },
): { readonly property: Eventually<V>; readonly state: SystemState<V> } | null {
  const states = [initialOutcome(model).state];
  for (const action of script) states.push(apply(model, states.at(-1)!, action).state);
  const state = states.at(-1)!;
  // A crash during a first start replaces the state before it, which is therefore not part of the run.
  const replaced = script.filter((action) => isStartCrash(action)).length;
  const property = model.eventually?.find(
    (one) => replaced + pendingSince(one, states.slice(replaced)) <= from,
  );
  const keys = new Set(model.counters);
  if (property === undefined || !sameData(shiftCounters(states[from], keys, rise), state)) return null;
  // If counters increase, messages are compared only up to a counter offset; see `FairStateGraph`.
  const name = (condition: unknown): string => dataKey(rise === 0 ? condition : normalised(condition, keys));
  return isFair(model, states.slice(from), script.slice(from), name) ? { property, state } : null;
}

/** The index of the state since which `holds` has been false; Infinity if no obligation is pending at the end. */
function pendingSince<V extends ProtocolTypes>(
  { holds, whenever = () => true }: Eventually<V>,
  states: readonly SystemState<V>[],
): number {
  const last = states.findLastIndex((state) => holds(state));
  const since = states.findIndex((state, index) => index > last && whenever(state));
  return since === -1 ? Infinity : last + 1;
}

/** Whether a cycle meets every fairness condition that it demands. */
function isFair<V extends ProtocolTypes>(
  model: Model<V>,
  states: readonly SystemState<V>[],
  cycle: Script<V>,
  name: (condition: unknown) => string,
): boolean {
  const steps = cycle.map((action, index) =>
    demandsOf(model, action, apply(model, states[index]!, action), name),
  );
  const met = new Set(steps.flatMap((one) => one.met));
  const demanded = [
    ...states.flatMap((state) => demandedIn(model, state, name)),
    ...steps.flatMap((one) => one.demanded),
  ];
  const weak = new Set(states.flatMap((state) => weakDemands(model, state, name)));
  const isPossible = states.map((state) => new Set(demandedIn(model, state, name)));
  return demanded.every(
    (one) => met.has(one) || (weak.has(one) && isPossible.some((possible) => !possible.has(one))),
  );
}

/**
 * The reference definition of fairness: a condition that a run demands infinitely often must be met infinitely often. A
 * condition is a string that identifies an action, such as the firing of node 2's retry timer.
 */
export interface Demands {
  readonly demanded: readonly string[];
  readonly met: readonly string[];
}

/** Converts a condition to its identifying string. */
type NameOf = (condition: readonly unknown[]) => string;

/**
 * All steps, including the no-ops that matter to fairness: deliveries in a message set, and duplicates if they are
 * unlimited.
 */
export const fairSteps = <V extends ProtocolTypes>(
  model: Model<V>,
  state: SystemState<V>,
): readonly Successor<V>[] =>
  successors(model, state).filter(
    (step) =>
      step.action.kind !== "duplicate" ||
      state.faultsLeft.duplication === Infinity ||
      !isNoOp(model, state, step),
  );

/**
 * The conditions that a state demands: every enabled action except faults. Losing a message at a crashed node is not a
 * fault. For message sets, which keep their messages forever, see {@link demandsOf}.
 */
export function demandedIn<V extends ProtocolTypes>(
  model: Model<V>,
  state: SystemState<V>,
  name: NameOf = dataKey,
): readonly string[] {
  return fairSteps(model, state).flatMap(({ action }) => {
    const { kind } = action;
    const isDemanded =
      kind === "timer" ||
      kind === "request" ||
      (kind === "deliver" && model.network?.kind !== "set") ||
      (kind === "drop" && !state.nodes[action.to]!.isUp) ||
      (kind === "restart" && model.crashes?.restart === "sooner or later");
    return isDemanded && fairnessStrength(model, action) !== "none" ? [conditionOf(action, name)!] : [];
  });
}

/** The weakly fair conditions, which are also met by being disabled infinitely often. */
export function weakDemands<V extends ProtocolTypes>(
  model: Model<V>,
  state: SystemState<V>,
  name: NameOf = dataKey,
): readonly string[] {
  if (model.fairness === undefined) return [];
  return fairSteps(model, state).flatMap(({ action }) =>
    action.kind !== "crash" &&
    (action.kind !== "drop" || !state.nodes[action.to]!.isUp) &&
    (action.kind !== "deliver" || model.network?.kind !== "set") &&
    fairnessStrength(model, action) === "weak"
      ? [conditionOf(action, name)!]
      : [],
  );
}

/** The action that fairness sees in a step, where any arrival of a message counts as a delivery. Null for a crash. */
function fairActionOf<V extends ProtocolTypes>(action: ScriptAction<V>): FairAction<V> | null {
  if ("to" in action) return { kind: "deliver", from: action.from, to: action.to, message: action.message };
  const { kind, node } = action;
  if (kind === "timer") return { kind, node, timer: action.timer };
  if (kind === "request") return { kind, node, request: action.request };
  return kind === "restart" ? { kind, node } : null;
}

function fairnessStrength<V extends ProtocolTypes>(
  { fairness }: Model<V>,
  action: ScriptAction<V>,
): "strong" | "weak" | "none" {
  const fair = fairActionOf(action);
  return fair === null ? "none" : (fairness?.(fair) ?? "strong");
}

/**
 * The conditions that a step demands and meets. Resetting or cancelling a timer counts as its firing, but a duplicate
 * does not count as the delivery of its original. In a message set, sending a message demands its delivery, and its
 * delivery demands that it is sent again.
 */
export function demandsOf<V extends ProtocolTypes>(
  model: Model<V>,
  action: ScriptAction<V>,
  { seen, state }: Outcome<V>,
  name: NameOf = dataKey,
): Demands {
  const isMissed = action.kind === "drop" && !state.nodes[action.to]!.isUp;
  const own =
    action.kind === "duplicate" || (action.kind === "drop" && !isMissed) ? null : conditionOf(action, name);
  const sent = seen.flatMap(({ node, event }) =>
    event.kind === "send" &&
    state.nodes[event.to]!.isUp &&
    fairnessStrength(model, { kind: "deliver", from: node, to: event.to, message: event.message }) !== "none"
      ? [name(["deliver", node, event.to, event.message])]
      : [],
  );
  const timers = seen.flatMap(({ node, event }) =>
    event.kind === "set-timer" || event.kind === "cancel-timer" ? [name(["timer", node, event.timer])] : [],
  );
  const met = own === null ? timers : [own, ...timers];
  if (model.network?.kind !== "set") return { demanded: [], met };
  const sendCondition = seen.flatMap(({ node, event }) =>
    event.kind === "send" ? [name(["send", node, event.to, event.message])] : [],
  );
  const again = action.kind === "deliver" ? [name(["send", action.from, action.to, action.message])] : [];
  return { demanded: [...sent, ...again], met: [...met, ...sendCondition] };
}

/** The identifying string of a fair action: its kind followed by its fields, as in {@link demandsOf}. */
function conditionOf<V extends ProtocolTypes>(action: ScriptAction<V>, name: NameOf): string | null {
  const fair = fairActionOf(action);
  return fair && name(Object.values(fair));
}
