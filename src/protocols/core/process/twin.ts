/** A class means what JavaScript says that it means. The pure step is only a faithful copy of it if it agrees with a twin. */
import { formatList } from "../../../text/index.ts";
import { copyOf, sameData } from "../data/index.ts";
import type { Chooser, Context, Input, ProtocolTypes, Transition } from "../protocol.ts";
import { beyondData } from "./beyond-data.ts";
import { differenceOf, keyOf, type Difference, type Outcome } from "./difference.ts";
import type { Fields } from "./fields.ts";
import type { Instance, Program } from "./program.ts";

type V = ProtocolTypes;

/** The pure step of a class does something else than the class. The message says what, and how to avoid it. */
export class TwinError extends TypeError {
  /** Where the difference shows, if its only cause is that the pure step sorts collections. */
  readonly sortedPlace: string | null;

  constructor(program: Program, { place, text }: Difference, isDueToOrder: boolean) {
    const { name } = program.Class;
    super(
      isDueToOrder
        ? `${name} depends on the order in which a Set or a Map was filled: ${text}. A copy has its entries sorted, so ` +
            "keep an array where the order matters, or sort the entries before you use them."
        : `${name} behaves differently when its fields are copied between steps, as they are in a search: ${text}. ${adviceFor(program)}`,
    );
    this.sortedPlace = isDueToOrder ? place : null;
  }
}

function adviceFor({ privateFields }: Program): string {
  if (privateFields.length > 0)
    return `A copy cannot include ${formatList(privateFields)}, so write \`private\` in place of the #.`;
  return (
    "Keep all state in the instance's own fields, and not in a closure, a promise or a variable of the module. A copy loses the identity " +
    "of an object, so compare objects, including constants, with `sameData`, and do not change one object through two fields."
  );
}

/** One step, as the pure function takes it and as the twin does. */
export interface Comparison {
  readonly pure: Transition<V>;
  readonly plain: Transition<V>;
  /** Null if the two agree. Otherwise, they differ only in the order of arrays that were made from collections. */
  readonly permutation: TwinError | null;
  /** Takes the same step again, on a twin that has come to the same point. */
  readonly repeat: (twin: Twin) => void;
}

/**
 * On a network that delivers in "any order", the order of a step's messages does not matter, whereas on "fifo" links it does. With
 * "sorted", a class that depends on the order of a collection runs with its entries sorted, instead of being refused.
 */
export type OrderPolicy = "any order" | "fifo" | "sorted";

interface ComparisonOptions {
  readonly order: OrderPolicy;
  /** The input with its arrays in the order that twins have given them. */
  readonly ownInput?: Input<V> | undefined;
  /** Encloses every run of a handler but the first. */
  readonly quietly?: (<T>(work: () => T) => T) | undefined;
}

/** An instance that is made once and never copied. */
export class Twin {
  readonly #program: Program;
  #instance: Instance | undefined;
  /** The instance of the latest pure step. */
  #copy: Instance | undefined;
  #passing: Instance | undefined;
  /** The fields after the latest step, with their collections in the order of insertion. */
  #inserted: Fields;
  /** What the twin has saved in its latest step, if the order of insertion differs from the sorted one. */
  readonly savedAsInserted = new Map<unknown, Fields>();

  /** @param state that of a node which is about to start, or to which a wrapper has moved it. */
  constructor(program: Program, state: Fields) {
    this.#program = program;
    this.#inserted = state;
  }

  /** @throws TwinError if the pure step, taken in this state, does something else than the twin. */
  compare(state: Fields, input: Input<V>, context: Context, options: ComparisonOptions): Comparison {
    const { order, ownInput = input, quietly = (work) => work() } = options;
    const [program, before, choices] = [this.#program, this.#inserted, new Choices(context)];
    const pure = attempt(() => {
      const recording = choices.recording();
      this.#copy = program.instanceFor(state, input, recording);
      const effects = this.#copy.handle(input, recording);
      return { state: this.#copy.data("sorted", state), effects, offered: choices.offered };
    });
    const plain = quietly(() =>
      attempt(() => {
        const effects = this.#take(ownInput, choices.repeating());
        const sorted = this.#instance!.data("sorted", "error" in pure ? state : (pure.state as Fields));
        this.#inserted = this.#instance!.data("as inserted", sorted);
        return { state: sorted, effects, offered: choices.offered };
      }),
    );
    if ("error" in pure && "error" in plain) throw pure.error;
    const difference = differenceOf(pure, plain, order === "fifo");
    const inserted = this.#inserted;
    const repeat = (twin: Twin): void => {
      twin.#take(ownInput, choices.repeating());
      twin.#inserted = inserted;
    };
    if (difference === null) return { pure, plain, permutation: null, repeat } as Comparison;
    // If a copy that keeps the order of insertion does what the twin did, then sorting is the only cause.
    const unsorted = quietly(() =>
      attempt(() => {
        const repeating = choices.repeating();
        const instance = program.instanceFor(before, ownInput, repeating);
        const effects = instance.handle(ownInput, repeating);
        return { state: instance.data("sorted"), effects, offered: choices.offered };
      }),
    );
    const isDueToOrder =
      "error" in plain ? "error" in unsorted : keyOf(unsorted, false) === keyOf(plain, false);
    if (isDueToOrder && order === "sorted") {
      if ("error" in pure) throw pure.error;
      [this.#instance, this.#inserted] = [undefined, pure.state as Fields];
      return { pure, plain: pure, permutation: null, repeat };
    }
    const error = new TwinError(program, difference, isDueToOrder);
    if (!isDueToOrder || !difference.isPermutation) throw error;
    return { pure, plain, permutation: error, repeat } as Comparison;
  }

  #take(input: Input<V>, context: Context): Transition<V>["effects"] {
    this.savedAsInserted.clear();
    this.#instance ??= this.#program.instanceFor(this.#inserted, input, context);
    this.#instance.onSave ??= (value, inserted) =>
      inserted !== value && this.savedAsInserted.set(value, inserted);
    return this.#instance.handle(input, context);
  }

  /** @throws TwinError if the instance has done anything since its latest step, as it does when a promise settles. */
  requireIdle(): void {
    if (this.#instance === undefined) return;
    const [{ effects }, state] = [this.#instance, this.#instance.data("as inserted", this.#inserted)];
    const difference = differenceOf({ state: this.#inserted, effects: [] }, { state, effects }, true);
    if (difference === null) return;
    throw new TwinError(
      this.#program,
      { ...difference, text: `after its handler has returned, ${difference.text}` },
      false,
    );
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

  isStill(): boolean {
    [this.#copy, this.#passing] = [this.#passing, undefined];
    return this.#instance!.data("as inserted", this.#inserted) === this.#inserted;
  }

  /** See {@link beyondData}. */
  beyondData(constants: Map<object, number>): string {
    return beyondData(this.#instance!.fields, this.#copy!.fields, constants);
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

  /** Looks an option up by its value, since the options may come from a collection. */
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
