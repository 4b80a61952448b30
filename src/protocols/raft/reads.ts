import {
  and,
  andThen,
  itemAt,
  itemsFrom,
  onExecute,
  retryTimer,
  unchanged,
  withItem,
  withoutItem,
} from "../core/index.ts";
import { logAccess, submitRead, submitReads } from "./clients.ts";
import { followLeader } from "./follower.ts";
import type { Confirm, Read } from "./messages.ts";
import {
  isIdle,
  type NodeSettings,
  type PendingRead,
  type ServerState,
  type StepResult,
} from "./vocabulary.ts";

/**
 * Serves a read without a log entry (ReadIndex: thesis, section 6.4). The leader records its commitIndex and confirms
 * with a majority that it still leads. The server that received the read then applies its log up to that index, and
 * answers from its own state machine.
 */
export function onRead(
  state: ServerState,
  { client, sequence, command }: Read,
  settings: NodeSettings,
): StepResult {
  const session = itemAt(state.replica.sessions, client);
  if (session !== null && session.sequence >= sequence) {
    return onExecute(state, { kind: "execute", client, sequence, command }, logAccess(settings));
  }
  const known = itemAt(state.reads, client);
  if (known !== null && known.sequence >= sequence) return unchanged(state);
  const read: PendingRead = { client, sequence, command, readIndex: null };
  const result = submitRead({ ...state, reads: withItem(state.reads, client, read) }, read, settings);
  return isIdle(state) ? and(result, [retryTimer(settings.timing.retry)]) : result;
}

/** Answers a leader's request to confirm its leadership, which also counts as a heartbeat. */
export function onConfirm(
  state: ServerState,
  { term, leaderId, server, client, sequence }: Confirm,
  settings: NodeSettings,
): StepResult {
  const result = term < state.currentTerm ? unchanged(state) : followLeader(state, leaderId, settings);
  const message = {
    kind: "confirm-reply" as const,
    term: state.currentTerm,
    server,
    client,
    sequence,
  };
  return and(result, [{ kind: "send", to: leaderId, message }]);
}

/**
 * Makes progress on the pending reads after each step. A leader that has just learned its commitIndex can now start to confirm
 * its own reads, and any read whose read index has been applied can be answered.
 */
export function serveReads(before: ServerState, state: ServerState, settings: NodeSettings): StepResult {
  const { knowsCommitIndex } = settings.rules;
  const isReady = state.role.kind === "leader" && knowsCommitIndex(state) && !knowsCommitIndex(before);
  const result = isReady ? submitReads(state, settings) : unchanged(state);
  return andThen(result, (state) => answerReads(state, settings));
}

/** Answers the reads whose read index has been applied. */
function answerReads(state: ServerState, settings: NodeSettings): StepResult {
  return itemsFrom(state.reads)
    .filter(({ item }) => item.readIndex !== null && settings.rules.mayAnswer(state.replica, item.readIndex))
    .reduce(
      (result: StepResult, { item }) => andThen(result, (state) => answer(state, item, settings)),
      unchanged(state),
    );
}

/** Answers a read. If the command turns out to change the state, it is submitted to the log instead. */
function answer(
  state: ServerState,
  { client, sequence, command }: PendingRead,
  settings: NodeSettings,
): StepResult {
  const { service, lastApplied: index } = state.replica;
  const { state: after, result } = settings.service.apply(service, command);
  const next: ServerState = { ...state, reads: withoutItem(state.reads, client) };
  if (after !== service)
    return onExecute(next, { kind: "execute", client, sequence, command }, logAccess(settings));
  return {
    state: next,
    effects: [{ kind: "decide", decision: { kind: "read", client, sequence, index, result } }],
  };
}
