// Used by the course
export {
  type Batch,
  type Batching,
  type BatchingInput,
  type Command,
  soundBatching,
} from "../../protocols/leaderless-log/index.ts";

// Deprecated
export {
  /** @deprecated Internal. */ type Configuration,
  /** @deprecated Internal. */ type Decision,
  /** @deprecated Internal. */ leaderlessLog,
  /** @deprecated Internal. */ type LeaderlessLog,
  /** @deprecated Internal. */ type NodeState,
  /** @deprecated Internal. */ type Slot,
} from "../../protocols/leaderless-log/index.ts";
