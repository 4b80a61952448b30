import {
  type Duration,
  type Script,
  type Time,
  type Vocabulary,
  namesOf,
  type Model,
  type TimeBounds,
} from "../../../protocols/core/index.ts";

/** The {@link TimeBounds} of a model with all defaults filled in. */
export interface Bounds {
  readonly tick: Duration;
  /** The most that a clock goes wrong, in microseconds a second. */
  readonly drift: number;
  /** The longest is infinite if messages may take any time. */
  readonly delay: { readonly min: Duration; readonly max: Duration };
  readonly pause: Duration;
  /** Infinite if a run may go on for ever. */
  readonly until: Time;
}

export function boundsIn({ tick, drift = 0, delay = {}, pause = 0, until = Infinity }: TimeBounds): Bounds {
  const { min = 1, max = Infinity } = delay;
  return { tick, drift: Math.round(drift * million), delay: { min, max }, pause, until };
}

/** How long a run of a protocol that looks at its clock lasts by default, in ticks. */
export const usualTicks = 50;

const million = 1_000_000;

/** Of a clock that is right: see {@link pacesOf}. */
export const rightPace = million;

/**
 * A pace is how many true microseconds a clock takes for a million of its own. These are the paces that clocks have in a run: all
 * are right, or each is as fast or as slow as the drift allows.
 */
export function pacesOf(nodes: number, { drift }: Bounds): readonly (readonly number[])[] {
  const right = Array.from({ length: nodes }, () => million);
  if (drift === 0) return [right];
  const wrong = Array.from({ length: 2 ** nodes }, (_, bits) =>
    right.map((pace, node) => ((bits >> node) & 1 ? pace + drift : pace - drift)),
  );
  return [right, ...wrong];
}

/** The paces that the clocks must have had in a run; by default all were right. */
export function pacesIn<V extends Vocabulary>(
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

/** What a clock of this pace shows at this moment. */
export const shownAt = (at: Time, pace: number): Time => Math.floor((at * million) / pace);

/** How long it truly takes until a clock of this pace has gone on by `duration`. */
export const trueLength = (duration: Duration, pace: number): Duration =>
  Math.ceil((duration * pace) / million);
