import { copyOf, sameData } from "../data/index.ts";
import type { Chooser, Context } from "../protocol.ts";

/** Makes a step that is taken again choose what it chose the first time. */
export class Choices {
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
