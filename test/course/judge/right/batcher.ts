import { soundBatching as reference } from "../../../../src/protocols/leaderless-log/index.ts";
import { variationsOf } from "../../../../src/course/judge/exercise.ts";
import { losing, eligible } from "../../../../src/course/judge/exercises/batcher/mutants.ts";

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
    nextBatch: (desk) => {
      const [oldest] = eligible(desk);
      if (oldest === undefined || desk.underWay.length >= desk.window) return [];
      const isTime = oldest.askedAt + desk.delay <= desk.now || eligible(desk).length >= desk.size;
      return isTime ? eligible(desk).slice(0, desk.size) : [];
    },
  },
});
