export { soundBatching, leaderlessLog } from "./node.ts";
export type {
  Command,
  Batch,
  BatchingInput,
  Batching,
  Configuration,
  Slot,
  LeaderlessLog,
  NodeState,
  Decision,
} from "./vocabulary.ts";
