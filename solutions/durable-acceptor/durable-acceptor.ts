import { broadcast, compareBallots, sameBallot, type Ballot, type NodeId } from "paxoslab/core";
import type {
  Accept,
  AcceptorRole,
  AcceptorState,
  AcceptorTransition,
  Prepare,
} from "paxoslab/protocols/single-decree";

/**
 * Invariant: whenever a message is sent, the disk holds the whole state. A restart therefore loses nothing that another node
 * relies on, and a step that leaves the state unchanged needs no write.
 */
export function durableAcceptor<V>(): AcceptorRole<V> {
  return { initial: { promised: null, accepted: null }, onPrepare, onAccept };
}

function onPrepare<V>(state: AcceptorState<V>, from: NodeId, { ballot }: Prepare): AcceptorTransition<V> {
  if (isTooLate(ballot, state)) return refuse(state, from, ballot);
  const next: AcceptorState<V> = { ...state, promised: ballot };
  const promise = {
    kind: "send" as const,
    to: from,
    message: { kind: "promise" as const, ballot, accepted: state.accepted },
  };
  // The promise for a duplicate prepare is already on disk.
  const isRepeated = state.promised !== null && sameBallot(ballot, state.promised);
  return {
    state: next,
    effects: isRepeated ? [promise] : [{ kind: "persist", value: next }, promise],
  };
}

function onAccept<V>(
  state: AcceptorState<V>,
  from: NodeId,
  { ballot, value }: Accept<V>,
  learners: readonly NodeId[],
): AcceptorTransition<V> {
  if (isTooLate(ballot, state)) return refuse(state, from, ballot);
  const announcements = broadcast(learners, { kind: "accepted" as const, ballot, value });
  // A ballot has only one value, so the proposal of a duplicate accept is already on disk.
  if (state.accepted !== null && sameBallot(ballot, state.accepted.ballot))
    return { state, effects: announcements };
  const next: AcceptorState<V> = { promised: ballot, accepted: { ballot, value } };
  return { state: next, effects: [{ kind: "persist", value: next }, ...announcements] };
}

function isTooLate<V>(ballot: Ballot, { promised }: AcceptorState<V>): boolean {
  return promised !== null && compareBallots(ballot, promised) < 0;
}

/** A refusal changes nothing, so there is nothing to write. */
function refuse<V>(state: AcceptorState<V>, to: NodeId, ballot: Ballot): AcceptorTransition<V> {
  const promised = state.promised ?? ballot;
  return { state, effects: [{ kind: "send", to, message: { kind: "nack", ballot, promised } }] };
}
