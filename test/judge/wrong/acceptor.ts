import {
  broadcast,
  compareBallots,
  isAbove,
  type Ballot,
  type NodeId,
} from "../../../src/protocols/core/index.ts";
import {
  nack,
  reference,
  whenAccepting,
  whenPreparing,
  writesNothing,
  type Role,
  type State,
  type Step,
} from "../../../src/judge/exercises/acceptor/mutants/accepting.ts";
import type { AcceptorModule } from "../../../src/judge/exercises/acceptor/port.ts";
import type { WrongTry } from "./tries.ts";

const acceptor = (changed: Partial<Role>): AcceptorModule => ({
  acceptorRole: () => ({ ...reference, ...changed }),
});

/** The refusal of a ballot below the promise; null for another ballot. */
const refusal = (state: State, from: NodeId, ballot: Ballot): Step | null =>
  state.promised !== null && isAbove(state.promised, ballot)
    ? { state, effects: [nack(from, ballot, state.promised)] }
    : null;

const promise = (to: NodeId, ballot: Ballot, accepted: State["accepted"]): Step => ({
  state: { promised: ballot, accepted },
  effects: [
    { kind: "persist", value: { promised: ballot, accepted } },
    { kind: "send", to, message: { kind: "promise", ballot, accepted } },
  ],
});

const vote = (promised: Ballot | null, ballot: Ballot, value: string, learners: readonly NodeId[]): Step => {
  const state = { promised, accepted: { ballot, value } };
  return {
    state,
    effects: [
      { kind: "persist", value: state },
      ...broadcast(learners, { kind: "accepted" as const, ballot, value }),
    ],
  };
};

export const tries: readonly WrongTry<AcceptorModule>[] = [
  {
    name: "accepts without raising its promise",
    module: acceptor({
      onAccept: (state, from, { ballot, value }, learners) =>
        refusal(state, from, ballot) ?? vote(state.promised, ballot, value, learners),
    }),
    causes: ["never lets a late proposal replace a higher one"],
  },
  {
    name: "replies, and then persists",
    module: acceptor({
      onPrepare(state, from, { ballot }) {
        const step = refusal(state, from, ballot) ?? promise(from, ballot, state.accepted);
        return { ...step, effects: step.effects.toReversed() };
      },
    }),
    causes: ["persists its state before it replies"],
  },
  {
    name: "compares an accept with its accepted ballot only, and does not check prepares",
    module: acceptor({
      onPrepare: (state, from, { ballot }) => promise(from, ballot, state.accepted),
      onAccept: (state, _, { ballot, value }, learners) =>
        state.accepted !== null && isAbove(state.accepted.ballot, ballot)
          ? { state, effects: [] }
          : vote(ballot, ballot, value, learners),
    }),
    causes: ["refuses a prepare below its promise", "refuses an accept below its promise"],
  },
  {
    name: "forgets its accepted proposal when it promises",
    module: acceptor({
      onPrepare: (state, from, { ballot }) => refusal(state, from, ballot) ?? promise(from, ballot, null),
    }),
    causes: [
      "promises a higher ballot, and reports the proposal that it has accepted",
      "tells the truth when a prepare is duplicated",
    ],
  },
  {
    name: "accepts only above its promise, never at it",
    module: acceptor({
      onAccept: (state, from, { ballot, value }, learners) =>
        state.promised !== null && compareBallots(ballot, state.promised) <= 0
          ? { state, effects: [nack(from, ballot, state.promised)] }
          : vote(ballot, ballot, value, learners),
    }),
    causes: ["accepts at the promised ballot, and tells every learner"],
  },
  {
    name: "writes nothing",
    module: acceptor({ ...whenPreparing(writesNothing), ...whenAccepting(writesNothing) }),
    causes: ["persists its state before it replies"],
  },
];
