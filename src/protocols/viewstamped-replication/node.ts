import {
  andThen,
  emptyArray,
  initialCopy,
  needsAny,
  nodes,
  onExecute,
  onRetryTimer,
  requireCounts,
  unchanged,
  defaultLeaderTiming,
  withItem,
  type Effect,
  type Input,
  type NodeId,
  type Protocol,
  type StateMachine,
  type Transition,
} from "../core/index.ts";
import { markPure } from "../core/purity.ts";
import { perNode } from "../core/parts.ts";
import { becomeBackup, logAccess, onCommit, onGetState, onNewState, onPrepare } from "./backup.ts";
import { adopt, wholeHistory } from "./history.ts";
import type { Application, Message, Recovery, RecoveryResponse } from "./messages.ts";
import { replicationPhrases } from "./phrases.ts";
import { becomePrimary, onPrepareOk, onPrimaryHeartbeat, onRequest } from "./primary.ts";
import { defaultRules } from "./rules.ts";
import {
  onDoViewChange,
  onStartView,
  onStartViewChange,
  onViewChangeHeartbeat,
  onViewChangeTimer,
  startViewChange,
} from "./view-change.ts";
import {
  heartbeatTimer,
  primaryOf,
  send,
  sendToOthers,
  viewChangeTimer,
  type Configuration,
  type PersistentState,
  type NodeSettings,
  type Recovering,
  type ReplicaState,
  type Settings,
  type StepResult,
  type ViewstampedReplication,
} from "./vocabulary.ts";

/**
 * Viewstamped Replication, in which 2f + 1 replicas keep a log in memory. The primary of each view orders the operations,
 * a view change replaces the primary, and a recovering replica obtains its state from the others. It is safe as long as
 * at most f replicas are down or recovering at a time.
 *
 * Source: Liskov and Cowling, *Viewstamped Replication Revisited*, MIT-CSAIL-TR-2012-021. Reconfiguration (section 7) and
 * the optimisations of section 6 are omitted. Two deviations from the paper keep committed operations from being lost: a replica
 * persists its view-number, and it keeps its log and its view until the response to a state transfer arrives.
 */
export function viewstampedReplication<S, C, R>(
  configuration: Configuration<S, C, R>,
): Protocol<ViewstampedReplication<S, C, R>>;
// Internally the state machine's types are `unknown`, because the protocol never inspects its states, commands or
// results.
export function viewstampedReplication(configuration: Configuration): Protocol<ViewstampedReplication> {
  const common = settingsOf(configuration);
  const settingsFor = perNode(common);
  const initial: ReplicaState = {
    view: 0,
    status: { kind: "normal", primary: null },
    normalView: 0,
    opNumber: 0,
    log: emptyArray,
    logStart: 1,
    application: blank(common.service),
    recoveries: 0,
    waiting: emptyArray,
  };
  const protocol: Protocol<ViewstampedReplication> = {
    name: "Viewstamped Replication",
    phrases: replicationPhrases,
    initial: () => initial,
    step: (state, input, { self }) => step(state, input, settingsFor(self)),
    needs: () => [needsAny(common.failures + 1, nodes(common.replicas))],
  };
  return markPure(protocol, configuration.service, configuration.rules);
}

/**
 * Fills in the defaults.
 *
 * @throws RangeError for an invalid option.
 */
function settingsOf(configuration: Configuration): Settings {
  const { replicas, service, timing, checkpointEvery = 1_000, rules } = configuration;
  if (!Number.isInteger(replicas) || replicas < 3 || replicas % 2 === 0) {
    throw new RangeError(`replicas must be an odd number of at least 3 (2f + 1); got ${replicas}.`);
  }
  requireCounts({ checkpointEvery });
  return {
    replicas,
    failures: (replicas - 1) / 2,
    service,
    timing: { ...defaultLeaderTiming, ...timing },
    checkpointEvery,
    rules: { ...defaultRules(), ...rules },
  };
}

/** Invariant: the view-number and the recovery count are persisted before any message that contains them is sent. */
function step(
  before: ReplicaState,
  input: Input<ViewstampedReplication>,
  settings: NodeSettings,
): Transition<ViewstampedReplication> {
  const { state, effects } = react(before, input, settings);
  const mustPersist = input.kind === "start" || state.view !== before.view;
  if (!mustPersist) return { state, effects };
  const { view, recoveries } = state;
  const persist: Effect<ViewstampedReplication> = { kind: "persist", value: { recoveries, view } };
  return { state, effects: [persist, ...effects] };
}

function react(
  state: ReplicaState,
  input: Input<ViewstampedReplication>,
  settings: NodeSettings,
): StepResult {
  switch (input.kind) {
    case "start":
      return start(state, input.persisted, settings);
    case "request":
      return onExecute(state, input.request, logAccess(settings));
    case "timer":
      return onTimer(state, input.timer, settings);
    case "message":
      return onMessage(state, input.from, input.message, settings);
  }
}

function onTimer(
  state: ReplicaState,
  timer: ViewstampedReplication["timer"],
  settings: NodeSettings,
): StepResult {
  switch (timer) {
    case "heartbeat":
      return onHeartbeatTimer(state, settings);
    case "view-change":
      return onViewChangeTimer(state, settings);
    case "retry":
      return onRetryTimer(state, logAccess(settings));
  }
}

function onHeartbeatTimer(state: ReplicaState, settings: NodeSettings): StepResult {
  const { status } = state;
  switch (status.kind) {
    case "normal":
      return status.primary === null ? unchanged(state) : onPrimaryHeartbeat(state, status.primary, settings);
    case "view-change":
      return onViewChangeHeartbeat(state, status, settings);
    case "recovering":
      return sendRecovery(state, status, settings);
  }
}

function onMessage(state: ReplicaState, from: NodeId, message: Message, settings: NodeSettings): StepResult {
  const { status } = state;
  switch (message.kind) {
    case "request":
      if (status.kind !== "normal" || status.primary === null) return unchanged(state); // The sender will retry.
      return onRequest(state, status.primary, message.commands, settings);
    case "prepare":
      return onPrepare(state, from, message, settings);
    case "prepare-ok":
      return onPrepareOk(state, from, message, settings);
    case "commit":
      return onCommit(state, from, message, settings);
    case "start-view-change":
      return onStartViewChange(state, from, message, settings);
    case "do-view-change":
      return onDoViewChange(state, from, message, settings);
    case "start-view":
      return onStartView(state, message, settings);
    case "recovery":
      return onRecovery(state, from, message, settings);
    case "recovery-response":
      return onRecoveryResponse(state, from, message, settings);
    case "get-state":
      return onGetState(state, from, message);
    case "new-state":
      return onNewState(state, message, settings);
  }
}

/**
 * Starts a replica, in view 0 if this is its first start. After a crash it has lost its state, and takes part in nothing until it
 * has recovered that state from the others (section 4.3).
 *
 * Two numbers must survive a crash. One is the recovery count, which serves as the paper's nonce. The other is the view-number,
 * which the paper does not store. Without it, operations can be lost: a replica sends DoViewChange, crashes, recovers into the
 * previous view, and prepares operations there that are missing from the log it sent. (Michael, Ports, Sharma and Szekeres,
 * *Recovering Shared Objects Without Stable Storage*, 2017.) As in the original protocol (Oki and Liskov, 1988), the view-number
 * is therefore persisted before any message of the view is sent, and no replica recovers into an earlier view. Normal operation
 * never writes to disk.
 */
function start(fresh: ReplicaState, disk: PersistentState | null, settings: NodeSettings): StepResult {
  if (disk === null) {
    return primaryOf(0, settings) === settings.self
      ? becomePrimary(fresh, settings)
      : { state: fresh, effects: [viewChangeTimer(settings)] };
  }
  const recoveries = disk.recoveries + 1;
  const status: Recovering = { kind: "recovering", nonce: recoveries, responses: emptyArray };
  return sendRecovery({ ...fresh, view: disk.view, recoveries, status }, status, settings);
}

/** Sends Recovery to all other replicas, and sets the timer that repeats it. */
function sendRecovery(state: ReplicaState, { nonce }: Recovering, settings: NodeSettings): StepResult {
  const asks = sendToOthers({ kind: "recovery", nonce, view: state.view }, settings);
  return { state, effects: [...asks, heartbeatTimer(settings)] };
}

/** Only a replica in normal status responds (step 2). If the sender knows of a later view, this replica changes to it. */
function onRecovery(
  state: ReplicaState,
  from: NodeId,
  { nonce, view: known }: Recovery,
  settings: NodeSettings,
): StepResult {
  const { status, view } = state;
  if (status.kind === "recovering") return unchanged(state);
  if (known > view) return startViewChange(state, known, settings);
  if (status.kind !== "normal") return unchanged(state);
  const history = status.primary === null ? null : wholeHistory(state);
  return { state, effects: [send(from, { kind: "recovery-response", view, nonce, history })] };
}

/** With enough responses, the replica adopts the state of the primary of the latest view (step 3). */
function onRecoveryResponse(
  state: ReplicaState,
  from: NodeId,
  response: RecoveryResponse,
  settings: NodeSettings,
): StepResult {
  const { status, view } = state;
  if (status.kind !== "recovering" || response.nonce !== status.nonce) return unchanged(state);
  const responses = withItem(status.responses, from, response);
  const { rules, failures } = settings;
  const answer = rules.recovers({ responses, failures, view });
  if (answer === null || answer.history === null) {
    return unchanged({ ...state, status: { ...status, responses } });
  }
  return andThen(adopt({ ...state, view: answer.view }, answer.history, settings), (state) =>
    becomeBackup(state, settings),
  );
}

function blank<S, C, R>(service: StateMachine<S, C, R>): Application<S, R> {
  return { commitNumber: 0, ...initialCopy(service) };
}
