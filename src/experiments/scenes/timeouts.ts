import type { Network, Setup } from "../../engine/sim/index.ts";
import { show } from "../../figures/index.ts";
import { milliseconds, nodes, type NodeId, type Protocol } from "../../protocols/core/index.ts";
import type { SingleDecree } from "../../protocols/single-decree/index.ts";
import { simulate } from "../../tools/verify/index.ts";
import { sweepLines } from "../charts/index.ts";
import { experiment, runSweep, type Sweep } from "../sweeps/index.ts";

type V = SingleDecree<string>;

const measures = { time: { title: "time to decide", unit: "ms" } } as const;

const link = (ms: number) => ({ latency: { kind: "constant", latency: milliseconds(ms) } }) as const;

/**
 * Lesson 04: charts the time to decide against the election timeout. Times are in ms.
 *
 * @param delay - To the suburbs. Bandra and Kurla are 1 ms apart.
 */
export function timeoutChart(
  timeouts: readonly number[],
  evening: (isLeaderAlive: boolean, timeout: number) => NonNullable<Setup<V>["schedule"]>,
  paxosWith: (timeout: number, self: NodeId) => Protocol<V>,
  delay: number,
): Sweep<{ readonly timeout: number; readonly leader: string }, typeof measures> {
  const network: Network = {
    ...link(delay),
    loss: 0,
    duplication: 0,
    ordering: "any",
    link: (from, to) => (from < 2 && to < 2 ? link(1) : undefined),
  };
  const sweep = runSweep(
    experiment({
      name: "election-timeout",
      question: "How does the election timeout affect the time to decide?",
      parameters: { timeout: timeouts, leader: ["leader alive", "leader crashed"] as readonly string[] },
      measures,
      seeds: 1,
      run({ timeout, leader }, seed) {
        const versions = nodes(5).map((self) => paxosWith(timeout, self));
        const step: Protocol<V>["step"] = (state, input, context) =>
          versions[context.self]!.step(state, input, context);
        const [protocol, schedule] = [{ ...versions[0]!, step }, evening(leader === "leader alive", timeout)];
        const { decisions } = simulate({
          protocol,
          nodes: 5,
          network,
          schedule,
          seed,
          untilTime: milliseconds(1000),
        });
        return { time: decisions[0] ? decisions[0].at / milliseconds(1) : null };
      },
    }),
  );
  const title = `With a timeout below ${2 * delay} ms, nothing is ever decided; a long one delays recovery`;
  show(sweepLines(sweep, { x: "timeout", y: "time", xTitle: "election timeout (ms)", title }));
  return sweep;
}
