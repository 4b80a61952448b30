export { soundBatching } from "./batching.ts";
export type { Command, Batch, BatchingInput, Batching } from "./vocabulary.ts";
