// Deprecated
export type {
  /** @deprecated Use `PersistentState`. */ PersistentState as Durable,
  /** @deprecated No supported replacement. */ NodeSettings as Here,
  /** @deprecated No supported replacement. */ StepResult as Turn,
} from "../../../protocols/viewstamped-replication/index.ts";

// Internal
export {
  /** @internal */ type Action,
  /** @internal */ blank,
  /** @internal */ execute,
  /** @internal */ heartbeatTimer,
  /** @internal */ logEventIn,
  /** @internal */ type NodeSettings,
  /** @internal */ primaryOf,
  /** @internal */ replicationMessages,
  /** @internal */ replicationMonitoring,
  /** @internal */ replicationPhrases,
  /** @internal */ send,
  /** @internal */ sendToOthers,
  /** @internal */ sessionsOf,
  /** @internal */ type Settings,
  /** @internal */ defaultRules as soundRules,
  /** @internal */ type StepResult,
  /** @internal */ viewChangeTimer,
} from "../../../protocols/viewstamped-replication/index.ts";
