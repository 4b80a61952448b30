// Supported
export {
  appliedInOrder,
  atMostOnce,
  logAgreement,
  type LogEvent,
  type LogLens,
} from "../../../protocols/properties/index.ts";

// Deprecated
export {
  /** @deprecated Internal. */ type AskedLens,
  /** @deprecated Internal. */ type CommandName,
  /** @deprecated Internal. */ linearizableSessions,
  /** @deprecated Internal. */ moneyConserved,
  /** @deprecated Internal. */ type MoneyEntry,
  /** @deprecated Internal. */ type MoneyEvent,
  /** @deprecated Internal. */ type MoneyLens,
  /** @deprecated Internal. */ onlyAskedExecuted,
  /** @deprecated Internal. */ sessionHistory,
  /** @deprecated Internal. */ type SessionLens,
} from "../../../protocols/properties/index.ts";
