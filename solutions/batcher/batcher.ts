import { sameData } from "paxoslab/core";
import type { Batch, Command, BatchingInput } from "paxoslab/protocols/leaderless-log";

/**
 * A client's commands leave the queue in order, and are never in two batches in flight at once, so a lost slot cannot reorder
 * them. The batch holds the oldest eligible commands, so if it is neither full nor due, no other batch would be.
 */
export function nextBatch({ queue, underWay, now, size, delay, window }: BatchingInput): readonly Command[] {
  if (underWay.length >= window) return [];
  const busy = new Set(underWay.flatMap(({ commands }) => commands).map(({ client }) => client));
  const batch = queue.filter(({ client }) => !busy.has(client)).slice(0, size);
  const isDue = batch.some(({ askedAt }) => now - askedAt >= delay);
  return batch.length === size || isDue ? batch : [];
}

/**
 * A batch is proposed in one slot only. If it has lost that slot, it can never be chosen, so its commands can be proposed again
 * without being duplicated. They are merged by arrival time, because an older lost batch may already be back in the queue.
 */
export function afterDecision(queue: readonly Command[], mine: Batch, chosen: Batch): readonly Command[] {
  if (sameData(mine, chosen)) return queue;
  return [...mine.commands, ...queue].sort((a, b) => a.askedAt - b.askedAt);
}
