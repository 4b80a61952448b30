// Internal
export {
  /** @internal */ type AskedLens,
  /** @internal */ linearizableSessions,
  /** @internal */ moneyConserved,
  /** @internal */ type MoneyEntry,
  /** @internal */ type MoneyEvent,
  /** @internal */ type MoneyLens,
  /** @internal */ onlyAskedExecuted,
  /** @internal */ sessionHistory,
  /** @internal */ type SessionLens,
} from "../../../../protocols/properties/index.ts";
