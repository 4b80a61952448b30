// Deprecated
export type {
  /** @deprecated No supported replacement. */ LogStepResult as LogTurn,
} from "../../../protocols/joined-log/index.ts";

// Internal
export {
  /** @internal */ courseParts,
  /** @internal */ type JoinedConfiguration,
  /** @internal */ joinedLog,
  /** @internal */ type JoinedLog,
  /** @internal */ type Joints,
  /** @internal */ type LeaderPart,
  /** @internal */ type Leading,
  /** @internal */ type LogNode,
  /** @internal */ type LogStepResult,
  /** @internal */ type Message,
  /** @internal */ type Parts,
  /** @internal */ type ReplicaPart,
  /** @internal */ type ReplicaState,
  /** @internal */ type ReplicaStep,
  /** @internal */ type Report,
  /** @internal */ soundJoints,
} from "../../../protocols/joined-log/index.ts";
