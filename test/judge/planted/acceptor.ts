import {
  acceptors,
  reference,
  nack,
  writes,
  type State,
} from "../../../src/judge/exercises/acceptor/mutants/accepting.ts";
import type { Ballot } from "../../../src/protocols/core/index.ts";

const isBelow = (ballot: Ballot, promised: State["promised"]): boolean => {
  const number = ({ round, node }: Ballot): number => 128 * round + (node & 127);
  return promised !== null && number(ballot) < number(promised);
};

/** More fields, which the reference does not need. */
interface Own extends State {
  readonly report?: State["accepted"];
  readonly asked?: number;
}

export const planted = acceptors({
  "sends accepted to at most nine learners": {
    onAccept: (state, from, message, learners) =>
      reference.onAccept(state, from, message, learners.slice(0, 9)),
  },
  "stores node ids in 7 bits, so that 226 becomes 98": {
    onPrepare: (state, from, message) =>
      isBelow(message.ballot, state.promised)
        ? { state, effects: [nack(from, message.ballot, state.promised!)] }
        : reference.onPrepare({ ...state, promised: null }, from, message),
  },
});

export const contrived = acceptors({
  "reports the proposal that it held at the previous prepare": {
    onPrepare(state: Own, from, message) {
      const { state: next, effects } = reference.onPrepare(
        { ...state, accepted: state.report ?? null },
        from,
        message,
      );
      const after: Own = { ...next, accepted: state.accepted, report: state.accepted };
      return { state: after, effects: writes(() => after)(effects) };
    },
  },
  "forgets its accepted proposal at the third prepare": {
    onPrepare(state: Own, from, message) {
      const asked = (state.asked ?? 0) + 1;
      const { state: next, effects } = reference.onPrepare(
        asked >= 3 ? { ...state, accepted: null } : state,
        from,
        message,
      );
      const after: Own = { ...next, asked };
      return { state: after, effects: writes(() => after)(effects) };
    },
    onAccept(state: Own, from, message, learners) {
      const { state: next, effects } = reference.onAccept(state, from, message, learners);
      const after: Own = { ...next, asked: state.asked ?? 0 };
      return { state: after, effects: writes(() => after)(effects) };
    },
  },
});
