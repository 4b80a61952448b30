import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { reference, losing } from "../../../src/judge/exercises/batcher/mutants.ts";

export const planted = variationsOf(reference, {
  "puts at most eight commands into a batch": {
    nextBatch: (proposer) => reference.nextBatch({ ...proposer, size: Math.min(proposer.size, 8) }),
  },
  "looks only at the last two batches in flight": {
    nextBatch: (proposer) => {
      const [old, last] = [proposer.inFlight.slice(0, -2), proposer.inFlight.slice(-2)];
      const unseen = old.map((batch) => ({ ...batch, commands: [] }));
      return reference.nextBatch({ ...proposer, inFlight: [...unseen, ...last] });
    },
  },
  "puts the first eight commands of a lost batch back": losing((queue, mine, chosen) =>
    reference.requeue(queue, { ...mine, commands: mine.commands.slice(0, 8) }, chosen),
  ),
  "sorts the numbers of commands as text": losing((queue, mine) =>
    [...queue, ...mine.commands].toSorted(
      (a, b) => a.askedAt - b.askedAt || (String(a.number) < String(b.number) ? -1 : 1),
    ),
  ),
  "never holds client 0 back": {
    nextBatch: (proposer) => {
      const inFlight = proposer.inFlight.map((batch) => ({
        ...batch,
        commands: batch.commands.filter(({ client }) => client !== 0),
      }));
      return reference.nextBatch({ ...proposer, inFlight });
    },
  },
});

export const contrived = variationsOf(reference, {
  "sends nothing while a client has two commands in the queue": {
    nextBatch: (proposer) => {
      const batch = reference.nextBatch(proposer);
      return new Set(batch.map(({ client }) => client)).size === batch.length ? batch : [];
    },
  },
  "never regards a command from time 0 as overdue": {
    nextBatch: (proposer) => {
      const batch = reference.nextBatch(proposer);
      const isDue = batch.some(({ askedAt }) => askedAt > 0 && proposer.now - askedAt >= proposer.delay);
      return batch.length === proposer.size || isDue ? batch : [];
    },
  },
  "takes over the commands of the proposer that has won": losing((queue, mine, chosen) =>
    reference.requeue([...chosen.commands, ...queue], mine, chosen),
  ),
});
