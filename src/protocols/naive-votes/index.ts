export { plainMajority, firstCome, type VotingRules, noRules, repairedVote } from "./plain-majority.ts";
export type { NaiveVote, Vote, RepairedVote } from "./vocabulary.ts";
