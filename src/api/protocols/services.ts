// Supported
export { type KeyValueCommand, type KeyValueState, keyValueStore } from "../../protocols/services/index.ts";

// Used by the course
export {
  type LedgerCommand,
  type LedgerResult,
  type LedgerState,
  wardLedger,
} from "../../protocols/services/index.ts";

// Deprecated
export {
  /** @deprecated Internal. */ growthBy,
  /** @deprecated Internal. */ payments,
  /** @deprecated Internal. */ totalOf,
} from "../../protocols/services/index.ts";
