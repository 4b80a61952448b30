import { seconds } from "../../protocols/core/index.ts";
import { flappingNode } from "../../course/scenarios/index.ts";
import { experiment } from "../sweeps/experiment.ts";
import { greaterThan } from "../sweeps/helpers.ts";

/**
 * A node that can send but not receive keeps suspecting the leader and starting elections. With leader stickiness
 * ("loyal" followers), nodes that have recently heard from the leader ignore those elections.
 */
export default experiment({
  name: "stickiness",
  question: "How often does a node with a bad cable cause an election although the leader is up?",
  parameters: {
    followers: ["loyal", "not loyal"],
    /** The length in seconds of the alternating periods in which the node receives nothing and everything. */
    deaf: [0.5, 1, 2, 4],
  },
  measures: {
    changes: { title: "changes of leader", unit: "per minute" },
    without: { title: "time without a leader", unit: "% of the time" },
    silence: { title: "longest time without an answer", unit: "ms" },
  },
  seeds: 20,
  plot: {
    kind: "lines",
    title: "Leader stickiness reduces leader changes",
    x: "deaf",
    y: ["changes", "without"],
    xScale: "log",
    words: { deaf: { title: "length of each one-way outage", unit: "s" } },
  },
  refuses: ({ deaf }) => greaterThan(0, "s", { deaf }),
  run({ followers, deaf }, seed) {
    const { changesPerMinute, shareWithoutLeader, longestSilence, problem } = flappingNode.run({
      seed,
      isSticky: followers === "loyal",
      deafFor: seconds(deaf),
      hearsFor: seconds(deaf),
      endsAt: seconds(33),
      trace: "off",
    }).summary;
    if (problem !== null) throw new Error(problem);
    return { changes: changesPerMinute, without: 100 * shareWithoutLeader, silence: longestSilence / 1_000 };
  },
});
