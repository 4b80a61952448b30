// Deprecated
export {
  /** @deprecated Use `BatchingInput` from `paxoslab/protocols/leaderless-log`. */ type Desk,
  /** @deprecated Use `Configuration` from `paxoslab/protocols/leaderless-log`. */ type DeskConfiguration,
  /** @deprecated Use `Decision` from `paxoslab/protocols/leaderless-log`. */ type DeskDecision,
  /** @deprecated Use `leaderlessLog` from `paxoslab/protocols/leaderless-log`. */ desks,
  /** @deprecated Use `LeaderlessLog` from `paxoslab/protocols/leaderless-log`. */ type Desks,
  /** @deprecated Use `NodeState` from `paxoslab/protocols/leaderless-log`. */ type DeskState,
} from "../../../protocols/desks/index.ts";

// Internal
export {
  /** @internal */ type Batch,
  /** @internal */ type Batching,
  /** @internal */ type Command,
  /** @internal */ type Slot,
  /** @internal */ soundBatching,
} from "../../../protocols/leaderless-log/index.ts";
