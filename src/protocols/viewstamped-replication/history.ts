import {
  andThen,
  answerClients,
  fromIndex,
  itemAt,
  unchanged,
  withItem,
  withoutItem,
} from "../core/index.ts";
import type { History, OpNumber } from "./messages.ts";
import type { NodeSettings, ReplicaState, StepResult } from "./vocabulary.ts";

/**
 * The part of the log after this operation. If some of it has been compacted, the result is all that remains of the log, together
 * with a checkpoint.
 */
export function historyAfter(
  { log, logStart, opNumber, application }: ReplicaState,
  after: OpNumber,
): History {
  const { commitNumber } = application;
  const isCut = after + 1 < logStart;
  const from = isCut ? logStart : after + 1;
  return {
    log: fromIndex(log, from),
    from,
    opNumber,
    commitNumber,
    application: isCut ? application : null,
  };
}

/** The whole log, with a checkpoint if it has been compacted. */
export const wholeHistory = (state: ReplicaState): History => historyAfter(state, 0);

/** Replaces the log, and executes the committed operations in it. */
export function adopt(state: ReplicaState, history: History, settings: NodeSettings): StepResult {
  const { opNumber } = history;
  const restored = restore({ ...state, ...mergedLog(state, history), opNumber }, history);
  return andThen(restored, (state) => executeUpTo(state, history.commitNumber, settings));
}

/** Combines the two logs, keeping the replica's own prefix if the received log starts later. */
function mergedLog(
  mine: ReplicaState,
  { log: theirs, from, opNumber, application }: History,
): Pick<ReplicaState, "log" | "logStart"> {
  const isFurther = application !== null && from > mine.application.commitNumber + 1;
  if (from <= mine.logStart || isFurther) return { log: theirs, logStart: from };
  let { log } = mine;
  for (let next = from; next <= opNumber; next++) log = withItem(log, next, itemAt(theirs, next)!);
  for (let lost = opNumber + 1; lost <= mine.opNumber; lost++) log = withoutItem(log, lost);
  return { log, logStart: mine.logStart };
}

/** Executes the committed operations in order, and replies to the clients that are waiting for them. */
export function executeUpTo(state: ReplicaState, commitNumber: OpNumber, settings: NodeSettings): StepResult {
  let result: StepResult = unchanged(state);
  const last = Math.min(commitNumber, state.opNumber);
  for (let opNumber = state.application.commitNumber + 1; opNumber <= last; opNumber++) {
    result = andThen(result, (state) => executeNext(state, opNumber, settings));
  }
  return result;
}

function executeNext(
  state: ReplicaState,
  opNumber: OpNumber,
  { rules, service, checkpointEvery }: NodeSettings,
): StepResult {
  const operation = itemAt(state.log, opNumber)!;
  const { application, executed } = rules.execute(state.application, operation, service);
  const answered = answerClients({ ...state, application }, application.sessions, [operation]);
  const isDue = opNumber % checkpointEvery === 0;
  return {
    state: isDue ? compactLog(answered.state, checkpointEvery) : answered.state,
    effects: [
      { kind: "decide", decision: { kind: "executed", opNumber, operation, executed } },
      ...answered.effects,
    ],
  };
}

/**
 * Compacts the log, with the application state serving as the checkpoint (section 5.1). That state is immutable, so it need not
 * be copied. The last `kept` committed operations stay in the log.
 */
function compactLog(state: ReplicaState, kept: number): ReplicaState {
  const logStart = Math.max(state.logStart, state.application.commitNumber - kept + 1);
  return { ...state, logStart, log: fromIndex(state.log, logStart) };
}

/** Installs the checkpoint in a received history, if it is ahead of this replica. */
function restore(state: ReplicaState, { application }: History): StepResult {
  if (application === null || application.commitNumber <= state.application.commitNumber)
    return unchanged(state);
  const { commitNumber: opNumber, service } = application;
  const answered = answerClients({ ...state, application }, application.sessions, null);
  return {
    state: answered.state,
    effects: [
      { kind: "decide", decision: { kind: "restored", opNumber, state: service } },
      ...answered.effects,
    ],
  };
}
