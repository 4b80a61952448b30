// How states and steps with time are written as ids, and read again.
import {
  type Duration,
  type NodeId,
  type Time,
  type ScriptAction,
  type Vocabulary,
  type SystemState,
  mostOutcomes,
} from "../../../protocols/core/index.ts";
import { decode, type Parts } from "../engine/parts.ts";
import type { NumberedStep, Sink } from "../engine/space.ts";
import { actionOf, nextOutcome, outcomeOf } from "../engine/step-kind.ts";
import { shownAt } from "./clocks.ts";

/** Gives ids to numbers, counted from 0: times can be larger than what fits into a vector, and below 0. */
export class Numbers {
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

/** The step that chooses the paces of the clocks, before all others. No story tells it. */
export const wind = 7;
const codeBits = 12;
const codeMask = 2 ** codeBits - 1;

/** The code of a step with time. Above kind and crash stands the id of its wait, a whole number, with its outcome as a fraction. */
export const timedCode = (numbers: Numbers, code: number, wait: Duration): number =>
  (code & codeMask) | (numbers.id(wait + outcomeOf(code) / mostOutcomes) << codeBits);

/** Where a state with time has more than one without: the paces of the clocks, the date, and the agenda. */
export const slotsAfter = (
  base: number,
): { readonly paces: number; readonly date: number; readonly agenda: number } => ({
  paces: base,
  date: base + 1,
  agenda: base + 2,
});

/** A state that is being expanded, some time after it began. */
export interface Moment {
  readonly vector: Int32Array;
  readonly date: Time;
  readonly wait: Duration;
  /** Receives the states that follow. */
  readonly sink: Sink;
}

/** An input of a node. */
export interface Input {
  /** One of `stepKind`. */
  readonly code: number;
  readonly event: number;
  /** The entry of the agenda that it uses up; -1 for none. */
  readonly gone: number;
  /** The requests and faults that are left after it. */
  readonly budget: number;
}

/** What a step changes in a state, apart from the agenda. */
export interface Change {
  readonly node: NodeId;
  readonly host: number;
  readonly budget: number;
  readonly memory?: number;
}

/** What the ids in a state with time mean. */
export interface TimedTables<V extends Vocabulary> {
  readonly parts: Parts<V>;
  /** The possible paces of the clocks, by node. */
  readonly paces: readonly (readonly number[])[];
  readonly numbers: Numbers;
}

/** A run as plain data, with the time of each step. */
export function scriptOf<V extends Vocabulary>(
  { parts, numbers, ...tables }: TimedTables<V>,
  steps: readonly NumberedStep[],
): readonly ScriptAction<V>[] {
  let date = 0;
  let [paces] = tables.paces;
  return steps.flatMap(({ how, what }) => {
    const code = how & codeMask;
    if (code === wind) {
      paces = tables.paces[what - 1]!;
      return [];
    }
    const wait = numbers.value(how >> codeBits);
    date += Math.floor(wait);
    const action = actionOf(parts.events, code + nextOutcome * mostOutcomes * (wait % 1), what);
    const clock = shownAt(date, paces!["to" in action ? action.to : action.node]!);
    return [{ ...action, at: date, ...(clock !== date && { clock }) }];
  });
}

/** A state as plain data. Without dates, it is always the beginning. */
export function viewOf<V extends Vocabulary>(
  { parts, numbers, ...tables }: TimedTables<V>,
  vector: Int32Array,
): SystemState<V> {
  const { base, events } = parts;
  const slots = slotsAfter(base);
  const date = numbers.value(vector[slots.date]!);
  const paces = tables.paces[Math.max(0, vector[slots.paces]! - 1)]!;
  const ids = [...vector.subarray(slots.agenda)].filter((_, at) => at % 3 === 0);
  const entries = ids.map((event, index) => {
    const [earliest, latest] = [1, 2].map(
      (at) => date + numbers.value(vector[slots.agenda + 3 * index + at]!),
    );
    return { event: events.value(event), earliest: earliest!, latest: latest === Infinity ? null : latest! };
  });
  const messages = ids.filter((event) => events.link[event]! >= 0);
  const state = decode(parts, Int32Array.from([...vector.subarray(0, base), ...messages]));
  return {
    ...state,
    time: {
      now: date,
      clocks: paces.map((pace) => shownAt(date, pace)),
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
