/**
 * Runs a class on one instance from its start to its crash. The pure step copies all fields each time, so that a run takes time
 * quadratic in the length of its log.
 */
import { copyOf } from "../data/index.ts";
import type {
  Chooser,
  Context,
  Effect,
  Input,
  Protocol,
  ProtocolTypes,
  Transition,
  Twins,
} from "../protocol.ts";
import { markPure } from "../purity.ts";
import type { Time } from "../time.ts";
import type { Fields } from "./notes.ts";
import type { Instance, Program } from "./program.ts";
import { quietly } from "./quietly.ts";

type V = ProtocolTypes;

/**
 * The protocol of a class, with states that only {@link plainState} can read. It needs no isolation, because an instance copies
 * whatever it receives, sends, decides and saves.
 */
export const withLiveInstances = <T extends ProtocolTypes>(protocol: Protocol<T>): Protocol<T> =>
  markPure({
    ...protocol,
    step: (state, input, { self, now, choose }) => protocol.step(state, input, { self, now, choose, twins }),
  });

/** The data for which a state stands, whether or not it came from {@link withLiveInstances}. */
export const plainState = <State>(state: State): State =>
  state instanceof LiveState ? (state.fields() as State) : state;

const twins: Twins = {
  step(program: Program, state: Fields | LiveState, input: Input<V>, context: Context): Transition<V> {
    const life = state instanceof LiveState ? state.resume() : new Life(program, context.self, state);
    const effects = life.take(input, context.now, context.choose);
    return { state: new LiveState(life, life.inputs.length), effects };
  },
};

/** An instance, and the steps that it has taken since it had the fields `first`. */
class Life {
  readonly inputs: Input<V>[] = [];
  /** Undefined before the first step, and once another life has taken it over. */
  instance: Instance | undefined;
  readonly #program: Program;
  readonly #self: number;
  readonly #first: Fields;
  readonly #times: Time[] = [];
  /** The index of the option that each call of `choose` has returned. */
  readonly #picks: number[] = [];
  #draw: Chooser | undefined;
  #saved: unknown;

  constructor(program: Program, self: number, first: Fields, instance?: Instance) {
    [this.#program, this.#self, this.#first, this.instance] = [program, self, first, instance];
  }

  take(input: Input<V>, now: Time, draw: Chooser | undefined): readonly Effect<V>[] {
    const context = { self: this.#self, now, choose: draw && this.#choose };
    this.#draw = draw;
    this.inputs.push(input);
    this.#times.push(now);
    this.instance ??= this.#program.instanceFor(this.#first, input, context);
    const effects = this.instance.handle(input, context);
    if (this.#program.durable.length === 0) return effects;
    // A write shares its unchanged parts with the previous one, which keeps traces small.
    return effects.map((effect) =>
      effect.kind === "persist"
        ? { ...effect, value: (this.#saved = copyOf(effect.value, this.#saved)) }
        : effect,
    );
  }

  readonly #choose: Chooser = (options) => {
    const option = this.#draw!(options);
    this.#picks.push(options.findIndex((other) => Object.is(other, option)));
    return option;
  };

  /** Another instance, which has taken the first steps of this one. */
  replayed(steps: number): Life {
    const again = new Life(this.#program, this.#self, this.#first);
    const repeat: Chooser = (options) => options[this.#picks[again.#picks.length]!]!;
    quietly(() =>
      this.inputs.slice(0, steps).forEach((input, nth) => again.take(input, this.#times[nth]!, repeat)),
    );
    return again;
  }

  /** Hands the instance over to a life that begins with a copy of its fields. */
  continued(): Life {
    const next = new Life(this.#program, this.#self, this.instance!.data(), this.instance);
    this.instance = undefined;
    return next;
  }
}

/** After this many steps, a copy of the fields replaces them, so that memory does not grow with the length of a run. */
const maxSteps = 20_000;

/** A moment in a life. It behaves as an immutable state, because a moment that the instance has left is restored by replaying. */
class LiveState {
  readonly #life: Life;
  readonly #steps: number;

  constructor(life: Life, steps: number) {
    this.#life = life;
    this.#steps = steps;
  }

  fields(): Fields {
    return this.#atThisMoment().instance!.data();
  }

  /** A life whose next step follows this moment. */
  resume(): Life {
    const life = this.#atThisMoment();
    return this.#steps < maxSteps ? life : life.continued();
  }

  #atThisMoment(): Life {
    const life = this.#life;
    return life.instance !== undefined && life.inputs.length === this.#steps
      ? life
      : life.replayed(this.#steps);
  }
}
