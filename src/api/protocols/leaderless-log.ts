// Used by the course
export type { Batch, BatchingInput, Command } from "../../protocols/leaderless-log/index.ts";

export * from "../compat/protocols/leaderless-log.ts";
