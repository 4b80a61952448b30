import type { ProtocolTypes } from "../../../protocols/core/index.ts";
import { Agenda, simulate, type Moment, type Run, type Setup } from "../../../engine/sim/index.ts";
import { Meter, type Metrics } from "../../../engine/monitoring/index.ts";
import { Clients, type ClientOptions } from "./clients.ts";
import { logSafety, type LogSystem } from "./systems.ts";

export interface RunOptions<V extends ProtocolTypes> extends Omit<
  Setup<V>,
  "protocol" | "nodes" | "schedule" | "agenda"
> {
  /** Default: the replicas, and the proxy of clients that have a link. */
  readonly nodes?: number;
  readonly untilTime: number;
  /** The requests and faults, which may depend on the current leader. */
  readonly story: (clients: Clients<V>) => readonly Moment<V>[];
  readonly clientOptions?: ClientOptions<V>;
}

/** Runs a replicated log with clients, and checks its safety. */
export function runWithClients<V extends ProtocolTypes>(
  system: LogSystem<V>,
  { story, clientOptions, observer, ...setup }: RunOptions<V>,
): { readonly run: Run<V>; readonly clients: Clients<V> } {
  const agenda = new Agenda<V>();
  const clients = new Clients(system, agenda, clientOptions);
  for (const { at, actions } of story(clients)) agenda.add(at, actions);
  const run = simulate<V>({
    protocol: system.protocol,
    nodes: system.replicas + Number(system.hasProxy === true && clientOptions?.link !== undefined),
    properties: logSafety(system.logEventIn),
    untilSteps: Infinity,
    ...setup,
    agenda,
    observer(event) {
      clients.observe(event);
      observer?.(event);
    },
  });
  return { run, clients };
}

/** {@link runWithClients} with the metrics of the whole run. */
export function monitoredRun<V extends ProtocolTypes>(
  system: LogSystem<V>,
  options: Omit<RunOptions<V>, "story"> & {
    readonly story: (clients: Clients<V>, meter: Meter<V>) => readonly Moment<V>[];
  },
): { readonly run: Run<V>; readonly metrics: Metrics } {
  const meter = new Meter<V>(system.lens);
  const { run } = runWithClients(system, {
    ...options,
    story: (clients) => options.story(clients, meter),
    observer(event) {
      meter.observe(event);
      options.observer?.(event);
    },
  });
  return { run, metrics: meter.metrics(options.untilTime) };
}
