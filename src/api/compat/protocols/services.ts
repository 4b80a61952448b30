// Internal
export {
  /** @internal */ type LedgerCommand,
  /** @internal */ type LedgerResult,
  /** @internal */ type LedgerState,
  /** @internal */ payments,
  /** @internal */ totalOf,
} from "../../../protocols/services/index.ts";
export { /** @internal */ growthBy } from "../../deprecated/protocols/services.ts";
