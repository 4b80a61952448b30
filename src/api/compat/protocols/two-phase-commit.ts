// Deprecated
export type {
  /** @deprecated Use `PersistentState`. */ PersistentState as Durable,
} from "../../../protocols/two-phase-commit/index.ts";

// Internal
export { /** @internal */ twoPhaseCommitPhrases } from "../../../protocols/two-phase-commit/index.ts";
