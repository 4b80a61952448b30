import type { NodeId } from "paxoslab/core";

/** The members. During a membership change it is `joint`, and needs a majority of each group (section 6). */
export type Configuration =
  | { readonly kind: "simple"; readonly members: readonly NodeId[] }
  | { readonly kind: "joint"; readonly old: readonly NodeId[]; readonly new: readonly NodeId[] };

/** What a leader knows when it decides how far it may commit. */
export interface Leader {
  readonly currentTerm: number;
  /** The last index that it knows to be committed. */
  readonly commitIndex: number;
  /** The terms of the entries in its log. The first one belongs to index 1. */
  readonly terms: readonly number[];
  /** By server, the index up to which its log is known to match. The leader's own element is its last index. */
  readonly matchIndex: readonly number[];
  readonly configuration: Configuration;
}

/** The last entry of a log. Index 0 and term 0 if the log is empty. */
export interface LastEntry {
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

export interface Voter extends LastEntry {
  readonly currentTerm: number;
  /** The server for which it has voted in `currentTerm`. */
  readonly votedFor: NodeId | null;
}

export interface RequestVote extends LastEntry {
  readonly term: number;
  readonly candidateId: NodeId;
}

export interface Entry<C> {
  readonly term: number;
  readonly command: C;
}

export interface Follower<C> {
  readonly currentTerm: number;
  readonly commitIndex: number;
  /** The first entry has index 1. */
  readonly log: readonly Entry<C>[];
}

export interface AppendEntries<C> {
  readonly term: number;
  /** The entry before the new ones. Index 0 and term 0 if the new ones are the first. */
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry<C>[];
  readonly leaderCommit: number;
}

export type Answer<C> =
  | { readonly success: false }
  | {
      readonly success: true;
      readonly log: readonly Entry<C>[];
      readonly commitIndex: number;
      /** The index up to which the follower knows that its log matches the leader's. */
      readonly matchIndex: number;
    };

export function agreedIndex(matchIndex: readonly number[], configuration: Configuration): number {
  switch (configuration.kind) {
    case "simple":
      return agreedAmong(configuration.members, matchIndex);
    case "joint":
      return Math.min(agreedAmong(configuration.old, matchIndex), agreedAmong(configuration.new, matchIndex));
  }
}

/** In descending order, the member at position ⌊n / 2⌋ completes a majority. */
function agreedAmong(members: readonly NodeId[], matchIndex: readonly number[]): number {
  const highestFirst = members.map((server) => matchIndex[server]!).toSorted((a, b) => b - a);
  return highestFirst[Math.floor(members.length / 2)]!;
}

/**
 * Only an entry of the current term is committed by counting replicas, because a majority then refuses every candidate that
 * lacks it. An entry of an earlier term can be on a majority and still lose to a log that ends in a term in between (figure 8).
 */
export function mayCommitUpTo(leader: Leader): number {
  const { currentTerm, commitIndex, terms, matchIndex, configuration } = leader;
  const agreed = agreedIndex(matchIndex, configuration);
  return agreed > commitIndex && terms[agreed - 1] === currentTerm ? agreed : commitIndex;
}

/** The later last term wins, and the length decides only between equal terms (section 5.4.1). */
export function isUpToDate(candidate: LastEntry, voter: LastEntry): boolean {
  return candidate.lastLogTerm === voter.lastLogTerm
    ? candidate.lastLogIndex >= voter.lastLogIndex
    : candidate.lastLogTerm > voter.lastLogTerm;
}

/** One vote per term. The same candidate may get it again, because the first reply may have been lost. */
export function grantsVote(voter: Voter, request: RequestVote): boolean {
  if (request.term < voter.currentTerm) return false;
  const votedFor = request.term > voter.currentTerm ? null : voter.votedFor;
  return (votedFor === null || votedFor === request.candidateId) && isUpToDate(request, voter);
}

/**
 * Logs that agree on one entry agree on all earlier ones (Log Matching), so one comparison is enough. Entries beyond the
 * message are kept unless something conflicts, because they may have been acknowledged since it was sent. They may also come
 * from another leader, so they count neither as matched nor as committed.
 */
export function onAppendEntries<C>(follower: Follower<C>, message: AppendEntries<C>): Answer<C> {
  const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
  const { currentTerm, commitIndex, log } = follower;
  if (term < currentTerm) return { success: false };
  if (prevLogIndex > 0 && log[prevLogIndex - 1]?.term !== prevLogTerm) return { success: false };
  const conflict = entries.findIndex(({ term }, nth) => log[prevLogIndex + nth]?.term !== term);
  const matchIndex = prevLogIndex + entries.length;
  return {
    success: true,
    log: conflict < 0 ? log : [...log.slice(0, prevLogIndex + conflict), ...entries.slice(conflict)],
    commitIndex: Math.max(commitIndex, Math.min(leaderCommit, matchIndex)),
    matchIndex,
  };
}
