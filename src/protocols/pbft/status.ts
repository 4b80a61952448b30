import { endOf, itemAt, itemsFrom, unchanged, type Duration, type NodeId } from "../core/index.ts";
import { checkpointOf } from "./execution.ts";
import type { Message, StateTransfer, Status } from "./messages.ts";
import { entryAt, isPrimary, multicast } from "./replica.ts";
import { isAwaited } from "./view-change.ts";
import type { Action, Alarm, NodeSettings, NodeState, Replica, StepResult } from "./vocabulary.ts";

/** The maximum number of sequence numbers that one response to a status message covers. */
const maxRetransmissions = 8;

/** Whether this replica is waiting for anything, in which case its status timer runs. */
function isWaiting({ replica, pending, isCurious }: NodeState): boolean {
  const { isActive, log, current, stable } = replica;
  return (
    isCurious ||
    !isActive ||
    pending.root !== null ||
    endOf(log) > current.sequence + 1 ||
    stable.sequence > current.sequence
  );
}

/** Multicasts the replica's status and, during a view change, its view-change message. */
export function sendStatus(state: NodeState, settings: NodeSettings): StepResult {
  const { view, isActive, current, stable, viewChanges } = state.replica;
  const status: Status = {
    kind: "status",
    view,
    isActive,
    executed: current.sequence,
    stable: stable.sequence,
  };
  const own = isActive ? [] : viewChanges.filter(({ replica }) => replica === settings.self);
  return {
    state: state.isCurious ? { ...state, isCurious: false } : state,
    effects: [status, ...own].flatMap((message) => multicast(settings, message)),
  };
}

/** Retransmits whatever the sender of a status message may be missing. The receiver verifies all of it. */
export function onStatus(state: NodeState, from: NodeId, status: Status, settings: NodeSettings): StepResult {
  const { replica } = state;
  const messages = [
    ...missingViewMessages(replica, status, settings),
    ...missingState(replica, status),
    ...missingCheckpoints(replica, status, settings),
    ...missingBatches(replica, status),
  ];
  if (messages.length === 0) return unchanged(state);
  return { state, effects: messages.map((message): Action => ({ kind: "send", to: from, message })) };
}

type Messages<S = unknown, C = unknown, R = unknown> = readonly Message<S, C, R>[];

function missingViewMessages(replica: Replica, status: Status, { self }: NodeSettings): Messages {
  const { view, isActive, newView, viewChanges } = replica;
  if (status.view > view || (status.view === view && status.isActive)) return [];
  if (!isActive) return viewChanges.filter((message) => message.replica === self);
  return newView === null ? [] : [newView];
}

function missingState({ stable, snapshots }: Replica, status: Status): Messages {
  const [snapshot] = snapshots;
  if (status.executed >= stable.sequence || snapshot?.sequence !== stable.sequence) return [];
  const message: StateTransfer = { kind: "state", snapshot, proof: stable.proof };
  return [message];
}

function missingCheckpoints({ snapshots }: Replica, status: Status, settings: NodeSettings): Messages {
  return snapshots
    .filter(({ sequence }) => sequence > status.stable)
    .map((snapshot) => checkpointOf(snapshot, settings));
}

/**
 * The batches that the other replica has not executed: a committed certificate where this replica has one, and otherwise
 * all the messages that it has logged in this view.
 */
function missingBatches(replica: Replica, status: Status): Messages {
  const { view, isActive, log, stable } = replica;
  const isSameView = isActive && status.isActive && view === status.view;
  const first = Math.max(status.executed, stable.sequence) + 1;
  const last = Math.min(endOf(log) - 1, first + maxRetransmissions - 1);
  const messages: Message[] = [];
  for (let sequence = first; sequence <= last; sequence++) {
    const { prePrepare, prepares, commits, committed } = entryAt(replica, sequence);
    if (committed !== null) messages.push(committed);
    else if (isSameView) messages.push(...(prePrepare === null ? [] : [prePrepare]), ...prepares, ...commits);
  }
  return messages;
}

/** Starts the timers that the new state requires, and cancels the others. */
export function withTimers({ state, effects }: StepResult, settings: NodeSettings): StepResult {
  const { timing } = settings;
  const timers: Action[] = [];
  let next = state;
  const alarm = dueAlarm(state, settings);
  if (alarm !== state.alarm) {
    const doublings = Math.min(state.attempts, timing.doublings);
    timers.push(
      alarm === null ? cancel("view change") : set("view change", timing.patience * 2 ** doublings),
    );
    next = { ...next, alarm };
  }
  const isRetrying = state.outstanding.root !== null;
  if (isRetrying !== state.isRetrying) {
    timers.push(isRetrying ? set("retry", timing.retry) : cancel("retry"));
    next = { ...next, isRetrying };
  }
  if (isWaiting(state) !== (state.watched !== null)) {
    const watched = state.watched === null ? state.replica.current.sequence : null;
    timers.push(watched === null ? cancel("status") : set("status", timing.status));
    next = { ...next, watched };
  }
  return { state: next, effects: timers.length === 0 ? effects : [...effects, ...timers] };
}

/**
 * The reason for the view-change timer to run, or null. It returns the same reference while that reason lasts, because
 * the timer must not restart when a different request arrives or is executed (section 4.4).
 */
function dueAlarm(state: NodeState, settings: NodeSettings): Alarm | null {
  const { replica, pending, alarm } = state;
  const { view } = replica;
  const isOfView = alarm?.view === view;
  if (!replica.isActive) {
    if (!isAwaited(replica, settings)) return null;
    return isOfView && alarm.kind === "new view" ? alarm : { kind: "new view", view };
  }
  if (isPrimary(replica, settings) || pending.root === null) return null;
  const isStillDue =
    isOfView && alarm.kind === "request" && itemAt(pending, alarm.client)?.timestamp === alarm.timestamp;
  if (isStillDue) return alarm;
  const { client, timestamp } = itemsFrom(pending)[0]!.item;
  return { kind: "request", view, client, timestamp };
}

function set(timer: "view change" | "retry" | "status", span: Duration): Action {
  // Jitter keeps the replicas from all timing out at once.
  return { kind: "set-timer", timer, after: { min: span, max: Math.round(span * 1.25) } };
}

function cancel(timer: "view change" | "retry" | "status"): Action {
  return { kind: "cancel-timer", timer };
}
