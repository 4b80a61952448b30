import { saturate, throughputDefaults, type ThroughputOptions } from "../../../course/scenarios/index.ts";
import type { Sweep } from "../../../experiments/sweeps/sweep.ts";
import {
  experiment,
  type Experiment,
  type Grid,
  type Point,
  type Widened,
} from "../../../experiments/sweeps/experiment.ts";

const measures = {
  latency: { title: "mean latency", unit: "ms" },
  throughput: { title: "commands answered", unit: "a second" },
  inSlot: { title: "commands in a slot", unit: "" },
  trips: { title: "commands in a round trip, for each slot of the window", unit: "" },
  busy: { title: "the leader is busy", unit: "% of the time" },
  bytes: { title: "bytes", unit: "a command" },
  packetCount: { title: "packets", unit: "a command" },
} as const;

interface SaturationPlan<P extends Point> {
  readonly name: string;
  readonly question: string;
  readonly parameters: Grid<P>;
  /** The settings of the cluster for each combination of parameters. */
  readonly load: (point: Widened<P>) => Partial<ThroughputOptions>;
}

/** Defines an experiment with closed-loop clients, which send their next command as soon as they get a response. */
export function saturation<const P extends Point>({
  load,
  ...plan
}: SaturationPlan<P>): Experiment<Widened<P>, typeof measures> {
  return experiment<P, typeof measures>({
    ...plan,
    measures,
    seeds: 20,
    run(point, seed) {
      const options = { ...throughputDefaults, ...load(point), seed };
      const { latency, jitter, work, window } = options;
      const roundTrip = 2 * (latency + jitter / 2) + 2 * work.persist;
      const measured = saturate(options);
      return {
        latency: measured.latency.mean / 1_000,
        throughput: measured.perSecond,
        inSlot: measured.commandsPerSlot,
        trips: (measured.perSecond * roundTrip) / 1e6 / window,
        busy: 100 * measured.utilisation,
        bytes: measured.bytesPerCommand,
        packetCount: measured.packetsPerCommand,
      };
    },
  });
}

type Saturated<P extends Point> = Pick<Sweep<P, typeof measures>, "summary">;

/** Tabulates throughput × latency, which by Little's law equals the mean number of commands in the system. */
export const littlesLaw = <P extends Point>({ summary }: Saturated<P>) =>
  summary.map(({ parameters, measures: { throughput, latency } }) => {
    const [rate, time] = [throughput.mean?.value ?? 0, latency.mean?.value ?? 0];
    return {
      ...parameters,
      "commands a second": Math.round(rate),
      "× ms each": Number(time.toFixed(2)),
      "/ 1000 = inside": Number(((rate * time) / 1000).toFixed(1)),
    };
  });

/** Tabulates the bytes and packets sent per command. */
export const wireCosts = <P extends Point>({ summary }: Saturated<P>) =>
  summary.map(({ parameters, measures: { bytes, packetCount } }) => ({
    ...parameters,
    "bytes a command": Math.round(bytes.mean?.value ?? 0),
    "packets a command": Number((packetCount.mean?.value ?? 0).toFixed(1)),
  }));
