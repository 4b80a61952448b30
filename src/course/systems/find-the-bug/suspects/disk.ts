// exercises/find-the-bug/README.md shows this file as it is.
import { isAbove } from "../../../../protocols/core/index.ts";
import type { AcceptorRole } from "../../../../protocols/single-decree/index.ts";

/** The second suspect: an acceptor whose node may lose power. */
export const disk: AcceptorRole<string> = {
  initial: { promised: null, accepted: null },
  onPrepare(state, from, { ballot }) {
    const { promised, accepted } = state;
    if (promised !== null && !isAbove(ballot, promised)) {
      return { state, effects: [{ kind: "send", to: from, message: { kind: "nack", ballot, promised } }] };
    }
    return {
      state: { promised: ballot, accepted },
      effects: [
        { kind: "persist", value: state },
        { kind: "send", to: from, message: { kind: "promise", ballot, accepted } },
      ],
    };
  },
  onAccept(state, from, { ballot, value }, learners) {
    const { promised } = state;
    if (promised !== null && isAbove(promised, ballot)) {
      return { state, effects: [{ kind: "send", to: from, message: { kind: "nack", ballot, promised } }] };
    }
    const next = { promised: ballot, accepted: { ballot, value } };
    const news = { kind: "accepted" as const, ballot, value };
    return {
      state: next,
      effects: [
        { kind: "persist", value: next },
        ...learners.map((to) => ({ kind: "send" as const, to, message: news })),
      ],
    };
  },
};
