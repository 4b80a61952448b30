import { commitRules, membersOf, conflicting } from "../../../src/judge/exercises/commit-rule/mutants.ts";
import { reference } from "../../../src/judge/exercises/commit-rule/reference.ts";

export const planted = commitRules({
  "reads the first seven members": {
    agreedIndex: (matchIndex, configuration) =>
      reference.agreedIndex(
        matchIndex,
        configuration.kind === "simple"
          ? { kind: "simple", members: configuration.members.slice(0, 7) }
          : configuration,
      ),
  },
  "truncates indices to 8 bits": {
    agreedIndex: (matchIndex, configuration) =>
      reference.agreedIndex(
        matchIndex.map((index) => index & 0xff),
        configuration,
      ),
  },
  "commits five entries at a time at most": {
    mayCommitUpTo: (leader) => Math.min(leader.commitIndex + 5, reference.mayCommitUpTo(leader)),
  },
  "compares only the first eight new entries with its log": conflicting(
    (old, { term }, nth) => old === undefined || (nth < 8 && old.term !== term),
  ),
  "takes eight entries of a message at most": {
    onAppendEntries: (follower, message) =>
      reference.onAppendEntries(follower, { ...message, entries: message.entries.slice(0, 8) }),
  },
  "takes the mean of the indices": {
    agreedIndex(matchIndex, configuration) {
      const members = membersOf(configuration);
      return Math.floor(members.reduce((sum, node) => sum + matchIndex[node]!, 0) / members.length);
    },
  },
  "uses positions in the list of members as server ids": {
    agreedIndex: (matchIndex, configuration) =>
      reference.agreedIndex(matchIndex, { kind: "simple", members: [...membersOf(configuration).keys()] }),
  },
  "votes again for a candidate with a higher number": {
    grantsVote: (voter, request) =>
      reference.grantsVote(
        voter.votedFor !== null && voter.votedFor > 0 && voter.votedFor < request.candidateId
          ? { ...voter, votedFor: null }
          : voter,
        request,
      ),
  },
  "adds term and length": {
    isUpToDate: (candidate, voter) =>
      candidate.lastLogTerm + candidate.lastLogIndex >= voter.lastLogTerm + voter.lastLogIndex,
  },
  "votes for nobody whose log is longer than its own": {
    grantsVote: (voter, request) =>
      request.lastLogIndex <= voter.lastLogIndex && reference.grantsVote(voter, request),
  },
});

export const contrived = commitRules({
  "also commits entries of the previous term by counting": {
    mayCommitUpTo({ currentTerm, commitIndex, terms, matchIndex, configuration }) {
      const agreed = reference.agreedIndex(matchIndex, configuration);
      return agreed > commitIndex && terms[agreed - 1]! >= currentTerm - 1 ? agreed : commitIndex;
    },
  },
  "commits all its log as soon as an entry of its own term is agreed on": {
    mayCommitUpTo(leader) {
      const next = reference.mayCommitUpTo(leader);
      return next > leader.commitIndex ? leader.terms.length : next;
    },
  },
  "packs term and length into one number, with 1,000 entries per term": {
    isUpToDate: (candidate, voter) =>
      1_000 * candidate.lastLogTerm + candidate.lastLogIndex >=
      1_000 * voter.lastLogTerm + voter.lastLogIndex,
  },
  "repeats its vote in an old term": {
    grantsVote: (voter, request) =>
      reference.grantsVote(
        voter.votedFor === request.candidateId ? { ...voter, currentTerm: request.term } : voter,
        request,
      ),
  },
  "compares terms as strings, so that 9 is above 10": {
    isUpToDate(candidate, voter) {
      const [one, other] = [candidate, voter].map(({ lastLogTerm }) => String(lastLogTerm)) as [
        string,
        string,
      ];
      return one === other ? candidate.lastLogIndex >= voter.lastLogIndex : one > other;
    },
  },
});
