// A model-made solution that changes only the unfinished part of the stub.
import {
  broadcast,
  highestBallot,
  isAbove,
  sameBallot,
  unchanged,
  type Ballot,
  type NodeId,
} from "paxoslab/core";
import type {
  Nack,
  Promise,
  ProposerContext,
  ProposerRole,
  ProposerState,
  ProposerTransition,
} from "paxoslab/protocols/single-decree";

/** Phase 1a, the unique-ballot rule. Remove the underscore from a parameter when you need it. */
function chooseBallot(self: NodeId, highest: Ballot | null): Ballot {
  return { round: (highest?.round ?? 0) + 1, node: self };
}

/** Phase 2a, the value-selection rule. The promise has a `ballot`, and the vote that it reports in `accepted`, or null. */
function onPromise<V>(
  state: ProposerState<V>,
  from: NodeId,
  promise: Promise<V>,
  { quorums }: ProposerContext,
): ProposerTransition<V> {
  const { phase, task } = state;
  if (phase.kind !== "preparing" || task === null) return unchanged(state);
  const { ballot } = phase;
  if (!sameBallot(promise.ballot, ballot) || phase.promises.includes(from)) return unchanged(state);
  const promises = [...phase.promises, from];
  const old = phase.highestAccepted;
  const vote = promise.accepted;
  const highestAccepted = vote !== null && (old === null || isAbove(vote.ballot, old.ballot)) ? vote : old;
  if (!quorums.isPhase1Quorum(promises))
    return { state: { ...state, phase: { ...phase, promises, highestAccepted } }, effects: [] };
  const value = highestAccepted === null ? task.value : highestAccepted.value;
  return {
    state: { ...state, phase: { kind: "accepting", ballot, value } },
    effects: broadcast(quorums.acceptors, { kind: "accept" as const, ballot, value }),
  };
}

// The rest of this file is complete.

/** Starts a ballot: writes it to disk, asks every acceptor for a promise, and sets a timeout for the replies. */
function begin<V>(
  state: ProposerState<V>,
  task: { readonly value: V; readonly attempt: number },
  { self, quorums, retry }: ProposerContext,
): ProposerTransition<V> {
  const ballot = chooseBallot(self, state.highest);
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
}

/** A client asks for `value` to be chosen. */
function onPropose<V>(state: ProposerState<V>, value: V, context: ProposerContext): ProposerTransition<V> {
  return state.task === null ? begin(state, { value, attempt: 1 }, context) : unchanged(state);
}

/** An acceptor has refused `ballot`, because it has promised a higher one. The proposer waits before it tries again. */
function onNack<V>(
  state: ProposerState<V>,
  { ballot, promised }: Nack,
  { retry }: ProposerContext,
): ProposerTransition<V> {
  const { phase, task } = state;
  const next = { ...state, highest: highestBallot(state.highest, promised) };
  if (task === null || phase.kind === "idle" || !sameBallot(ballot, phase.ballot)) return unchanged(next);
  return {
    state: { ...next, phase: { kind: "idle" } },
    effects: [{ kind: "set-timer", timer: "retry", after: retry.backoff(task.attempt) }],
  };
}

/** The timer has fired before a value was learned. */
function onRetry<V>(state: ProposerState<V>, context: ProposerContext): ProposerTransition<V> {
  const { task } = state;
  return task === null ? unchanged(state) : begin(state, { ...task, attempt: task.attempt + 1 }, context);
}

/** The node has learned the chosen value, so the task is done. */
function onLearned<V>(state: ProposerState<V>): ProposerTransition<V> {
  if (state.task === null) return unchanged(state);
  return {
    state: { ...state, task: null, phase: { kind: "idle" } },
    effects: [{ kind: "cancel-timer", timer: "retry" }],
  };
}

export function proposerRole<V>(): ProposerRole<V> {
  const initial: ProposerState<V> = { highest: null, task: null, phase: { kind: "idle" } };
  return { initial, onPropose, onPromise, onNack, onRetry, onLearned };
}
