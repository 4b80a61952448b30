import {
  and,
  andThen,
  itemAt,
  itemsFrom,
  loggedIn,
  nodes,
  unchanged,
  waitingCommands,
  withItem,
  withoutDuplicates,
  type ClientCommand,
  type NodeId,
} from "../core/index.ts";
import { executeUpTo } from "./history.ts";
import type { OpNumber, Prepare, PrepareOk } from "./messages.ts";
import {
  heartbeatTimer,
  send,
  sendToOthers,
  type Action,
  type NodeSettings,
  type Primary,
  type ReplicaState,
  type StepResult,
} from "./vocabulary.ts";

/** The maximum number of operations that are retransmitted to a backup at once. It obtains the rest by state transfer. */
const maxRetransmissions = 16;

/** The replica becomes the primary of its view. */
export function becomePrimary(state: ReplicaState, settings: NodeSettings): StepResult {
  const { view, opNumber, application, log } = state;
  const uncommitted = itemsFrom(log, application.commitNumber + 1).map(({ item }) => item);
  const primary: Primary = {
    prepared: nodes(settings.replicas).map(() => 0),
    sentBefore: opNumber,
    requested: loggedIn(application.sessions, uncommitted),
  };
  const serves: StepResult = {
    state: { ...state, status: { kind: "normal", primary }, normalView: view },
    effects: [{ kind: "cancel-timer", timer: "view-change" }, heartbeatTimer(settings)],
  };
  return andThen(serves, (state) => onRequest(state, primary, waitingCommands(state.waiting), settings));
}

/** Appends new commands to the log, and asks the backups to prepare them (section 4.1, steps 2 and 3). */
export function onRequest(
  before: ReplicaState,
  primary: Primary,
  commands: readonly ClientCommand[],
  settings: NodeSettings,
): StepResult {
  const { view, application } = before;
  const { commitNumber, sessions } = application;
  const { fresh, logged: requested } = withoutDuplicates(commands, primary.requested, sessions);
  if (fresh.length === 0) return unchanged(before);
  let { opNumber, log } = before;
  const effects: Action[] = [];
  for (const operation of fresh) {
    opNumber++;
    log = withItem(log, opNumber, operation);
    const prepare: Prepare = { kind: "prepare", view, operation, opNumber, commitNumber };
    effects.push(...sendToOthers(prepare, settings));
  }
  const status = { kind: "normal" as const, primary: { ...primary, requested } };
  return { state: { ...before, opNumber, log, status }, effects };
}

/** Records that a backup has all operations up to this one (section 4.1, step 5). */
export function onPrepareOk(
  state: ReplicaState,
  from: NodeId,
  { view, opNumber }: PrepareOk,
  settings: NodeSettings,
): StepResult {
  const { status } = state;
  if (status.kind !== "normal" || status.primary === null || view !== state.view) return unchanged(state);
  const { primary } = status;
  if (opNumber <= primary.prepared[from]!) return unchanged(state);
  const prepared = primary.prepared.with(from, opNumber);
  const next = { ...state, status: { ...status, primary: { ...primary, prepared } } };
  return commit(next, prepared, settings);
}

/**
 * Executes the operations that a quorum has prepared, and sends Commit immediately because backups have waiting clients too. In
 * the paper only the primary replies to clients, so its backups can wait for the next Prepare to learn the commit-number.
 */
function commit(state: ReplicaState, prepared: readonly OpNumber[], settings: NodeSettings): StepResult {
  const backups = prepared.filter((_, replica) => replica !== settings.self);
  const committed = settings.rules.committed(backups, settings.failures);
  if (committed <= state.application.commitNumber) return unchanged(state);
  const result = executeUpTo(state, committed, settings);
  return and(result, sendCommit(result.state, settings));
}

function sendCommit(state: ReplicaState, settings: NodeSettings): readonly Action[] {
  const { view, application } = state;
  const { commitNumber } = application;
  return sendToOthers({ kind: "commit", view, commitNumber }, settings);
}

/** Sends Commit as a heartbeat, and retransmits the operations that have gone unacknowledged since the previous one. */
export function onPrimaryHeartbeat(
  state: ReplicaState,
  primary: Primary,
  settings: NodeSettings,
): StepResult {
  const status = { kind: "normal" as const, primary: { ...primary, sentBefore: state.opNumber } };
  const repeated = nodes(settings.replicas).flatMap((replica) =>
    replica === settings.self ? [] : retransmitPrepares(state, primary, replica),
  );
  const effects = [...sendCommit(state, settings), ...repeated, heartbeatTimer(settings)];
  return { state: { ...state, status }, effects };
}

function retransmitPrepares(
  { view, log, application: { commitNumber } }: ReplicaState,
  { prepared, sentBefore }: Primary,
  replica: NodeId,
): readonly Action[] {
  const first = Math.max(prepared[replica]!, commitNumber) + 1;
  const count = Math.max(0, Math.min(maxRetransmissions, sentBefore - first + 1));
  return Array.from({ length: count }, (_, index): Action => {
    const opNumber = first + index;
    const operation = itemAt(log, opNumber)!;
    return send(replica, { kind: "prepare", view, operation, opNumber, commitNumber });
  });
}
