// Internal
export {
  /** @internal */ among,
  /** @internal */ type AskedLens,
  /** @internal */ type BookOperation,
  /** @internal */ type BookResult,
  /** @internal */ callLines,
  /** @internal */ describeOperation,
  /** @internal */ growingSet,
  /** @internal */ historyFrom,
  /** @internal */ judgedCalls,
  /** @internal */ judgesCalls,
  /** @internal */ learnedIsChosen,
  /** @internal */ ledger,
  /** @internal */ type LedgerOperation,
  /** @internal */ type LedgerResult,
  /** @internal */ oneValueChosen,
  /** @internal */ onlyAskedExecuted,
  /** @internal */ requestsAndDecisions,
  /** @internal */ sessionHistory,
  /** @internal */ type SessionLens,
  /** @internal */ type SetOperation,
  /** @internal */ type SetResult,
  /** @internal */ sortedElements,
  /** @internal */ type Tallies,
  /** @internal */ type Transaction,
  /** @internal */ transactions,
  /** @internal */ type TransactionStep,
  /** @internal */ type Vote,
  /** @internal */ type VotingLens,
} from "../../protocols/properties/index.ts";
export {
  /** @internal */ historyThrough,
  /** @internal */ linearizableSessions,
} from "../deprecated/protocols/properties/histories.ts";
export {
  /** @internal */ moneyConserved,
  /** @internal */ type MoneyEntry,
  /** @internal */ type MoneyEvent,
  /** @internal */ type MoneyLens,
} from "../deprecated/protocols/properties/money.ts";
export {
  /** @internal */ type PromisingLens,
  /** @internal */ refinesVoting,
} from "../deprecated/protocols/properties/voting.ts";
