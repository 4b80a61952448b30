// Internal
export {
  /** @internal */ type Batching,
  /** @internal */ soundBatching,
} from "../../../protocols/leaderless-log/index.ts";
export type {
  /** @internal */ Configuration,
  /** @internal */ Decision,
  /** @internal */ LeaderlessLog,
  /** @internal */ NodeState,
  /** @internal */ Slot,
} from "../../../course/deprecated/protocols/leaderless-log/vocabulary.ts";
export { /** @internal */ leaderlessLog } from "../../../course/deprecated/protocols/leaderless-log/node.ts";
