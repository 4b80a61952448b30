import type { NodeId } from "../../../protocols/core/index.ts";
import type { BatchingInput as LibraryInput, Command } from "../../../protocols/leaderless-log/index.ts";
import { portOfFunctions } from "../../core/port.ts";

export interface Batch {
  readonly proposer: NodeId;
  readonly commands: readonly Command[];
}

export interface BatchingInput extends Omit<LibraryInput, "inFlight"> {
  readonly inFlight: readonly Batch[];
}

export interface BatcherModule {
  readonly nextBatch: (input: BatchingInput) => readonly Command[];
  readonly requeue: (queue: readonly Command[], mine: Batch, chosen: Batch) => readonly Command[];
}

export const port = portOfFunctions<BatcherModule>("batcher.ts", ["nextBatch", "requeue"]);
