import { flexible, milliseconds, nodes, seconds, type Time } from "../../protocols/core/index.ts";
import { randomisedBackoff, singleDecree, type SingleDecree } from "../../protocols/single-decree/index.ts";
import { simulate, type Run } from "../../engine/sim/index.ts";
import { reliableNetwork } from "../../course/scenarios/index.ts";
import { experiment } from "../sweeps/experiment.ts";

/**
 * In Flexible Paxos, one phase can use small quorums if the other uses large ones (Howard, Malkhi and
 * Spiegelman, 2016). There is one proposer, so a phase takes as long as the slowest acceptor of its quorum.
 */
export default experiment({
  name: "quorum-latency",
  question: "How long does a decision take with smaller phase-2 quorums and larger phase-1 quorums?",
  parameters: {
    nodes: [5],
    /** The size of a phase-2 quorum. Phase 1 uses the smallest size that intersects it. */
    phase2: [1, 2, 3, 4, 5],
    /** In milliseconds: the mean of the random delay that is added to the 5 ms of every message. */
    jitter: [1, 5, 20],
  },
  measures: {
    phase1: { title: "phase 1", unit: "ms" },
    phase2Time: { title: "phase 2", unit: "ms" },
    total: { title: "time to decide", unit: "ms" },
  },
  seeds: 200,
  plot: {
    kind: "lines",
    title: "One phase gains what the other loses",
    x: "phase2",
    y: ["phase1", "phase2Time", "total"],
    words: {
      phase2: { title: "acceptors in a phase-2 quorum" },
      jitter: { title: "jitter", unit: "ms" },
      nodes: { title: "", unit: "nodes" },
    },
  },
  refuses({ nodes, phase2, jitter }) {
    if (!Number.isInteger(nodes) || nodes < 1 || nodes > 100) {
      return `nodes must be an integer from 1 to 100; got ${nodes}.`;
    }
    if (!Number.isInteger(phase2) || phase2 < 1 || phase2 > nodes) {
      return `phase2 must be an integer from 1 to the number of nodes, ${nodes}; got ${phase2}.`;
    }
    return jitter >= 0 ? null : `jitter must be at least 0 ms; got ${jitter}.`;
  },
  run({ nodes: count, phase2, jitter }, seed) {
    const acceptors = nodes(count);
    const run = simulate<SingleDecree<string>>({
      protocol: singleDecree({
        quorums: flexible(acceptors, { phase1: count + 1 - phase2, phase2 }),
        learners: [proposer],
        // Long enough that a slow message causes no retry.
        retry: randomisedBackoff({ roundTrip: seconds(10) }),
      }),
      nodes: count,
      seed,
      network: reliableNetwork({ kind: "exponential", min: milliseconds(5), mean: milliseconds(jitter) }),
      schedule: [
        { at: 0, action: { kind: "request", node: proposer, request: { kind: "propose", value: "drains" } } },
      ],
    });
    const decidedAt = run.decisions[0]?.at ?? null;
    const phase1 = phase1Of(run);
    if (decidedAt === null || phase1 === null) return { phase1: null, phase2Time: null, total: null };
    return { phase1: phase1 / 1_000, phase2Time: (decidedAt - phase1) / 1_000, total: decidedAt / 1_000 };
  },
});

const proposer = 0;

function phase1Of({ trace }: Run<SingleDecree<string>>): Time | null {
  return trace.events.find((event) => event.kind === "send" && event.message.kind === "accept")?.at ?? null;
}
