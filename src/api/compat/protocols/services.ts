// Internal
export {
  /** @internal */ growthBy,
  /** @internal */ type LedgerCommand,
  /** @internal */ type LedgerResult,
  /** @internal */ type LedgerState,
  /** @internal */ payments,
  /** @internal */ totalOf,
  /** @internal */ wardLedger,
} from "../../../protocols/services/index.ts";
