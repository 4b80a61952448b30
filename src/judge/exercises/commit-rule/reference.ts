import { object, string, union, type InferOutput } from "valibot";
import type { NodeId } from "../../../protocols/core/index.ts";
import { whole } from "../../core/shapes.ts";

export type Configuration =
  | { readonly kind: "simple"; readonly members: readonly NodeId[] }
  | { readonly kind: "joint"; readonly old: readonly NodeId[]; readonly new: readonly NodeId[] };

export interface Leader {
  readonly currentTerm: number;
  readonly commitIndex: number;
  readonly terms: readonly number[];
  readonly matchIndex: readonly number[];
  readonly configuration: Configuration;
}

export interface LastEntry {
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

export interface Voter extends LastEntry {
  readonly currentTerm: number;
  readonly votedFor: NodeId | null;
}

export interface RequestVote extends LastEntry {
  readonly term: number;
  readonly candidateId: NodeId;
}

/** Commands are strings or objects. An object that is sent twice is equal, but not identical. */
export const entrySchema = object({ term: whole, command: union([string(), object({ pay: string() })]) });
export type Entry = InferOutput<typeof entrySchema>;

export interface Follower {
  readonly currentTerm: number;
  readonly commitIndex: number;
  readonly log: readonly Entry[];
}

export interface AppendEntries {
  readonly term: number;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  readonly leaderCommit: number;
}

export interface Appended {
  readonly success: true;
  readonly log: readonly Entry[];
  readonly commitIndex: number;
  readonly matchIndex: number;
}

export type Answer = { readonly success: false } | Appended;

export interface CommitRuleModule {
  readonly agreedIndex: (matchIndex: readonly number[], configuration: Configuration) => number;
  readonly mayCommitUpTo: (leader: Leader) => number;
  readonly isUpToDate: (candidate: LastEntry, voter: LastEntry) => boolean;
  readonly grantsVote: (voter: Voter, request: RequestVote) => boolean;
  readonly onAppendEntries: (follower: Follower, message: AppendEntries) => Answer;
}

/** The groups that need a majority each: the members, or the old ones and the new ones. */
export const groupsOf = (configuration: Configuration): readonly (readonly NodeId[])[] =>
  configuration.kind === "simple" ? [configuration.members] : [configuration.old, configuration.new];

const agreedIndex: CommitRuleModule["agreedIndex"] = (matchIndex, configuration) =>
  Math.min(...groupsOf(configuration).map((members) => agreedAmong(members, matchIndex)));

export function agreedAmong(members: readonly NodeId[], matchIndex: readonly number[]): number {
  const highestFirst = members.map((server) => matchIndex[server] ?? 0).toSorted((a, b) => b - a);
  return highestFirst[Math.floor(members.length / 2)] ?? 0;
}

/** The commit rule, with the given way to find the agreed index. */
export const committingBy =
  (agreedBy: CommitRuleModule["agreedIndex"]) =>
  ({ currentTerm, commitIndex, terms, matchIndex, configuration }: Leader): number => {
    const agreed = agreedBy(matchIndex, configuration);
    return agreed > commitIndex && terms[agreed - 1] === currentTerm ? agreed : commitIndex;
  };

function isUpToDate(candidate: LastEntry, voter: LastEntry): boolean {
  return candidate.lastLogTerm === voter.lastLogTerm
    ? candidate.lastLogIndex >= voter.lastLogIndex
    : candidate.lastLogTerm > voter.lastLogTerm;
}

function grantsVote(voter: Voter, request: RequestVote): boolean {
  if (request.term < voter.currentTerm) return false;
  const votedFor = request.term > voter.currentTerm ? null : voter.votedFor;
  return (votedFor === null || votedFor === request.candidateId) && isUpToDate(request, voter);
}

function onAppendEntries(follower: Follower, message: AppendEntries): Answer {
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

export const reference: CommitRuleModule = {
  agreedIndex,
  mayCommitUpTo: committingBy(agreedIndex),
  isUpToDate,
  grantsVote,
  onAppendEntries,
};
