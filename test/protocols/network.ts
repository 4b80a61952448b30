import { reliableNetwork, type Network } from "../../src/engine/sim/index.ts";
import { milliseconds } from "../../src/protocols/core/index.ts";

/** Each message takes 2 ms. */
export const steadyNetwork: Network = {
  ...reliableNetwork,
  latency: { kind: "constant", latency: milliseconds(2) },
};
