// Supported
export type { ClientCommand, Executed } from "../../protocols/core/index.ts";
export { zab } from "../../protocols/zab/index.ts";

// Used by the course
export { blank, execute, historyOnDisk, logEventIn } from "../../protocols/zab/index.ts";

// Deprecated
export {
  /** @deprecated Internal. */ type Execute,
  /** @deprecated Internal. */ type Session,
} from "../../protocols/core/index.ts";
export {
  /** @deprecated Internal. */ type AcceptedEpoch,
  /** @deprecated Internal. */ type Ack,
  /** @deprecated Internal. */ type AckEpoch,
  /** @deprecated Internal. */ type AckLeader,
  /** @deprecated Internal. */ type Action,
  /** @deprecated Internal. */ type Candidate,
  /** @deprecated Internal. */ type Commit,
  /** @deprecated Internal. */ type CommitLeader,
  /** @deprecated Internal. */ compareZxids,
  /** @deprecated Internal. */ type Configuration,
  /** @deprecated Internal. */ type CurrentEpoch,
  /** @deprecated Internal. */ type Decision,
  /** @deprecated Internal. */ type PersistentState as Durable,
  /** @deprecated Internal. */ electionTimer,
  /** @deprecated Internal. */ type Epoch,
  /** @deprecated Internal. */ type Following,
  /** @deprecated Internal. */ formatZxid,
  /** @deprecated Internal. */ heartbeatTimer,
  /** @deprecated Renamed to `NodeSettings`. */ type NodeSettings as Here,
  /** @deprecated Internal. */ type History,
  /** @deprecated Internal. */ type Leading,
  /** @deprecated Internal. */ type Looking,
  /** @deprecated Internal. */ type Message,
  /** @deprecated Internal. */ type NewEpoch,
  /** @deprecated Internal. */ type NewLeader,
  /** @deprecated Internal. */ type NodeSettings,
  /** @deprecated Internal. */ type Notification,
  /** @deprecated Internal. */ noZxid,
  /** @deprecated Internal. */ type Ping,
  /** @deprecated Internal. */ type Pong,
  /** @deprecated Internal. */ type ProcessState,
  /** @deprecated Internal. */ type Propose,
  /** @deprecated Internal. */ type Replica,
  /** @deprecated Internal. */ type Request,
  /** @deprecated Internal. */ type Role,
  /** @deprecated Internal. */ type Rules,
  /** @deprecated Internal. */ send,
  /** @deprecated Internal. */ sendToOthers,
  /** @deprecated Internal. */ sessionsOf,
  /** @deprecated Internal. */ type Settings,
  /** @deprecated Internal. */ defaultRules as soundRules,
  /** @deprecated Internal. */ type StepResult,
  /** @deprecated Internal. */ type Timing,
  /** @deprecated Internal. */ type Transaction,
  /** @deprecated Renamed to `StepResult`. */ type StepResult as Turn,
  /** @deprecated Internal. */ type Zab,
  /** @deprecated Internal. */ zabMessages,
  /** @deprecated Internal. */ zabMonitoring,
  /** @deprecated Internal. */ zabPhrases,
  /** @deprecated Internal. */ type Zxid,
} from "../../protocols/zab/index.ts";
