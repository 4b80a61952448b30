import type { Duration, NodeId } from "../../../protocols/core/index.ts";
import type { Network } from "../../../engine/sim/index.ts";
import { wardOf, type Ward } from "../wards.ts";

/** A lossy network with log-normal latency, in which one ward's messages can be late. */
export function monsoonNetwork(options: {
  readonly medianLatency: Duration;
  readonly loss: number;
  readonly lateWard?: Ward | null;
  readonly lateBy?: Duration;
}): Network {
  const { medianLatency, loss, lateWard = null, lateBy = 0 } = options;
  const isLate = (node: NodeId): boolean => wardOf(node) === lateWard;
  return {
    latency: { kind: "log-normal", median: medianLatency, sigma: 0.5 },
    loss,
    duplication: 0,
    ordering: "any",
    link: (from, to) =>
      isLate(from) === isLate(to)
        ? undefined
        : { latency: { kind: "exponential", min: lateBy, mean: medianLatency } },
  };
}
