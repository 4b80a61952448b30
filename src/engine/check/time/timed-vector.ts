// The encoding of timed states and steps as integers.
import {
  type Duration,
  type NodeId,
  type Time,
  type ScriptAction,
  type ProtocolTypes,
  type SystemState,
  maxOutcomes,
} from "../../../protocols/core/index.ts";
import { decode, type SearchTables } from "../engine/search-tables.ts";
import type { NumberedStep, Sink } from "../engine/space.ts";
import { actionOf, outcomeStride, outcomeOf } from "../engine/step-kind.ts";
import { shownAt } from "./clocks.ts";

/** Interns numbers, because times may be negative or too large for a vector. */
export class NumberTable {
  readonly #ids = new Map<number, number>();
  readonly #values: number[] = [];

  get bytes(): number {
    return 50 * this.#values.length;
  }

  id(value: number): number {
    const known = this.#ids.get(value);
    if (known !== undefined) return known;
    const id = this.#values.push(value) - 1;
    this.#ids.set(value, id);
    return id;
  }

  value(id: number): number {
    return this.#values[id]!;
  }
}

/** The kind of the initial pseudo-step that chooses the clock paces. It does not appear in scripts. */
export const choosePaces = 7;
const codeBits = 12;
const codeMask = 2 ** codeBits - 1;

/**
 * Encodes a timed step. The low bits of its action code hold the kind and the crash point. The high bits hold the id of an
 * interned number, whose integer part is the wait before the step and whose fraction encodes the outcome of `choose`.
 */
export function timedStep<V extends ProtocolTypes>(
  { numbers }: TimedTables<V>,
  { wait }: Moment,
  code: number,
  actionId: number,
): NumberedStep {
  const waitId = numbers.id(wait + outcomeOf(code) / maxOutcomes);
  return { actionCode: (code & codeMask) | (waitId << codeBits), actionId };
}

/** The indices of the extra slots in a timed vector: the clock paces, the absolute time and the start of the agenda. */
export const slotsAfter = (
  base: number,
): { readonly paces: number; readonly timestamp: number; readonly agenda: number } => ({
  paces: base,
  timestamp: base + 1,
  agenda: base + 2,
});

/** The state being expanded, after waiting for `wait` from its absolute time `timestamp`. */
export interface Moment {
  readonly vector: Int32Array;
  readonly timestamp: Time;
  readonly wait: Duration;
  /** Receives the successors. */
  readonly sink: Sink;
}

/** An input of a node. */
export interface Input {
  /** One of `stepKind`. */
  readonly code: number;
  readonly event: number;
  /** The index of the agenda entry that it consumes; -1 for none. */
  readonly consumed: number;
  /** The budget after it. */
  readonly budget: number;
}

/** What a step changes in a state, apart from the agenda. */
export interface Change {
  readonly node: NodeId;
  readonly host: number;
  readonly budget: number;
  readonly monitorState?: number;
}

/** The tables that give the ids in a timed state their meaning. */
export interface TimedTables<V extends ProtocolTypes> {
  readonly tables: SearchTables<V>;
  /** Each possible assignment of clock paces to nodes. */
  readonly paces: readonly (readonly number[])[];
  readonly numbers: NumberTable;
}

/** The pace of each node's clock in a state. Clocks are exact until the paces have been chosen. */
export function pacesAt<V extends ProtocolTypes>(
  { tables, paces }: TimedTables<V>,
  vector: Int32Array,
): readonly number[] {
  return paces[Math.max(0, vector[slotsAfter(tables.base).paces]! - 1)]!;
}

/** A run as plain data, with the time of each step. */
export function scriptOf<V extends ProtocolTypes>(
  { tables, numbers, ...rest }: TimedTables<V>,
  steps: readonly NumberedStep[],
): readonly ScriptAction<V>[] {
  let timestamp = 0;
  let [paces] = rest.paces;
  return steps.flatMap(({ actionCode, actionId }) => {
    const code = actionCode & codeMask;
    if (code === choosePaces) {
      paces = rest.paces[actionId - 1]!;
      return [];
    }
    const wait = numbers.value(actionCode >> codeBits);
    timestamp += Math.floor(wait);
    const action = actionOf(tables.events, code + outcomeStride * maxOutcomes * (wait % 1), actionId);
    const clock = shownAt(timestamp, paces!["to" in action ? action.to : action.node]!);
    return [{ ...action, at: timestamp, ...(clock !== timestamp && { clock }) }];
  });
}

/** Decodes a timed state into plain data. If states omit the absolute time, `now` is 0. */
export function viewOf<V extends ProtocolTypes>(timed: TimedTables<V>, vector: Int32Array): SystemState<V> {
  const { tables, numbers } = timed;
  const { base, events } = tables;
  const slots = slotsAfter(base);
  const timestamp = numbers.value(vector[slots.timestamp]!);
  const paces = pacesAt(timed, vector);
  const ids = [...vector.subarray(slots.agenda)].filter((_, at) => at % 3 === 0);
  const entries = ids.map((event, index) => {
    const [earliest, latest] = [1, 2].map(
      (at) => timestamp + numbers.value(vector[slots.agenda + 3 * index + at]!),
    );
    return { event: events.value(event), earliest: earliest!, latest: latest === Infinity ? null : latest! };
  });
  const messages = ids.filter((event) => events.link[event]! >= 0);
  const state = decode(tables, Int32Array.from([...vector.subarray(0, base), ...messages]));
  return {
    ...state,
    time: {
      now: timestamp,
      clocks: paces.map((pace) => shownAt(timestamp, pace)),
      paces,
      rings: entries.flatMap(({ event, ...span }) =>
        event.kind === "timer" ? [{ ...span, node: event.node, timer: event.timer }] : [],
      ),
      arrivals: entries.flatMap(({ event, ...span }) =>
        event.kind === "message"
          ? [{ ...span, from: event.from, to: event.node, message: event.message }]
          : [],
      ),
    },
  };
}
