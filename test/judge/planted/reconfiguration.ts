import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { reference } from "../../../src/judge/exercises/reconfiguration/mutants.ts";

export const planted = variationsOf(reference, {
  "limits the window to 32 slots": { inForceFrom: (slot, window) => slot + Math.min(window, 32) },
  "looks at the first five configurations": {
    configurationAt: (configurations, slot) => reference.configurationAt(configurations.slice(0, 5), slot),
  },
  "keeps the members in a 32-bit mask": {
    hasVote: (node, { acceptors }) => acceptors.some((member) => member % 32 === node % 32),
  },
  "searches for a member in a string, where 10 contains 1": {
    hasVote: (node, { acceptors }) => acceptors.join(" ").includes(String(node)),
  },
});
