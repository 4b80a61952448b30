import { milliseconds, seconds } from "../../protocols/core/index.ts";
import { leaderCrash, type LeaderCrashSummary } from "../../course/scenarios/index.ts";
import { experiment } from "../sweeps/experiment.ts";
import { firstProblem, atLeast, integerBetween } from "../sweeps/helpers.ts";

const nodes = 5;
const crashAt = seconds(1.8);
/** How long the crashed node is down. */
const downtime = seconds(1);

/**
 * A small phase-2 quorum does not wait for slow nodes, but a new leader then needs more promises, in the
 * extreme those of all nodes. A large phase-2 quorum stops when nodes are down. (Howard, Malkhi and
 * Spiegelman, *Flexible Paxos*, 2016.)
 */
export default experiment({
  name: "flexible-quorums",
  question: "What do small phase-2 quorums gain while the leader is up, and cost when it crashes?",
  parameters: {
    /** The size of a phase-2 quorum, out of 5 nodes. Phase 1 uses the smallest size that intersects it. */
    phase2: [1, 2, 3, 4, 5],
    /** In milliseconds: the mean of the random delay that is added to the 2 ms of every message. */
    jitter: [1, 5, 15],
  },
  measures: {
    typical: { title: "median latency, no crash", unit: "ms" },
    slow: { title: "99th percentile of the latency, no crash", unit: "ms" },
    gap: { title: "longest time without an answer, leader down for 1 s", unit: "ms" },
  },
  seeds: 20,
  plot: {
    kind: "lines",
    title: "Phase-2 quorums: fast, or robust",
    x: "phase2",
    y: ["typical", "slow", "gap"],
    words: {
      phase2: { title: "nodes in a phase-2 quorum" },
      jitter: { title: "jitter", unit: "ms" },
    },
  },
  refuses: ({ phase2, jitter }) =>
    firstProblem(integerBetween(1, nodes, { phase2 }), atLeast(0, "ms", { jitter })),
  run({ phase2, jitter }, seed) {
    const run = (crashes: "leader" | "nobody"): LeaderCrashSummary => {
      const { summary } = leaderCrash.run({
        seed,
        nodes,
        quorums: { phase1: nodes + 1 - phase2, phase2 },
        latency: { kind: "exponential", min: milliseconds(2), mean: milliseconds(jitter) },
        rate: 200,
        crashes,
        crashAt,
        restartAt: crashAt + downtime,
        endsAt: crashAt + downtime + seconds(2),
        trace: "off",
      });
      if (summary.problem !== null) throw new Error(summary.problem);
      return summary;
    };
    const { p50, p99 } = run("nobody").metrics.proposals.timeToDecide;
    const { victim, gap } = run("leader");
    return { typical: p50 / 1_000, slow: p99 / 1_000, gap: victim === null ? null : gap / 1_000 };
  },
});
