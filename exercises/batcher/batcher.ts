import type { Batch, Command, BatchingInput } from "paxoslab/protocols/leaderless-log";

/** The commands to propose in the next slot, or an empty list to wait. It is called again until it returns an empty list. */
export function nextBatch({ queue, size }: BatchingInput): readonly Command[] {
  // TODO: what if the batch never fills up? What if the window is full? Which clients have commands in flight?
  return queue.length >= size ? queue.slice(0, size) : [];
}

/**
 * The queue after a slot is decided in which this desk proposed `mine`. `chosen` has come over the network, so it is a different
 * object even if its content is the same.
 */
export function afterDecision(queue: readonly Command[], _mine: Batch, _chosen: Batch): readonly Command[] {
  // TODO: the slot is decided, but was it your batch that was chosen?
  return queue;
}
