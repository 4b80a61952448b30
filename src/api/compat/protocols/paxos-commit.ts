// Deprecated
export type {
  /** @deprecated Use `PersistentState`. */ PersistentState as Durable,
  /** @deprecated No supported replacement. */ StepResult as Turn,
} from "../../../protocols/paxos-commit/index.ts";

// Internal
export {
  /** @internal */ type Act,
  /** @internal */ paxosCommitPhrases,
  /** @internal */ persist,
  /** @internal */ type StepResult,
} from "../../../protocols/paxos-commit/index.ts";
