import { milliseconds } from "../../protocols/core/index.ts";
import { contention, maxAcceptors, maxProposers } from "../../course/scenarios/index.ts";
import { experiment } from "../sweeps/experiment.ts";
import { firstProblem, atLeast, integerBetween } from "../sweeps/helpers.ts";

/** Proposals at random moments, sent directly to the acceptors; a message takes 10 ms plus a random delay. */
export default experiment({
  name: "collisions",
  question:
    "How often does a fast round collide, depending on the time between proposals and the network jitter?",
  parameters: {
    /** In milliseconds: the mean time between two proposals. */
    gap: [0.5, 1, 2, 4, 8, 16],
    /** In milliseconds: the mean of the random delay that is added to the 10 ms. */
    jitter: [0.5, 1, 2, 4, 8],
    proposers: [2],
    acceptors: [5],
  },
  measures: {
    collided: { title: "fast rounds that collide", unit: "% of runs", isYesOrNo: true },
    most: { title: "most votes for one value", unit: "votes" },
  },
  seeds: 200,
  plot: {
    kind: "lines",
    title: "Fast rounds that collide",
    x: "gap",
    y: ["collided"],
    xScale: "log",
    words: {
      gap: { title: "mean time between proposals", unit: "ms" },
      jitter: { title: "jitter", unit: "ms" },
    },
  },
  refuses: ({ gap, proposers, acceptors, jitter }) =>
    firstProblem(
      integerBetween(1, maxProposers, { proposers }),
      integerBetween(1, maxAcceptors, { acceptors }),
      atLeast(0, "ms", { gap, jitter }),
    ),
  run({ gap, jitter, proposers, acceptors }, seed) {
    const { collided, votes } = contention.run({
      seed,
      proposers,
      acceptors,
      gap: milliseconds(gap),
      arrivals: "random",
      jitter: milliseconds(jitter),
    }).summary;
    return { collided: collided ? 100 : 0, most: Math.max(...Object.values(votes)) };
  },
});
