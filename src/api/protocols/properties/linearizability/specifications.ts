// Supported
export { fifoQueue, keyValueMap, locks, register } from "../../../../protocols/properties/index.ts";

// Used by the course
export { accountBook, ledger, typicalCalls } from "../../../../protocols/properties/index.ts";

// Deprecated
export {
  /** @deprecated Internal. */ type BookOperation,
  /** @deprecated Internal. */ type BookResult,
  /** @deprecated Internal. */ growingSet,
  /** @deprecated Internal. */ type KeyValueOperation,
  /** @deprecated Internal. */ type KeyValueResult,
  /** @deprecated Internal. */ type LedgerOperation,
  /** @deprecated Internal. */ type LedgerResult,
  /** @deprecated Internal. */ type LockOperation,
  /** @deprecated Internal. */ type LockResult,
  /** @deprecated Internal. */ type LockState,
  /** @deprecated Internal. */ type QueueOperation,
  /** @deprecated Internal. */ type QueueResult,
  /** @deprecated Internal. */ type RegisterOperation,
  /** @deprecated Internal. */ type RegisterResult,
  /** @deprecated Internal. */ type SetOperation,
  /** @deprecated Internal. */ type SetResult,
  /** @deprecated Internal. */ sortedElements,
  /** @deprecated Internal. */ type Transaction,
  /** @deprecated Internal. */ transactions,
  /** @deprecated Internal. */ type TransactionStep,
} from "../../../../protocols/properties/index.ts";
