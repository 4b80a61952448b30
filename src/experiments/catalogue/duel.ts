import { milliseconds, seconds } from "../../protocols/core/index.ts";
import {
  bmcDuel,
  distinguishedProposer,
  maxDuelProposers,
  retryImmediately,
  retryWithDoublingDelay,
  retryWithRandomDelay,
  type DuelStrategy,
} from "../../course/scenarios/index.ts";
import { experiment } from "../sweeps/experiment.ts";
import { firstProblem, atLeast, integerBetween } from "../sweeps/helpers.ts";

const [first, cap] = [milliseconds(2), milliseconds(15)];

const strategies = {
  "a leader": distinguishedProposer(milliseconds(80)),
  "dice without cap": retryWithRandomDelay(first),
  "doubling without cap": retryWithDoublingDelay(first),
  "dice to 15 ms": retryWithRandomDelay(first, cap),
  "doubling to 15 ms": retryWithDoublingDelay(first, cap),
  "at once": retryImmediately,
} as const satisfies Readonly<Record<string, DuelStrategy>>;

type Strategy = keyof typeof strategies;

/** Proposers start at random moments within one phase, 20 ms, and all follow the same retry strategy. */
export default experiment({
  name: "duel",
  question: "How long do competing proposers take to decide, depending on their retry strategy?",
  parameters: {
    strategy: Object.keys(strategies) as Strategy[],
    proposers: [3],
    /** The relative variation of the latency, from 0 to 1. */
    jitter: [0.1],
  },
  measures: {
    time: { title: "time to decide", unit: "ms" },
    rounds: { title: "highest round", unit: "rounds" },
    undecided: { title: "undecided after a second", unit: "% of duels", isYesOrNo: true },
  },
  seeds: 2_000,
  plot: {
    kind: "distribution",
    title: "Time to decide with three proposers",
    measure: "time",
    by: "strategy",
    xScale: "log",
    words: { jitter: { title: "jitter" }, proposers: { title: "proposers" } },
  },
  refuses: ({ proposers, jitter }) =>
    firstProblem(
      integerBetween(1, maxDuelProposers, { proposers }),
      atLeast(0, "(a fraction of the latency)", { jitter }),
      jitter <= 1 ? null : `jitter must be at most 1 (a fraction of the latency); got ${jitter}.`,
    ),
  run({ strategy, proposers, jitter }, seed) {
    const { timeToDecide, rounds } = bmcDuel.run({
      seed,
      strategy: strategies[strategy],
      proposers,
      jitter,
      untilTime: seconds(1),
      trace: "off",
    }).summary;
    const isUndecided = timeToDecide === null;
    return { time: isUndecided ? null : timeToDecide / 1_000, rounds, undecided: isUndecided ? 100 : 0 };
  },
});
