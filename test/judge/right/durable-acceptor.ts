import { durable, reference, sparing } from "../../../src/judge/exercises/durable-acceptor/mutants.ts";
import { saying, writes } from "../../../src/judge/exercises/acceptor/mutants/accepting.ts";
import { variants as acceptors } from "./acceptor.ts";

/** Correct solutions that differ from the reference. */
export const variants = [
  ...acceptors.map(sparing),
  ...durable({
    "returns a new state when nothing has changed, its fields in another order": {
      onPrepare(state, from, message) {
        const step = reference.onPrepare(state, from, message);
        const { accepted, promised } = step.state;
        return saying(
          { ...step, state: { accepted, promised } },
          writes(() => ({ accepted, promised })),
        );
      },
    },
  }),
];
