import {
  sameData,
  type NodeId,
  type Observation,
  type ScriptAction,
  type Time,
  type ProtocolTypes,
  namesOf,
  type Envelope,
  type Model,
  type Span,
  type SystemState,
  type TimeState,
} from "../../../protocols/core/index.ts";
import { boundsIn, pacesOf, shownAt, trueLength, type Bounds } from "../time/clocks.ts";

/** The reference semantics of time. The engine in ../time computes the same on interned ids. */

/** The time state at the start of a run with these clock speeds; by default all clocks are exact. */
export function timeAtStart<V extends ProtocolTypes>(
  model: Model<V>,
  paces: readonly number[] = pacesOf(namesOf(model).length, boundsIn(model.time!))[0]!,
): TimeState<V> {
  return { now: 0, clocks: paces.map(() => 0), paces, rings: [], arrivals: [] };
}

/** The state at a later moment, if nothing happens until then. */
export function at<V extends ProtocolTypes>(state: SystemState<V>, now: Time): SystemState<V> {
  const time = state.time!;
  if (now === time.now) return state;
  const clocks = time.paces.map((pace) => shownAt(now, pace));
  // The age of a message does not matter if its delay is unbounded.
  const arrivals = time.arrivals.map((one) =>
    one.latest === null && one.earliest < now ? { ...one, earliest: now } : one,
  );
  return { ...state, time: { ...time, now, clocks, arrivals } };
}

/** The next moment to explore. Null if an event must happen now, the run is over, or further waiting changes nothing. */
export function nextMoment<V extends ProtocolTypes>(
  { time: given }: Model<V>,
  { time }: SystemState<V>,
): Time | null {
  const { tick, until } = boundsIn(given!);
  const { now, rings, arrivals } = time!;
  const due: readonly Span[] = [...rings, ...arrivals];
  if (due.some(({ latest }) => latest === now)) return null;
  const turns = due.flatMap(({ earliest, latest }) => [earliest, latest ?? 0]).filter((turn) => turn > now);
  if (turns.length === 0 && until === Infinity) return null;
  const next = Math.min(now + tick, ...turns);
  return next > until ? null : next;
}

/** Whether an action's earliest time has been reached. */
export function isDue<V extends ProtocolTypes>(
  { time: given }: Model<V>,
  { time }: SystemState<V>,
  action: ScriptAction<V>,
): boolean {
  const { now, rings, arrivals } = time!;
  switch (action.kind) {
    case "deliver":
    case "duplicate":
    case "drop":
      return arrivals.find((one) => isSameMessage(one, action))!.earliest <= now;
    case "timer": {
      const own = rings.filter(({ node }) => node === action.node);
      const { earliest } = own.find(({ timer }) => timer === action.timer)!;
      const { pause } = boundsIn(given!);
      // After a pause, timers fire in the order in which they were due.
      return earliest <= now && own.every(({ latest }) => latest! - pause >= earliest);
    }
    case "request":
    case "crash":
    case "restart":
      return true;
  }
}

interface Happened<V extends ProtocolTypes> {
  readonly seen: readonly { readonly node: NodeId; readonly event: Observation<V> }[];
  readonly state: SystemState<V>;
}

/**
 * Updates the pending timers and arrivals: removes those that the action consumed, and adds those that its effects
 * created.
 */
export function timeAfter<V extends ProtocolTypes>(
  model: Model<V>,
  time: TimeState<V>,
  action: ScriptAction<V>,
  { seen, state }: Happened<V>,
): TimeState<V> {
  const bounds = boundsIn(model.time!);
  const isSet = model.network?.kind === "set";
  let { rings, arrivals } = time;
  if (action.kind === "drop" || (action.kind === "deliver" && !isSet)) {
    arrivals = arrivals.toSpliced(
      arrivals.findIndex((one) => isSameMessage(one, action)),
      1,
    );
  }
  const stop = (node: number, timer: V["timer"]): void => {
    rings = rings.filter((ring) => ring.node !== node || ring.timer !== timer);
  };
  if (action.kind === "timer") stop(action.node, action.timer);
  for (const { node, event } of seen) {
    switch (event.kind) {
      case "send": {
        const message = { from: node, to: event.to, message: event.message };
        if (isSet && arrivals.some((one) => isSameMessage(one, message))) break;
        arrivals = [...arrivals, { ...message, ...arrivalOf(bounds, time.now) }];
        break;
      }
      case "set-timer": {
        stop(node, event.timer);
        if (model.timers === "off") break;
        const [min, max] = [event.after.min, event.after.max].map((length) =>
          trueLength(length, time.paces[node]!),
        );
        const [earliest, latest] = [time.now + min!, time.now + max! + bounds.pause];
        rings = [...rings, { node, timer: event.timer, earliest, latest }];
        break;
      }
      case "cancel-timer":
        stop(node, event.timer);
        break;
      default:
    }
  }
  return {
    ...time,
    rings: rings.filter(({ node }) => state.nodes[node]!.isUp).sort(byNodeAndTimer),
    arrivals: inOrderOf(state.inFlight, arrivals),
  };
}

const arrivalOf = ({ delay, pause }: Bounds, now: Time): Span => ({
  earliest: now + delay.min,
  latest: delay.max === Infinity ? null : now + delay.max + pause,
});

const byNodeAndTimer = (
  a: { readonly node: number; readonly timer: string },
  b: { readonly node: number; readonly timer: string },
): number => a.node - b.node || (a.timer < b.timer ? -1 : 1);

/** In the order of {@link SystemState.inFlight}, so that equal states have equal data. */
function inOrderOf<V extends ProtocolTypes>(
  inFlight: SystemState<V>["inFlight"],
  arrivals: TimeState<V>["arrivals"],
): TimeState<V>["arrivals"] {
  const left = [...arrivals];
  return inFlight.map((message) => {
    const position = left.findIndex((one) => isSameMessage(one, message));
    return left.splice(position, 1)[0]!;
  });
}

const isSameMessage = <V extends ProtocolTypes>(a: Envelope<V>, b: Envelope<V>): boolean =>
  a.from === b.from && a.to === b.to && sameData(a.message, b.message);
