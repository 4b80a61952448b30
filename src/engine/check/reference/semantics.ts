import {
  dataKey,
  sameData,
  type Effect,
  type Input,
  type NodeId,
  type Observation,
  type ScriptAction,
  type ProtocolTypes,
  type Script,
  faultsOf,
  invariantsOf,
  namesOf,
  type Envelope,
  type Model,
  type NetworkModel,
  type NodeView,
  type SystemState,
  brokenByStep,
  runOutcome,
  isStartCrash,
  nextStartCrashes,
  type StartCrash,
} from "../../../protocols/core/index.ts";
import { awaitsAnswer } from "../clients.ts";
import { brokenInitially, brokenInvariant, observeAll, type Broken } from "../observe.ts";
import { pacesIn } from "../time/clocks.ts";
import { at, timeAfter, timeAtStart } from "./time.ts";

/**
 * The result of applying an action to a state. This file is the reference semantics of a {@link Model}, written for
 * readability. The engine computes the same on interned ids, and tests compare the two.
 */
export interface Outcome<V extends ProtocolTypes> {
  readonly state: SystemState<V>;
  /** The observations of the step, in order. */
  readonly seen: readonly { readonly node: NodeId; readonly event: Observation<V> }[];
  /** The first property that the step violates. */
  readonly broken: Broken | null;
  /** How many effects the step has. */
  readonly effects: number;
  /** For a step that calls `choose`: the options that were picked, and whether a further outcome exists. */
  readonly choice?: { readonly chosen: readonly unknown[]; readonly hasNext: boolean };
}

/** Selects the outcome of a step, and the point at which a crash interrupts it. */
type StepVariant = Pick<Extract<ScriptAction<ProtocolTypes>, { kind: "timer" }>, "crashAfter" | "outcome">;

/**
 * The state after all nodes have started, in order of their ids.
 * @param paces the speed of each clock in a model with `time`; by default all clocks are exact.
 */
export function initialOutcome<V extends ProtocolTypes>(
  model: Model<V>,
  paces?: readonly number[],
): Outcome<V>;
export function initialOutcome<V extends ProtocolTypes>(model: Model<V>): Outcome<V>;
export function initialOutcome<V extends ProtocolTypes>(
  model: Model<V>,
  paces?: readonly number[],
): Outcome<V> {
  // `models.map(initialOutcome)` passes an index as `paces`, which must be ignored.
  return startAll(model, [], Array.isArray(paces) ? paces : undefined);
}

/** Starts all nodes, of which some may crash while they start. */
function startAll<V extends ProtocolTypes>(
  model: Model<V>,
  crashes: readonly StartCrash[],
  paces?: readonly number[],
): Outcome<V> {
  const blank: NodeView<V> = { isUp: false, state: null, disk: null, timers: [] };
  const properties = model.properties ?? [];
  let outcome: Outcome<V> = {
    state: {
      nodes: namesOf(model).map(() => blank),
      inFlight: [],
      requestsLeft: model.requests ?? [],
      ...(model.requestOrder === "one at a time" && { awaited: [] }),
      faultsLeft: faultsOf(model),
      memories: properties.map(({ initial }) => initial),
      ...(model.time && { time: timeAtStart(model, paces) }),
    },
    seen: [],
    broken: brokenInitially(properties),
    effects: 0,
  };
  for (const node of namesOf(model).keys()) {
    const { seen, broken } = outcome;
    const crashAfter = crashes.find((crash) => crash.node === node)?.startEffects;
    const cut = crashAfter !== undefined && { crashAfter };
    outcome = applyWithTime(model, outcome.state, { kind: "restart", node, disk: "kept", ...cut });
    outcome = { ...outcome, seen: [...seen, ...outcome.seen], broken: broken ?? outcome.broken };
  }
  const mayGoOn = startCrashesAfter(model, crashes).length > 0;
  const state = { ...outcome.state, ...(mayGoOn && { startCrashes: crashes }) };
  return checkInvariants(model, { ...outcome, state });
}

/** The crashes during first starts that may be added to these. */
export function startCrashesAfter<V extends ProtocolTypes>(
  model: Model<V>,
  earlier: readonly StartCrash[],
): readonly StartCrash[] {
  const { protocol } = model;
  const input = { kind: "start", persisted: null } as const;
  return nextStartCrashes(
    model,
    earlier,
    (self) =>
      runOutcome(0, (choose) => protocol.step(protocol.initial(self), input, { self, now: 0, choose })).result
        .effects,
  );
}

/** Applies an action, which must be enabled in `state` or, if it has a later time, at that time. */
export function apply<V extends ProtocolTypes>(
  model: Model<V>,
  state: SystemState<V>,
  action: ScriptAction<V>,
): Outcome<V> {
  const { startCrashes = [], ...started } = state;
  if (isStartCrash(action)) {
    const { node, startEffects } = action;
    const outcome = startAll(model, [...startCrashes, { node, startEffects }], state.time?.paces);
    return { ...outcome, seen: outcome.seen.filter((one) => one.node === node) };
  }
  const before = state.time === undefined ? started : at(started, action.at ?? state.time.now);
  return checkInvariants(model, applyWithTime(model, before, action));
}

/** Evaluates the invariants. A false invariant takes precedence over a violated property. */
function checkInvariants<V extends ProtocolTypes>(model: Model<V>, outcome: Outcome<V>): Outcome<V> {
  const untrue = invariantsOf(model).find(({ holds }) => !holds(outcome.state));
  return untrue === undefined ? outcome : { ...outcome, broken: brokenInvariant(untrue.name) };
}

function applyWithTime<V extends ProtocolTypes>(
  model: Model<V>,
  before: SystemState<V>,
  action: ScriptAction<V>,
): Outcome<V> {
  const outcome = applyUntimed(model, before, action);
  if (before.time === undefined) return outcome;
  const time = timeAfter(model, before.time, action, outcome);
  return { ...outcome, state: { ...outcome.state, time } };
}

function applyUntimed<V extends ProtocolTypes>(
  model: Model<V>,
  state: SystemState<V>,
  action: ScriptAction<V>,
): Outcome<V> {
  switch (action.kind) {
    case "deliver": {
      const after = model.network?.kind === "set" ? state : without(state, action);
      return step(model, after, action.to, arrival(state, action), action);
    }
    case "duplicate": {
      const after = spend(state, "duplication");
      return step(model, after, action.to, arrival(state, action), action);
    }
    case "drop": {
      const lost = without(state, action);
      // A message to a node that is down does not count as a network fault.
      return withoutObservations(state.nodes[action.to]!.isUp ? spend(lost, "loss") : lost);
    }
    case "timer": {
      const { node, timer } = action;
      const view = state.nodes[node]!;
      const fired = { ...view, timers: view.timers.filter((other) => other !== timer) };
      return step(model, withNode(state, node, fired), node, { kind: "timer", timer }, action);
    }
    case "request": {
      const { node } = action;
      const index = state.requestsLeft.findIndex((left) => sameData(left, { node, request: action.request }));
      // A recorded script may contain a request that the model no longer has.
      const { request } = state.requestsLeft[index] ?? action;
      const requestsLeft = state.requestsLeft.filter((_, position) => position !== index);
      const left = { ...state, requestsLeft };
      const { awaited } = state;
      const asked =
        awaited && awaitsAnswer(model, node)
          ? { ...left, awaited: [...awaited, node].sort((a, b) => a - b) }
          : left;
      return step(model, asked, node, { kind: "request", request }, action);
    }
    case "crash":
      return withoutObservations(crashed(state, action.node));
    case "restart": {
      const { node, disk } = action;
      const view = state.nodes[node]!;
      const found = disk === "kept" ? view.disk : null;
      return start(model, withNode(state, node, { ...view, disk: found }), node, action);
    }
  }
}

/** The input for a delivery. It takes the message from the network, because the script's copy has lost its key order. */
function arrival<V extends ProtocolTypes>(
  { inFlight }: SystemState<V>,
  { from, to, message }: Envelope<V>,
): Input<V> {
  const sent = inFlight.find((other) => other.message === message || sameData(other, { from, to, message }));
  return { kind: "message", from, message: (sent ?? { message }).message };
}

function start<V extends ProtocolTypes>(
  model: Model<V>,
  state: SystemState<V>,
  node: NodeId,
  variant: StepVariant,
): Outcome<V> {
  const { disk } = state.nodes[node]!;
  const booted = { isUp: true, state: model.protocol.initial(node), disk, timers: [] };
  return step(model, withNode(state, node, booted), node, { kind: "start", persisted: disk }, variant);
}

/** Runs one step of a node, performing all its effects in order, or only the first `crashAfter` before it crashes. */
function step<V extends ProtocolTypes>(
  model: Model<V>,
  before: SystemState<V>,
  node: NodeId,
  input: Input<V>,
  { crashAfter, outcome = 0 }: StepVariant,
): Outcome<V> {
  const view = before.nodes[node]!;
  const now = before.time?.clocks[node] ?? 0;
  const way = runOutcome(outcome, (choose) =>
    model.protocol.step(view.state, input, { self: node, now, choose }),
  );
  const { result: transition, chosen } = way;
  const done = transition.effects.slice(0, crashAfter);
  let state = withNode(before, node, { ...view, state: transition.state });
  for (const effect of done) state = perform(model, state, node, effect);
  if (state.awaited && done.some(({ kind }) => kind === "decide")) {
    state = { ...state, awaited: state.awaited.filter((other) => other !== node) };
  }
  if (crashAfter !== undefined) state = crashed(state, node);
  const seen = [input, ...done].map((event) => ({ node, event }));
  const { memories, broken } = observeAll(model.properties ?? [], state.memories, seen);
  const isWhole = crashAfter === undefined && input.kind !== "start";
  return {
    state: { ...state, memories },
    seen,
    broken:
      broken ?? (isWhole ? brokenByStep(model.stepInvariants, node, view.state, transition.state) : null),
    effects: transition.effects.length,
    ...(chosen.length > 0 && { choice: { chosen, hasNext: way.next !== null } }),
  };
}

function perform<V extends ProtocolTypes>(
  model: Model<V>,
  state: SystemState<V>,
  node: NodeId,
  effect: Effect<V>,
): SystemState<V> {
  const view = state.nodes[node]!;
  const { timers } = view;
  switch (effect.kind) {
    case "persist":
      return withNode(state, node, { ...view, disk: effect.value });
    case "send": {
      const envelope = { from: node, to: effect.to, message: effect.message };
      return { ...state, inFlight: add(model.network?.kind ?? "unordered", state.inFlight, envelope) };
    }
    case "set-timer":
      return withNode(state, node, { ...view, timers: [...new Set([...timers, effect.timer])].sort() });
    case "cancel-timer":
      return withNode(state, node, { ...view, timers: timers.filter((other) => other !== effect.timer) });
    case "decide":
      return state;
  }
}

function crashed<V extends ProtocolTypes>(state: SystemState<V>, node: NodeId): SystemState<V> {
  const { disk } = state.nodes[node]!;
  return withNode(spend(state, "crashes"), node, { isUp: false, state: null, disk, timers: [] });
}

function without<V extends ProtocolTypes>(
  state: SystemState<V>,
  { from, to, message }: Envelope<V>,
): SystemState<V> {
  const position = state.inFlight.findIndex((other) => sameData(other, { from, to, message }));
  return { ...state, inFlight: state.inFlight.toSpliced(position, 1) };
}

function spend<V extends ProtocolTypes>(
  state: SystemState<V>,
  fault: keyof SystemState<V>["faultsLeft"],
): SystemState<V> {
  return { ...state, faultsLeft: { ...state.faultsLeft, [fault]: state.faultsLeft[fault] - 1 } };
}

const withNode = <V extends ProtocolTypes>(
  state: SystemState<V>,
  node: NodeId,
  view: NodeView<V>,
): SystemState<V> => ({ ...state, nodes: state.nodes.with(node, view) });

const withoutObservations = <V extends ProtocolTypes>(state: SystemState<V>): Outcome<V> => ({
  state,
  seen: [],
  broken: null,
  effects: 0,
});

type Messages<V extends ProtocolTypes> = readonly Envelope<V>[];

/** Adds a message, in the order of {@link SystemState.inFlight}. */
function add<V extends ProtocolTypes>(
  kind: NetworkModel["kind"],
  inFlight: Messages<V>,
  envelope: Envelope<V>,
): Messages<V> {
  if (kind === "set" && inFlight.some((other) => sameData(other, envelope))) return inFlight;
  const key = kind === "fifo" ? link : keyOf;
  const position = inFlight.findIndex((other) => key(other) > key(envelope));
  return position === -1 ? [...inFlight, envelope] : inFlight.toSpliced(position, 0, envelope);
}

/** The distinct messages that may be delivered next: all of them or, on a FIFO network, the first on each link. */
export function arriving<V extends ProtocolTypes>(
  kind: NetworkModel["kind"],
  inFlight: Messages<V>,
): Messages<V> {
  const key = kind === "fifo" ? link : keyOf;
  return inFlight.filter((envelope, index) => index === 0 || key(inFlight[index - 1]!) !== key(envelope));
}

const keys = new WeakMap<object, string>();

/** Cached, because a message is compared with its neighbours in every step until it arrives. */
function keyOf<V extends ProtocolTypes>(envelope: Envelope<V>): string {
  if (!keys.has(envelope)) keys.set(envelope, dataKey(envelope));
  return keys.get(envelope)!;
}

/** A key for a link that sorts numerically by sender and receiver. */
const link = <V extends ProtocolTypes>({ from, to }: Envelope<V>): string =>
  `${String(from).padStart(6, "0")} ${String(to).padStart(6, "0")}`;

/** The outcome of the last action of a script. */
export const outcomeAfter = <V extends ProtocolTypes>(model: Model<V>, script: Script<V>): Outcome<V> =>
  script.reduce(
    ({ state }, action) => apply(model, state, action),
    initialOutcome(model, pacesIn(model, script)),
  );
