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

/** The highest index that a majority of the members has reached. */
export function agreedIndex(matchIndex: readonly number[], _configuration: Configuration): number {
  // TODO: a majority of which servers?
  return Math.max(...matchIndex);
}

/** The leader's next commit index. */
export function mayCommitUpTo({ matchIndex, configuration }: Leader): number {
  // TODO: is it enough that a majority has the entry? See figure 8.
  return agreedIndex(matchIndex, configuration);
}

/** Whether the candidate's log is at least as up-to-date as the voter's. */
export function isUpToDate(candidate: LastEntry, voter: LastEntry): boolean {
  // TODO: is a longer log always better?
  return candidate.lastLogIndex >= voter.lastLogIndex;
}

/** Whether the voter gives the candidate its vote. */
export function grantsVote({ votedFor }: Voter, _request: RequestVote): boolean {
  // TODO: consider the term, any earlier vote, and the logs.
  return votedFor === null;
}

/** How an AppendEntries message changes a follower's log, and what the follower answers. */
export function onAppendEntries<C>({ log }: Follower<C>, message: AppendEntries<C>): Answer<C> {
  // TODO: the message may be old, and may not fit this log.
  const { entries, leaderCommit } = message;
  return {
    success: true,
    log: [...log, ...entries],
    commitIndex: leaderCommit,
    matchIndex: log.length + entries.length,
  };
}
