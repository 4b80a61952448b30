import {
  apply,
  initialOutcome,
  type Envelope,
  type Model,
  type Outcome,
  type SystemState,
  canonicalText,
} from "../../engine/check/index.ts";
import type { Origin, Trace, TraceEvent } from "../../engine/sim/index.ts";
import { sameData, type ScriptAction, type Vocabulary } from "../../protocols/core/index.ts";

/** A run with more nodes has too many orders of messages to try. */
const mostNodes = 7;

/** So many deliveries are tried in all. */
const mostTries = 3_000;

/**
 * The event after which a run that breaks a property was lost: from there on it breaks, in whatever order the messages
 * arrive. Null if that is not known, or true from the beginning.
 */
export function tooLateIn<V extends Vocabulary>(
  trace: Trace<V>,
  { protocol, properties }: Pick<Origin<V>, "protocol" | "properties">,
): number | null {
  if (trace.names.length > mostNodes) return null;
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
  // Once it is too late, it stays so: half of the steps can be left out each time.
  let [saved, lost] = [0, states.length - 1];
  if (!search.canEndWell(states[0]!)) return null;
  while (lost - saved > 1) {
    const middle = (saved + lost) >> 1;
    if (search.canEndWell(states[middle]!)) saved = middle;
    else lost = middle;
  }
  return actions[lost - 1]!.event;
}

interface Taken<V extends Vocabulary> {
  readonly event: number;
  readonly action: ScriptAction<V>;
}

/** What the checker calls the events of a run. */
function actionsIn<V extends Vocabulary>({ events }: Trace<V>): readonly Taken<V>[] {
  const lastDelivery = new Map(
    events.flatMap((event, at) => (event.kind === "deliver" ? [[event.id, at]] : [])),
  );
  const crashed = new Set<number>();
  return events.flatMap((event, place): readonly Taken<V>[] => {
    const action = actionFor(event, place, lastDelivery, crashed);
    return action === null ? [] : [{ event: place, action }];
  });
}

function actionFor<V extends Vocabulary>(
  event: TraceEvent<V>,
  place: number,
  lastDelivery: ReadonlyMap<number, number>,
  crashed: Set<number>,
): ScriptAction<V> | null {
  switch (event.kind) {
    case "deliver": {
      const { from, node: to, message, id } = event;
      return { kind: lastDelivery.get(id) === place ? "deliver" : "duplicate", from, to, message };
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

/** The state at the beginning, and after each action; null if the checker sees the run differently, as with clocks. */
function statesAfter<V extends Vocabulary>(
  model: Model<V>,
  actions: readonly Taken<V>[],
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

/** Whether the action can happen in this state, at whatever time. */
export function isPossible<V extends Vocabulary>(
  { nodes, inFlight }: SystemState<V>,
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
    case "crash":
      return nodes[action.node]!.isUp;
    case "restart":
      return !nodes[action.node]!.isUp;
  }
}

/** Tries the orders in which the messages of a state can arrive. */
class Continuations<V extends Vocabulary> {
  readonly #model: Model<V>;
  readonly #lost = new Set<string>();
  #triesLeft = mostTries;

  constructor(model: Model<V>) {
    this.#model = model;
  }

  /** Whether the run can come to rest without breaking a property. What is not known counts as yes. */
  canEndWell({ state, broken }: Pick<Outcome<V>, "state" | "broken">): boolean {
    if (broken !== null) return false;
    const next: Outcome<V>[] = [];
    const waiting: Envelope<V>[] = [];
    for (const sent of state.inFlight.filter(({ to }) => state.nodes[to]!.isUp)) {
      if (this.#triesLeft-- <= 0) return true;
      const after = apply(this.#model, state, { kind: "deliver", ...sent });
      // What changes nothing can arrive at any time: its order need not be tried.
      if (after.broken === null && isIdle(state, after)) continue;
      next.push(after);
      waiting.push(sent);
    }
    if (next.length === 0) return true;
    const key = canonicalText([state.nodes, waiting, state.memories]);
    if (this.#lost.has(key)) return false;
    if (next.some((after) => this.canEndWell(after))) return true;
    this.#lost.add(key);
    return false;
  }
}

const isIdle = <V extends Vocabulary>(before: SystemState<V>, { state, effects }: Outcome<V>): boolean =>
  effects === 0 && sameData(state.nodes, before.nodes) && sameData(state.memories, before.memories);
