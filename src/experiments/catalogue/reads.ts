import { reading } from "../../course/scenarios/index.ts";
import { experiment } from "../sweeps/experiment.ts";
import { integerAtLeast } from "../sweeps/helpers.ts";

/**
 * A read through the log costs as much as a write. A leader with a lease answers from its own state; any node
 * can ask a quorum how far the log reaches, and then answer from its own state.
 */
export default experiment({
  name: "reads",
  question: "What does a read cost through the log, with a leader lease, or from a quorum?",
  parameters: {
    by: ["log", "lease", "quorum"],
    /** The node that clients read from. */
    at: ["leader", "follower"],
    nodes: [5],
  },
  measures: {
    latency: { title: "median latency", unit: "ms" },
    slow: { title: "99th percentile of the latency", unit: "ms" },
    messages: { title: "messages, without heartbeats", unit: "for a read" },
  },
  seeds: 20,
  plot: {
    kind: "bars",
    title: "The cost of a read",
    x: "by",
    y: ["latency", "messages"],
    words: { by: { title: "reads by" }, at: { title: "sent to the" } },
  },
  refuses: ({ nodes }) => integerAtLeast(2, { nodes }),
  run({ by, at, nodes }, seed) {
    const { latency, messagesPerRead, answered, problem } = reading.run({
      seed,
      by,
      at,
      nodes,
      trace: "off",
    }).summary;
    if (problem !== null) throw new Error(problem);
    if (answered === 0) return { latency: null, slow: null, messages: null };
    return { latency: latency.p50 / 1_000, slow: latency.p99 / 1_000, messages: messagesPerRead };
  },
});
