// Internal
export {
  /** @internal */ type AskedLens,
  /** @internal */ onlyAskedExecuted,
  /** @internal */ sessionHistory,
  /** @internal */ type SessionLens,
} from "../../../../protocols/properties/index.ts";
export { /** @internal */ linearizableSessions } from "../../../deprecated/protocols/properties/histories.ts";
export {
  /** @internal */ moneyConserved,
  /** @internal */ type MoneyEntry,
  /** @internal */ type MoneyEvent,
  /** @internal */ type MoneyLens,
} from "../../../deprecated/protocols/properties/money.ts";
