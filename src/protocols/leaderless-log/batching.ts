import { sameData } from "../core/index.ts";
import type { Batch, Batching, BatchingInput, Command } from "./vocabulary.ts";

/**
 * The default batching policy. It closes a batch when the batch is full or one of its commands has waited for `delay`. If a batch
 * is not chosen, its commands return to their original positions in the queue.
 *
 * A client's next command is held back while its previous one is in flight. Otherwise, if the previous command lost its slot, the
 * next one could overtake it.
 */
export const defaultBatching: Batching = { nextBatch, requeue };

function nextBatch({ queue, inFlight, now, size, delay, window }: BatchingInput): readonly Command[] {
  if (inFlight.length >= window) return [];
  const busy = new Set(inFlight.flatMap(({ commands }) => commands).map(({ client }) => client));
  const batch = queue.filter(({ client }) => !busy.has(client)).slice(0, size);
  const isDue = batch.some(({ askedAt }) => now - askedAt >= delay);
  return batch.length === size || isDue ? batch : [];
}

function requeue(queue: readonly Command[], mine: Batch, chosen: Batch): readonly Command[] {
  if (sameData(mine, chosen)) return queue;
  return [...mine.commands, ...queue].sort((a, b) => a.askedAt - b.askedAt);
}
