// Internal
export {
  /** @internal */ type BookOperation,
  /** @internal */ type BookResult,
  /** @internal */ callLines,
  /** @internal */ describeOperation,
  /** @internal */ growingSet,
  /** @internal */ historyFrom,
  /** @internal */ judgedCalls,
  /** @internal */ judgesCalls,
  /** @internal */ ledger,
  /** @internal */ type LedgerOperation,
  /** @internal */ type LedgerResult,
  /** @internal */ requestsAndDecisions,
  /** @internal */ type SetOperation,
  /** @internal */ type SetResult,
  /** @internal */ sortedElements,
  /** @internal */ type Transaction,
  /** @internal */ transactions,
  /** @internal */ type TransactionStep,
} from "../../../../protocols/properties/index.ts";
export { /** @internal */ historyThrough } from "../../../deprecated/protocols/properties/histories.ts";
