// Deprecated
export {
  /** @deprecated Internal. */ allRules,
  /** @deprecated Internal. */ firstCome,
  /** @deprecated Internal. */ type Message,
  /** @deprecated Internal. */ type NaiveVote,
  /** @deprecated Internal. */ naiveVotePhrases,
  /** @deprecated Internal. */ noRules,
  /** @deprecated Internal. */ plainMajority,
  /** @deprecated Internal. */ type PlainMajorityOptions,
  /** @deprecated Internal. */ type Poll,
  /** @deprecated Internal. */ repairedVote,
  /** @deprecated Internal. */ type RepairedVote,
  /** @deprecated Internal. */ type RepairedVoteOptions,
  /** @deprecated Internal. */ repairedVotePhrases,
  /** @deprecated Internal. */ type Vote,
  /** @deprecated Internal. */ type Voter,
  /** @deprecated Internal. */ type VotingRules,
} from "../../protocols/naive-votes/index.ts";
