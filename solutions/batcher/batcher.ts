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

/**
 * A client's commands leave the queue in order, and are never in two batches in flight at once, so a lost slot cannot reorder
 * them. The batch holds the oldest eligible commands, so if it is neither full nor due, no other batch would be.
 */
export function nextBatch({ queue, inFlight, now, size, delay, window }: BatchingInput): readonly Command[] {
  if (inFlight.length >= window) return [];
  const busy = new Set(inFlight.flatMap(({ commands }) => commands).map(({ client }) => client));
  const batch = queue.filter(({ client }) => !busy.has(client)).slice(0, size);
  const isDue = batch.some(({ askedAt }) => now - askedAt >= delay);
  return batch.length === size || isDue ? batch : [];
}

/**
 * A batch is proposed in one slot only. If it has lost that slot, it can never be chosen, so its commands can be proposed again
 * without being duplicated. They are merged by arrival time, because an older lost batch may already be back in the queue.
 */
export function requeue(queue: readonly Command[], mine: Batch, chosen: Batch): readonly Command[] {
  if (sameData(mine, chosen)) return queue;
  return [...mine.commands, ...queue].sort((a, b) => a.askedAt - b.askedAt);
}
