import type { ProtocolTypes } from "../../protocols/core/index.ts";
import { EventQueue, type Pending, type Queue } from "./event-queue.ts";
import { withOrigin, type Run } from "./run.ts";
import { canRepeat, validateSetup, type Setup } from "./setup.ts";
import { Simulation, type Driver } from "./simulation.ts";

/**
 * Runs a protocol in virtual time. The public function of this name, in `tools/verify`, adds a time limit in notebooks.
 *
 * @throws RangeError if the setup is invalid.
 */
export function simulate<V extends ProtocolTypes>(setup: Setup<V>): Run<V> {
  return simulateWith(setup, new EventQueue());
}

/** {@link simulate} under the control of a driver. */
export function simulateInParts<V extends ProtocolTypes>(setup: Setup<V>, drive: Driver): Run<V> {
  return simulateWith(setup, new EventQueue(), drive);
}

/** {@link simulate} with another event queue, for benchmarks. */
export function simulateWith<V extends ProtocolTypes>(
  setup: Setup<V>,
  queue: Queue<Pending<V>>,
  drive?: Driver,
): Run<V> {
  validateSetup(setup);
  const run = new Simulation(setup, queue).run(drive);
  if (!canRepeat(setup)) return run;
  const { observer: _, onStep: __, ...base } = setup;
  return withOrigin(run, {
    protocol: setup.protocol,
    properties: setup.properties ?? [],
    setup: base,
    repeat: (change) => simulate({ ...base, ...change }),
  });
}
