import { broadcast, compareBallots, sameBallot, type Ballot, type NodeId } from "paxoslab/core";
import type {
  Accept,
  AcceptorRole,
  AcceptorState,
  AcceptorTransition,
  Prepare,
} from "paxoslab/protocols/single-decree";

/** Your acceptor. Its replies are correct, but it writes the wrong data to disk, and at the wrong moment. */
export function durableAcceptor<V>(): AcceptorRole<V> {
  return { initial: { promised: null, accepted: null }, onPrepare, onAccept };
}

/** Phase 1b: promise, and report what was accepted before. */
function onPrepare<V>(state: AcceptorState<V>, from: NodeId, { ballot }: Prepare): AcceptorTransition<V> {
  if (isTooLate(ballot, state)) return refuse(state, from, ballot);
  const next: AcceptorState<V> = { ...state, promised: ballot };
  // TODO: What must be on disk, and before which effect? What if you have already made this promise?
  return {
    state: next,
    effects: [
      { kind: "send", to: from, message: { kind: "promise", ballot, accepted: state.accepted } },
      { kind: "persist", value: state },
    ],
  };
}

/** Phase 2b: accept, and tell every learner. */
function onAccept<V>(
  state: AcceptorState<V>,
  from: NodeId,
  { ballot, value }: Accept<V>,
  learners: readonly NodeId[],
): AcceptorTransition<V> {
  if (isTooLate(ballot, state)) return refuse(state, from, ballot);
  const next: AcceptorState<V> = { promised: ballot, accepted: { ballot, value } };
  // TODO: What must be on disk before the first learner hears of it? What if this accept is a duplicate?
  return {
    state: next,
    effects: [
      ...broadcast(learners, { kind: "accepted" as const, ballot, value }),
      { kind: "persist", value: { ...next, promised: null } },
    ],
  };
}

function isTooLate<V>(ballot: Ballot, { promised }: AcceptorState<V>): boolean {
  return promised !== null && compareBallots(ballot, promised) < 0;
}

/** Tells the proposer which promise its ballot must exceed. */
function refuse<V>(state: AcceptorState<V>, to: NodeId, ballot: Ballot): AcceptorTransition<V> {
  // TODO: A write takes milliseconds. Is this one needed?
  return {
    state,
    effects: [
      { kind: "persist", value: state },
      { kind: "send", to, message: { kind: "nack", ballot, promised: state.promised ?? ballot } },
    ],
  };
}
