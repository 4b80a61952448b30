// Supported
export type { ClientCommand, Executed } from "../../protocols/core/index.ts";
export { viewstampedReplication } from "../../protocols/viewstamped-replication/index.ts";

// Used by the course
export { blank, execute } from "../../protocols/viewstamped-replication/index.ts";

// Deprecated
export {
  /** @deprecated Internal. */ type Execute,
  /** @deprecated Internal. */ type Session,
} from "../../protocols/core/index.ts";
export {
  /** @deprecated Internal. */ type Action,
  /** @deprecated Internal. */ type Application,
  /** @deprecated Internal. */ type Commit,
  /** @deprecated Internal. */ type Configuration,
  /** @deprecated Internal. */ type Decision,
  /** @deprecated Internal. */ type DoViewChange,
  /** @deprecated Internal. */ type PersistentState as Durable,
  /** @deprecated Internal. */ type GetState,
  /** @deprecated Internal. */ heartbeatTimer,
  /** @deprecated Renamed to `NodeSettings`. */ type NodeSettings as Here,
  /** @deprecated Internal. */ type History,
  /** @deprecated Internal. */ logEventIn,
  /** @deprecated Internal. */ type Message,
  /** @deprecated Internal. */ type NewState,
  /** @deprecated Internal. */ type NodeSettings,
  /** @deprecated Internal. */ type Normal,
  /** @deprecated Internal. */ type OpNumber,
  /** @deprecated Internal. */ type Prepare,
  /** @deprecated Internal. */ type PrepareOk,
  /** @deprecated Internal. */ type Primary,
  /** @deprecated Internal. */ primaryOf,
  /** @deprecated Internal. */ type Recovering,
  /** @deprecated Internal. */ type Recovery,
  /** @deprecated Internal. */ type RecoveryQuestion,
  /** @deprecated Internal. */ type RecoveryResponse,
  /** @deprecated Internal. */ type ReplicaState,
  /** @deprecated Internal. */ replicationMessages,
  /** @deprecated Internal. */ replicationMonitoring,
  /** @deprecated Internal. */ replicationPhrases,
  /** @deprecated Internal. */ type Request,
  /** @deprecated Internal. */ type Rules,
  /** @deprecated Internal. */ send,
  /** @deprecated Internal. */ sendToOthers,
  /** @deprecated Internal. */ sessionsOf,
  /** @deprecated Internal. */ type Settings,
  /** @deprecated Internal. */ defaultRules as soundRules,
  /** @deprecated Internal. */ type StartView,
  /** @deprecated Internal. */ type StartViewChange,
  /** @deprecated Internal. */ type Status,
  /** @deprecated Internal. */ type StepResult,
  /** @deprecated Internal. */ type Timing,
  /** @deprecated Renamed to `StepResult`. */ type StepResult as Turn,
  /** @deprecated Internal. */ type ViewChange,
  /** @deprecated Internal. */ viewChangeTimer,
  /** @deprecated Internal. */ type ViewNumber,
  /** @deprecated Internal. */ type ViewstampedReplication,
} from "../../protocols/viewstamped-replication/index.ts";
