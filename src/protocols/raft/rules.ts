import { itemAt, type NodeId } from "../core/index.ts";
import {
  appended,
  execute,
  termAt,
  truncated,
  type Entry,
  type Log,
  type Position,
  type Replica,
} from "./log.ts";
import { isMajority } from "./members.ts";
import type { Matched, Rules, ServerState } from "./vocabulary.ts";

/** The correct rules of Raft, which apply unless the configuration overrides them. */
export function defaultRules<S, C, R>(): Rules<S, C, R>;
export function defaultRules(): Rules {
  return {
    mayVoteFor,
    isUpToDate,
    hasPrevious,
    merged,
    agreedIndex,
    mayCommit,
    committedFor,
    mayReconfigure,
    knowsCommitIndex,
    isStillLeader: isMajority,
    mayAnswer,
    execute,
  };
}

/** A server votes at most once per term, first come, first served (section 5.2). The same candidate may ask again. */
function mayVoteFor(votedFor: NodeId | null, candidate: NodeId): boolean {
  return votedFor === null || votedFor === candidate;
}

/** The log with the later last term is more up to date; if the terms are equal, the longer one is (section 5.4.1). */
function isUpToDate(candidate: Position, voter: Position): boolean {
  return candidate.term === voter.term ? candidate.index >= voter.index : candidate.term > voter.term;
}

/**
 * The consistency check: whether the log has an entry with this index and term. Compacted entries always pass, since they are
 * committed and so match the leader's (sections 5.3 and 7).
 */
function hasPrevious(log: Log, { index, term }: Position): boolean {
  return index <= log.base.index || termAt(log, index) === term;
}

/**
 * Deletes existing entries only from the first conflict onwards (section 5.3; step 3 of AppendEntries in figure 2). Truncating
 * the log unconditionally would be unsafe: the message may be a delayed one, and the follower may since have appended later
 * entries that the leader has counted towards a commit.
 */
function merged(log: Log, prevLogIndex: number, entries: readonly Entry[]): Log {
  let next = log;
  for (const [offset, entry] of entries.entries()) {
    const index = prevLogIndex + 1 + offset;
    if (index <= log.base.index || itemAt(next.entries, index)?.term === entry.term) continue;
    next = appended(truncated(next, index), entry);
  }
  return next;
}

function agreedIndex(matched: readonly Matched[]): number {
  const highestFirst = matched.map(({ matchIndex }) => matchIndex).toSorted((a, b) => b - a);
  return highestFirst[Math.floor(matched.length / 2)] ?? 0;
}

/**
 * A leader commits by counting replicas only for entries of its own term, and earlier entries are committed along with
 * them. An entry from an earlier term can be stored on a majority and still be overwritten (section 5.4.2 and figure 8).
 */
function mayCommit(log: Log, currentTerm: number, index: number): boolean {
  return termAt(log, index) === currentTerm;
}

/**
 * A follower commits no further than the last entry that the leader's message covers. Any entries beyond that may come from
 * another leader and be deleted later (step 5 of AppendEntries in figure 2).
 */
function committedFor(leaderCommit: number, known: number): number {
  return Math.min(leaderCommit, known);
}

/**
 * Only one change may be pending, because majorities are guaranteed to intersect only if the configurations differ by one
 * server (thesis, section 4.1). The leader must also have committed an entry of its own term, since otherwise an earlier
 * leader's change that this log lacks could still be committed (Ongaro, *bug in single-server membership changes*, 2015).
 */
function mayReconfigure({ pending, replica, currentTerm }: ServerState): boolean {
  return pending.length === 0 && replica.lastTerm === currentTerm;
}

/**
 * A new leader has all committed entries, but does not know which they are until it has committed an entry of its own
 * term (thesis, section 6.4, step 1).
 */
function knowsCommitIndex({ replica, currentTerm }: ServerState): boolean {
  return replica.lastTerm === currentTerm;
}

/** The state machine must have advanced at least as far as the read index (thesis, section 6.4, step 4). */
function mayAnswer({ lastApplied }: Replica, readIndex: number): boolean {
  return lastApplied >= readIndex;
}
