// The reports lie in a map by the node that sent them. The state is a copy of the last one, with other fields.
import {
  broadcast,
  compareBallots,
  highestBallot,
  nextBallot,
  sameBallot,
  unchanged,
  type NodeId,
} from "paxoslab/core";
import type {
  AcceptedProposal,
  ProposerContext,
  ProposerRole,
  ProposerState,
  ProposerTransition,
} from "paxoslab/protocols/single-decree";

interface Asking<V> extends ProposerState<V> {
  readonly reports: ReadonlyMap<NodeId, AcceptedProposal<V> | null>;
}

export function proposerRole<V>(): ProposerRole<V> {
  const idle = { kind: "idle" } as const;
  const initial: Asking<V> = { highest: null, task: null, phase: idle, reports: new Map() };

  const ask = (
    state: ProposerState<V>,
    task: NonNullable<ProposerState<V>["task"]>,
    { self, quorums, retry }: ProposerContext,
  ): ProposerTransition<V> => {
    const ballot = nextBallot(self, state.highest);
    const phase = { kind: "preparing", ballot, promises: [], highestAccepted: null } as const;
    const next: Asking<V> = { ...state, highest: ballot, task, phase, reports: new Map() };
    return {
      state: next,
      effects: [
        { kind: "persist", value: { highest: ballot } },
        ...broadcast(quorums.acceptors, { kind: "prepare" as const, ballot }),
        { kind: "set-timer", timer: "retry", after: retry.patience(task.attempt) },
      ],
    };
  };

  return {
    initial,
    onPropose: (state, value, context) =>
      state.task === null ? ask(state, { value, attempt: 1 }, context) : unchanged(state),
    onPromise(state, from, { ballot, accepted }, { quorums }) {
      const { phase, task } = state;
      if (phase.kind !== "preparing" || task === null || !sameBallot(ballot, phase.ballot))
        return unchanged(state);
      const reports = new Map((state as Asking<V>).reports).set(from, accepted);
      const heard: Asking<V> = { ...state, reports };
      if (!quorums.isPhase1Quorum([...reports.keys()].sort((a, b) => a - b)))
        return { state: heard, effects: [] };
      const [highest] = [...reports.values()]
        .filter((report) => report !== null)
        .sort((a, b) => compareBallots(b.ballot, a.ballot));
      const value = highest === undefined ? task.value : highest.value;
      return {
        state: { ...heard, phase: { kind: "accepting", ballot, value } },
        effects: broadcast(quorums.acceptors, { kind: "accept" as const, ballot, value }),
      };
    },
    onNack(state, { ballot, promised }, { retry }) {
      const { phase, task } = state;
      const informed = { ...state, highest: highestBallot(state.highest, promised) };
      if (task === null || phase.kind === "idle" || !sameBallot(phase.ballot, ballot))
        return { state: informed, effects: [] };
      return {
        state: { ...informed, phase: idle },
        effects: [{ kind: "set-timer", timer: "retry", after: retry.backoff(task.attempt) }],
      };
    },
    onRetry: (state, context) =>
      state.task === null
        ? unchanged(state)
        : ask(state, { ...state.task, attempt: state.task.attempt + 1 }, context),
    onLearned: (state) =>
      state.task === null
        ? unchanged(state)
        : {
            state: { ...state, task: null, phase: idle },
            effects: [{ kind: "cancel-timer", timer: "retry" }],
          },
  };
}
