// Internal
export {
  /** @internal */ type BookOperation,
  /** @internal */ type BookResult,
  /** @internal */ growingSet,
  /** @internal */ ledger,
  /** @internal */ type LedgerOperation,
  /** @internal */ type LedgerResult,
  /** @internal */ type SetOperation,
  /** @internal */ type SetResult,
  /** @internal */ sortedElements,
  /** @internal */ type Transaction,
  /** @internal */ transactions,
  /** @internal */ type TransactionStep,
} from "../../../../../protocols/properties/index.ts";
