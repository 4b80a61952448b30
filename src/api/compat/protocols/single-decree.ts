// Deprecated
export type {
  /** @deprecated Use `PersistentState`. */ PersistentState as Durable,
} from "../../../protocols/single-decree/index.ts";

// Internal
export {
  /** @internal */ doublingBackoff,
  /** @internal */ fixedBackoff,
  /** @internal */ type FixedRule,
  /** @internal */ singleDecreeMessages,
  /** @internal */ singleDecreePhrases,
  /** @internal */ voteIn,
} from "../../../protocols/single-decree/index.ts";
export { /** @internal */ promiseIn } from "../../deprecated/protocols/single-decree.ts";
