import type { NodeId } from "../../../protocols/core/index.ts";
import { inPlaceOf, type NamedSolution } from "../../core/exercise.ts";
import {
  groupsOf,
  agreedAmong,
  committingBy,
  reference,
  type CommitRuleModule,
  type Configuration,
  type Answer,
  type Appended,
  type AppendEntries,
  type Entry,
  type Follower,
} from "./reference.ts";

/**
 * Solutions that differ from the reference, by name. A changed `agreedIndex` or `isUpToDate` also affects the function that calls
 * it, `mayCommitUpTo` or `grantsVote`.
 */
export const commitRules = (
  changes: Readonly<Record<string, Partial<CommitRuleModule>>>,
): readonly NamedSolution<CommitRuleModule>[] =>
  Object.entries(changes).map(([name, changed]) => {
    const { agreedIndex, isUpToDate } = { ...reference, ...changed };
    const mayCommitUpTo = committingBy(agreedIndex);
    const grantsVote: CommitRuleModule["grantsVote"] = (voter, request) =>
      reference.grantsVote(voter, { ...request, lastLogIndex: Infinity, lastLogTerm: Infinity }) &&
      isUpToDate(request, voter);
    return { name, module: { ...reference, mayCommitUpTo, grantsVote, ...changed }, reference };
  });

export const membersOf = (configuration: Configuration): readonly NodeId[] =>
  configuration.kind === "simple"
    ? configuration.members
    : [...new Set([...configuration.old, ...configuration.new])];

const nth =
  (position: (count: number) => number): CommitRuleModule["agreedIndex"] =>
  (matchIndex, configuration) => {
    const members = membersOf(configuration);
    const highestFirst = members.map((node) => matchIndex[node] ?? 0).toSorted((a, b) => b - a);
    return highestFirst[position(members.length)] ?? 0;
  };

export const committingWrongly = commitRules({
  ...inPlaceOf("agreedIndex", {
    "uses the highest index that any member has": nth(() => 0),
    "waits for all members": nth((count) => count - 1),
    "treats half of the members as a majority": nth((count) => Math.ceil(count / 2) - 1),
    "uses one majority of the old and new members combined": nth((count) => Math.floor(count / 2)),
    "ignores the old members of a joint configuration": (matchIndex, configuration) =>
      agreedAmong(groupsOf(configuration).at(-1)!, matchIndex),
    "ignores the new members of a joint configuration": (matchIndex, configuration) =>
      agreedAmong(groupsOf(configuration)[0]!, matchIndex),
    "accepts either majority of a joint configuration": (matchIndex, configuration) =>
      Math.max(...groupsOf(configuration).map((members) => agreedAmong(members, matchIndex))),
    "counts servers that are not members": (matchIndex) => agreedAmong([...matchIndex.keys()], matchIndex),
    "sorts indices as strings, so that 10 comes before 9": (matchIndex, configuration) =>
      Math.min(
        ...groupsOf(configuration).map(
          (members) =>
            members
              .map((server) => String(matchIndex[server]))
              .toSorted()
              .toReversed()
              .map(Number)[Math.floor(members.length / 2)]!,
        ),
      ),
    "leaves out the leader's own log": (matchIndex, configuration) =>
      reference.agreedIndex(matchIndex, {
        kind: "simple",
        members: membersOf(configuration).filter((node) => matchIndex[node] !== Math.max(...matchIndex)),
      }),
  }),
  ...inPlaceOf("mayCommitUpTo", {
    "commits entries of earlier terms by counting": ({ commitIndex, matchIndex, configuration }) =>
      Math.max(commitIndex, reference.agreedIndex(matchIndex, configuration)),
    "looks at the term of the next entry": ({
      currentTerm,
      commitIndex,
      terms,
      matchIndex,
      configuration,
    }) => {
      const agreed = reference.agreedIndex(matchIndex, configuration);
      return terms[agreed] === currentTerm ? Math.max(agreed, commitIndex) : commitIndex;
    },
    "commits anything once its log ends in its own term": ({
      currentTerm,
      commitIndex,
      terms,
      matchIndex,
      configuration,
    }) =>
      terms.at(-1) === currentTerm
        ? Math.max(commitIndex, reference.agreedIndex(matchIndex, configuration))
        : commitIndex,
    "commits one entry at a time": (leader) =>
      Math.min(leader.commitIndex + 1, reference.mayCommitUpTo(leader)),
    "lowers the leader's commit index": ({ currentTerm, terms, matchIndex, configuration }) => {
      const agreed = reference.agreedIndex(matchIndex, configuration);
      return terms[agreed - 1] === currentTerm ? agreed : 0;
    },
    "never commits anything new": ({ commitIndex }) => commitIndex,
    "commits only if all uncommitted entries are of its own term": (leader) => {
      const { currentTerm, commitIndex, terms } = leader;
      const next = reference.mayCommitUpTo(leader);
      return terms.slice(commitIndex, next).every((term) => term === currentTerm) ? next : commitIndex;
    },
  }),
});

/** Changes a part of the correct answer. */
function appending(
  change: (answer: Appended, follower: Follower, message: AppendEntries) => Answer,
): Pick<CommitRuleModule, "onAppendEntries"> {
  return {
    onAppendEntries(follower, message) {
      const answer = reference.onAppendEntries(follower, message);
      return answer.success ? change(answer, follower, message) : answer;
    },
  };
}

/** The answer of a follower that refuses nothing. */
function accepted(follower: Follower, message: AppendEntries): Answer {
  const prevLogTerm = follower.log[message.prevLogIndex - 1]?.term ?? 0;
  return reference.onAppendEntries(follower, { ...message, term: follower.currentTerm, prevLogTerm });
}

/** Builds a follower that uses `differs` to find the first conflicting entry. */
export const conflicting = (differs: (old: Entry | undefined, entry: Entry, nth: number) => boolean) =>
  appending((answer, { log }, { prevLogIndex, entries }) => {
    const conflict = entries.findIndex((entry, nth) => differs(log[prevLogIndex + nth], entry, nth));
    return {
      ...answer,
      log: conflict < 0 ? log : [...log.slice(0, prevLogIndex + conflict), ...entries.slice(conflict)],
    };
  });

export const appendingWrongly = commitRules({
  "sees no conflict if the commands are equal": conflicting(
    (old, { term, command }) => old?.term !== term && old?.command !== command,
  ),
  "compares commands, not terms": conflicting((old, { command }) => old?.command !== command),
  "treats an empty command as a missing entry": conflicting(
    (old, { term }) => !old?.command || old.term !== term,
  ),
  "compares only the first new entry with its log": conflicting(
    (old, { term }, nth) => old === undefined || (nth === 0 && old.term !== term),
  ),
  "reports its whole log as matching after a heartbeat": appending((answer, { log }, { entries }) =>
    entries.length === 0 ? { ...answer, matchIndex: log.length } : answer,
  ),
  ...inPlaceOf("onAppendEntries", {
    "accepts AppendEntries from an old term": (follower, message) =>
      reference.onAppendEntries(follower, { ...message, term: Math.max(message.term, follower.currentTerm) }),
    "refuses AppendEntries from a later term": (follower, message) =>
      message.term === follower.currentTerm
        ? reference.onAppendEntries(follower, message)
        : { success: false },
    "does not compare prevLogTerm": (follower, message) =>
      message.term < follower.currentTerm || message.prevLogIndex > follower.log.length
        ? { success: false }
        : accepted(follower, message),
    "skips the consistency check": (follower, message) => {
      if (message.term < follower.currentTerm) return { success: false };
      const length = Math.min(follower.log.length, message.prevLogIndex);
      return accepted(follower, { ...message, prevLogIndex: length });
    },
    "refuses a prevLogIndex of 0": (follower, message) =>
      follower.log[message.prevLogIndex - 1] === undefined
        ? { success: false }
        : reference.onAppendEntries(follower, message),
  }),
  "always truncates its log after prevLogIndex": appending((answer, { log }, { prevLogIndex, entries }) => ({
    ...answer,
    log: [...log.slice(0, prevLogIndex), ...entries],
  })),
  "truncates its log whenever a message has entries": appending(
    (answer, { log }, { prevLogIndex, entries }) => ({
      ...answer,
      log: entries.length === 0 ? log : [...log.slice(0, prevLogIndex), ...entries],
    }),
  ),
  "keeps the entries after a conflict": appending((answer, { log }, { prevLogIndex, entries }) => ({
    ...answer,
    log: [...log.slice(0, prevLogIndex), ...entries, ...log.slice(prevLogIndex + entries.length)],
  })),
  "never replaces an existing entry": appending((answer, { log }, { prevLogIndex, entries }) => ({
    ...answer,
    log: [...log, ...entries.slice(Math.max(0, log.length - prevLogIndex))],
  })),
  "puts new entries at the end of its log": appending((answer, { log }, { entries }) => ({
    ...answer,
    log: [...log, ...entries],
  })),
  "reports the length of its log as matchIndex": appending((answer) => ({
    ...answer,
    matchIndex: answer.log.length,
  })),
  "reports prevLogIndex as matchIndex": appending((answer, _follower, { prevLogIndex }) => ({
    ...answer,
    matchIndex: prevLogIndex,
  })),
  "follows leaderCommit without any limit": appending((answer, { commitIndex }, { leaderCommit }) => ({
    ...answer,
    commitIndex: Math.max(commitIndex, leaderCommit),
  })),
  "limits leaderCommit only by the length of its log": appending(
    (answer, { commitIndex }, { leaderCommit }) => ({
      ...answer,
      commitIndex: Math.max(commitIndex, Math.min(leaderCommit, answer.log.length)),
    }),
  ),
  "lowers its commit index when a message ends before it": appending(
    (answer, { commitIndex }, { leaderCommit }) => ({
      ...answer,
      commitIndex: leaderCommit > commitIndex ? Math.min(leaderCommit, answer.matchIndex) : commitIndex,
    }),
  ),
  "lowers its commit index after a delayed message": appending((answer, _follower, { leaderCommit }) => ({
    ...answer,
    commitIndex: Math.min(leaderCommit, answer.matchIndex),
  })),
  "commits nothing as a follower": appending((answer, { commitIndex }) => ({ ...answer, commitIndex })),
});

export const votingWrongly = commitRules({
  ...inPlaceOf("isUpToDate", {
    "compares logs by length alone": (candidate, voter) => candidate.lastLogIndex >= voter.lastLogIndex,
    "compares logs by their last terms alone": (candidate, voter) =>
      candidate.lastLogTerm >= voter.lastLogTerm,
    "requires both the last term and the length to be at least its own": (candidate, voter) =>
      candidate.lastLogTerm >= voter.lastLogTerm && candidate.lastLogIndex >= voter.lastLogIndex,
    "requires a strictly more up-to-date log": (candidate, voter) =>
      candidate.lastLogTerm === voter.lastLogTerm
        ? candidate.lastLogIndex > voter.lastLogIndex
        : candidate.lastLogTerm > voter.lastLogTerm,
    "regards every log as up-to-date": () => true,
  }),
  ...inPlaceOf("grantsVote", {
    "votes for several candidates in one term": (voter, request) =>
      request.term >= voter.currentTerm && reference.isUpToDate(request, voter),
    "refuses a repeated request from the candidate that it voted for": (voter, request) =>
      reference.grantsVote(
        { ...voter, votedFor: voter.votedFor === request.candidateId ? -1 : voter.votedFor },
        request,
      ),
    "treats a vote for server 0 as no vote": (voter, request) =>
      reference.grantsVote({ ...voter, votedFor: voter.votedFor || null }, request),
    "keeps votedFor when a new term begins": (voter, request) =>
      (voter.votedFor === null || voter.votedFor === request.candidateId) &&
      reference.grantsVote(voter, request),
    "votes in old terms": (voter, request) =>
      reference.grantsVote({ ...voter, currentTerm: Math.min(voter.currentTerm, request.term) }, request),
    "skips the log comparison for a later term": (voter, request) =>
      request.term > voter.currentTerm || reference.grantsVote(voter, request),
    "skips the log comparison for a repeated request": (voter, request) =>
      (request.term === voter.currentTerm && voter.votedFor === request.candidateId) ||
      reference.grantsVote(voter, request),
    "does not look at the log when it votes": (voter, request) =>
      reference.grantsVote({ ...voter, lastLogIndex: 0, lastLogTerm: 0 }, request),
    "uses the request's term in place of its lastLogTerm": (voter, request) =>
      reference.grantsVote(voter, { ...request, lastLogTerm: request.term }),
    "votes only in terms that are later than its own": (voter, request) =>
      request.term > voter.currentTerm && reference.grantsVote(voter, request),
  }),
});
