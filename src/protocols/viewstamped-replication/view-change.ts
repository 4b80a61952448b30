import { andThen, unchanged, withNode, type NodeId } from "../core/index.ts";
import { becomeBackup } from "./backup.ts";
import { adopt, wholeHistory } from "./history.ts";
import type { DoViewChange, StartView, StartViewChange, ViewNumber } from "./messages.ts";
import { becomePrimary } from "./primary.ts";
import {
  heartbeatTimer,
  primaryOf,
  send,
  sendToOthers,
  viewChangeTimer,
  type Action,
  type NodeSettings,
  type ReplicaState,
  type StepResult,
  type ViewChange,
} from "./vocabulary.ts";

/**
 * Starts a change to the next view, because the primary is silent or the view change has stalled (section 4.2, step 1).
 * If too few other replicas have joined the current view change, the replica keeps waiting for that one instead.
 */
export function onViewChangeTimer(state: ReplicaState, settings: NodeSettings): StepResult {
  const { status, view } = state;
  if (status.kind === "recovering" || (status.kind === "normal" && status.primary !== null))
    return unchanged(state);
  if (status.kind === "view-change" && !status.hasVoted) {
    return { state, effects: [viewChangeTimer(settings)] };
  }
  return startViewChange(state, view + 1, settings);
}

/** Starts a view change. From here on, the replica prepares no operation of an earlier view. */
export function startViewChange(state: ReplicaState, view: ViewNumber, settings: NodeSettings): StepResult {
  const status: ViewChange = {
    kind: "view-change",
    startViewChanges: [],
    hasVoted: false,
    doViewChanges: [],
    best: null,
    commitNumber: 0,
  };
  return {
    state: { ...state, view, status },
    effects: [
      ...sendToOthers({ kind: "start-view-change", view }, settings),
      heartbeatTimer(settings),
      viewChangeTimer(settings),
    ],
  };
}

/** Handles StartViewChange, joining the view change if it is for a later view. */
export function onStartViewChange(
  state: ReplicaState,
  from: NodeId,
  { view }: StartViewChange,
  settings: NodeSettings,
): StepResult {
  return andThen(joinViewChange(state, view, settings), (state) => {
    const { status } = state;
    if (status.kind !== "view-change" || view !== state.view) return unchanged(state);
    const startViewChanges = withNode(status.startViewChanges, from);
    return sendDoViewChange({ ...state, status: { ...status, startViewChanges } }, settings);
  });
}

function joinViewChange(state: ReplicaState, view: ViewNumber, settings: NodeSettings): StepResult {
  return view > state.view && state.status.kind !== "recovering"
    ? startViewChange(state, view, settings)
    : unchanged(state);
}

/** Once enough others have joined, sends DoViewChange to the new primary (step 2), which may be this replica. */
function sendDoViewChange(state: ReplicaState, settings: NodeSettings): StepResult {
  const { status, view } = state;
  if (status.kind !== "view-change" || status.hasVoted) return unchanged(state);
  if (!settings.rules.mayVote(status.startViewChanges.length, settings.failures)) return unchanged(state);
  const voted = { ...state, status: { ...status, hasVoted: true } };
  const message = doViewChange(voted);
  const primary = primaryOf(view, settings);
  if (primary === settings.self) return onDoViewChange(voted, settings.self, message, settings);
  return { state: voted, effects: [send(primary, message)] };
}

function doViewChange(state: ReplicaState): DoViewChange {
  const { view, normalView } = state;
  return { kind: "do-view-change", view, normalView, history: wholeHistory(state) };
}

/** The new primary collects f + 1 logs, including its own (step 3). */
export function onDoViewChange(
  state: ReplicaState,
  from: NodeId,
  message: DoViewChange,
  settings: NodeSettings,
): StepResult {
  const { view } = message;
  if (primaryOf(view, settings) !== settings.self) return unchanged(state);
  return andThen(joinViewChange(state, view, settings), (state) => {
    const { status } = state;
    if (status.kind !== "view-change" || view !== state.view) return unchanged(state);
    const doViewChanges = withNode(status.doViewChanges, from);
    const isBetter = status.best === null || settings.rules.prefers(message, status.best);
    const best = isBetter ? message : status.best;
    const commitNumber = Math.max(status.commitNumber, message.history.commitNumber);
    const gathered = { ...state, status: { ...status, doViewChanges, best, commitNumber } };
    const isEnough = doViewChanges.length > settings.failures && doViewChanges.includes(settings.self);
    return isEnough && best !== null
      ? startView(gathered, { ...best.history, commitNumber }, settings)
      : unchanged(gathered);
  });
}

/** Starts the view with the most recent log and the highest commit-number (step 4). */
function startView(state: ReplicaState, history: StartView["history"], settings: NodeSettings): StepResult {
  const begins = andThen(adopt(state, history, settings), (state) => ({
    state,
    effects: sendToOthers({ kind: "start-view", view: state.view, history: wholeHistory(state) }, settings),
  }));
  return andThen(begins, (state) => becomePrimary(state, settings));
}

/** The new primary's log replaces the replica's own (step 5). */
export function onStartView(
  state: ReplicaState,
  { view, history }: StartView,
  settings: NodeSettings,
): StepResult {
  const { status } = state;
  const isOver = view < state.view || (view === state.view && status.kind === "normal");
  if (status.kind === "recovering" || isOver) return unchanged(state);
  return andThen(adopt({ ...state, view }, history, settings), (state) => becomeBackup(state, settings));
}

/** Retransmits the messages of the view change, in case they were lost. */
export function onViewChangeHeartbeat(
  state: ReplicaState,
  { hasVoted }: ViewChange,
  settings: NodeSettings,
): StepResult {
  const { view } = state;
  const primary = primaryOf(view, settings);
  const sendDoViewChange: readonly Action[] =
    hasVoted && primary !== settings.self ? [send(primary, doViewChange(state))] : [];
  const asks = sendToOthers({ kind: "start-view-change", view }, settings);
  return { state, effects: [...asks, ...sendDoViewChange, heartbeatTimer(settings)] };
}
