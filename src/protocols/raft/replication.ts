// Log replication (section 5.3): how the leader tracks each follower, and how committed entries are applied.
//
// The leader starts by *probing* a follower with one AppendEntries at a time, moving `nextIndex` back after each
// conflict. Once the logs match, it switches to *replicating* and pipelines up to `window` messages. For example, if the
// terms in the leader's log are 1 1 4 4 and those in the follower's are 1 1 2 2 2, a probe with prevLogIndex 4 fails with
// conflictTerm 2 and conflictIndex 3. The leader has no entry of term 2, so it probes from index 3, which succeeds.
//
// Invariant: within a term, `matchIndex` never decreases and is less than `nextIndex`.

import { answerClients, itemAt, unchanged, type NodeId } from "../core/index.ts";
import {
  commitIndexOf,
  compacted,
  entriesFrom,
  lastIndex,
  lastNotAbove,
  positionOf,
  termAt,
  type Log,
} from "./log.ts";
import type { AppendEntries, AppendEntriesReply, Conflict, InstallSnapshotReply } from "./messages.ts";
import type { Action, NodeSettings, Progress, ServerState, StepResult } from "./vocabulary.ts";

/** Sends every follower the entries that it is missing, as far as its window allows. */
export function replicate(state: ServerState, settings: NodeSettings): StepResult {
  const { role } = state;
  if (role.kind !== "leader") return unchanged(state);
  const effects: Action[] = [];
  const followers = role.followers.map((progress) => {
    const sent = replicateTo(state, progress, settings);
    effects.push(...sent.effects);
    return sent.progress;
  });
  return effects.length === 0
    ? unchanged(state)
    : { state: { ...state, role: { ...role, followers } }, effects };
}

interface Sent {
  readonly progress: Progress;
  readonly effects: readonly Action[];
}

function replicateTo(state: ServerState, before: Progress, settings: NodeSettings): Sent {
  const { log, snapshot, currentTerm: term } = state;
  const { batchSize, window, self: leaderId } = settings;
  const { node: to } = before;
  if (before.nextIndex <= log.base.index) {
    if (before.inFlight.length > 0) return { progress: before, effects: [] };
    const lastIncludedIndex = snapshot.lastApplied;
    const progress: Progress = { ...before, mode: "probing", inFlight: [lastIncludedIndex] };
    const message = { kind: "install-snapshot" as const, term, leaderId, snapshot };
    return { progress, effects: [{ kind: "send", to, message }] };
  }
  const last = lastIndex(log);
  const limit = before.mode === "probing" ? 1 : window;
  let { nextIndex } = before;
  const inFlight = [...before.inFlight];
  const effects: Action[] = [];
  while (inFlight.length < limit && nextIndex <= last) {
    const message = appendEntries(state, nextIndex - 1, batchSize, settings);
    const end = nextIndex - 1 + message.entries.length;
    inFlight.push(end);
    if (before.mode === "replicating") nextIndex = end + 1;
    effects.push({ kind: "send", to, message });
  }
  return effects.length === 0
    ? { progress: before, effects }
    : { progress: { ...before, nextIndex, inFlight }, effects };
}

function appendEntries(
  state: ServerState,
  prevLogIndex: number,
  limit: number,
  { self }: NodeSettings,
): AppendEntries {
  const { log, currentTerm } = state;
  return {
    kind: "append-entries",
    term: currentTerm,
    leaderId: self,
    prevLogIndex,
    prevLogTerm: termAt(log, prevLogIndex)!,
    entries: entriesFrom(log, prevLogIndex + 1, limit),
    leaderCommit: commitIndexOf(state),
  };
}

/** Builds a heartbeat, which also carries commitIndex and probes a follower whose log is not known to match. */
export function emptyAppendEntries(
  state: ServerState,
  { node, mode, nextIndex, matchIndex }: Progress,
  settings: NodeSettings,
): Action {
  const previous = mode === "probing" ? nextIndex - 1 : matchIndex;
  const message = appendEntries(state, Math.max(previous, state.log.base.index), 0, settings);
  return { kind: "send", to: node, message };
}

/**
 * Asserts the invariants of a progress that a reply has changed. They hold whatever the follower replies, so neither a
 * broken rule nor a lost disk can make this throw.
 */
export function assertProgress(before: Progress, { node, told, matchIndex, nextIndex }: Progress): void {
  if (before.matchIndex <= matchIndex && told <= matchIndex && matchIndex < nextIndex) return;
  throw new Error(
    `Invariant violated for follower ${node}: matchIndex went from ${before.matchIndex} to ${matchIndex}, with nextIndex ${nextIndex} and announced commitIndex ${told}.`,
  );
}

/** Updates a follower's progress from its reply. */
export function progressAfter(
  progress: Progress,
  reply: AppendEntriesReply | InstallSnapshotReply,
  log: Log,
): Progress {
  if (reply.kind === "install-snapshot-reply") return matchedUpTo(progress, reply.matchIndex);
  const { outcome } = reply;
  switch (outcome.kind) {
    case "matched":
      return matchedUpTo(progress, outcome.matchIndex);
    case "conflict":
      return isCurrentConflict(progress, outcome)
        ? probedFrom(progress, probeIndexAfter(log, outcome))
        : progress;
    case "stale":
      return progress;
  }
}

/** Whether this conflict answers the current probe, rather than an older message on which the leader has already acted. */
function isCurrentConflict({ mode, nextIndex, matchIndex }: Progress, { prevLogIndex }: Conflict): boolean {
  return mode === "probing" ? prevLogIndex === nextIndex - 1 : prevLogIndex > matchIndex;
}

/**
 * The index from which to probe after a conflict, skipping a whole term at a time (end of section 5.3). If the leader has entries
 * of the conflicting term, it probes from just after the last of them. Otherwise it probes from the follower's first entry of
 * that term.
 */
function probeIndexAfter(log: Log, { prevLogIndex, conflictTerm, conflictIndex }: Conflict): number {
  if (conflictTerm === null) return conflictIndex;
  const index = lastNotAbove(log, conflictTerm, prevLogIndex);
  return termAt(log, index) === conflictTerm ? index + 1 : conflictIndex;
}

/** The initial progress of a follower. A new leader starts probing at the end of its own log (section 5.3). */
export function unknownProgress(node: NodeId, nextIndex: number): Progress {
  return { node, nextIndex, matchIndex: 0, mode: "probing", inFlight: [], told: 0, oldest: null };
}

/** Records that the follower's log matches the leader's up to this index. */
export function matchedUpTo(progress: Progress, index: number): Progress {
  const isOld = index <= progress.matchIndex && progress.mode === "replicating";
  if (isOld || index < progress.matchIndex) return progress;
  const matchIndex = index;
  const isCaughtUp = matchIndex + 1 >= progress.nextIndex;
  return {
    ...progress,
    matchIndex,
    nextIndex: Math.max(progress.nextIndex, matchIndex + 1),
    mode: isCaughtUp ? "replicating" : progress.mode,
    inFlight: progress.inFlight.filter((last) => last > matchIndex),
  };
}

/** Goes back to probing from this index, and forgets the messages in flight. */
export function probedFrom(progress: Progress, index: number): Progress {
  const nextIndex = Math.max(index, progress.matchIndex + 1);
  return { ...progress, nextIndex, mode: "probing", inFlight: [], oldest: null };
}

/** Applies the entries up to commitIndex to the state machine, and replies to the clients that are waiting for them. */
export function applyUpTo(state: ServerState, commitIndex: number, settings: NodeSettings): StepResult {
  const last = Math.min(commitIndex, lastIndex(state.log));
  if (last <= state.replica.lastApplied) return unchanged(state);
  let next = state;
  const effects: Action[] = [];
  while (next.replica.lastApplied < last) {
    const result = apply(next, settings);
    next = result.state;
    effects.push(...result.effects);
  }
  return { state: next, effects };
}

function apply(state: ServerState, settings: NodeSettings): StepResult {
  const { rules, service, snapshotEvery } = settings;
  const index = state.replica.lastApplied + 1;
  const entry = itemAt(state.log.entries, index)!;
  const { replica, executed } = rules.execute(state.replica, entry, service);
  const pending = state.pending[0]?.index === index ? state.pending.slice(1) : state.pending;
  const { content, term } = entry;
  const commands = content.kind === "command" ? [content] : [];
  const answered = answerClients({ ...state, replica, pending }, replica.sessions, commands);
  const { members } = replica;
  const reconfigured = { kind: "decide", decision: { kind: "reconfigured", index, members } } as const;
  return {
    state: index % snapshotEvery === 0 ? withSnapshot(answered.state) : answered.state,
    effects: [
      { kind: "decide", decision: { kind: "applied", index, term, content, executed } },
      ...(members === state.replica.members ? [] : [reconfigured]),
      ...answered.effects,
    ],
  };
}

/**
 * Takes a snapshot and compacts the log (section 7). The entries since the previous snapshot are retained, so that a
 * follower that is only slightly behind does not need the whole state.
 */
function withSnapshot(state: ServerState): ServerState {
  const { log, snapshot, replica } = state;
  return { ...state, snapshot: replica, log: compacted(log, positionOf(snapshot)) };
}
