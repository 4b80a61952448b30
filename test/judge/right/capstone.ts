import { highestBallot, withItem } from "../../../src/protocols/core/index.ts";
import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { reference } from "../../../src/judge/exercises/capstone/mutants.ts";

export const variants = variationsOf(reference, {
  "begins above the promise after a crash": {
    recovered: (disk) => ({
      ...reference.recovered(disk),
      highest: highestBallot(disk.highest, disk.promised),
    }),
  },
  "rewrites an unchanged proposal": {
    withAcceptor: ({ log }, slot, { promised, accepted }) => ({
      promised,
      log: accepted === null ? log : withItem(log, slot, { ...accepted }),
    }),
  },
});
