import { compareBallots } from "../../../protocols/core/index.ts";
import type { VotingRules } from "../../../protocols/naive-votes/index.ts";

/** All three rules. With them, the vote is single-decree Paxos. */
export const allRules: VotingRules = {
  planToPropose: (own, reported) => reported ?? own,
  counts: (vote, other) => compareBallots(vote.attempt, other.attempt) > 0,
  mayAnswer: (attempt, answered) => compareBallots(attempt, answered) >= 0,
};
