import {
  apply,
  initialOutcome,
  type Envelope,
  type Model,
  type Outcome,
  type SystemState,
} from "../../engine/check/index.ts";
import type { Origin, Trace, TraceEvent } from "../../engine/sim/index.ts";
import { dataKey, sameData, type ScriptAction, type ProtocolTypes } from "../../protocols/core/index.ts";

/** Larger clusters have too many delivery orders to search. */
const maxNodes = 7;

/** The budget of deliveries for the whole search. */
const maxDeliveries = 3_000;

/**
 * Finds the point of no return in a run that violates a property: the event after which every order of delivering the
 * messages in flight ends in a violation. It replays the run in the model checker and bisects the resulting states. For
 * example, once a majority has accepted one value and accept requests for another are in flight to a majority at a
 * higher ballot, no delivery order can save agreement.
 *
 * Invariant: a state counts as doomed only if the search proves it. When the budget runs out, the reported event may
 * therefore be later than the true one, but never earlier.
 *
 * @returns the event's index in the trace, or null if it cannot be determined or the run is doomed from the start.
 */
export function findPointOfNoReturn<V extends ProtocolTypes>(
  trace: Trace<V>,
  { protocol, properties }: Pick<Origin<V>, "protocol" | "properties">,
): number | null {
  if (trace.names.length > maxNodes) return null;
  const actions = actionsIn(trace);
  const model: Model<V> = {
    protocol,
    nodes: trace.names,
    properties,
    requests: actions.flatMap(({ action }) => (action.kind === "request" ? [action] : [])),
    network: { kind: "unordered", loss: Infinity, duplication: Infinity },
    crashes: { most: Infinity, disk: "may be lost" },
  };
  const states = statesAfter(model, actions);
  if (states === null || states.at(-1)!.broken === null) return null;
  const search = new Continuations(model);
  // Binary search, on the assumption that a doomed run stays doomed.
  let [safe, doomed] = [0, states.length - 1];
  if (!search.canEndWell(states[0]!)) return null;
  while (doomed - safe > 1) {
    const middle = (safe + doomed) >> 1;
    if (search.canEndWell(states[middle]!)) safe = middle;
    else doomed = middle;
  }
  return actions[doomed - 1]!.event;
}

interface TracedAction<V extends ProtocolTypes> {
  readonly event: number;
  readonly action: ScriptAction<V>;
}

/** Translates the events of a trace into actions of the model checker. */
function actionsIn<V extends ProtocolTypes>({ events }: Trace<V>): readonly TracedAction<V>[] {
  const lastDelivery = new Map(
    events.flatMap((event, at) => (event.kind === "deliver" ? [[event.id, at]] : [])),
  );
  const crashed = new Set<number>();
  return events.flatMap((event, index): readonly TracedAction<V>[] => {
    const action = actionFor(event, index, lastDelivery, crashed);
    return action === null ? [] : [{ event: index, action }];
  });
}

function actionFor<V extends ProtocolTypes>(
  event: TraceEvent<V>,
  index: number,
  lastDelivery: ReadonlyMap<number, number>,
  crashed: Set<number>,
): ScriptAction<V> | null {
  switch (event.kind) {
    case "deliver": {
      const { from, node: to, message, id } = event;
      return { kind: lastDelivery.get(id) === index ? "deliver" : "duplicate", from, to, message };
    }
    case "drop":
      return { kind: "drop", from: event.node, to: event.to, message: event.message };
    case "timer":
      return { kind: "timer", node: event.node, timer: event.timer };
    case "request":
      return { kind: "request", node: event.node, request: event.request };
    case "crash":
      crashed.add(event.node);
      return { kind: "crash", node: event.node };
    case "start":
      if (!crashed.has(event.node)) return null;
      return { kind: "restart", node: event.node, disk: event.persisted === null ? "lost" : "kept" };
    default:
      return null;
  }
}

/**
 * The initial state and the state after each action, up to the first violation. Returns null if the model checker cannot
 * replay the run, for example because the protocol depends on clocks.
 */
function statesAfter<V extends ProtocolTypes>(
  model: Model<V>,
  actions: readonly TracedAction<V>[],
): readonly Outcome<V>[] | null {
  const outcomes = [initialOutcome(model)];
  for (const { action } of actions) {
    const { state, broken } = outcomes.at(-1)!;
    if (broken !== null) break;
    if (!isPossible(state, action)) return null;
    outcomes.push(apply(model, state, action));
  }
  return outcomes;
}

/** Whether the action is enabled in this state, ignoring time. */
export function isPossible<V extends ProtocolTypes>(
  { nodes, inFlight, startCrashes }: SystemState<V>,
  action: ScriptAction<V>,
): boolean {
  switch (action.kind) {
    case "deliver":
    case "duplicate":
    case "drop": {
      const { from, to, message } = action;
      return inFlight.some((sent) => sent.from === from && sent.to === to && sameData(sent.message, message));
    }
    case "timer":
      return nodes[action.node]!.timers.includes(action.timer);
    case "request":
      return nodes[action.node]!.isUp;
    case "crash":
      return nodes[action.node]!.isUp && (action.startEffects === undefined || startCrashes !== undefined);
    case "restart":
      return !nodes[action.node]!.isUp;
  }
}

/** A depth-first search over the delivery orders of the messages in flight, which memoises doomed states. */
class Continuations<V extends ProtocolTypes> {
  readonly #model: Model<V>;
  readonly #doomed = new Set<string>();
  #budget = maxDeliveries;

  constructor(model: Model<V>) {
    this.#model = model;
  }

  /** Whether some delivery order reaches quiescence without a violation. Returns true if the budget runs out. */
  canEndWell({ state, broken }: Pick<Outcome<V>, "state" | "broken">): boolean {
    if (broken !== null) return false;
    const next: Outcome<V>[] = [];
    const waiting: Envelope<V>[] = [];
    for (const sent of state.inFlight.filter(({ to }) => state.nodes[to]!.isUp)) {
      if (this.#budget-- <= 0) return true;
      const after = apply(this.#model, state, { kind: "deliver", ...sent });
      // A delivery without any effect need not be interleaved with the others.
      if (after.broken === null && isNoOp(state, after)) continue;
      next.push(after);
      waiting.push(sent);
    }
    if (next.length === 0) return true;
    const key = dataKey([state.nodes, waiting, state.memories]);
    if (this.#doomed.has(key)) return false;
    if (next.some((after) => this.canEndWell(after))) return true;
    this.#doomed.add(key);
    return false;
  }
}

const isNoOp = <V extends ProtocolTypes>(before: SystemState<V>, { state, effects }: Outcome<V>): boolean =>
  effects === 0 && sameData(state.nodes, before.nodes) && sameData(state.memories, before.memories);
