import type { Model } from "../../../src/engine/check/index.ts";
import type { Context, Effect, Input } from "../../../src/protocols/core/index.ts";

interface Fields {
  readonly n?: number;
  readonly round?: number;
  readonly id?: number;
  readonly ids?: readonly number[];
}

/** The vocabulary of protocols that a test writes in a few lines. */
export interface Sketch {
  readonly state: Fields;
  readonly message: Fields;
  readonly request: Fields;
  readonly persisted: Fields;
  readonly timer: "t";
  readonly decision: number;
}

export const timer: Effect<Sketch> = { kind: "set-timer", timer: "t", after: { min: 1, max: 1 } };
export const send = (to: number, n = 0): Effect<Sketch> => ({ kind: "send", to, message: { n } });

/** A model whose nodes begin with an empty state. @param step returns the next state, followed by the effects. */
export const modelOf = (
  nodes: number,
  rest: Partial<Model<Sketch>>,
  step: (state: Fields, input: Input<Sketch>, context: Context) => readonly [Fields, ...Effect<Sketch>[]],
): Model<Sketch> => ({
  protocol: {
    name: "a sketch",
    initial: () => ({}),
    step(...given) {
      const [state, ...effects] = step(...given);
      return { state, effects };
    },
  },
  nodes,
  ...rest,
});
