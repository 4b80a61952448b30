import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { quorumsAt, reference } from "../../../src/judge/exercises/reconfiguration/mutants.ts";

/** Correct solutions that differ from the reference. */
export const variants = variationsOf(reference, {
  "asks the newest members first": {
    prepareRecipients: (configurations, from, quorumsOf) =>
      reference.prepareRecipients(configurations, from, quorumsOf).toReversed(),
  },
  "goes through the configurations until one begins too late": {
    configurationAt: (configurations, slot) => {
      let inCharge = configurations[0]!;
      for (const configuration of configurations) {
        if (configuration.from > slot) break;
        inCharge = configuration;
      }
      return { ...inCharge };
    },
  },
  "goes through the members, not through the promises": {
    mayPropose: (configurations, slot, promises, quorumsOf) => {
      const quorums = quorumsAt(configurations, slot, quorumsOf);
      return quorums.isPhase1Quorum(
        quorums.acceptors.filter((node) => promises.includes(node)).toSorted((a, b) => a - b),
      );
    },
  },
});
