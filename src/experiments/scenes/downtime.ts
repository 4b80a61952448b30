import { acceptorThatWrites } from "../../course/scenarios/index.ts";
import { reliableNetwork, type Latency, type Setup } from "../../engine/sim/index.ts";
import { show } from "../../figures/index.ts";
import {
  createRandom,
  majority,
  milliseconds,
  nodes,
  seconds,
  type Duration,
  type Random,
} from "../../protocols/core/index.ts";
import {
  acceptorRole,
  singleDecree,
  singleDecreeSafety,
  type SingleDecree,
} from "../../protocols/single-decree/index.ts";
import { simulate } from "../../tools/verify/index.ts";
import { sweepLines } from "../charts/index.ts";
import { experiment, runSweep, type Sweep } from "../sweeps/index.ts";

type V = SingleDecree<string>;

const measures = { unsafe: { title: "two values chosen", unit: "% of runs", isYesOrNo: true } } as const;

/** Lesson 03: charts the share of unsafe runs against the length of Kurla's outage. */
export function downtimeChart(
  outage: (downtime: Duration, random: Random) => NonNullable<Setup<V>["schedule"]>,
  latency: Latency,
): Sweep<{ readonly acceptor: string; readonly downtime: number }, typeof measures> {
  const acceptors = {
    "writes promises and votes": acceptorRole<string>(),
    "writes only votes": acceptorThatWrites((before, after) => after.accepted !== before.accepted),
  };
  const quorums = majority(nodes(3));
  const sweep = runSweep(
    experiment({
      name: "downtime",
      question: "How often does a forgotten promise do harm?",
      seeds: 1000,
      parameters: { acceptor: Object.keys(acceptors), downtime: [1, 3, 10, 30, 100] },
      measures,
      run({ acceptor, downtime }, seed) {
        const { violation } = simulate<V>({
          protocol: singleDecree<string>({
            quorums,
            roles: { acceptor: acceptors[acceptor as keyof typeof acceptors] },
          }),
          properties: singleDecreeSafety(quorums),
          schedule: outage(milliseconds(downtime), createRandom(seed)),
          nodes: 3,
          seed,
          network: { ...reliableNetwork, latency },
          untilTime: seconds(1),
          trace: "off",
        });
        return { unsafe: violation === null ? 0 : 100 };
      },
    }),
  );
  show(
    sweepLines(sweep, {
      x: "downtime",
      y: "unsafe",
      xTitle: "time until Kurla restarts (ms)",
      xScale: "log",
      title: "The longer the outage, the better the bug hides",
      sameColoursAs: ["drains", "pumps"], // these two colours belong to the values
    }),
  );
  return sweep;
}
