import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { reference, losing, eligible } from "../../../src/judge/exercises/batcher/mutants.ts";

/** Correct solutions that differ from the reference. */
export const variants = variationsOf(reference, {
  "inserts each lost command before the first later one": losing((queue, mine) => {
    const line = [...queue];
    for (const command of mine.commands) {
      const place = line.findIndex(
        ({ askedAt, client, number }) =>
          askedAt > command.askedAt || (client === command.client && number > command.number),
      );
      line.splice(place === -1 ? line.length : place, 0, command);
    }
    return line;
  }),
  "tests the delay on the oldest command only": {
    nextBatch: (proposer) => {
      const [oldest] = eligible(proposer);
      if (oldest === undefined || proposer.inFlight.length >= proposer.window) return [];
      const isTime =
        oldest.askedAt + proposer.delay <= proposer.now || eligible(proposer).length >= proposer.size;
      return isTime ? eligible(proposer).slice(0, proposer.size) : [];
    },
  },
});
