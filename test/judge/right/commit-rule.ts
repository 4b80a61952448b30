import type { NodeId } from "../../../src/protocols/core/index.ts";
import { reference, type Entry } from "../../../src/judge/exercises/commit-rule/reference.ts";
import { commitRules } from "../../../src/judge/exercises/commit-rule/mutants.ts";

/** The highest index that a majority has, searched from the top. */
function counted(members: readonly NodeId[], matchIndex: readonly number[]): number {
  let index = Math.max(...matchIndex);
  const holders = (): number => members.filter((node) => matchIndex[node]! >= index).length;
  while (2 * holders() <= members.length) index--;
  return index;
}

/** Correct solutions that differ from the reference. */
export const variants = commitRules({
  "goes down from the highest index": {
    agreedIndex: (matchIndex, configuration) =>
      configuration.kind === "simple"
        ? counted(configuration.members, matchIndex)
        : Math.min(counted(configuration.old, matchIndex), counted(configuration.new, matchIndex)),
  },
  "looks down the log for the last entry of its own term that a majority has": {
    mayCommitUpTo({ currentTerm, commitIndex, terms, matchIndex, configuration }) {
      const agreed = reference.agreedIndex(matchIndex, configuration);
      for (let index = agreed; index > commitIndex; index--)
        if (terms[index - 1] === currentTerm) return index;
      return commitIndex;
    },
  },
  "takes new entries one by one": {
    onAppendEntries(follower, message) {
      const answer = reference.onAppendEntries(follower, { ...message, entries: [], leaderCommit: 0 });
      if (!answer.success) return answer;
      const log: Entry[] = [...follower.log];
      for (const [nth, entry] of message.entries.entries()) {
        const place = message.prevLogIndex + nth;
        if (log[place]?.term !== entry.term) log.splice(place, Infinity, entry);
      }
      const matchIndex = message.prevLogIndex + message.entries.length;
      const known = Math.min(message.leaderCommit, matchIndex);
      return { success: true, log, matchIndex, commitIndex: Math.max(follower.commitIndex, known) };
    },
  },
  "tries every index that somebody has, the highest first": {
    agreedIndex(matchIndex, configuration) {
      const groups =
        configuration.kind === "simple" ? [configuration.members] : [configuration.old, configuration.new];
      const isAgreed = (index: number): boolean =>
        groups.every(
          (members) => 2 * members.filter((node) => matchIndex[node]! >= index).length > members.length,
        );
      return [...matchIndex].sort((a, b) => b - a).find(isAgreed) ?? 0;
    },
  },
  "sorts upwards, and takes the lower of the two in the middle": {
    agreedIndex(matchIndex, configuration) {
      const agreed = (members: readonly NodeId[]): number =>
        members.map((node) => matchIndex[node]!).sort((a, b) => a - b)[Math.ceil(members.length / 2) - 1]!;
      return configuration.kind === "simple"
        ? agreed(configuration.members)
        : Math.min(agreed(configuration.old), agreed(configuration.new));
    },
  },
  "goes up from the commit index, and remembers the last entry of its own term": {
    mayCommitUpTo(leader) {
      const { currentTerm, commitIndex, terms, matchIndex, configuration } = leader;
      let last = commitIndex;
      for (let index = commitIndex + 1; index <= reference.agreedIndex(matchIndex, configuration); index++)
        if (terms[index - 1] === currentTerm) last = index;
      return last;
    },
  },
  "compares logs by what would make them worse": {
    isUpToDate: (candidate, voter) =>
      !(
        candidate.lastLogTerm < voter.lastLogTerm ||
        (candidate.lastLogTerm === voter.lastLogTerm && candidate.lastLogIndex < voter.lastLogIndex)
      ),
  },
  "compares the difference of terms, and if there is none that of lengths": {
    isUpToDate: (candidate, voter) =>
      (candidate.lastLogTerm - voter.lastLogTerm || candidate.lastLogIndex - voter.lastLogIndex) >= 0,
  },
  "enters the later term first, and votes then": {
    grantsVote(voter, request) {
      const { term, candidateId } = request;
      const entered = term > voter.currentTerm ? { ...voter, currentTerm: term, votedFor: null } : voter;
      if (entered.currentTerm !== term || !reference.isUpToDate(request, entered)) return false;
      return (entered.votedFor ?? candidateId) === candidateId;
    },
  },
  "says in a refusal which term it is in, and how long its log is": {
    onAppendEntries(follower, message) {
      const answer = reference.onAppendEntries(follower, message);
      const { currentTerm, log } = follower;
      return answer.success ? answer : { ...answer, term: currentTerm, lastLogIndex: log.length };
    },
  },
  "says in every answer which term it is in": {
    onAppendEntries: (follower, message) => ({
      ...reference.onAppendEntries(follower, message),
      term: Math.max(follower.currentTerm, message.term),
    }),
  },
  "writes entries that it has already once more": {
    onAppendEntries(follower, message) {
      const answer = reference.onAppendEntries(follower, message);
      if (!answer.success) return answer;
      const { prevLogIndex, entries } = message;
      const log = [...answer.log];
      for (const [nth, entry] of entries.entries()) log[prevLogIndex + nth] = { ...entry };
      return { ...answer, log };
    },
  },
  "leaves out what it has before it looks for a conflict": {
    onAppendEntries(follower, message) {
      const { entries, prevLogIndex } = message;
      const known = entries.findIndex(({ term }, nth) => follower.log[prevLogIndex + nth]?.term !== term);
      const skipped = known < 0 ? entries.length : known;
      const answer = reference.onAppendEntries(follower, message);
      if (!answer.success || skipped === entries.length) return answer;
      const log = follower.log.slice(0, prevLogIndex + skipped).concat(entries.slice(skipped));
      return { ...answer, log };
    },
  },
});
