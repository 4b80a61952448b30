import { and, andThen, answerClients, emptyArray, fromIndex, type NodeId } from "../core/index.ts";
import { submitAll } from "./clients.ts";
import { commitIndexOf, firstOfTerm, lastIndex, positionOf, termAt, type Log } from "./log.ts";
import { pendingIn } from "./members.ts";
import type { AppendEntries, Conflict, InstallSnapshot, Outcome } from "./messages.ts";
import { applyUpTo } from "./replication.ts";
import {
  electionTimer,
  type Action,
  type NodeSettings,
  type ServerState,
  type StepResult,
} from "./vocabulary.ts";

/** Records the leader of the current term and resets the election timer. A candidate converts to follower (section 5.2). */
export function followLeader(state: ServerState, leader: NodeId, settings: NodeSettings): StepResult {
  const effects = [electionTimer("heartbeat", settings)];
  if (state.role.kind === "follower" && state.role.leader === leader) return { state, effects };
  const result: StepResult = { state: { ...state, role: { kind: "follower", leader } }, effects };
  return andThen(result, (state) => submitAll(state, settings));
}

/** The AppendEntries RPC handler ("Receiver implementation" in figure 2). */
export function onAppendEntries(
  state: ServerState,
  message: AppendEntries,
  settings: NodeSettings,
): StepResult {
  const { term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
  const { rules } = settings;
  const reply = (outcome: Outcome): Action => ({
    kind: "send",
    to: leaderId,
    message: { kind: "append-entries-reply", term: state.currentTerm, leaderId, outcome },
  });
  if (term < state.currentTerm) return { state, effects: [reply({ kind: "stale" })] };
  const result = followLeader(state, leaderId, settings);
  const success = rules.hasPrevious(state.log, { index: prevLogIndex, term: prevLogTerm });
  if (!success) return and(result, [reply(conflictAt(state.log, prevLogIndex))]);
  const matchIndex = prevLogIndex + entries.length;
  const log = rules.merged(state.log, prevLogIndex, entries);
  const pending = pendingIn(log, state.pending, {
    from: Math.max(prevLogIndex, commitIndexOf(state)) + 1,
    to: matchIndex,
  });
  const isNew = log !== state.log || pending !== state.pending;
  const merged = and(isNew ? { ...result, state: { ...result.state, log, pending } } : result, [
    reply({ kind: "matched", matchIndex }),
  ]);
  const commitIndex = rules.committedFor(leaderCommit, matchIndex, log);
  return andThen(merged, (state) => applyUpTo(state, commitIndex, settings));
}

/**
 * Builds the hint that lets the leader back up quickly: to the start of the conflicting term, or the end of a short log.
 */
function conflictAt(log: Log, prevLogIndex: number): Conflict {
  const conflictTerm = termAt(log, prevLogIndex);
  const conflictIndex = conflictTerm === null ? lastIndex(log) + 1 : firstOfTerm(log, prevLogIndex);
  return { kind: "conflict", prevLogIndex, conflictTerm, conflictIndex };
}

/** The InstallSnapshot RPC handler (figure 13). The snapshot arrives whole, so there is no `offset` or `done`. */
export function onInstallSnapshot(
  state: ServerState,
  { term, leaderId, snapshot }: InstallSnapshot,
  settings: NodeSettings,
): StepResult {
  const lastIncludedIndex = snapshot.lastApplied;
  const isStale = term < state.currentTerm;
  const reply: Action = {
    kind: "send",
    to: leaderId,
    message: {
      kind: "install-snapshot-reply",
      term: state.currentTerm,
      matchIndex: isStale ? 0 : lastIncludedIndex,
    },
  };
  if (isStale) return { state, effects: [reply] };
  const result = and(followLeader(state, leaderId, settings), [reply]);
  if (lastIncludedIndex <= commitIndexOf(state)) return result;
  return andThen(result, (state) => installSnapshot(state, snapshot));
}

/** Resets the state machine from a snapshot. Later entries are retained if the log matches it (figure 13, step 6). */
function installSnapshot(state: ServerState, snapshot: InstallSnapshot["snapshot"]): StepResult {
  const base = positionOf(snapshot);
  const { index: lastIncludedIndex, term: lastIncludedTerm } = base;
  const logMatches = termAt(state.log, lastIncludedIndex) === lastIncludedTerm;
  const entries = logMatches ? fromIndex(state.log.entries, lastIncludedIndex + 1) : emptyArray;
  const pending = logMatches ? state.pending.filter(({ index }) => index > lastIncludedIndex) : [];
  const restored = { ...state, replica: snapshot, snapshot, log: { base, entries }, pending };
  const result: StepResult = {
    state: restored,
    effects: [
      { kind: "decide", decision: { kind: "restored", index: lastIncludedIndex, state: snapshot.service } },
    ],
  };
  return andThen(result, (state) => answerClients(state, snapshot.sessions, null));
}
