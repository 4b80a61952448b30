import { isAbove, type Ballot, type NodeId } from "../core/index.ts";
import type { Accept, AcceptedProposal, Prepare, RoleEffect, RoleTransition } from "./messages.ts";

/**
 * The state of an acceptor (section 2.2), all of which is kept in stable storage.
 *
 * Invariant: if `accepted` is not null, its ballot is at most `promised`.
 */
export interface AcceptorState<V> {
  /** The highest ballot that the acceptor has promised. It accepts no proposal with a lower one. */
  readonly promised: Ballot | null;
  /** The highest-numbered proposal that it has accepted. */
  readonly accepted: AcceptedProposal<V> | null;
}

/** The initial state and message handlers of an acceptor. Pass your own in the `roles` of the configuration. */
export interface AcceptorRole<V> {
  readonly initial: AcceptorState<V>;
  onPrepare(state: AcceptorState<V>, from: NodeId, message: Prepare): AcceptorTransition<V>;
  onAccept(
    state: AcceptorState<V>,
    from: NodeId,
    message: Accept<V>,
    learners: readonly NodeId[],
  ): AcceptorTransition<V>;
}

/** The result of an acceptor's step. An acceptor persists its whole state. */
export type AcceptorTransition<V> = RoleTransition<AcceptorState<V>, AcceptorState<V>, V>;

/** The standard acceptor, which implements phases 1b and 2b. */
export function acceptorRole<V>(): AcceptorRole<V> {
  return { initial: { promised: null, accepted: null }, onPrepare, onAccept };
}

/** Phase 1b: promises not to accept lower-numbered proposals, and reports the highest-numbered one that it has accepted. */
function onPrepare<V>(state: AcceptorState<V>, from: NodeId, { ballot }: Prepare): AcceptorTransition<V> {
  if (isAbove(ballot, state.promised)) {
    const next = { ...state, promised: ballot };
    return { state: next, effects: [{ kind: "persist", value: next }, promise(next, from, ballot)] };
  }
  // A duplicate prepare request is answered with the same promise.
  if (!isAbove(state.promised!, ballot)) return { state, effects: [promise(state, from, ballot)] };
  return refuse(state, from, ballot);
}

/** Phase 2b: accepts the proposal unless it has promised a higher ballot (P1a), and informs the learners. */
function onAccept<V>(
  state: AcceptorState<V>,
  from: NodeId,
  { ballot, value }: Accept<V>,
  learners: readonly NodeId[],
): AcceptorTransition<V> {
  if (state.promised !== null && isAbove(state.promised, ballot)) return refuse(state, from, ballot);
  // Accepting also raises the promise. Otherwise a prepare request numbered between the old promise and this ballot would
  // be answered with a proposal whose ballot is higher than its own.
  const next: AcceptorState<V> = { promised: ballot, accepted: { ballot, value } };
  const accepted = learners.map((to): RoleEffect<AcceptorState<V>, V> => ({
    kind: "send",
    to,
    message: { kind: "accepted", ballot, value },
  }));
  return { state: next, effects: [{ kind: "persist", value: next }, ...accepted] };
}

function promise<V>(state: AcceptorState<V>, to: NodeId, ballot: Ballot): RoleEffect<AcceptorState<V>, V> {
  return { kind: "send", to, message: { kind: "promise", ballot, accepted: state.accepted } };
}

function refuse<V>(state: AcceptorState<V>, to: NodeId, ballot: Ballot): AcceptorTransition<V> {
  const promised = state.promised!;
  return { state, effects: [{ kind: "send", to, message: { kind: "nack", ballot, promised } }] };
}
