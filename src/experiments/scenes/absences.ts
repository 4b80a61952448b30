import { crash } from "../../course/scenarios/index.ts";
import { reliableNetwork, type Latency } from "../../engine/sim/index.ts";
import { show } from "../../figures/index.ts";
import { seconds, type NodeId, type Protocol, type ProtocolTypes } from "../../protocols/core/index.ts";
import type { NaiveVote } from "../../protocols/naive-votes/index.ts";
import { propose, type SingleDecree } from "../../protocols/single-decree/index.ts";
import { simulate } from "../../tools/verify/index.ts";
import { sweepLines } from "../charts/index.ts";
import { experiment, runSweep, type Sweep } from "../sweeps/index.ts";

const measures = { decided: { title: "runs that decide", unit: "%", isYesOrNo: true } } as const;

/**
 * Lesson 01: charts the share of runs that decide against the number of nodes that are down.
 *
 * @param plans - The first node proposes the first plan, and so on.
 * @param absent - The numbers of nodes that are down, which are the last of `everyone`.
 */
export function absenceChart(
  protocols: Readonly<Record<string, Protocol<NaiveVote<string>> | Protocol<SingleDecree<string>>>>,
  everyone: readonly NodeId[],
  plans: readonly string[],
  absent: readonly number[],
  latency: Latency,
): Sweep<{ readonly protocol: string; readonly down: number }, typeof measures> {
  const sweep = runSweep(
    experiment({
      name: "absences",
      question: "How many nodes can the meeting do without?",
      seeds: 15,
      parameters: { protocol: Object.keys(protocols), down: absent },
      measures,
      run({ protocol, down }, seed) {
        const crashes = everyone.slice(Math.max(0, everyone.length - down)).map((node) => crash(node));
        const { decisions } = simulate<ProtocolTypes>({
          protocol: protocols[protocol] as never,
          nodes: everyone.length,
          seed,
          untilTime: seconds(1),
          trace: "off",
          network: { ...reliableNetwork, latency },
          schedule: [...crashes, ...plans.map((plan, node) => propose(node, plan))],
        });
        return { decided: decisions.length > 0 ? 100 : 0 };
      },
    }),
  );
  show(
    sweepLines(sweep, {
      x: "down",
      y: "decided",
      xTitle: "nodes that are down",
      title: "How many absences stop a decision?",
      sameColoursAs: ["drains", "pumps"], // these two colours belong to the plans
    }),
  );
  return sweep;
}
