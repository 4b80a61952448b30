import type { ProtocolTypes } from "../../protocols/core/index.ts";
import { EventQueue, type Pending, type Queue } from "./event-queue.ts";
import { withOrigin, type Run } from "./run.ts";
import { canRepeat, validateSetup, type Setup } from "./setup.ts";
import { Simulation } from "./simulation.ts";

/**
 * Runs a protocol in virtual time, with the given network, requests and faults. The same setup always produces the
 * same run.
 *
 * @throws RangeError if the setup is invalid.
 * @example
 * const quorums = majority(nodes(3));
 * const { decisions, violation } = simulate({
 *   protocol: singleDecree<string>({ quorums }),
 *   nodes: 3,
 *   seed: 1,
 *   schedule: [propose(0, "A"), at(milliseconds(2), { kind: "crash", node: 2 })],
 *   properties: singleDecreeSafety(quorums),
 * });
 */
export function simulate<V extends ProtocolTypes>(setup: Setup<V>): Run<V> {
  return simulateWith(setup, new EventQueue());
}

/** {@link simulate} with another event queue, for benchmarks. */
export function simulateWith<V extends ProtocolTypes>(setup: Setup<V>, queue: Queue<Pending<V>>): Run<V> {
  validateSetup(setup);
  const run = new Simulation(setup, queue).run();
  if (!canRepeat(setup)) return run;
  const { observer: _, onStep: __, ...base } = setup;
  return withOrigin(run, {
    protocol: setup.protocol,
    properties: setup.properties ?? [],
    setup: base,
    repeat: (change) => simulate({ ...base, ...change }),
  });
}
