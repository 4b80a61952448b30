// A model-made solution that changes only the unfinished part of the stub.
import { broadcast, isAbove, unchanged, type NodeId } from "paxoslab/core";
import type {
  Accept,
  AcceptorRole,
  AcceptorState,
  AcceptorTransition,
  Message,
  Prepare,
} from "paxoslab/protocols/single-decree";

/** Phase 1b, the promise rule. `V` is the type of the values. */
function onPrepare<V>(state: AcceptorState<V>, from: NodeId, { ballot }: Prepare): AcceptorTransition<V> {
  if (state.promised !== null && isAbove(state.promised, ballot)) return unchanged(state);
  return answer({ ...state, promised: ballot }, [from], {
    kind: "promise",
    ballot,
    accepted: state.accepted,
  });
}

/** Phase 2b, the accept rule. */
function onAccept<V>(
  state: AcceptorState<V>,
  _from: NodeId,
  { ballot, value }: Accept<V>,
  learners: readonly NodeId[],
): AcceptorTransition<V> {
  if (state.promised !== null && isAbove(state.promised, ballot)) return unchanged(state);
  return answer({ promised: ballot, accepted: { ballot, value } }, learners, {
    kind: "accepted",
    ballot,
    value,
  });
}

// The rest of this file is complete.

/** Makes `next` the acceptor's state, writes it to disk, and then sends the message to each recipient. */
function answer<V>(
  next: AcceptorState<V>,
  recipients: readonly NodeId[],
  message: Message<V>,
): AcceptorTransition<V> {
  return { state: next, effects: [{ kind: "persist", value: next }, ...broadcast(recipients, message)] };
}

export function acceptorRole<V>(): AcceptorRole<V> {
  return { initial: { promised: null, accepted: null }, onPrepare, onAccept };
}
