export {
  type PlainMajorityOptions,
  plainMajority,
  firstCome,
  type VotingRules,
  noRules,
  type RepairedVoteOptions,
  repairedVote,
} from "./plain-majority.ts";
export { naiveVotePhrases, repairedVotePhrases } from "./phrases.ts";
export type { NaiveVote, Message, Poll, Vote, RepairedVote, Voter } from "./vocabulary.ts";
