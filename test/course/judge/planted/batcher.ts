import { variationsOf } from "../../../../src/course/judge/exercise.ts";
import { soundBatching as reference } from "../../../../src/protocols/leaderless-log/index.ts";
import { losing } from "../../../../src/course/judge/exercises/batcher/mutants.ts";

export const planted = variationsOf(reference, {
  "puts at most eight commands into a batch": {
    nextBatch: (desk) => reference.nextBatch({ ...desk, size: Math.min(desk.size, 8) }),
  },
  "looks only at the last two batches in flight": {
    nextBatch: (desk) => {
      const [old, last] = [desk.underWay.slice(0, -2), desk.underWay.slice(-2)];
      const unseen = old.map((batch) => ({ ...batch, commands: [] }));
      return reference.nextBatch({ ...desk, underWay: [...unseen, ...last] });
    },
  },
  "puts the first eight commands of a lost batch back": losing((queue, mine, chosen) =>
    reference.afterDecision(queue, { ...mine, commands: mine.commands.slice(0, 8) }, chosen),
  ),
  "sorts the numbers of commands as text": losing((queue, mine) =>
    [...queue, ...mine.commands].toSorted(
      (a, b) => a.askedAt - b.askedAt || (String(a.number) < String(b.number) ? -1 : 1),
    ),
  ),
  "never holds client 0 back": {
    nextBatch: (desk) => {
      const underWay = desk.underWay.map((batch) => ({
        ...batch,
        commands: batch.commands.filter(({ client }) => client !== 0),
      }));
      return reference.nextBatch({ ...desk, underWay });
    },
  },
});

export const contrived = variationsOf(reference, {
  "sends nothing while a client has two commands in the queue": {
    nextBatch: (desk) => {
      const batch = reference.nextBatch(desk);
      return new Set(batch.map(({ client }) => client)).size === batch.length ? batch : [];
    },
  },
  "never regards a command from time 0 as overdue": {
    nextBatch: (desk) => {
      const batch = reference.nextBatch(desk);
      const isDue = batch.some(({ askedAt }) => askedAt > 0 && desk.now - askedAt >= desk.delay);
      return batch.length === desk.size || isDue ? batch : [];
    },
  },
  "takes over the commands of the desk that has won": losing((queue, mine, chosen) =>
    reference.afterDecision([...chosen.commands, ...queue], mine, chosen),
  ),
});
