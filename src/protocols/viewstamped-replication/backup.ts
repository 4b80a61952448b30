import {
  and,
  andThen,
  hasNoClients,
  retryTimer,
  submitWaiting,
  unchanged,
  withItem,
  type ClientCommand,
  type LogAccess,
  type NodeId,
} from "../core/index.ts";
import { adopt, executeUpTo, historyAfter } from "./history.ts";
import type { Commit, GetState, NewState, OpNumber, Prepare, ViewNumber } from "./messages.ts";
import { onRequest } from "./primary.ts";
import {
  primaryOf,
  send,
  viewChangeTimer,
  type Action,
  type NodeSettings,
  type ReplicaState,
  type StepResult,
} from "./vocabulary.ts";

/** Backups prepare operations in order (section 4.1, step 4). */
export function onPrepare(
  state: ReplicaState,
  from: NodeId,
  { view, operation, opNumber, commitNumber }: Prepare,
  settings: NodeSettings,
): StepResult {
  if (!settings.rules.takesPart(state, view)) return requestStateTransfer(state, from, view);
  if (opNumber > state.opNumber + 1)
    return and(requestStateTransfer(state, from, view), [viewChangeTimer(settings)]);
  const isNew = opNumber === state.opNumber + 1;
  const prepared = isNew ? { ...state, opNumber, log: withItem(state.log, opNumber, operation) } : state;
  const answered: StepResult = {
    state: prepared,
    effects: [prepareOk(prepared, view, settings), viewChangeTimer(settings)],
  };
  return andThen(answered, (state) => executeUpTo(state, commitNumber, settings));
}

/** Handles Commit, which carries the commit-number and serves as the primary's heartbeat (section 4.1, steps 6 and 7). */
export function onCommit(
  state: ReplicaState,
  from: NodeId,
  { view, commitNumber }: Commit,
  settings: NodeSettings,
): StepResult {
  if (!settings.rules.takesPart(state, view)) return requestStateTransfer(state, from, view);
  const alive: StepResult = { state, effects: [viewChangeTimer(settings)] };
  if (commitNumber > state.opNumber)
    return andThen(alive, (state) => requestStateTransfer(state, from, view));
  return andThen(alive, (state) => executeUpTo(state, commitNumber, settings));
}

/** Acknowledges all operations in the log. */
function prepareOk({ opNumber }: ReplicaState, view: ViewNumber, settings: NodeSettings): Action {
  return send(primaryOf(view, settings), { kind: "prepare-ok", view, opNumber });
}

/** Enters normal status as a backup, once the replica has the log of the view. */
export function becomeBackup(state: ReplicaState, settings: NodeSettings): StepResult {
  const status = { kind: "normal" as const, primary: null };
  const backup: StepResult = {
    state: { ...state, status, normalView: state.view },
    effects: [
      { kind: "cancel-timer", timer: "heartbeat" },
      viewChangeTimer(settings),
      prepareOk(state, state.view, settings),
    ],
  };
  return andThen(backup, (state) => submitWaiting(state, logAccess(settings)));
}

/**
 * State transfer (section 5.2): a replica that has missed operations or a view change asks another replica for them.
 * Within its own view it asks for everything after its op-number, and in a later view for everything after its
 * commit-number.
 *
 * In the paper, the replica truncates its uncommitted operations and joins the later view before it asks. But a truncated
 * operation may have been committed with its help, and would be lost if another view change began before the response
 * arrived. Here the replica changes nothing until it has the response.
 */
function requestStateTransfer(state: ReplicaState, from: NodeId, view: ViewNumber): StepResult {
  if (view < state.view || state.status.kind === "recovering") return unchanged(state);
  return { state, effects: [send(from, { kind: "get-state", view, opNumber: commonPrefix(state, view) })] };
}

/** The op-number up to which this log is known to match that of every replica in normal status in the given view. */
function commonPrefix(
  { status, view: mine, opNumber, application }: ReplicaState,
  view: ViewNumber,
): OpNumber {
  return status.kind === "normal" && view === mine ? opNumber : application.commitNumber;
}

/** A replica responds to GetState only if it is in normal status in the same view. */
export function onGetState(state: ReplicaState, from: NodeId, { view, opNumber }: GetState): StepResult {
  if (state.status.kind !== "normal" || state.view !== view) return unchanged(state);
  return {
    state,
    effects: [send(from, { kind: "new-state", view, history: historyAfter(state, opNumber) })],
  };
}

export function onNewState(
  state: ReplicaState,
  { view, history }: NewState,
  settings: NodeSettings,
): StepResult {
  const { status, opNumber } = state;
  if (status.kind === "recovering" || view < state.view) return unchanged(state);
  const isHere = status.kind === "normal" && view === state.view;
  if (isHere && (status.primary !== null || history.opNumber <= opNumber)) return unchanged(state);
  const isWithinReach = history.application !== null || history.from <= commonPrefix(state, view) + 1;
  if (!isWithinReach) return unchanged(state);
  return andThen(adopt({ ...state, view }, history, settings), (state) => becomeBackup(state, settings));
}

/**
 * Gives the shared client handlers access to the log. Clients may contact any replica, whereas in the paper they know the
 * configuration and contact the primary directly.
 */
export function logAccess(settings: NodeSettings): LogAccess<ReplicaState, unknown, unknown, Action> {
  return {
    sessionsOf: ({ application }) => application.sessions,
    submit: (state, commands) => submit(state, commands, settings),
    isIdle: hasNoClients,
    retryTimer: retryTimer(settings.timing.retry),
  };
}

/** Handles the commands at the primary, or forwards them to it. During a view change or recovery they wait for a retry. */
function submit(state: ReplicaState, commands: readonly ClientCommand[], settings: NodeSettings): StepResult {
  const { status, view } = state;
  if (status.kind !== "normal") return unchanged(state);
  if (status.primary !== null) return onRequest(state, status.primary, commands, settings);
  return { state, effects: [send(primaryOf(view, settings), { kind: "request", commands })] };
}
