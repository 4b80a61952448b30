// Deprecated
export type {
  /** @deprecated Use `PersistentState`. */ PersistentState as Durable,
  /** @deprecated No supported replacement. */ NodeSettings as Here,
  /** @deprecated No supported replacement. */ StepResult as Turn,
} from "../../../protocols/zab/index.ts";

// Internal
export {
  /** @internal */ type Action,
  /** @internal */ blank,
  /** @internal */ compareZxids,
  /** @internal */ electionTimer,
  /** @internal */ execute,
  /** @internal */ formatZxid,
  /** @internal */ heartbeatTimer,
  /** @internal */ historyOnDisk,
  /** @internal */ logEventIn,
  /** @internal */ type NodeSettings,
  /** @internal */ noZxid,
  /** @internal */ send,
  /** @internal */ sendToOthers,
  /** @internal */ sessionsOf,
  /** @internal */ type Settings,
  /** @internal */ defaultRules as soundRules,
  /** @internal */ type StepResult,
  /** @internal */ zabMessages,
  /** @internal */ zabMonitoring,
  /** @internal */ zabPhrases,
} from "../../../protocols/zab/index.ts";
