// Deprecated
export {
  /** @deprecated Use `leaderlessLog` from `paxoslab/protocols/leaderless-log`. */ leaderlessLog as desks,
  /** @deprecated No supported replacement. */ type BatchingInput as Desk,
  /** @deprecated No supported replacement. */ type Configuration as DeskConfiguration,
  /** @deprecated No supported replacement. */ type Decision as DeskDecision,
  /** @deprecated No supported replacement. */ type LeaderlessLog as Desks,
  /** @deprecated No supported replacement. */ type NodeState as DeskState,
} from "../../../protocols/leaderless-log/index.ts";

// Internal
export {
  /** @internal */ type Batch,
  /** @internal */ type Batching,
  /** @internal */ type Command,
  /** @internal */ type Slot,
  /** @internal */ soundBatching,
} from "../../../protocols/leaderless-log/index.ts";
