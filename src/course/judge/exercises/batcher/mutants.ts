import { sameData } from "../../../../protocols/core/index.ts";
import {
  soundBatching as reference,
  type Command,
  type BatchingInput,
  type Batching,
} from "../../../../protocols/leaderless-log/index.ts";
import { naiveBatching } from "../../../scenarios/throughput/naive-batching.ts";
import { variationsOf, inPlaceOf } from "../../exercise.ts";

export type BatcherModule = Batching;

/** Builds a solution that calls `afterLoss` when its batch has lost the slot, and is correct when its batch has won. */
export const losing = (afterLoss: BatcherModule["afterDecision"]): Partial<BatcherModule> => ({
  afterDecision: (queue, mine, chosen) => (sameData(mine, chosen) ? queue : afterLoss(queue, mine, chosen)),
});

/** The queued commands whose clients have nothing in flight. */
export function eligible({ queue, underWay }: BatchingInput): readonly Command[] {
  const busy = new Set(underWay.flatMap(({ commands }) => commands).map(({ client }) => client));
  return queue.filter(({ client }) => !busy.has(client));
}

/** Planted bugs, the most common ones first. */
export const mutants = variationsOf(reference, {
  "waits for a full batch, and discards it whichever batch is chosen": naiveBatching,
  ...inPlaceOf("nextBatch", {
    "never sends a partial batch": (desk) =>
      eligible(desk).length >= desk.size ? reference.nextBatch(desk) : [],
    "sends a partial batch without waiting": (desk) => reference.nextBatch({ ...desk, delay: 0 }),
    "makes a full batch wait for the delay": (desk) => {
      const batch = reference.nextBatch(desk);
      return batch.some(({ askedAt }) => desk.now - askedAt >= desk.delay) ? batch : [];
    },
    "waits until the delay is exceeded instead of reached": (desk) =>
      reference.nextBatch({ ...desk, delay: desk.delay + 1 }),
    "sends one command per slot": (desk) => reference.nextBatch(desk).slice(0, 1),
    "ignores the size limit": (desk) => (reference.nextBatch(desk).length === 0 ? [] : eligible(desk)),
    "takes the newest commands first": (desk) =>
      reference.nextBatch({ ...desk, queue: desk.queue.toReversed() }),
    "sends a batch though the window is full": (desk) => reference.nextBatch({ ...desk, window: Infinity }),
    "allows only one batch in flight": (desk) => reference.nextBatch({ ...desk, window: 1 }),
    "does not hold back a client that has a command in flight": (desk) =>
      desk.underWay.length < desk.window ? reference.nextBatch({ ...desk, underWay: [] }) : [],
    "blocks the whole queue behind an ineligible command": (desk) =>
      eligible(desk)[0] === desk.queue[0] ? reference.nextBatch(desk) : [],
    "counts ineligible commands towards a full batch": (desk) =>
      reference.nextBatch(desk.queue.length >= desk.size ? { ...desk, delay: 0 } : desk),
    "treats a delay of 0 as infinite": (desk) =>
      desk.delay === 0 && eligible(desk).length < desk.size ? [] : reference.nextBatch(desk),
    "closes a batch because an ineligible command is overdue": (desk) => {
      const isTime = desk.queue.some(({ askedAt }) => desk.now - askedAt >= desk.delay);
      return reference.nextBatch(isTime ? { ...desk, delay: 0 } : desk);
    },
  }),
  ...inPlaceOf("afterDecision", {
    "assumes that its batch has always won": (queue) => queue,
    "requeues its batch even if it was chosen": (queue, mine) =>
      reference.afterDecision(queue, mine, { desk: -1, commands: [] }),
    "mistakes any batch of its desk for its own": (queue, mine, chosen) =>
      mine.desk === chosen.desk ? queue : reference.afterDecision(queue, mine, chosen),
    "mistakes any batch of the same length for its own": (queue, mine, chosen) =>
      mine.commands.length === chosen.commands.length ? queue : reference.afterDecision(queue, mine, chosen),
  }),
  "puts a lost batch at the end of the queue": losing((queue, mine) => [...queue, ...mine.commands]),
  "puts a lost batch at the front of the queue": losing((queue, mine) => [...mine.commands, ...queue]),
  "requeues only the first command of a lost batch": losing((queue, mine, chosen) =>
    reference.afterDecision(queue, { ...mine, commands: mine.commands.slice(0, 1) }, chosen),
  ),
  "replaces the queue with the lost batch": losing((_queue, mine) => mine.commands),
});
