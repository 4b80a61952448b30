import { seconds } from "../../protocols/core/index.ts";
import { leaderCrash } from "../../course/scenarios/index.ts";
import { experiment } from "../sweeps/experiment.ts";
import { integerAtLeast } from "../sweeps/helpers.ts";

/**
 * A leader that sends its proposals only to a quorum saves messages. Nodes outside the quorum learn what was chosen only from
 * heartbeats, so their clients wait longer. When a member of the quorum crashes, proposals stall until the leader tries the other
 * nodes.
 */
export default experiment({
  name: "thrifty",
  question:
    "What does it save to send proposals only to a quorum, and what does it cost when one of its nodes crashes?",
  parameters: {
    proposals: ["to all", "to a quorum"],
    crashes: ["nobody", "follower"],
    nodes: [5],
  },
  measures: {
    messages: { title: "messages, with heartbeats", unit: "for a command" },
    typical: { title: "median latency", unit: "ms" },
    slowest: { title: "slowest answer", unit: "ms" },
  },
  seeds: 20,
  plot: {
    kind: "bars",
    title: "Proposals to all nodes, or to a quorum",
    x: "proposals",
    y: ["messages", "typical", "slowest"],
    words: { proposals: { title: "the leader sends proposals" }, crashes: { title: "crash of" } },
  },
  refuses: ({ nodes }) => integerAtLeast(3, { nodes }),
  run({ proposals, crashes, nodes }, seed) {
    const { metrics, answered, problem } = leaderCrash.run({
      seed,
      nodes,
      isThrifty: proposals === "to a quorum",
      crashes,
      crashAt: seconds(1.5),
      restartAt: null,
      endsAt: seconds(3),
      trace: "off",
    }).summary;
    if (problem !== null) throw new Error(problem);
    const { kinds } = metrics.messages;
    const { p50, max } = metrics.proposals.timeToDecide;
    const sent = Object.values(kinds).reduce((sum, { sent }) => sum + sent, 0);
    return { messages: sent / answered, typical: p50 / 1_000, slowest: max / 1_000 };
  },
});
