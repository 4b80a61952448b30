import { compareBallots, isAbove, sameBallot } from "../../../../protocols/core/index.ts";
import { inPlaceOf } from "../../../core/exercise.ts";
import {
  acceptors,
  isNack,
  nack,
  remembering,
  reporting,
  reference,
  whenAccepting,
  whenPreparing,
  type State,
  type Step,
  type Effects,
  type Promised,
} from "./accepting.ts";

/** Changes what a promise says, given what the acceptor knew before. */
const telling = (
  change: (promise: Promised, before: State) => Partial<Promised>,
): Partial<typeof reference> => ({
  onPrepare: (state, from, message) =>
    reporting(reference.onPrepare(state, from, message), (promise) => ({
      ...promise,
      ...change(promise, state),
    })),
});

/** Builds an acceptor whose promise omits its accepted proposal whenever `isConcealed` holds. */
const concealing = (isConcealed: (promise: Promised, before: State) => boolean): Partial<typeof reference> =>
  telling((promise, before) => (isConcealed(promise, before) ? { accepted: null } : {}));

/** Mistakes in phase 1. */
export const promising = acceptors({
  "promises without reporting what it accepted": concealing(() => true),
  "reports its accepted value with the ballot of the new prepare": telling(({ ballot, accepted }) => ({
    accepted: accepted && { ...accepted, ballot },
  })),
  "reports its accepted value with the ballot of its previous promise": telling(
    ({ accepted }, { promised }) =>
      accepted && promised ? { accepted: { ...accepted, ballot: promised } } : {},
  ),
  "does not report a proposal to the node that proposed it": concealing(
    ({ ballot, accepted }) => accepted?.ballot.node === ballot.node,
  ),
  "reports its accepted proposal only when a prepare is duplicated": concealing(({ ballot }, { promised }) =>
    isAbove(ballot, promised),
  ),
  "puts its previous ballot into a promise instead of the new one": telling(({ ballot }, { promised }) => ({
    ballot: promised ?? ballot,
  })),
  ...inPlaceOf("onPrepare", {
    "promises every ballot, even a lower one": (state, from, message) =>
      reference.onPrepare({ ...state, promised: null }, from, message),
    "promises lower ballots and refuses higher ones": (state, from, message) =>
      state.promised !== null && isAbove(message.ballot, state.promised)
        ? { state, effects: [nack(from, message.ballot, state.promised)] }
        : reference.onPrepare({ ...state, promised: null }, from, message),
    "refuses a lower ballot, but lowers its promise to it": (state, from, message) => ({
      ...reference.onPrepare(state, from, message),
      state: { ...state, promised: message.ballot },
    }),
    "ignores the prepares of other nodes once it has accepted a proposal": (state, from, message) =>
      state.accepted !== null && state.accepted.ballot.node !== message.ballot.node
        ? { state, effects: [] }
        : reference.onPrepare(state, from, message),
    "names the refused ballot as the promised one in a nack": (state, from, message) => {
      const step = reference.onPrepare(state, from, message);
      return step.effects.some(isNack)
        ? { state, effects: [nack(from, message.ballot, message.ballot)] }
        : step;
    },
  }),
  "compares ballots by round only": {
    onPrepare: (state, from, message) => reference.onPrepare(sameRound(state, message), from, message),
    onAccept: (state, from, message, learners) =>
      reference.onAccept(sameRound(state, message), from, message, learners),
  },
  "does not report a proposal that was accepted in round 0": concealing(
    ({ accepted }) => !accepted?.ballot.round,
  ),
  ...inPlaceOf("onPrepare", {
    "compares ballots by node before round": (state, from, message) =>
      state.promised !== null && message.ballot.node > state.promised.node
        ? reference.onPrepare({ ...state, promised: null }, from, message)
        : reference.onPrepare(state, from, message),
    "compares ballots as strings, so that 9 is above 10": (state, from, message) => {
      const { promised } = state;
      const isLowerAsText =
        promised !== null &&
        `${promised.round}_${promised.node}` > `${message.ballot.round}_${message.ballot.node}`;
      return isLowerAsText
        ? { state, effects: [nack(from, message.ballot, promised)] }
        : reference.onPrepare({ ...state, promised: null }, from, message);
    },
  }),
  "treats a promise to node 0 as no promise": {
    onPrepare: (state, from, message) => reference.onPrepare(withoutZero(state), from, message),
    onAccept: (state, from, message, learners) =>
      reference.onAccept(withoutZero(state), from, message, learners),
  },
  ...inPlaceOf("onPrepare", {
    "forgets what it accepted when it promises": (state, from, message) =>
      remembering(reference.onPrepare(state, from, message), (next) =>
        next === state ? next : { ...next, accepted: null },
      ),
    "forgets what it accepted when it repeats a promise": (state, from, message) =>
      state.promised !== null && compareBallots(state.promised, message.ballot) === 0
        ? reference.onPrepare({ ...state, accepted: null }, from, message)
        : reference.onPrepare(state, from, message),
  }),
});

const sameRound = (state: State, { ballot }: { readonly ballot: State["promised"] & {} }): State =>
  state.promised?.round === ballot.round ? { ...state, promised: ballot } : state;

const withoutZero = (state: State): State =>
  state.promised?.node === 0 ? { ...state, promised: null } : state;

/**
 * Builds an acceptor whose handlers in `what` compare a request with the ballot that `bound` returns, instead of with the
 * promise.
 */
const boundBy = (
  bound: (state: State) => State["promised"],
  what: readonly ("onPrepare" | "onAccept")[],
): Partial<typeof reference> => {
  // The reference sees `bound` as the promise. After a refusal, `back` restores the original state.
  const from = (state: State): State => ({ ...state, promised: bound(state) });
  const back = (state: State, step: Step): Step => (step.effects.some(isNack) ? { ...step, state } : step);
  return {
    ...(what.includes("onPrepare") && {
      onPrepare: (state, node, message) => back(state, reference.onPrepare(from(state), node, message)),
    }),
    ...(what.includes("onAccept") && {
      onAccept: (state, node, message, learners) =>
        back(state, reference.onAccept(from(state), node, message, learners)),
    }),
  };
};

/** Mistakes in published code: the accepted and the promised ballot are confused, or 0 is treated as absent. */
export const published = acceptors({
  "compares an accept with its accepted ballot instead of its promise": boundBy(
    ({ accepted }) => accepted?.ballot ?? null,
    ["onAccept"],
  ),
  "compares a prepare with its accepted ballot instead of its promise": boundBy(
    ({ accepted }) => accepted?.ballot ?? null,
    ["onPrepare"],
  ),
  "treats a promise in round 0 as no promise": boundBy(
    ({ promised }) => (promised?.round === 0 ? null : promised),
    ["onPrepare", "onAccept"],
  ),
  "overwrites the ballot of its accepted proposal when it promises": {
    onPrepare(state, from, message) {
      const step = reference.onPrepare(state, from, message);
      if (state.accepted === null || step.effects.some(isNack)) return step;
      const accepted = { ...state.accepted, ballot: message.ballot };
      return remembering(step, (next) => ({ ...next, accepted }));
    },
  },
  ...inPlaceOf("onAccept", {
    "accepts only one proposal per round": (state, from, message, learners) => {
      const { accepted } = state;
      const isRival =
        accepted?.ballot.round === message.ballot.round && !sameBallot(accepted.ballot, message.ballot);
      return isRival ? { state, effects: [] } : reference.onAccept(state, from, message, learners);
    },
    "lowers its promise to its accepted ballot when it refuses an accept": (
      state,
      from,
      message,
      learners,
    ) => {
      const step = reference.onAccept(state, from, message, learners);
      return step.effects.some(isNack)
        ? { ...step, state: { ...state, promised: state.accepted?.ballot ?? state.promised } }
        : step;
    },
  }),
  "sends its nacks to the owner of the promised ballot": {
    ...whenPreparing(toPromised),
    ...whenAccepting(toPromised),
  },
});

function toPromised(effects: Effects, { promised }: State): Effects {
  return effects.map((effect) =>
    effect.kind === "send" && isNack(effect) && promised !== null ? { ...effect, to: promised.node } : effect,
  );
}
