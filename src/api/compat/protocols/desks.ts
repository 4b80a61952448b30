// Deprecated
export {
  /** @deprecated No supported replacement. */ leaderlessLog as desks,
} from "../../../course/deprecated/protocols/leaderless-log/node.ts";
export type {
  /** @deprecated No supported replacement. */ Configuration as DeskConfiguration,
  /** @deprecated No supported replacement. */ Decision as DeskDecision,
  /** @deprecated No supported replacement. */ LeaderlessLog as Desks,
  /** @deprecated No supported replacement. */ NodeState as DeskState,
} from "../../../course/deprecated/protocols/leaderless-log/vocabulary.ts";
export type {
  /** @deprecated Use `BatchingInput` from `paxoslab/protocols/leaderless-log`. */ BatchingInput as Desk,
} from "../../../protocols/leaderless-log/index.ts";

// Internal
export {
  /** @internal */ type Batch,
  /** @internal */ type Batching,
  /** @internal */ type Command,
  /** @internal */ soundBatching,
} from "../../../protocols/leaderless-log/index.ts";
export type {
  /** @internal */ Slot,
} from "../../../course/deprecated/protocols/leaderless-log/vocabulary.ts";
