import {
  broadcast,
  compareBallots,
  highestBallot,
  isAbove,
  type Ballot,
  type NodeId,
} from "../../../src/protocols/core/index.ts";
import type { NamedSolution } from "../../../src/judge/core/exercise.ts";
import {
  acceptors,
  isNack,
  isPersist,
  nack,
  remembering,
  reporting,
  reference,
  saying,
  type Effects,
  type Role,
  type State,
  type Step,
} from "../../../src/judge/exercises/acceptor/mutants/accepting.ts";
import type { AcceptorModule } from "../../../src/judge/exercises/acceptor/port.ts";
import type { AcceptorRole } from "../../../src/protocols/single-decree/index.ts";

/** The variables of Lamport's specification of Paxos in TLA+; a round of -1 means none. */
interface Spec {
  readonly maxBal: Ballot;
  readonly maxVBal: Ballot;
  readonly maxVal: string;
}

const none: Ballot = { round: -1, node: -1 };

/** An acceptor with no field of the contract in its state. It sends no nacks and ignores repeated prepares. */
const inPapersWords: NamedSolution<AcceptorModule> = {
  name: "keeps maxBal, maxVBal and maxVal, as Lamport’s specification does",
  module: {
    acceptorRole: () =>
      ({
        initial: { maxBal: none, maxVBal: none, maxVal: "" },
        onPrepare(state: Spec, from: number, { ballot }: { readonly ballot: Ballot }) {
          if (compareBallots(ballot, state.maxBal) <= 0) return { state, effects: [] };
          const next = { ...state, maxBal: ballot };
          const { maxVBal, maxVal } = state;
          const accepted = maxVBal.round < 0 ? null : { ballot: maxVBal, value: maxVal };
          return {
            state: next,
            effects: [
              { kind: "persist", value: next },
              { kind: "send", to: from, message: { kind: "promise", ballot, accepted } },
            ],
          };
        },
        onAccept(
          state: Spec,
          _: number,
          { ballot, value }: { readonly ballot: Ballot; readonly value: string },
          learners: readonly number[],
        ) {
          if (compareBallots(ballot, state.maxBal) < 0) return { state, effects: [] };
          const next: Spec = { maxBal: ballot, maxVBal: ballot, maxVal: value };
          return {
            state: next,
            effects: [
              { kind: "persist", value: next },
              ...broadcast(learners, { kind: "accepted" as const, ballot, value }),
            ],
          };
        },
      }) as unknown as AcceptorRole<string>,
  },
};

const isRepeated = ({ promised }: State, { ballot }: { readonly ballot: Ballot }): boolean =>
  promised !== null && compareBallots(ballot, promised) === 0;

const withoutNacks = (step: Step): Step =>
  saying(step, (effects) => effects.filter((effect) => !isNack(effect)));

/** Adds a field of its own to the state. */
const keeping = <Own extends object>(initial: Own, next: (own: Own, from: NodeId) => Own): Partial<Role> => {
  const keep = (before: State, from: NodeId, step: Step): Step => {
    const own = next({ ...initial, ...before }, from);
    return remembering(step, (state) => ({ ...own, ...state }));
  };
  return {
    initial: { ...initial, ...reference.initial },
    onPrepare: (state, from, message) => keep(state, from, reference.onPrepare(state, from, message)),
    onAccept: (state, from, message, learners) =>
      keep(state, from, reference.onAccept(state, from, message, learners)),
  };
};

/** Keeps the lowest acceptable ballot in a field of its own, and decides by that alone. */
interface Floored extends State {
  readonly floor: Ballot | null;
}

const floored = (step: Step): Step =>
  remembering(step, (state) => ({ ...state, floor: state.promised }) as Floored);

const always = (step: Step): Effects => [
  { kind: "persist", value: step.state },
  ...step.effects.filter((effect) => !isPersist(effect)),
];

/** Correct solutions that differ from the reference. */
export const variants: readonly NamedSolution<AcceptorModule>[] = [
  ...acceptors({
    "accepts only at the promised ballot, as in “The Part-Time Parliament”": {
      onAccept: (state, from, message, learners) =>
        isRepeated(state, message)
          ? reference.onAccept(state, from, message, learners)
          : { state, effects: [nack(from, message.ballot, state.promised ?? message.ballot)] },
    },
    "sends no nacks": {
      onPrepare: (state, from, message) => withoutNacks(reference.onPrepare(state, from, message)),
      onAccept: (state, from, message, learners) =>
        withoutNacks(reference.onAccept(state, from, message, learners)),
    },
    "ignores a duplicate prepare": {
      onPrepare: (state, from, message) =>
        isRepeated(state, message) ? { state, effects: [] } : reference.onPrepare(state, from, message),
    },
    "refuses a duplicate prepare": {
      onPrepare: (state, from, message) =>
        isRepeated(state, message)
          ? { state, effects: [nack(from, message.ballot, message.ballot)] }
          : reference.onPrepare(state, from, message),
    },
    "sends a nack to the proposer whose ballot is preempted": {
      onPrepare(state, from, message) {
        const step = reference.onPrepare(state, from, message);
        const { promised } = state;
        return promised === null || !isAbove(message.ballot, promised)
          ? step
          : saying(step, (effects) => [...effects, nack(promised.node, promised, message.ballot)]);
      },
    },
    "persists in every step": {
      onPrepare(state, from, message) {
        const step = reference.onPrepare(state, from, message);
        return { ...step, effects: always(step) };
      },
      onAccept(state, from, message, learners) {
        const step = reference.onAccept(state, from, message, learners);
        return { ...step, effects: always(step) };
      },
    },
    "persists twice before it replies": {
      onPrepare: (state, from, message) =>
        saying(reference.onPrepare(state, from, message), (effects) => [
          ...effects.filter(isPersist),
          ...effects,
        ]),
      onAccept: (state, from, message, learners) =>
        saying(reference.onAccept(state, from, message, learners), (effects) => [
          ...effects.filter(isPersist),
          ...effects,
        ]),
    },
    "tells the learners from last to first": {
      onAccept: (state, from, message, learners) =>
        reference.onAccept(state, from, message, learners.toReversed()),
    },
    "tells every learner twice, and the proposer as well": {
      onAccept(state, from, message, learners) {
        const { ballot, value } = message;
        const step = reference.onAccept(state, from, message, learners);
        return step.effects.some(isNack)
          ? step
          : saying(step, (effects) => [
              ...effects,
              ...broadcast([...learners, from], { kind: "accepted" as const, ballot, value }),
            ]);
      },
    },
    "records the sender of the last request": keeping<{ lastAskedBy: NodeId | null }>(
      { lastAskedBy: null },
      (_, from) => ({
        lastAskedBy: from,
      }),
    ),
    "counts its requests": keeping({ asked: 0 }, ({ asked }) => ({ asked: asked + 1 })),
    "records the senders of all requests": keeping<{ callers: readonly NodeId[] }>(
      { callers: [] },
      ({ callers }, from) => ({
        callers: [...callers, from],
      }),
    ),
    "adds fields to its promises and to its accepted proposal": {
      onPrepare: (state, from, message) =>
        reporting(
          reference.onPrepare(state, from, message),
          (promise) => ({ ...promise, node: 7 }) as typeof promise,
        ),
      onAccept: (state, from, message, learners) =>
        remembering(reference.onAccept(state, from, message, learners), (next) =>
          next === state ? state : { ...next, accepted: { ...next.accepted!, from } as State["accepted"] },
        ),
    },
    "treats its accepted ballot as promised, without storing it twice": {
      onPrepare: (state, from, message) =>
        remembering(reference.onPrepare(bound(state), from, message), (next) =>
          next.promised === bound(state).promised ? state : next,
        ),
      onAccept: (state, from, message, learners) =>
        remembering(reference.onAccept(bound(state), from, message, learners), (next) => ({
          ...next,
          promised: state.promised,
        })),
    },
    "keeps its promise in a custom field": {
      initial: { ...reference.initial, floor: null } as Floored,
      onPrepare: (state, from, message) =>
        floored(reference.onPrepare({ ...state, promised: (state as Floored).floor }, from, message)),
      onAccept: (state, from, message, learners) =>
        floored(
          reference.onAccept({ ...state, promised: (state as Floored).floor }, from, message, learners),
        ),
    },
    "answers only the owner of a ballot": {
      onPrepare: (state, from, message) =>
        from === message.ballot.node ? reference.onPrepare(state, from, message) : { state, effects: [] },
      onAccept: (state, from, message, learners) =>
        from === message.ballot.node
          ? reference.onAccept(state, from, message, learners)
          : { state, effects: [] },
    },
    "announces its accepted proposal again after promising a higher ballot": {
      onAccept: (state, from, message, learners) =>
        state.accepted !== null && compareBallots(state.accepted.ballot, message.ballot) === 0
          ? { state, effects: broadcast(learners, { kind: "accepted" as const, ...state.accepted }) }
          : reference.onAccept(state, from, message, learners),
    },
    "adds its id to accepted messages": {
      onAccept: (state, from, message, learners) =>
        saying(reference.onAccept(state, from, message, learners), (effects) =>
          effects.map((effect) =>
            effect.kind === "send" && !isNack(effect)
              ? { ...effect, message: { ...effect.message, acceptor: 1 } }
              : effect,
          ),
        ),
    },
    "sends a nack to the preempted proposer before it persists and promises": {
      onPrepare(state, from, message) {
        const step = reference.onPrepare(state, from, message);
        const { promised } = state;
        return promised === null || !isAbove(message.ballot, promised)
          ? step
          : saying(step, (effects) => [nack(promised.node, promised, message.ballot), ...effects]);
      },
    },
  }),
  inPapersWords,
  ...acceptors({
    "stores its fields in another order": {
      onPrepare: (state, from, message) =>
        remembering(reference.onPrepare(state, from, message), ({ promised, accepted }) => ({
          accepted,
          promised,
        })),
    },
  }),
];

const bound = (state: State): State => ({
  ...state,
  promised: highestBallot(state.promised, state.accepted?.ballot ?? null),
});
