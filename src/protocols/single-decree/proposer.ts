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

/** The state of a proposer (section 2.2), which tries ever higher ballots until its node learns the chosen value. */
export interface ProposerState<V> {
  /** The highest ballot that it has used or seen. Its next ballot is higher. */
  readonly highest: Ballot | null;
  /** The value that its client has requested, and the number of ballots that it has tried so far. */
  readonly task: { readonly value: V; readonly attempt: number } | null;
  readonly phase: Phase<V>;
}

/** How far a proposer has got with its current ballot. */
export type Phase<V> =
  /** The proposer has nothing to propose, or is backing off until its timer fires. */
  | { readonly kind: "idle" }
  | {
      readonly kind: "preparing";
      readonly ballot: Ballot;
      readonly promises: NodeSet;
      /** The highest-numbered proposal that the promises have reported. */
      readonly highestAccepted: AcceptedProposal<V> | null;
    }
  | { readonly kind: "accepting"; readonly ballot: Ballot; readonly value: V };

/** What a proposer keeps in stable storage, so that after a crash it never reuses a ballot for a different value. */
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
  /** The proposer's node has learned the chosen value, so there is nothing left to propose. */
  onLearned(state: ProposerState<V>): ProposerTransition<V>;
}

/** The settings that a proposer's handlers receive. */
export interface ProposerContext {
  readonly self: NodeId;
  readonly quorums: QuorumSystem;
  readonly retry: RetryPolicy;
}

/** The result of a proposer's step. */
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

/** Phase 1a: picks a new proposal number, persists it, and sends a prepare request to the acceptors. */
function prepare<V>(
  state: ProposerState<V>,
  { self, quorums, retry }: ProposerContext,
): ProposerTransition<V> {
  const ballot = nextBallot(self, state.highest);
  const prepareRequest = { kind: "prepare" as const, ballot };
  const attempt = state.task!.attempt + 1;
  return {
    state: {
      highest: ballot,
      task: { value: state.task!.value, attempt },
      phase: { kind: "preparing", ballot, promises: [], highestAccepted: null },
    },
    effects: [
      { kind: "persist", value: { highest: ballot } },
      ...broadcast(quorums.acceptors, prepareRequest),
      { kind: "set-timer", timer: "retry", after: retry.patience(attempt) },
    ],
  };
}

/** Phase 2a: once a quorum has promised, sends an accept request to the acceptors. */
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
  const highestAccepted = higherNumberedProposal(phase.highestAccepted, message.accepted);
  if (!quorums.isPhase1Quorum(promises)) {
    return { state: { ...state, phase: { ...phase, promises, highestAccepted } }, effects: [] };
  }
  // P2c: propose the value of the highest-numbered proposal reported, because that value may have been chosen. The
  // proposer is free to use its own value only if no acceptor in the quorum has accepted anything.
  const value = highestAccepted === null ? task!.value : highestAccepted.value;
  const { ballot } = phase;
  const acceptRequest = { kind: "accept" as const, ballot, value };
  return {
    state: { ...state, phase: { kind: "accepting", ballot, value } },
    effects: broadcast(quorums.acceptors, acceptRequest),
  };
}

/** Another proposer has a higher ballot, so this one backs off and later retries above that ballot. */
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

function higherNumberedProposal<V>(
  a: AcceptedProposal<V> | null,
  b: AcceptedProposal<V> | null,
): AcceptedProposal<V> | null {
  if (b === null) return a;
  return isAbove(b.ballot, a === null ? null : a.ballot) ? b : a;
}
