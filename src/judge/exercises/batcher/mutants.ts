import { sameData } from "../../../protocols/core/index.ts";
import { defaultBatching, type Batching, type Command } from "../../../protocols/leaderless-log/index.ts";
import { naiveBatching } from "../../../course/scenarios/throughput/naive-batching.ts";
import { variationsOf, inPlaceOf } from "../../core/exercise.ts";
import { type Batch, type BatcherModule, type BatchingInput } from "./port.ts";

const libraryBatch = ({ proposer, commands }: Batch) => ({ desk: proposer, commands });

/** The library calls a batch's proposer `desk`. */
const adapted = ({ nextBatch, requeue }: Batching): BatcherModule => ({
  nextBatch: (input) => nextBatch({ ...input, inFlight: input.inFlight.map(libraryBatch) }),
  requeue: (queue, mine, chosen) => requeue(queue, libraryBatch(mine), libraryBatch(chosen)),
});

export const reference = adapted(defaultBatching);

/** Builds a solution that calls `afterLoss` when its batch has lost the slot, and is correct when its batch has won. */
export const losing = (afterLoss: BatcherModule["requeue"]): Partial<BatcherModule> => ({
  requeue: (queue, mine, chosen) => (sameData(mine, chosen) ? queue : afterLoss(queue, mine, chosen)),
});

/** The queued commands whose clients have nothing in flight. */
export function eligible({ queue, inFlight }: BatchingInput): readonly Command[] {
  const busy = new Set(inFlight.flatMap(({ commands }) => commands).map(({ client }) => client));
  return queue.filter(({ client }) => !busy.has(client));
}

/** Planted bugs, the most common ones first. */
export const mutants = variationsOf(reference, {
  "waits for a full batch, and discards it whichever batch is chosen": adapted(naiveBatching),
  ...inPlaceOf("nextBatch", {
    "never sends a partial batch": (input) =>
      eligible(input).length >= input.size ? reference.nextBatch(input) : [],
    "sends a partial batch without waiting": (input) => reference.nextBatch({ ...input, delay: 0 }),
    "makes a full batch wait for the delay": (input) => {
      const batch = reference.nextBatch(input);
      return batch.some(({ askedAt }) => input.now - askedAt >= input.delay) ? batch : [];
    },
    "waits until the delay is exceeded instead of reached": (input) =>
      reference.nextBatch({ ...input, delay: input.delay + 1 }),
    "sends one command per slot": (input) => reference.nextBatch(input).slice(0, 1),
    "ignores the size limit": (input) => (reference.nextBatch(input).length === 0 ? [] : eligible(input)),
    "takes the newest commands first": (input) =>
      reference.nextBatch({ ...input, queue: input.queue.toReversed() }),
    "sends a batch though the window is full": (input) => reference.nextBatch({ ...input, window: Infinity }),
    "allows only one batch in flight": (input) => reference.nextBatch({ ...input, window: 1 }),
    "does not hold back a client that has a command in flight": (input) =>
      input.inFlight.length < input.window ? reference.nextBatch({ ...input, inFlight: [] }) : [],
    "blocks the whole queue behind an ineligible command": (input) =>
      eligible(input)[0] === input.queue[0] ? reference.nextBatch(input) : [],
    "counts ineligible commands towards a full batch": (input) =>
      reference.nextBatch(input.queue.length >= input.size ? { ...input, delay: 0 } : input),
    "treats a delay of 0 as infinite": (input) =>
      input.delay === 0 && eligible(input).length < input.size ? [] : reference.nextBatch(input),
    "closes a batch because an ineligible command is overdue": (input) => {
      const isTime = input.queue.some(({ askedAt }) => input.now - askedAt >= input.delay);
      return reference.nextBatch(isTime ? { ...input, delay: 0 } : input);
    },
  }),
  ...inPlaceOf("requeue", {
    "assumes that its batch has always won": (queue) => queue,
    "requeues its batch even if it was chosen": (queue, mine) =>
      reference.requeue(queue, mine, { proposer: -1, commands: [] }),
    "mistakes any batch of its proposer for its own": (queue, mine, chosen) =>
      mine.proposer === chosen.proposer ? queue : reference.requeue(queue, mine, chosen),
    "mistakes any batch of the same length for its own": (queue, mine, chosen) =>
      mine.commands.length === chosen.commands.length ? queue : reference.requeue(queue, mine, chosen),
  }),
  "puts a lost batch at the end of the queue": losing((queue, mine) => [...queue, ...mine.commands]),
  "puts a lost batch at the front of the queue": losing((queue, mine) => [...mine.commands, ...queue]),
  "requeues only the first command of a lost batch": losing((queue, mine, chosen) =>
    reference.requeue(queue, { ...mine, commands: mine.commands.slice(0, 1) }, chosen),
  ),
  "replaces the queue with the lost batch": losing((_queue, mine) => mine.commands),
});
