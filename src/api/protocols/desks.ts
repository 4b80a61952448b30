// Used by the course
export {
  type Batch,
  type Batching,
  type Command,
  soundBatching,
} from "../../protocols/leaderless-log/index.ts";

// Deprecated
export {
  /** @deprecated Use `BatchingInput`. */ type Desk,
  /** @deprecated Use `Configuration`. */ type DeskConfiguration,
  /** @deprecated Use `Decision`. */ type DeskDecision,
  /** @deprecated Use `leaderlessLog` of `paxoslab/protocols/leaderless-log`. */ desks,
  /** @deprecated Use `LeaderlessLog`. */ type Desks,
  /** @deprecated Use `NodeState`. */ type DeskState,
} from "../../protocols/desks/index.ts";
export { /** @deprecated Internal. */ type Slot } from "../../protocols/leaderless-log/index.ts";
