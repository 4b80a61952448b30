import { comparedProtocols, findComparedProtocol, randomOutage } from "../../course/scenarios/index.ts";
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
    protocol: comparedProtocols.map(({ name }) => name),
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
    const contestant = findComparedProtocol(protocol);
    const { atLeader, atFollower, idleMessages } = costsOf(protocol, f);
    const report = contestant.trial(f, { schedule: randomOutage({ f, seed }), seed, rate: 200 });
    if (report.problem !== null) throw new Error(report.problem);
    return {
      gap: report.gap / 1_000,
      delays: atLeader?.delays ?? null,
      messages: atLeader?.messages ?? null,
      delaysAtFollower: atFollower?.delays ?? null,
      bytes: atLeader?.bytes ?? null,
      idle: idleMessages,
      nodes: contestant.nodesFor(f),
      median: report.latency.p50 / 1_000,
      p99: report.latency.p99 / 1_000,
      unanswered: report.asked - report.answered,
      lost: report.lost,
      doubled: report.doubled,
    };
  },
});

/** One seed is enough, because without faults and with a constant latency only the first election depends on the seed. */
const costsOf = memoise((protocol: string, f: number) => findComparedProtocol(protocol).calm({ f, seed: 1 }));
