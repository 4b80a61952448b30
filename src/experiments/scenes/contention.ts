import { at, type Network } from "../../engine/sim/index.ts";
import { show } from "../../figures/index.ts";
import { createRandom, milliseconds, nodes, seconds } from "../../protocols/core/index.ts";
import { fastPaxos, fastPaxosQuorums, type FastPaxos } from "../../protocols/fast-paxos/index.ts";
import { simulate } from "../../tools/verify/index.ts";
import { sweepLines } from "../charts/index.ts";
import { experiment, runSweep, type Sweep } from "../sweeps/index.ts";

const measures = {
  time: { title: "time to decide", unit: "ms" },
  collided: { title: "collisions", unit: "% of runs", isYesOrNo: true },
} as const;

// Nodes 0 to 4 are the acceptors.
const [mayor, clients] = [5, [6, 7, 8]];

/** By then, the acceptors have received "any". */
const start = milliseconds(150);

/**
 * Lesson 08: charts the time to decide and the collisions against the gap between three clients.
 *
 * @param meanGaps - In ms.
 * @param distant - The number of acceptors that are far away.
 */
export function contentionChart(
  variants: Readonly<Record<string, Partial<Parameters<typeof fastPaxos<string>>[0]>>>,
  meanGaps: readonly number[],
  networkWith: (distant: number) => Network,
  distant: number,
): Sweep<{ readonly rounds: string; readonly gap: number }, typeof measures> {
  const roles = { quorums: fastPaxosQuorums(nodes(5)), coordinators: [mayor], learners: [mayor, ...clients] };
  const sweep = runSweep(
    experiment({
      name: "contention",
      question: "When are fast rounds slower?",
      seeds: 100,
      parameters: { rounds: Object.keys(variants), gap: meanGaps },
      measures,
      run({ rounds, gap }, seed) {
        const random = createRandom(seed, "gaps");
        let time = start;
        const schedule = clients.map((node, index) => {
          if (index > 0) time += random.integer(0, milliseconds(2 * gap));
          return at<FastPaxos<string>>(time, {
            kind: "request",
            node,
            request: { kind: "propose", value: `v${index}` },
          });
        });
        const [protocol, network] = [
          fastPaxos<string>({ ...roles, ...variants[rounds] }),
          networkWith(distant),
        ];
        const { decisions } = simulate({
          protocol,
          nodes: 9,
          seed,
          schedule,
          network,
          untilTime: seconds(10),
          trace: "off",
        });
        const first = decisions.find(({ node }) => clients.includes(node))!;
        return { time: (first.at - start) / milliseconds(1), collided: first.decision.round > 1 ? 100 : 0 };
      },
    }),
  );
  show(
    sweepLines(sweep, {
      x: "gap",
      y: ["time", "collided"],
      xTitle: "mean gap between clients (ms)",
      xScale: "log",
      title:
        distant < 2
          ? "Collisions cancel the advantage of fast rounds"
          : "A fast round has to wait for a distant acceptor",
      sameColoursAs: ["drains", "pumps"], // these two colours belong to the values
    }),
  );
  return sweep;
}
