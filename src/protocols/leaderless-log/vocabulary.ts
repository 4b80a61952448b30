import type { Duration, NodeId, Time } from "../core/index.ts";

/** A client's command. A client numbers its commands in increasing order, and sends each once, to a single node. */
export interface Command {
  readonly client: number;
  readonly number: number;
  /** The time at which the node received it. */
  readonly askedAt: Time;
}

/** The value of a slot: a sequence of commands. An empty batch fills a gap. */
export interface Batch {
  /** The node that created the batch. */
  readonly desk: NodeId;
  readonly commands: readonly Command[];
}

/** The information from which a node decides whether to close a batch. */
export interface BatchingInput {
  /** The waiting commands, oldest first. */
  readonly queue: readonly Command[];
  /** The batches in flight, which this node has proposed but not yet applied. */
  readonly underWay: readonly Batch[];
  readonly now: Time;
  /** The maximum number of commands in a slot. */
  readonly size: number;
  /** How long a command may wait for its batch to fill up. */
  readonly delay: Duration;
  /** The maximum number of batches in flight. */
  readonly window: number;
}

/** A batching policy, which an exercise can replace. */
export interface Batching {
  /**
   * Returns the commands of the next batch, or none if it is too early or the window is full. The node calls it repeatedly until
   * it returns none.
   */
  readonly nextBatch: (desk: BatchingInput) => readonly Command[];
  /** Updates the queue once the slot in which this node proposed `mine` has been decided. */
  readonly afterDecision: (queue: readonly Command[], mine: Batch, chosen: Batch) => readonly Command[];
}
