import {
  andThen,
  answerClients,
  fromIndex,
  itemAt,
  unchanged,
  withItem,
  type SparseArray,
} from "../core/index.ts";
import { noZxid, type History, type NewLeader, type Transaction, type Zxid } from "./messages.ts";
import type { NodeSettings, ProcessState, StepResult } from "./vocabulary.ts";

/** The whole history of a process. */
export function historyOf({ log, logStart: from, length, replica }: ProcessState): History {
  return { log, from, length, replica: from === 0 ? null : replica };
}

/** The message with which a leader synchronises its followers (phase 2). */
export function newLeader(state: ProcessState): NewLeader {
  return { kind: "newleader", epoch: state.current, history: historyOf(state) };
}

/** The zxid of the last transaction. */
export function lastZxid({
  log,
  length,
}: {
  readonly log: SparseArray<Transaction>;
  readonly length: number;
}): Zxid {
  return itemAt(log, length - 1)?.zxid ?? noZxid;
}

export function appended(state: ProcessState, transaction: Transaction): ProcessState {
  const { log, length } = state;
  return { ...state, log: withItem(log, length, transaction), length: length + 1 };
}

/**
 * Replaces this process's history. If the new history comes with a replica that has delivered more, that replica is installed
 * too.
 */
export function adopt(state: ProcessState, { log, from: logStart, length, replica }: History): StepResult {
  const adopted = { ...state, log, logStart, length };
  if (replica === null || replica.delivered <= state.replica.delivered) return unchanged(adopted);
  const restored = answerClients({ ...adopted, replica, snapshot: replica }, replica.sessions, null);
  const { delivered, service } = replica;
  return {
    state: restored.state,
    effects: [
      { kind: "decide", decision: { kind: "restored", delivered, state: service } },
      ...restored.effects,
    ],
  };
}

/** Delivers the committed transactions in order, and replies to the clients that are waiting for them. */
export function deliverUpTo(state: ProcessState, committed: Zxid, settings: NodeSettings): StepResult {
  let result: StepResult = unchanged(state);
  for (;;) {
    const position = settings.rules.deliversNext(result.state, committed);
    if (position === null) return result;
    result = andThen(result, (state) => deliver(state, position, settings));
  }
}

function deliver(
  state: ProcessState,
  position: number,
  { rules, service, snapshotEvery }: NodeSettings,
): StepResult {
  const transaction = itemAt(state.log, position)!;
  const { replica, executed } = rules.execute(
    { ...state.replica, delivered: position },
    transaction.command,
    service,
  );
  const answered = answerClients({ ...state, replica }, replica.sessions, [transaction.command]);
  const isDue = replica.delivered % snapshotEvery === 0;
  return {
    state: isDue ? withSnapshot(answered.state, snapshotEvery) : answered.state,
    effects: [
      { kind: "decide", decision: { kind: "delivered", place: position, transaction, executed } },
      ...answered.effects,
    ],
  };
}

/**
 * Takes a snapshot and compacts the log. The last `kept` transactions are retained, so that a follower that is only
 * slightly behind does not need the whole state.
 */
function withSnapshot(state: ProcessState, kept: number): ProcessState {
  const { replica } = state;
  const logStart = Math.max(state.logStart, replica.delivered - kept);
  return { ...state, snapshot: replica, logStart, log: fromIndex(state.log, logStart) };
}
