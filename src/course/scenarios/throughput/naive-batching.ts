import type { Batching } from "../../../protocols/leaderless-log/index.ts";

/**
 * Batching as some articles describe it, with two bugs. First, a batch is proposed only once it is full. Second, the batch is
 * discarded as soon as its slot is decided, even if another node's batch won that slot. One batch is in flight at a time.
 */
export const naiveBatching: Batching = {
  nextBatch: ({ queue, inFlight, size }) =>
    inFlight.length === 0 && queue.length >= size ? queue.slice(0, size) : [],
  requeue: (queue) => queue,
};
