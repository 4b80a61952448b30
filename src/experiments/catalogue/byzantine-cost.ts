import { commandCost, ed25519, measureLoad, replicasFor } from "../../course/scenarios/index.ts";
import { experiment } from "../sweeps/experiment.ts";
import { firstProblem, atLeast, memoise, integerBetween } from "../sweeps/helpers.ts";

const variants = {
  "Multi-Paxos": ["Multi-Paxos", {}],
  PBFT: ["PBFT", {}],
  HotStuff: ["HotStuff", {}],
  // This saves one message delay in each view.
  "HotStuff, votes to the next leader": ["HotStuff", { votesTo: "next leader" }],
} as const;

type Variant = keyof typeof variants;

/**
 * Compares the cost of tolerating f crash faults and f Byzantine faults, using the same state machine and the same
 * clients, which run on a separate node. Messages, delays and bytes are measured for a single command in an idle
 * cluster, and throughput with full batches or blocks. Multi-Paxos signs nothing, not even client requests.
 */
export default experiment({
  name: "byzantine-cost",
  question: "What does it cost to tolerate f Byzantine nodes, compared with f crashed ones?",
  parameters: {
    protocol: Object.keys(variants) as Variant[],
    /** The number of faults tolerated. No node is actually faulty in this experiment. */
    f: [1, 2, 3, 4],
    /** The time to verify a signature, in microseconds. Signing takes 0.4 times as long, as with Ed25519. */
    check: [ed25519.check],
  },
  measures: {
    nodes: { title: "nodes needed", unit: "nodes" },
    messages: { title: "messages, including the client's", unit: "for a command" },
    delays: { title: "from request to answer", unit: "message delays" },
    bytes: { title: "on the wire, with headers", unit: "kB for a command" },
    throughput: { title: "maximum throughput", unit: "thousands per second" },
    signatures: { title: "signatures checked", unit: "for a command" },
    latency: { title: "median latency under that load", unit: "ms" },
    messagesUnderLoad: { title: "messages under that load", unit: "for a command" },
  },
  seeds: 20,
  plot: {
    kind: "bars",
    title: "The cost of tolerating f faulty nodes",
    x: "f",
    y: ["nodes", "messages", "delays", "bytes", "throughput"],
    words: {
      f: { title: "f: tolerated faulty nodes" },
      check: { title: "time to check a signature", unit: "µs" },
    },
  },
  refuses: ({ f, check }) => firstProblem(integerBetween(1, 6, { f }), atLeast(0, "µs", { check })),
  run({ protocol, f, check }, seed) {
    const [name, variant] = variants[protocol];
    const { delays, messages, bytes, signaturesChecked } = singleCommandCosts(protocol, f);
    const signatures = { sign: 0.4 * check, check };
    const { perSecond, latency, messagesPerCommand } = measureLoad(name, { f, seed, signatures, ...variant });
    return {
      nodes: replicasFor(name, f),
      messages,
      delays,
      bytes: bytes / 1_000,
      throughput: perSecond / 1_000,
      signatures: signaturesChecked,
      latency: latency.p50 / 1_000,
      messagesUnderLoad: messagesPerCommand,
    };
  },
});

/** The cost of a single command in an idle cluster, which does not depend on the seed. */
const singleCommandCosts = memoise((protocol: Variant, f: number) => {
  const [name, variant] = variants[protocol];
  return commandCost(name, { f, clientAt: "its own", ...variant });
});
