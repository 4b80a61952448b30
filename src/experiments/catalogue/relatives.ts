import { commandCost, logNames, outage, replicasFor, type LogName } from "../../course/scenarios/index.ts";
import { experiment } from "../sweeps/experiment.ts";
import { memoise, integerBetween } from "../sweeps/helpers.ts";

/**
 * Compares protocols under the same commands, crashes and timeouts: the cost of replicating a log, and what
 * clients notice when f nodes crash, a leader among them.
 */
export default experiment({
  name: "relatives",
  question: "What does each replicated log protocol cost, and how long is it unavailable when f nodes crash?",
  parameters: {
    protocol: logNames,
    /** The number of crashes, which is also the number that the cluster is sized to tolerate. */
    f: [1, 2],
  },
  measures: {
    gap: { title: "longest time without an answer", unit: "ms" },
    delays: { title: "latency at the leader", unit: "message delays" },
    messages: { title: "messages", unit: "for a command" },
    delaysAtFollower: { title: "latency at another node", unit: "message delays" },
    bytes: { title: "on the wire, with headers", unit: "bytes for a command" },
    idle: { title: "messages when idle", unit: "messages per second" },
    nodes: { title: "nodes needed", unit: "nodes" },
    median: { title: "median latency", unit: "ms" },
    p99: { title: "99th percentile of the latency", unit: "ms" },
    unanswered: { title: "unanswered", unit: "commands" },
    lost: { title: "lost", unit: "commands" },
    doubled: { title: "executed twice", unit: "commands" },
  },
  seeds: 20,
  plot: {
    kind: "bars",
    title: "Replicated logs under the same crashes",
    x: "protocol",
    y: ["gap", "delays", "messages"],
    words: { f: { title: "nodes that crash" } },
  },
  refuses: ({ f }) => integerBetween(1, 4, { f }),
  run({ protocol, f }, seed) {
    const [atLeader, atFollower] = costsOf(protocol, f);
    const report = outage(protocol, f, seed);
    if (report.problem !== null) throw new Error(report.problem);
    return {
      gap: report.gap / 1_000,
      delays: atLeader.delays,
      messages: atLeader.messages,
      delaysAtFollower: atFollower.delays,
      bytes: atLeader.bytes,
      idle: atLeader.idleMessages,
      nodes: replicasFor(protocol, f),
      median: report.latency.p50 / 1_000,
      p99: report.latency.p99 / 1_000,
      unanswered: report.unanswered,
      lost: report.lost,
      doubled: report.doubled,
    };
  },
});

const costsOf = memoise(
  (protocol: LogName, f: number) =>
    [
      commandCost(protocol, { f, clientAt: "leader" }),
      commandCost(protocol, { f, clientAt: "follower" }),
    ] as const,
);
