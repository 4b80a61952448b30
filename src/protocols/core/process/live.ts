/**
 * Runs a class on one instance from its start to its crash. The pure step copies all fields each time, so that a run takes time
 * quadratic in the length of its log.
 */
import type { Context, Input, ProtocolTypes, Transition, Twins } from "../protocol.ts";
import { Choices } from "./choices.ts";
import type { Fields } from "./notes.ts";
import type { Instance, Program } from "./program.ts";
import { quietly } from "./quietly.ts";

type V = ProtocolTypes;

/** Put this into a step's context only if nothing reads the resulting state except through {@link plainState}. */
export const liveInstances: Twins = {
  step(program: Program, state: Fields | LiveState, input: Input<V>, context: Context): Transition<V> {
    const life = state instanceof LiveState ? state.resume() : new Life(program, state);
    const effects = life.take(input, new Choices(context));
    return { state: new LiveState(life, life.steps.length), effects };
  },
};

/** The data for which a state stands, whether or not it came from {@link liveInstances}. */
export const plainState = <State>(state: State): State =>
  state instanceof LiveState ? (state.fields() as State) : state;

/** An instance, and the steps that it has taken since it had the fields `first`. */
class Life {
  readonly program: Program;
  readonly first: Fields;
  readonly steps: { readonly input: Input<V>; readonly choices: Choices }[] = [];
  /** Undefined before the first step, and once another life has taken it over. */
  instance: Instance | undefined;

  constructor(program: Program, first: Fields, instance?: Instance) {
    [this.program, this.first, this.instance] = [program, first, instance];
  }

  take(input: Input<V>, choices: Choices, context = choices.recording()): Transition<V>["effects"] {
    this.steps.push({ input, choices });
    this.instance ??= this.program.instanceFor(this.first, input, context);
    return this.instance.handle(input, context);
  }
}

/** After this many steps, a copy of the fields replaces them, so that memory does not grow with the length of a run. */
const maxSteps = 20_000;

/** A moment in a life. It behaves as an immutable state, because a moment that the instance has left is restored by replaying. */
class LiveState {
  readonly #life: Life;
  readonly #steps: number;

  constructor(life: Life, steps: number) {
    [this.#life, this.#steps] = [life, steps];
  }

  fields(): Fields {
    return this.#atThisMoment().instance!.data();
  }

  /** A life whose next step follows this moment. */
  resume(): Life {
    const life = this.#atThisMoment();
    if (life.steps.length < maxSteps) return life;
    const next = new Life(life.program, life.instance!.data(), life.instance);
    life.instance = undefined;
    return next;
  }

  #atThisMoment(): Life {
    const { program, first, steps, instance } = this.#life;
    if (instance !== undefined && steps.length === this.#steps) return this.#life;
    const again = new Life(program, first);
    quietly(() => {
      for (const { input, choices } of steps.slice(0, this.#steps))
        again.take(input, choices, choices.repeating());
    });
    return again;
  }
}
