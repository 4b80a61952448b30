import { milliseconds } from "../../protocols/core/index.ts";
import {
  contention,
  maxAcceptors,
  maxProposers,
  type ContentionOptions,
} from "../../course/scenarios/index.ts";
import { experiment } from "../sweeps/experiment.ts";
import { firstProblem, atLeast, integerBetween } from "../sweeps/helpers.ts";

const protocols = {
  classic: { rounds: "classic" },
  "fast, coordinated recovery": { recovery: "coordinated" },
  "fast, uncoordinated recovery": { recovery: "uncoordinated" },
} as const satisfies Readonly<Record<string, Partial<ContentionOptions>>>;

type Protocol = keyof typeof protocols;

/** Proposals at random moments; a message takes 10 ms plus a random delay. There are no faults. */
export default experiment({
  name: "fast-or-classic",
  question: "How close together may proposals come before Fast Paxos is slower than Paxos?",
  parameters: {
    protocol: Object.keys(protocols) as Protocol[],
    /** In milliseconds: the mean time between two proposals. */
    gap: [0.25, 0.5, 1, 2, 4, 8, 16, 32],
    proposers: [3],
    acceptors: [5],
    /** In milliseconds: the mean of the random delay that is added to the 10 ms. */
    jitter: [2],
  },
  measures: {
    time: { title: "time to decide", unit: "ms" },
    delays: { title: "message delays", unit: "delays" },
    collided: { title: "fast rounds that collide", unit: "% of runs", isYesOrNo: true },
    messages: { title: "messages", unit: "messages" },
  },
  seeds: 200,
  plot: {
    kind: "lines",
    title: "Fast and classic rounds under contention",
    x: "gap",
    y: ["time", "collided"],
    // In a few runs uncoordinated recovery waits for a timeout. These outliers are too rare to estimate a mean
    // reliably.
    estimate: "median",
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
  run({ protocol, gap, proposers, acceptors, jitter }, seed) {
    const { timeToDecide, delays, collided, messages } = contention.run({
      seed,
      ...protocols[protocol],
      proposers,
      acceptors,
      gap: milliseconds(gap),
      arrivals: "random",
      jitter: milliseconds(jitter),
    }).summary;
    const time = timeToDecide === null ? null : timeToDecide / 1_000;
    return { time, delays, collided: shareOf(protocol, collided), messages };
  },
});

/** 100 if the round collided and 0 if not. Null for classic Paxos, where collisions cannot occur. */
function shareOf(protocol: Protocol, collided: boolean): number | null {
  if (protocol === "classic") return null;
  return collided ? 100 : 0;
}
