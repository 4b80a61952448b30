import { broadcast, compareBallots, type Ballot, type NodeId } from "../../../../protocols/core/index.ts";
import {
  acceptorRole,
  type AcceptorRole,
  type AcceptorTransition,
} from "../../../../protocols/single-decree/index.ts";
import { variationsOf, inPlaceOf } from "../../../core/exercise.ts";
import type { AcceptorModule } from "../port.ts";

export type Role = AcceptorRole<string>;
export type Step = AcceptorTransition<string>;
export type State = Step["state"];
export type Effects = Step["effects"];
export type Effect = Effects[number];

export const reference = acceptorRole<string>();

/** Acceptors that differ from the reference, by their names. */
export const acceptors = (changes: Readonly<Record<string, Partial<Role>>>) =>
  variationsOf(reference, changes, (role): AcceptorModule => ({ acceptorRole: () => role }));

/** Changes what the step remembers and writes, but not what it sends. */
export const remembering = (step: Step, change: (state: State) => State): Step => {
  const state = change(step.state);
  return { state, effects: writes(() => state)(step.effects) };
};

export const saying = (step: Step, change: (effects: Effects) => Effects): Step => ({
  ...step,
  effects: change(step.effects),
});

type Change = (effects: Effects, before: State, after: State) => Effects;

/** Builds variations of a role that change the effects of one of its handlers. */
export function changesOf(role: Role) {
  const changed = (before: State, { state, effects }: Step, change: Change): Step => ({
    state,
    effects: change(effects, before, state),
  });
  return {
    whenPreparing: (change: Change): Partial<Role> => ({
      onPrepare: (state, ...request) => changed(state, role.onPrepare(state, ...request), change),
    }),
    whenAccepting: (change: Change): Partial<Role> => ({
      onAccept: (state, ...request) => changed(state, role.onAccept(state, ...request), change),
    }),
  };
}

export const { whenPreparing, whenAccepting } = changesOf(reference);

/** Changes the promises of a step. */
export const reporting = (step: Step, change: (promise: Promised) => Message): Step =>
  saying(step, (effects) =>
    effects.map((effect) =>
      effect.kind === "send" && effect.message.kind === "promise"
        ? { ...effect, message: change(effect.message) }
        : effect,
    ),
  );

type Message = Extract<Effect, { kind: "send" }>["message"];
export type Promised = Extract<Message, { kind: "promise" }>;

export const nack = (to: NodeId, ballot: Ballot, promised: Ballot): Effect => ({
  kind: "send",
  to,
  message: { kind: "nack", ballot, promised },
});

export const isNack = (effect: Effect): boolean => effect.kind === "send" && effect.message.kind === "nack";

export const isPersist = ({ kind }: Effect): boolean => kind === "persist";

/** Mistakes in phase 2. */
export const accepting = acceptors({
  ...inPlaceOf("onAccept", {
    "accepts without raising its promise": (state, from, message, learners) =>
      remembering(reference.onAccept(state, from, message, learners), (next) => ({
        ...next,
        promised: state.promised,
      })),
    "accepts every proposal, whatever it has promised": (state, from, message, learners) =>
      reference.onAccept({ ...state, promised: null }, from, message, learners),
    "sends a nack for a late proposal, but then accepts it": (state, from, message, learners) => {
      const refusal = reference.onAccept(state, from, message, learners).effects.filter(isNack);
      const step = reference.onAccept({ ...state, promised: null }, from, message, learners);
      return saying(step, ([write, ...sends]) => [write!, ...refusal, ...sends]);
    },
    "refuses a late proposal, but records it as accepted": (state, from, message, learners) => {
      const step = reference.onAccept(state, from, message, learners);
      if (!step.effects.some(isNack)) return step;
      const { ballot, value } = message;
      const next: State = { ...state, accepted: { ballot, value } };
      return { state: next, effects: [{ kind: "persist", value: next }, ...step.effects] };
    },
    "keeps the first proposal that it accepted instead of the highest": (state, from, message, learners) =>
      remembering(reference.onAccept(state, from, message, learners), (next) => ({
        ...next,
        accepted: state.accepted ?? next.accepted,
      })),
    "never accepts a second proposal": (state, from, message, learners) =>
      state.accepted === null ? reference.onAccept(state, from, message, learners) : { state, effects: [] },
    "accepts its previous value again instead of the proposed one": (state, from, message, learners) =>
      reference.onAccept(
        state,
        from,
        { ...message, value: state.accepted?.value ?? message.value },
        learners,
      ),
    "accepts a late proposal if it has already accepted the same value": (state, from, message, learners) =>
      reference.onAccept(
        state.accepted?.value === message.value ? { ...state, promised: null } : state,
        from,
        message,
        learners,
      ),
    "announces its promised ballot instead of the accepted one": (state, from, message, learners) =>
      saying(reference.onAccept(state, from, message, learners), (effects) =>
        effects.map((effect): Effect =>
          effect.kind === "send" && effect.message.kind === "accepted"
            ? { ...effect, message: { ...effect.message, ballot: state.promised ?? message.ballot } }
            : effect,
        ),
      ),
    "sends accepted to the proposer instead of the learners": (state, from, message, learners) =>
      reference.onAccept(state, from, message, learners.length === 0 ? learners : [from]),
    "sends accepted to the first learner only": (state, from, message, learners) =>
      reference.onAccept(state, from, message, learners.slice(0, 1)),
    "ignores a proposal whose value is falsy": (state, from, message, learners) =>
      message.value ? reference.onAccept(state, from, message, learners) : { state, effects: [] },
    "forgets an accepted proposal whose value is null": (state, from, message, learners) =>
      remembering(reference.onAccept(state, from, message, learners), (next) => ({
        ...next,
        accepted: next.accepted?.value === null ? null : next.accepted,
      })),
    "sends accepted even for a proposal that it refuses": (state, from, message, learners) => {
      const step = reference.onAccept(state, from, message, learners);
      const { ballot, value } = message;
      return step.effects.some(isNack)
        ? {
            state,
            effects: [...step.effects, ...broadcast(learners, { kind: "accepted" as const, ballot, value })],
          }
        : step;
    },
    "accepts only above its promise": (state, from, message, learners) =>
      state.promised !== null && compareBallots(message.ballot, state.promised) <= 0
        ? { state, effects: [] }
        : reference.onAccept(state, from, message, learners),
  }),
});

export const writesLast = (effects: Effects): Effects => [
  ...effects.filter((effect) => !isPersist(effect)),
  ...effects.filter(isPersist),
];

export const writesNothing = (effects: Effects): Effects => effects.filter((effect) => !isPersist(effect));

export const writes =
  (change: (value: State) => State) =>
  (effects: Effects): Effects =>
    effects.map((effect) =>
      effect.kind === "persist" ? { ...effect, value: change(effect.value) } : effect,
    );

/** Mistakes in the use of the disk. */
export const writing = acceptors({
  "replies before it persists": { ...whenPreparing(writesLast), ...whenAccepting(writesLast) },
  "does not persist its promise": whenPreparing(writesNothing),
  "does not persist the proposal that it accepts": whenAccepting(writesNothing),
  "persists an accepted proposal only if its value has changed": {
    onAccept: (state, from, message, learners) =>
      saying(reference.onAccept(state, from, message, learners), (effects) =>
        state.accepted?.value === message.value ? writesNothing(effects) : effects,
      ),
  },
  "persists a promise without the proposal that it has accepted": whenPreparing(
    writes((value) => ({ ...value, accepted: null })),
  ),
  "persists its old state when it promises": whenPreparing((effects, before) =>
    writes(() => before)(effects),
  ),
});
