import { paxosRun } from "../../course/listings/index.ts";
import { chosenIn, steadyNetwork } from "../../course/scenarios/index.ts";
import type { Latency } from "../../engine/sim/index.ts";
import { show } from "../../figures/index.ts";
import { milliseconds, type Scheduled, type Time } from "../../protocols/core/index.ts";
import type { SingleDecree } from "../../protocols/single-decree/index.ts";
import { sweepLines } from "../charts/index.ts";
import { experiment, runSweep, type Sweep } from "../sweeps/index.ts";

const measures = { share: { title: "runs", unit: "%", isYesOrNo: true } } as const;

/** Lesson 02: charts what becomes of the drains against the time of the cloudburst. */
export function cloudburstChart(
  scheduleFor: (stormAt: Time) => readonly Scheduled<SingleDecree<string>>[],
  latency: Latency,
): Sweep<{ readonly drains: string; readonly cloudburst: number }, typeof measures> {
  const network = { ...steadyNetwork, latency };
  const sweep = runSweep(
    experiment({
      name: "cloudburst",
      question: "When do the drains become final?",
      seeds: 40,
      parameters: {
        drains: ["win in the end", "chosen before the cloudburst", "learned before the cloudburst"],
        cloudburst: [10, 15, 20, 25, 30, 35, 40, 45, 50],
      },
      measures,
      run({ drains, cloudburst }, seed) {
        const stormAt = milliseconds(cloudburst);
        const { trace, decisions } = paxosRun(5, { schedule: scheduleFor(stormAt), seed, network });
        const [chosen, learned] = [chosenIn(trace)[0], decisions[0]];
        const holds = drains.startsWith("win")
          ? learned?.decision.value === "drains"
          : ((drains.startsWith("chosen") ? chosen : learned)?.at ?? Infinity) <= stormAt;
        return { share: holds ? 100 : 0 };
      },
    }),
  );
  show(
    sweepLines(sweep, {
      x: "cloudburst",
      y: "share",
      xTitle: "time of the cloudburst (ms)",
      title: "What becomes of the drains",
      sameColoursAs: ["drains", "pumps"], // these two colours belong to the values
    }),
  );
  return sweep;
}
