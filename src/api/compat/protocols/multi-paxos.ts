// Deprecated
export {
  /** @deprecated Use `PersistentState`. */ type PersistentState as Durable,
  /** @deprecated No supported replacement. */ type NodeSettings as Here,
  /** @deprecated Use `defaultRules`. */ defaultRules as soundRules,
  /** @deprecated No supported replacement. */ type StepResult as Turn,
} from "../../../protocols/multi-paxos/index.ts";

// Internal
export {
  /** @internal */ type Action,
  /** @internal */ directly,
  /** @internal */ electionTimer,
  /** @internal */ formatMembership,
  /** @internal */ heartbeatTimer,
  /** @internal */ jointly,
  /** @internal */ multiPaxosMessages,
  /** @internal */ multiPaxosPhrases,
  /** @internal */ type NodeSettings,
  /** @internal */ oneByOne,
  /** @internal */ sessionsOf,
  /** @internal */ type Settings,
  /** @internal */ type StepResult,
} from "../../../protocols/multi-paxos/index.ts";
