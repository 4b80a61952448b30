import {
  majority,
  nodes,
  type Duration,
  type Execute,
  type NodeId,
  type Property,
  type Protocol,
  type QuorumSystem,
  type StateMachine,
  type Time,
  type ProtocolTypes,
  markPure,
} from "../../../protocols/core/index.ts";
import {
  logEventIn,
  multiPaxos,
  multiPaxosMonitoring,
  sessionsOf,
  type MultiPaxos,
  type Timing,
} from "../../../protocols/multi-paxos/index.ts";
import {
  appliedInOrder,
  atMostOnce,
  logAgreement,
  type LogLens,
  type SessionLens,
} from "../../../protocols/properties/index.ts";
import { Meter, type Metrics, type MonitoringLens } from "../../../engine/monitoring/index.ts";
import {
  simulate,
  type Network,
  type Run,
  type Scheduled,
  type TraceEvent,
} from "../../../engine/sim/index.ts";

/** A counter: each command adds a number, so the sum shows how many were executed. */
export const counter: StateMachine<number, number, number> = markPure({
  name: "tally",
  initial: 0,
  apply: (sum, amount) => ({ state: sum + amount, result: sum + amount }),
});

/** A replicated counter with its safety properties and its monitoring. */
export interface CounterSystem<V extends ProtocolTypes> {
  readonly protocol: Protocol<V>;
  readonly properties: readonly Property<V>[];
  /** Tells the metrics code how to interpret this protocol's messages, requests and decisions. */
  readonly lens: MonitoringLens<V>;
  readonly sessions: CounterSessions<V>;
}

/** Converts between client commands and the protocol's own requests and decisions. */
export interface CounterSessions<V extends ProtocolTypes> {
  readonly ask: (command: Execute<number>) => V["request"];
  readonly answered: SessionLens<V, number, number>["answered"];
}

/** Sessions for a protocol whose requests are plain `execute` commands. */
export const counterSessions = <Answered>({ answered }: { readonly answered: Answered }) => ({
  ask: (command: Execute<number>) => command,
  answered,
});

export function withSafetyProperties<V extends ProtocolTypes>(
  logEventIn: LogLens<V>,
  system: Omit<CounterSystem<V>, "properties">,
): CounterSystem<V> {
  const properties = [logAgreement(logEventIn), appliedInOrder(logEventIn), atMostOnce(logEventIn)];
  return { ...system, properties };
}

/** Multi-Paxos that replicates a counter. */
export type CounterPaxos = MultiPaxos<number, number, number>;

export interface CounterOptions {
  readonly nodes: number;
  /** By default majorities. */
  readonly quorums?: QuorumSystem;
  readonly timing?: Partial<Timing>;
  /** Whether nodes that hear from a leader refuse to vote for others. */
  readonly isSticky?: boolean;
  /** Whether a leader first sends its proposals only to a quorum. */
  readonly isThrifty?: boolean;
  /** Enables leader leases. The value is the maximum relative clock error that the leases must tolerate. */
  readonly clockDrift?: number;
  readonly window?: number;
}

export function counterSystem({ nodes: count, ...options }: CounterOptions): CounterSystem<CounterPaxos> {
  const quorums = options.quorums ?? majority(nodes(count));
  return withSafetyProperties<CounterPaxos>(logEventIn, {
    protocol: multiPaxos({ ...options, quorums, service: counter }),
    lens: multiPaxosMonitoring(quorums),
    sessions: counterSessions(sessionsOf<number, number, number>()),
  });
}

/** Actions that are computed only when time `at` is reached, because they depend on earlier events in the run. */
export interface Moment<V extends ProtocolTypes> {
  readonly at: Time;
  readonly actions: (at: Time) => readonly Scheduled<V>["action"][];
}

/** How long a client takes to notice that its node is down and to connect to another one. */
const reconnectDelay: Duration = 10_000;

interface PendingRequest {
  /** The node that should answer. */
  readonly node: NodeId;
  /** When the client sent its request to that node. */
  readonly since: Time;
}

/**
 * An open-loop workload: clients arrive at a steady rate and send one command each. A client tries the next node if its own is
 * down or crashes before answering.
 */
export class Clients<V extends ProtocolTypes> {
  readonly #nodes: number;
  readonly #sessions: CounterSessions<V>;
  /** Each client's outstanding request. */
  readonly #waiting = new Map<number, PendingRequest>();
  readonly #down = new Set<NodeId>();

  constructor(nodes: number, sessions: CounterSessions<V>) {
    this.#nodes = nodes;
    this.#sessions = sessions;
  }

  readonly observe = (event: TraceEvent<V>): void => {
    if (event.kind === "decide") {
      const answer = this.#sessions.answered(event.decision);
      if (answer !== null) this.#waiting.delete(answer.client);
    } else if (event.kind === "crash") this.#down.add(event.node);
    else if (event.kind === "start") this.#down.delete(event.node);
  };

  /** Starts `rate` clients per second, by default at each node in turn. */
  start(
    rate: number,
    from: Time,
    until: Time,
    nodeOf = (client: number): NodeId => client % this.#nodes,
  ): readonly Moment<V>[] {
    const count = Math.floor(((until - from) * rate) / 1e6);
    return Array.from({ length: count }, (_, client) => ({
      at: from + Math.floor((client * 1e6) / rate),
      actions: (at) => [this.#ask(client, this.#nextUp(nodeOf(client)), at)],
    }));
  }

  /** Moves clients that have waited longer than `timeout` to the next node. */
  retryAfter(timeout: Duration, from: Time, until: Time): readonly Moment<V>[] {
    const pollInterval = Math.ceil(timeout / 10);
    const polls = Math.ceil((until - from) / pollInterval);
    return Array.from({ length: polls }, (_, index) => ({
      at: from + index * pollInterval,
      actions: (at) => this.#moveClients(({ since }) => since + timeout <= at, at),
    }));
  }

  /** Moves clients that wait for a crashed node to the next one. */
  leaveCrashedNodes(at: Time): readonly Scheduled<V>["action"][] {
    return this.#moveClients(({ node }) => this.#down.has(node), at);
  }

  #moveClients(shouldMove: (wait: PendingRequest) => boolean, at: Time): readonly Scheduled<V>["action"][] {
    return [...this.#waiting]
      .filter(([, wait]) => shouldMove(wait))
      .map(([client, { node }]) => this.#ask(client, this.#nextUp((node + 1) % this.#nodes), at));
  }

  #ask(client: number, node: NodeId, since: Time): Scheduled<V>["action"] {
    this.#waiting.set(client, { node, since });
    const request = this.#sessions.ask({ kind: "execute", client, sequence: 0, command: 1 });
    return { kind: "request", node, request };
  }

  #nextUp(node: NodeId): NodeId {
    let up = node;
    while (this.#down.has(up)) up = (up + 1) % this.#nodes;
    return up;
  }
}

/** A schedule that is computed while the simulation runs. */
export function* lazySchedule<V extends ProtocolTypes>(
  moments: readonly Moment<V>[],
): Generator<Scheduled<V>> {
  for (const { at, actions } of moments.toSorted((a, b) => a.at - b.at)) {
    for (const action of actions(at)) yield { at, action };
  }
}

interface RunOptions<V extends ProtocolTypes> {
  readonly nodes: number;
  readonly seed: number;
  readonly network: Network;
  readonly endsAt: Time;
  /** The time by which every temporary fault has ended. Default: the end of the run. */
  readonly repairedBy?: Time;
  readonly trace: "full" | "off";
  /** Builds the schedule of requests and faults, which may depend on the current leader and on the waiting clients. */
  readonly story: (clients: Clients<V>, meter: Meter<V>) => readonly Moment<V>[];
  readonly observer?: (event: TraceEvent<V>) => void;
}

/** Runs a replicated counter with clients and metrics. */
export function runWithClients<V extends ProtocolTypes>(
  { protocol, properties, lens, sessions }: CounterSystem<V>,
  { nodes, seed, network, endsAt, repairedBy = endsAt, trace, story, observer }: RunOptions<V>,
): { readonly run: Run<V>; readonly metrics: Metrics } {
  const clients = new Clients<V>(nodes, sessions);
  const meter = new Meter<V>(lens);
  const run = simulate<V>({
    protocol,
    nodes,
    seed,
    network,
    schedule: lazySchedule(story(clients, meter)),
    repairedBy,
    properties,
    trace,
    observer: (event) => {
      meter.observe(event);
      clients.observe(event);
      observer?.(event);
    },
    untilTime: endsAt,
    untilSteps: Infinity,
  });
  return { run, metrics: meter.metrics(endsAt) };
}

/** Some nodes crash, and restart unless `restartAt` is null. */
export interface Outage {
  readonly at: Time;
  readonly restartAt: Time | null;
  readonly victims: () => readonly NodeId[];
}

/** Schedules an outage. Shortly after the crash, the clients of the crashed nodes retry at other nodes. */
export function crashAndRestart<V extends ProtocolTypes>(
  { at, restartAt, victims }: Outage,
  clients: Clients<V>,
): readonly Moment<V>[] {
  let down: readonly NodeId[] = [];
  const crash: Moment<V> = {
    at,
    actions: () => {
      down = victims();
      return down.map((node) => ({ kind: "crash" as const, node }));
    },
  };
  const reconnect: Moment<V> = { at: at + reconnectDelay, actions: (now) => clients.leaveCrashedNodes(now) };
  if (restartAt === null) return [crash, reconnect];
  const restartVictims = () => down.map((node) => ({ kind: "restart" as const, node }));
  return [crash, reconnect, { at: restartAt, actions: restartVictims }];
}
