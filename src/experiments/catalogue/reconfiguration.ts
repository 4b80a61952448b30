import { movingMembers } from "../../course/scenarios/index.ts";
import { experiment } from "../sweeps/experiment.ts";
import { firstProblem, integerBetween, integerAtLeast } from "../sweeps/helpers.ts";

/**
 * Three nodes are replaced by three others. Each configuration on the way takes a window of slots and needs
 * its own quorums, so a change in more steps takes longer and can fail more often.
 */
export default experiment({
  name: "reconfiguration",
  question: "How long does it take to replace all members, and how many nodes may crash meanwhile?",
  parameters: {
    way: ["directly", "jointly", "one by one"],
    /** How many of the six nodes, old or new, crash as soon as the first change is in the log. */
    crashes: [0, 1, 2],
    window: [16],
  },
  measures: {
    slots: { title: "slots from request to completion", unit: "slots" },
    time: { title: "time from request to completion", unit: "ms" },
    survived: {
      title: "changes that succeed, with all clients answered",
      unit: "% of runs",
      isYesOrNo: true,
    },
  },
  seeds: 60,
  plot: {
    kind: "bars",
    title: "Three members replaced by three others",
    x: "way",
    y: ["slots", "time", "survived"],
    words: { crashes: { title: "", unit: "of 6 nodes crash" } },
  },
  refuses: ({ crashes, window }) =>
    firstProblem(integerBetween(0, 6, { crashes }), integerAtLeast(1, { window })),
  run({ way, crashes, window }, seed) {
    const { took, slots, survived, problem } = movingMembers.run({
      seed,
      way,
      crashes,
      window,
      trace: "off",
    }).summary;
    if (problem !== null) throw new Error(problem);
    return { slots, time: took === null ? null : took / 1_000, survived: survived ? 100 : 0 };
  },
});
