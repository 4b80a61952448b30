// Used by the course
export type { Campaign, Disk, LeaderPart, Memory, Recovered } from "../../protocols/joined-log/index.ts";

// Deprecated
export {
  /** @deprecated Internal. */ courseParts,
  /** @deprecated Internal. */ type JoinedConfiguration,
  /** @deprecated Internal. */ joinedLog,
  /** @deprecated Internal. */ type JoinedLog,
  /** @deprecated Internal. */ type Joints,
  /** @deprecated Internal. */ type Leading,
  /** @deprecated Internal. */ type LogNode,
  /** @deprecated Internal. */ type LogStepResult,
  /** @deprecated Renamed to `LogStepResult`. */ type LogStepResult as LogTurn,
  /** @deprecated Internal. */ type Message,
  /** @deprecated Internal. */ type Parts,
  /** @deprecated Internal. */ type ReplicaPart,
  /** @deprecated Internal. */ type ReplicaState,
  /** @deprecated Internal. */ type ReplicaStep,
  /** @deprecated Internal. */ type Report,
  /** @deprecated Internal. */ soundJoints,
} from "../../protocols/joined-log/index.ts";
