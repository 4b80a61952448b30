// Deprecated
export type {
  /** @deprecated Use `PersistentState`. */ PersistentState as Durable,
  /** @deprecated No supported replacement. */ NodeSettings as Here,
  /** @deprecated No supported replacement. */ NodeSettings as Settings,
  /** @deprecated No supported replacement. */ StepResult as Turn,
  /** @deprecated Use `SealedRequest`. */ SealedRequest as Wish,
} from "../../../protocols/hotstuff/index.ts";

// Internal
export {
  /** @internal */ type Action,
  /** @internal */ askedAndExecuted,
  /** @internal */ type BlockLie,
  /** @internal */ genesisQC,
  /** @internal */ hotStuffLies,
  /** @internal */ hotStuffMessages,
  /** @internal */ hotStuffMonitoring,
  /** @internal */ hotStuffPhrases,
  /** @internal */ isDirectParent,
  /** @internal */ logEventIn,
  /** @internal */ type NodeSettings,
  /** @internal */ sameBlocks,
  /** @internal */ send,
  /** @internal */ sessionsOf,
  /** @internal */ defaultRules as soundRules,
  /** @internal */ type StepResult,
  /** @internal */ viewTimer,
} from "../../../protocols/hotstuff/index.ts";
