import { sameData, type Duration, type NodeId, type Time } from "paxoslab/core";
import type { Command } from "paxoslab/protocols/leaderless-log";

/** The value of a slot. An empty batch fills a gap in the log. */
export interface Batch {
  readonly proposer: NodeId;
  readonly commands: readonly Command[];
}

/** What a proposer knows when it decides whether to close a batch. */
export interface BatchingInput {
  /** The waiting commands, oldest first. */
  readonly queue: readonly Command[];
  /** The batches that it has proposed, and whose slots are not decided yet. */
  readonly inFlight: readonly Batch[];
  readonly now: Time;
  /** The maximum number of commands in a batch. */
  readonly size: number;
  /** How long a command may wait for its batch to fill up. */
  readonly delay: Duration;
  /** The maximum number of batches in flight. */
  readonly window: number;
}

/** The commands to propose in the next slot, or an empty list to wait. It is called again until it returns an empty list. */
export function nextBatch({ queue, size }: BatchingInput): readonly Command[] {
  // TODO: what if the batch never fills up? What if the window is full? Which clients have commands in flight?
  return queue.length >= size ? queue.slice(0, size) : [];
}

/**
 * The queue after a slot is decided in which this node proposed `mine`. `chosen` has come over the network, so it is a different
 * object even if its content is the same.
 */
export function requeue(queue: readonly Command[], _mine: Batch, _chosen: Batch): readonly Command[] {
  // TODO: the slot is decided, but was it your batch that was chosen?
  return queue;
}
