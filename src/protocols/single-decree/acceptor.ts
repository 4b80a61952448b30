import { isAbove, type Ballot, type NodeId } from "../core/index.ts";
import type { Accept, AcceptedProposal, Prepare, RoleEffect, RoleTransition } from "./messages.ts";

/** The acceptor (section 2.2). It must remember all of this across a crash. */
export interface AcceptorState<V> {
  /** The acceptor accepts nothing at a lower ballot than this one. */
  readonly promised: Ballot | null;
  /** The last proposal it accepted: the one with the highest ballot. */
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

export type AcceptorTransition<V> = RoleTransition<AcceptorState<V>, AcceptorState<V>, V>;

/** The standard acceptor, which implements phases 1b and 2b. */
export function acceptorRole<V>(): AcceptorRole<V> {
  return { initial: { promised: null, accepted: null }, onPrepare, onAccept };
}

/** Phase 1b: promises to accept nothing at a lower ballot, and reports what it has accepted. */
function onPrepare<V>(state: AcceptorState<V>, from: NodeId, { ballot }: Prepare): AcceptorTransition<V> {
  if (isAbove(ballot, state.promised)) {
    const next = { ...state, promised: ballot };
    return { state: next, effects: [{ kind: "persist", value: next }, promise(next, from, ballot)] };
  }
  // The network has duplicated the prepare: the promise stands, and can be repeated.
  if (!isAbove(state.promised!, ballot)) return { state, effects: [promise(state, from, ballot)] };
  return refuse(state, from, ballot);
}

/** Phase 2b: accepts, unless it has promised a higher ballot, and tells the learners. */
function onAccept<V>(
  state: AcceptorState<V>,
  from: NodeId,
  { ballot, value }: Accept<V>,
  learners: readonly NodeId[],
): AcceptorTransition<V> {
  if (state.promised !== null && isAbove(state.promised, ballot)) return refuse(state, from, ballot);
  // To accept is also to promise. Otherwise a prepare between the two ballots would get a promise that reports a value
  // accepted above it.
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
