// Internal
export {
  /** @internal */ firstCome,
  /** @internal */ type Message,
  /** @internal */ type NaiveVote,
  /** @internal */ naiveVotePhrases,
  /** @internal */ noRules,
  /** @internal */ type PlainMajorityOptions,
  /** @internal */ type Poll,
  /** @internal */ repairedVote,
  /** @internal */ type RepairedVote,
  /** @internal */ type RepairedVoteOptions,
  /** @internal */ repairedVotePhrases,
  /** @internal */ type Vote,
  /** @internal */ type Voter,
  /** @internal */ type VotingRules,
} from "../../../protocols/naive-votes/index.ts";
export { /** @internal */ allRules } from "../../deprecated/protocols/naive-votes.ts";
