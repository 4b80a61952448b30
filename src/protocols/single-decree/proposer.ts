import {
  broadcast,
  highestBallot,
  isAbove,
  nextBallot,
  sameBallot,
  unchanged,
  withNode,
  type Ballot,
  type NodeId,
  type NodeSet,
  type QuorumSystem,
} from "../core/index.ts";
import type { AcceptedProposal, Nack, Promise, RoleTransition } from "./messages.ts";
import type { RetryPolicy } from "./retry.ts";

/** The proposer (section 2.2): tries ballot after ballot until its node learns that a value has been chosen. */
export interface ProposerState<V> {
  /** The highest ballot that it has used or heard of: its next one is higher. */
  readonly highest: Ballot | null;
  /** The value that its client wants, and how many ballots it has tried for it. */
  readonly task: { readonly value: V; readonly attempt: number } | null;
  readonly phase: Phase<V>;
}

export type Phase<V> =
  /** The proposer has nothing to propose, or waits until its timer fires. */
  | { readonly kind: "idle" }
  | {
      readonly kind: "preparing";
      readonly ballot: Ballot;
      readonly promises: NodeSet;
      /** Of the proposals reported in the promises, the one with the highest ballot. */
      readonly highestAccepted: AcceptedProposal<V> | null;
    }
  | { readonly kind: "accepting"; readonly ballot: Ballot; readonly value: V };

/** After a crash it must not use a ballot again, perhaps for another value. */
export interface DurableProposer {
  readonly highest: Ballot | null;
}

/** The initial state and event handlers of a proposer. Pass your own in the `roles` of the configuration. */
export interface ProposerRole<V> {
  readonly initial: ProposerState<V>;
  onPropose(state: ProposerState<V>, value: V, context: ProposerContext): ProposerTransition<V>;
  onPromise(
    state: ProposerState<V>,
    from: NodeId,
    message: Promise<V>,
    context: ProposerContext,
  ): ProposerTransition<V>;
  onNack(state: ProposerState<V>, message: Nack, context: ProposerContext): ProposerTransition<V>;
  /** The retry timer has fired. */
  onRetry(state: ProposerState<V>, context: ProposerContext): ProposerTransition<V>;
  /** The proposer's node has learned what was chosen: there is nothing left to propose. */
  onLearned(state: ProposerState<V>): ProposerTransition<V>;
}

export interface ProposerContext {
  readonly self: NodeId;
  readonly quorums: QuorumSystem;
  readonly retry: RetryPolicy;
}

export type ProposerTransition<V> = RoleTransition<ProposerState<V>, DurableProposer, V>;

/** The standard proposer, which implements phases 1a and 2a and retries with a higher ballot. */
export function proposerRole<V>(): ProposerRole<V> {
  const initial: ProposerState<V> = { highest: null, task: null, phase: { kind: "idle" } };
  return { initial, onPropose, onPromise, onNack, onRetry, onLearned };
}

function onPropose<V>(state: ProposerState<V>, value: V, context: ProposerContext): ProposerTransition<V> {
  if (state.task !== null) return unchanged(state); // One value at a time.
  return prepare({ ...state, task: { value, attempt: 0 } }, context);
}

/** Phase 1a: a ballot higher than all that it knows of, on disk before any acceptor gets it. */
function prepare<V>(
  state: ProposerState<V>,
  { self, quorums, retry }: ProposerContext,
): ProposerTransition<V> {
  const ballot = nextBallot(self, state.highest);
  const attempt = state.task!.attempt + 1;
  return {
    state: {
      highest: ballot,
      task: { value: state.task!.value, attempt },
      phase: { kind: "preparing", ballot, promises: [], highestAccepted: null },
    },
    effects: [
      { kind: "persist", value: { highest: ballot } },
      ...broadcast(quorums.acceptors, { kind: "prepare" as const, ballot }),
      { kind: "set-timer", timer: "retry", after: retry.patience(attempt) },
    ],
  };
}

/** Phase 2a, once a quorum has promised. */
function onPromise<V>(
  state: ProposerState<V>,
  from: NodeId,
  message: Promise<V>,
  { quorums }: ProposerContext,
): ProposerTransition<V> {
  const { phase, task } = state;
  if (phase.kind !== "preparing" || !sameBallot(phase.ballot, message.ballot)) return unchanged(state);
  const promises = withNode(phase.promises, from);
  if (promises === phase.promises) return unchanged(state);
  const highestAccepted = higherProposal(phase.highestAccepted, message.accepted);
  if (!quorums.isPhase1Quorum(promises)) {
    return { state: { ...state, phase: { ...phase, promises, highestAccepted } }, effects: [] };
  }
  // P2c: the value of the highest-numbered proposal that was reported, for it may have been chosen. Its own value only if
  // nobody in the quorum has accepted anything.
  const value = highestAccepted === null ? task!.value : highestAccepted.value;
  const { ballot } = phase;
  return {
    state: { ...state, phase: { kind: "accepting", ballot, value } },
    effects: broadcast(quorums.acceptors, { kind: "accept" as const, ballot, value }),
  };
}

/** Another proposer uses a higher ballot: waits for a while, then tries a ballot above it. */
function onNack<V>(
  state: ProposerState<V>,
  message: Nack,
  { retry }: ProposerContext,
): ProposerTransition<V> {
  const { phase, task } = state;
  const highest = highestBallot(state.highest, message.promised);
  if (phase.kind === "idle" || !sameBallot(phase.ballot, message.ballot)) {
    return highest === state.highest ? unchanged(state) : { state: { ...state, highest }, effects: [] };
  }
  return {
    state: { ...state, highest, phase: { kind: "idle" } },
    effects: [{ kind: "set-timer", timer: "retry", after: retry.backoff(task!.attempt) }],
  };
}

function onRetry<V>(state: ProposerState<V>, context: ProposerContext): ProposerTransition<V> {
  return state.task === null ? unchanged(state) : prepare(state, context);
}

function onLearned<V>(state: ProposerState<V>): ProposerTransition<V> {
  if (state.task === null) return unchanged(state);
  return {
    state: { ...state, task: null, phase: { kind: "idle" } },
    effects: [{ kind: "cancel-timer", timer: "retry" }],
  };
}

function higherProposal<V>(
  a: AcceptedProposal<V> | null,
  b: AcceptedProposal<V> | null,
): AcceptedProposal<V> | null {
  if (b === null) return a;
  return isAbove(b.ballot, a === null ? null : a.ballot) ? b : a;
}
