import {
  broadcast,
  compareBallots,
  compareData,
  sameBallot,
  unchanged,
  withNode,
  type QuorumSystem,
} from "../../../../protocols/core/index.ts";
import {
  proposerRole,
  type AcceptedProposal,
  type ProposerContext,
  type ProposerRole,
  type ProposerState,
  type ProposerTransition,
} from "../../../../protocols/single-decree/index.ts";
import { inPlaceOf, variationsOf } from "../../../core/exercise.ts";
import type { ProposerModule } from "../port.ts";

export type Role = ProposerRole<string>;

export type State = ProposerState<string>;

export type Step = ProposerTransition<string>;

export type Effects = Step["effects"];

export const reference: Role = proposerRole<string>();

/** Proposers that differ from the reference, by their names. */
export const proposers = (changes: Readonly<Record<string, Partial<Role>>>) =>
  variationsOf(reference, changes, (role): ProposerModule => ({ proposerRole: () => role }));

/** Changes the effects of a step. */
export const withEffects = ({ state, effects }: Step, change: (effects: Effects) => Effects): Step => ({
  state,
  effects: change(effects),
});

/** Changes the effects of both functions that begin a ballot. */
export function whenPreparing(
  change: (effects: Effects, context: ProposerContext, state: State) => Effects,
): Partial<Role> {
  const changed = (step: Step, context: ProposerContext): Step =>
    withEffects(step, (effects) => change(effects, context, step.state));
  return {
    onPropose: (state, value, context) => changed(reference.onPropose(state, value, context), context),
    onRetry: (state, context) => changed(reference.onRetry(state, context), context),
  };
}

/** Persists a different round from the one that it uses. */
export const writingRound = (change: (round: number) => number): Partial<Role> =>
  whenPreparing((effects) =>
    effects.map((effect) => {
      if (effect.kind !== "persist" || effect.value.highest === null) return effect;
      const { highest } = effect.value;
      return { ...effect, value: { highest: { ...highest, round: change(highest.round) } } };
    }),
  );

/** Always uses round 1. */
const onRetry: Role["onRetry"] = (state, { self, quorums, retry }) => {
  if (state.task === null) return unchanged(state);
  const ballot = { round: 1, node: self };
  const task = { ...state.task, attempt: state.task.attempt + 1 };
  return {
    state: {
      highest: ballot,
      task,
      phase: { kind: "preparing", ballot, promises: [], highestAccepted: null },
    },
    effects: [
      { kind: "persist", value: { highest: ballot } },
      ...broadcast(quorums.acceptors, { kind: "prepare" as const, ballot }),
      { kind: "set-timer", timer: "retry", after: retry.patience(task.attempt) },
    ],
  };
};

/** The stub for learners. It does not wait for a quorum, and always proposes its own value. */
const stub: Role = {
  ...reference,
  onRetry,
  onPropose: (state, value, context) =>
    state.task === null ? onRetry({ ...state, task: { value, attempt: 0 } }, context) : unchanged(state),
  onPromise(state, _, __, { quorums }) {
    const { phase, task } = state;
    if (phase.kind !== "preparing" || task === null) return unchanged(state);
    const { ballot } = phase;
    const { value } = task;
    return {
      state: { ...state, phase: { kind: "accepting", ballot, value } },
      effects: broadcast(quorums.acceptors, { kind: "accept" as const, ballot, value }),
    };
  },
};

type Report = AcceptedProposal<string>;

/** Builds a proposer that uses `prefers` to choose between the report that it holds and a newly received one. */
export const adopting = (prefers: (before: Report, after: Report) => Report): Partial<typeof reference> => ({
  onPromise(state, from, message, context) {
    const { phase } = state;
    if (phase.kind !== "preparing" || phase.highestAccepted === null || message.accepted === null) {
      return reference.onPromise(state, from, message, context);
    }
    if (phase.promises.includes(from) || !sameBallot(phase.ballot, message.ballot)) return unchanged(state);
    const counts = prefers(phase.highestAccepted, message.accepted);
    const blank = { ...state, phase: { ...phase, highestAccepted: null } };
    return reference.onPromise(blank, from, { ...message, accepted: counts }, context);
  },
});

const withQuorums = (
  change: (quorums: QuorumSystem) => Partial<QuorumSystem>,
): Partial<typeof reference> => ({
  onPromise: (state, from, message, context) =>
    reference.onPromise(state, from, message, {
      ...context,
      quorums: { ...context.quorums, ...change(context.quorums) },
    }),
});

/** Common mistakes. */
export const commonMutants = proposers({
  "still makes all the mistakes of the stub": stub,
  "always proposes its own value, whatever is reported": {
    onPromise: (state, from, message, context) =>
      reference.onPromise(state, from, { ...message, accepted: null }, context),
  },
  "adopts the first value that is reported": adopting((before) => before),
  "adopts the last value that is reported": adopting((_, after) => after),
  "adopts the value of the lowest reported ballot": adopting((a, b) =>
    compareBallots(a.ballot, b.ballot) < 0 ? a : b,
  ),
  "compares reported ballots by round only": adopting((a, b) => (b.ballot.round > a.ballot.round ? b : a)),
  "compares reported ballots as strings": adopting((a, b) =>
    compareData(`${a.ballot.round}_${a.ballot.node}`, `${b.ballot.round}_${b.ballot.node}`) > 0 ? a : b,
  ),
  "ignores the report of the promise that completes the quorum": {
    onPromise(state, from, message, context) {
      const step = reference.onPromise(state, from, message, context);
      return step.state.phase.kind === "accepting" && state.phase.kind === "preparing"
        ? reference.onPromise(state, from, { ...message, accepted: null }, context)
        : step;
    },
  },
  "starts phase 2 one promise short of a quorum": withQuorums((quorums) => ({
    isPhase1Quorum: (members) =>
      quorums.acceptors.some((node) => quorums.isPhase1Quorum(withNode(members, node))),
  })),
  "waits for a majority, whatever the quorum system": withQuorums(({ acceptors }) => ({
    isPhase1Quorum: (members) => 2 * members.length > acceptors.length,
  })),
  "waits for a phase-2 quorum of promises": withQuorums((quorums) => ({
    isPhase1Quorum: (members) => quorums.isPhase2Quorum(members),
  })),
  "waits for the promises of all acceptors": withQuorums(({ acceptors }) => ({
    isPhase1Quorum: (members) => members.length === acceptors.length,
  })),
  ...inPlaceOf("onPromise", {
    "counts promise messages instead of acceptors": (state, from, message, context) => {
      const { quorums } = context;
      const { phase } = state;
      const absent = quorums.acceptors.find(
        (node) => phase.kind === "preparing" && !phase.promises.includes(node),
      );
      return reference.onPromise(state, absent ?? from, message, context);
    },
    "counts promises for its earlier ballots": (state, from, message, context) => {
      const ballot = state.phase.kind === "preparing" ? state.phase.ballot : message.ballot;
      return reference.onPromise(state, from, { ...message, ballot }, context);
    },
    "sends its accept only to the acceptors that promised": (state, from, message, context) => {
      const { phase } = state;
      const asked = phase.kind === "preparing" ? [...phase.promises, from] : [];
      return withEffects(reference.onPromise(state, from, message, context), (effects) =>
        effects.filter((effect) => effect.kind !== "send" || asked.includes(effect.to)),
      );
    },
    "sends another accept when a promise arrives late": (state, from, message, context) => {
      const { phase } = state;
      if (phase.kind !== "accepting" || !sameBallot(phase.ballot, message.ballot)) {
        return reference.onPromise(state, from, message, context);
      }
      const { ballot, value } = phase;
      return { state, effects: broadcast([from], { kind: "accept" as const, ballot, value }) };
    },
  }),
  "starts every task in round 1": {
    onPropose: (state, value, context) => reference.onPropose({ ...state, highest: null }, value, context),
  },
  "reuses its ballot after a timeout": {
    onRetry(state, context) {
      const { phase } = state;
      if (phase.kind === "idle") return reference.onRetry(state, context);
      const { round, node } = phase.ballot;
      return reference.onRetry({ ...state, highest: { round: round - 1, node } }, context);
    },
  },
  "puts node 0 into its ballots instead of its own id": {
    onPropose: (state, value, context) => reference.onPropose(state, value, { ...context, self: 0 }),
    onRetry: (state, context) => reference.onRetry(state, { ...context, self: 0 }),
  },
  "does not persist its ballot": whenPreparing((effects) => effects.filter(({ kind }) => kind !== "persist")),
  "sends its prepare before it persists": whenPreparing((effects) => [
    ...effects.filter(({ kind }) => kind !== "persist"),
    ...effects.filter(({ kind }) => kind === "persist"),
  ]),
  "sends its prepare to a majority only": whenPreparing((effects, { quorums }) =>
    effects.filter(
      (effect) =>
        effect.kind !== "send" || 2 * quorums.acceptors.indexOf(effect.to) <= quorums.acceptors.length,
    ),
  ),
  "sets no timer when it starts a ballot": whenPreparing((effects) =>
    effects.filter(({ kind }) => kind !== "set-timer"),
  ),
  ...inPlaceOf("onRetry", {
    "does not count its attempts": (state, context) =>
      reference.onRetry(
        state.task === null ? state : { ...state, task: { ...state.task, attempt: 0 } },
        context,
      ),
    "skips phase 1 when it retries": (state, context) => {
      const { state: next, effects } = reference.onRetry(state, context);
      if (next.phase.kind !== "preparing" || next.task === null) return { state: next, effects };
      const { ballot } = next.phase;
      const { value } = next.task;
      return {
        state: { ...next, phase: { kind: "accepting", ballot, value } },
        effects: [
          ...effects.filter(({ kind }) => kind !== "send"),
          ...broadcast(context.quorums.acceptors, { kind: "accept" as const, ballot, value }),
        ],
      };
    },
  }),
  ...inPlaceOf("onNack", {
    "ignores nacks": (state) => unchanged(state),
    "backs off, but forgets the ballot that the nack names": (state, message, context) => {
      const step = reference.onNack(state, message, context);
      return { ...step, state: { ...step.state, highest: state.highest } };
    },
    "overwrites its highest ballot with that of the latest nack": (state, message, context) => {
      const step = reference.onNack(state, message, context);
      return { ...step, state: { ...step.state, highest: message.promised } };
    },
    "abandons its ballot after a nack for an earlier one": (state, message, context) =>
      reference.onNack(
        state,
        state.phase.kind === "idle" ? message : { ...message, ballot: state.phase.ballot },
        context,
      ),
    "retries immediately after a nack": (state, message, context) => {
      const step = reference.onNack(state, message, context);
      return step.effects.length === 0 ? step : reference.onRetry(step.state, context);
    },
  }),
  "forgets its highest ballot when a value is learned": {
    onLearned: (state) => {
      const { state: next, effects } = reference.onLearned(state);
      return { state: { ...next, highest: null }, effects };
    },
  },
  "leaves its timer running when a value is learned": {
    onLearned: (state) => ({ ...reference.onLearned(state), effects: [] }),
  },
  "takes a second task before the first is done": {
    onPropose: (state, value, context) => reference.onPropose({ ...state, task: null }, value, context),
  },
});
