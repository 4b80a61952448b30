// Internal
export {
  /** @internal */ type Batch,
  /** @internal */ type Batching,
  /** @internal */ type BatchingInput,
  /** @internal */ type Configuration,
  /** @internal */ type Decision,
  /** @internal */ type LeaderlessLog,
  /** @internal */ type NodeState,
  /** @internal */ type Slot,
  /** @internal */ soundBatching,
} from "../../../protocols/leaderless-log/index.ts";
