export { defaultBatching } from "./batching.ts";
export { leaderlessLog } from "./node.ts";
export type { Batching, BatchingInput, Command, LeaderlessLog } from "./vocabulary.ts";
