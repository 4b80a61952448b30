/**
 * A class means what JavaScript says that it means. The pure step is only a faithful copy of it if it agrees with a twin, an
 * instance that is never copied.
 *
 * A host that follows real runs puts `twins` into a step's context, which passes through any wrapper. A simulation whose states are read goes on with
 * the pure result, so that it replays the search's scripts. The second opinion goes on with the twin's, so that the properties
 * judge the program as it was written.
 */
import { copyOf, sameData } from "../data/index.ts";
import type { Chooser, Context, Input, ProtocolTypes, Transition } from "../protocol.ts";
import { beyondData } from "./beyond-data.ts";
import { differenceOf, type Outcome } from "./difference.ts";
import type { Fields } from "./notes.ts";
import type { Instance, Program } from "./program.ts";
import { TwinError } from "./twin-error.ts";

type V = ProtocolTypes;

/** One step, as the pure function takes it and as the twin does. */
export interface Comparison {
  readonly pure: Transition<V>;
  readonly plain: Transition<V>;
  /** What {@link Twin.repeat} needs. */
  readonly taken: { readonly input: Input<V>; readonly choices: Choices; readonly state: Fields };
}

/** An instance that is made once and never copied. */
export class Twin {
  readonly #program: Program;
  #instance: Instance | undefined;
  /** The instance of the latest pure step. */
  #copy: Instance | undefined;
  #passing: Instance | undefined;
  /** The fields after the latest step. */
  #state: Fields;

  /** @param state that of a node which is about to start, or to which a wrapper has moved it. */
  constructor(program: Program, state: Fields) {
    this.#program = program;
    this.#state = state;
  }

  /**
   * @param quietly encloses every run of a handler but the first.
   * @throws TwinError if the pure step, taken in this state, does something else than the twin.
   */
  compare(
    state: Fields,
    input: Input<V>,
    context: Context,
    quietly = <T>(work: () => T): T => work(),
  ): Comparison {
    const choices = new Choices(context);
    const pure = attempt(() => this.#onCopy(state, input, choices, choices.recording()));
    const plain = quietly(() =>
      attempt(() => {
        const effects = this.#take(input, choices.repeating());
        this.#state = this.#instance!.data("error" in pure ? state : (pure.state as Fields));
        return { state: this.#state, effects, offered: choices.offered };
      }),
    );
    if ("error" in pure && "error" in plain) throw pure.error;
    const difference = differenceOf(pure, plain);
    if (difference === null)
      return { pure, plain, taken: { input, choices, state: this.#state } } as Comparison;
    const repeats = (): boolean => {
      const again = quietly(() => attempt(() => this.#onCopy(state, input, choices, choices.repeating())));
      return "error" in pure ? "error" in again : differenceOf(pure, again) === null;
    };
    // A result may alternate, as that of a regular expression with the flag `g` does.
    throw new TwinError(this.#program, difference, repeats() && repeats() ? "copying" : "nondeterminism");
  }

  /** Takes a step that another twin has taken from the same point. */
  repeat({ input, choices, state }: Comparison["taken"]): void {
    this.#take(input, choices.repeating());
    this.#state = state;
  }

  #onCopy(state: Fields, input: Input<V>, choices: Choices, context: Context): Outcome {
    const copy = (this.#copy = this.#program.instanceFor(state, input, context));
    const effects = copy.handle(input, context);
    return { state: copy.data(state), effects, offered: choices.offered };
  }

  #take(input: Input<V>, context: Context): Transition<V>["effects"] {
    this.#instance ??= this.#program.instanceFor(this.#state, input, context);
    return this.#instance.handle(input, context);
  }

  /** @throws TwinError if the instance has done anything since its latest step, as it does when a promise settles. */
  requireIdle(): void {
    if (this.#instance === undefined) return;
    const [{ effects }, state] = [this.#instance, this.#instance.data(this.#state)];
    const difference = differenceOf({ state: this.#state, effects: [] }, { state, effects });
    if (difference === null) return;
    throw new TwinError(this.#program, `after its handler has returned, ${difference}`, "copying");
  }

  /**
   * Takes a step in which the pure function changes nothing, several times faster than {@link compare}. The caller compares the effects,
   * and asks {@link isStill} after a batch of such steps.
   */
  pass(state: Fields, input: Input<V>, context: Context): Transition<V>["effects"] {
    // This copy serves only to reveal the constants that the steps assign.
    (this.#passing ??= this.#program.instanceFor(state, input, context)).handle(input, context);
    return this.#take(input, context);
  }

  /** Ends a batch. Until then, {@link requireIdle} would take its changes for those of a promise. */
  isStill(): boolean {
    const before = this.#state;
    [this.#copy, this.#passing] = [this.#passing, undefined];
    this.#state = this.#instance!.data(before);
    return this.#state === before;
  }

  /** Call this once after {@link compare} or {@link isStill}. */
  beyondData(constants: Map<object, number>): string {
    const copy = this.#copy!.fields;
    this.#copy = undefined;
    return beyondData(this.#instance!.fields, copy, constants);
  }
}

function attempt(step: () => Outcome): Outcome {
  try {
    return step();
  } catch (error) {
    return { error };
  }
}

/** Makes a twin choose what the pure step has chosen. */
class Choices {
  readonly #context: Context;
  readonly #chosen: unknown[] = [];
  /** The options of each call of `choose` in the latest run of the step. */
  offered: unknown[] = [];

  constructor({ self, now, choose }: Context) {
    this.#context = { self, now, choose };
  }

  recording(): Context {
    return this.#with((options) => {
      const option = this.#context.choose!(options);
      this.#chosen.push(copyOf(option));
      return option;
    });
  }

  repeating(): Context {
    return this.#with((options) => {
      const chosen = this.#chosen[this.offered.length - 1];
      return options[
        Math.max(
          0,
          options.findIndex((option) => sameData(option, chosen)),
        )
      ]!;
    });
  }

  #with(pick: Chooser): Context {
    this.offered = [];
    if (this.#context.choose === undefined) return this.#context;
    const choose: Chooser = (options) => {
      this.offered.push(copyOf(options));
      return pick(options);
    };
    return { self: this.#context.self, now: this.#context.now, choose };
  }
}
