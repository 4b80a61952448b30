import {
  type Duration,
  type Script,
  type Time,
  type ProtocolTypes,
  namesOf,
  type Model,
  type TimeBounds,
} from "../../../protocols/core/index.ts";

/** The {@link TimeBounds} of a model with all defaults filled in. */
export interface Bounds {
  readonly tick: Duration;
  /** The maximum clock drift, in microseconds per second. */
  readonly drift: number;
  /** `max` is Infinity if delays are unbounded. */
  readonly delay: { readonly min: Duration; readonly max: Duration };
  readonly pause: Duration;
  /** Infinity if runs are unbounded. */
  readonly until: Time;
}

export function boundsIn({ tick, drift = 0, delay = {}, pause = 0, until = Infinity }: TimeBounds): Bounds {
  const { min = 1, max = Infinity } = delay;
  return { tick, drift: Math.round(drift * million), delay: { min, max }, pause, until };
}

/** The default length of a run, in ticks, for a protocol that reads its clock. */
export const defaultTicks = 50;

const million = 1_000_000;

/** The pace of an exact clock; see {@link pacesOf}. */
export const exactPace = million;

/**
 * The *pace* of a clock is the number of real microseconds in one of its seconds. Returns the assignments of paces that
 * a search explores: all clocks exact, and every combination of fastest and slowest.
 */
export function pacesOf(nodes: number, { drift }: Bounds): readonly (readonly number[])[] {
  const right = Array.from({ length: nodes }, () => million);
  if (drift === 0) return [right];
  const wrong = Array.from({ length: 2 ** nodes }, (_, bits) =>
    right.map((pace, node) => ((bits >> node) & 1 ? pace + drift : pace - drift)),
  );
  return [right, ...wrong];
}

/** Infers the paces of the clocks from the clock readings in a script, preferring exact clocks. */
export function pacesIn<V extends ProtocolTypes>(
  model: Model<V>,
  script: Script<V>,
): readonly number[] | undefined {
  if (model.time === undefined) return undefined;
  return pacesOf(namesOf(model).length, boundsIn(model.time)).find((paces) =>
    script.every(({ at = 0, clock = at, ...action }) => {
      const node = "to" in action ? action.to : action.node;
      return shownAt(at, paces[node] ?? million) === clock;
    }),
  );
}

/** The reading of a clock with this pace at a real time. */
export const shownAt = (at: Time, pace: number): Time => Math.floor((at * million) / pace);

/** The real time that a clock with this pace needs to advance by `duration`. */
export const trueLength = (duration: Duration, pace: number): Duration =>
  Math.ceil((duration * pace) / million);
