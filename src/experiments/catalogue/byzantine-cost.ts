import { ed25519, faultTolerantProtocols, findFaultTolerantProtocol } from "../../course/scenarios/index.ts";
import { experiment } from "../sweeps/experiment.ts";
import { firstProblem, atLeast, memoise, integerBetween } from "../sweeps/helpers.ts";

/**
 * Compares the cost of tolerating f crash faults and f Byzantine faults, using the same state machine and the same
 * clients, which run on a separate node. Messages, delays and bytes are measured for a single command in an idle
 * cluster, and throughput with full batches or blocks. Multi-Paxos signs nothing, not even client requests.
 */
export default experiment({
  name: "byzantine-cost",
  question: "What does it cost to tolerate f Byzantine nodes, compared with f crashed ones?",
  parameters: {
    protocol: faultTolerantProtocols.map(({ name }) => name),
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
    const { replicas, delays, messages, bytes, signaturesChecked } = singleCommandCosts(protocol, f);
    const signatures = { sign: 0.4 * check, check };
    const { perSecond, latency, messagesPerCommand } = findFaultTolerantProtocol(protocol).loaded({
      f,
      seed,
      signatures,
    });
    return {
      nodes: replicas,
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
const singleCommandCosts = memoise((protocol: string, f: number) =>
  findFaultTolerantProtocol(protocol).alone(f),
);
