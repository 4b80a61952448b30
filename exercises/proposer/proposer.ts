import { broadcast, unchanged, type Ballot, type NodeId } from "paxoslab/core";
import type {
  Nack,
  Promise,
  ProposerContext,
  ProposerRole,
  ProposerState,
  ProposerTransition,
} from "paxoslab/protocols/single-decree";

/** Your proposer. So far it does not wait for a quorum, always proposes its own value, and reuses its ballot. */
export function proposerRole<V>(): ProposerRole<V> {
  return {
    initial: { highest: null, task: null, phase: { kind: "idle" } },
    onPropose,
    onPromise,
    onNack,
    onRetry,
    onLearned,
  };
}

/** A client asks for `value` to be chosen. A proposer that already has a task ignores the request. */
function onPropose<V>(state: ProposerState<V>, value: V, context: ProposerContext): ProposerTransition<V> {
  if (state.task !== null) return unchanged(state);
  return begin(state, { value, attempt: 1 }, context);
}

/** Phase 1a: starts a ballot for the task, and asks every acceptor for a promise. */
function begin<V>(
  state: ProposerState<V>,
  task: { readonly value: V; readonly attempt: number },
  { self, quorums, retry }: ProposerContext,
): ProposerTransition<V> {
  // TODO: Is this ballot higher than every ballot that you know of? Would you remember it after a crash?
  const ballot: Ballot = { round: 1, node: self };
  return {
    state: { ...state, task, phase: { kind: "preparing", ballot, promises: [], highestAccepted: null } },
    effects: [
      ...broadcast(quorums.acceptors, { kind: "prepare" as const, ballot }),
      { kind: "set-timer", timer: "retry", after: retry.patience(task.attempt) },
    ],
  };
}

/** The acceptor `from` has sent a promise. Once a quorum has promised, phase 2a begins. */
function onPromise<V>(
  state: ProposerState<V>,
  _from: NodeId,
  _message: Promise<V>,
  { quorums }: ProposerContext,
): ProposerTransition<V> {
  const { phase, task } = state;
  if (phase.kind !== "preparing" || task === null) return unchanged(state);
  // TODO: Which ballot is this promise for? How many promises do you need? May you propose your own value?
  const { ballot } = phase;
  return {
    state: { ...state, phase: { kind: "accepting", ballot, value: task.value } },
    effects: broadcast(quorums.acceptors, { kind: "accept" as const, ballot, value: task.value }),
  };
}

/** An acceptor has refused `ballot`, because it has promised the higher ballot `promised`. */
function onNack<V>(
  state: ProposerState<V>,
  _message: Nack,
  _context: ProposerContext,
): ProposerTransition<V> {
  // TODO: How high must your next ballot be? When do you try again?
  return unchanged(state);
}

/** The `retry` timer has fired before a value was learned. */
function onRetry<V>(state: ProposerState<V>, context: ProposerContext): ProposerTransition<V> {
  const { task } = state;
  if (task === null) return unchanged(state);
  return begin(state, { ...task, attempt: task.attempt + 1 }, context);
}

/** The node has learned the chosen value, so the task is done. */
function onLearned<V>(state: ProposerState<V>): ProposerTransition<V> {
  if (state.task === null) return unchanged(state);
  return {
    state: { ...state, task: null, phase: { kind: "idle" } },
    effects: [{ kind: "cancel-timer", timer: "retry" }],
  };
}
