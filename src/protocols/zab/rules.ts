import {
  executeOnce,
  itemAt,
  type ClientCommand,
  type Executed,
  type NodeId,
  type StateMachine,
} from "../core/index.ts";
import { lastZxid } from "./history.ts";
import {
  compareZxids,
  type AckEpoch,
  type Epoch,
  type History,
  type Propose,
  type Replica,
  type Zxid,
} from "./messages.ts";
import type { AcceptedEpoch, ProcessState, Rules } from "./vocabulary.ts";

export function defaultRules<S, C, R>(): Rules<S, C, R>;
export function defaultRules(): Rules {
  return {
    nextEpoch,
    mayAccept,
    prefers,
    synchronised,
    mayBroadcast: (synchronised, quorum) => synchronised >= quorum,
    takes,
    counts: (ack, epoch) => ack.epoch === epoch,
    deliversNext,
    execute,
  };
}

/** The new epoch is later than any that the quorum has accepted. */
function nextEpoch(accepted: readonly Epoch[]): Epoch {
  return Math.max(...accepted) + 1;
}

/** A follower accepts only a later epoch, or a repeated proposal of the same epoch by the same leader. */
function mayAccept(accepted: AcceptedEpoch, epoch: Epoch, leader: NodeId): boolean {
  return epoch > accepted.epoch || (epoch === accepted.epoch && leader === accepted.leader);
}

/**
 * Prefers the history with the later epoch, and then the one with the higher zxid. The best history of a quorum in this order
 * contains all committed transactions.
 */
function prefers(one: AckEpoch, other: AckEpoch): boolean {
  if (one.current !== other.current) return one.current > other.current;
  return compareZxids(lastZxid(one.history), lastZxid(other.history)) > 0;
}

/**
 * The leader's history replaces the follower's, which removes any transactions that a deposed leader proposed but did not
 * commit. A follower that has already synchronised with this leader keeps its own history, which may be longer than the
 * one in a delayed message.
 */
function synchronised(state: ProcessState, epoch: Epoch, history: History): History | null {
  return state.current === epoch && history.length <= state.length ? null : history;
}

/** A follower accepts proposals only from the leader with which it has synchronised, and only in that epoch. */
function takes({ role, current }: ProcessState, from: NodeId, { epoch }: Propose): boolean {
  return role.kind === "following" && role.phase === "broadcast" && role.leader === from && epoch === current;
}

/** The next transaction in order, if it is committed. */
function deliversNext({ log, length, replica: { delivered } }: ProcessState, committed: Zxid): number | null {
  const next = delivered < length ? itemAt(log, delivered) : null;
  return next !== null && compareZxids(next.zxid, committed) <= 0 ? delivered : null;
}

/** Executes the next transaction. */
function execute<S, C, R>(
  replica: Replica<S, R>,
  command: ClientCommand<C>,
  machine: StateMachine<S, C, R>,
): { readonly replica: Replica<S, R>; readonly executed: readonly Executed<C, R>[] } {
  const { executed, ...after } = executeOnce(replica, [command], machine);
  return { replica: { ...after, delivered: replica.delivered + 1 }, executed };
}
