import {
  createRandom,
  majority,
  milliseconds,
  nodes as nodesOf,
  type Duration,
  type NodeId,
  type Time,
} from "../../../protocols/core/index.ts";
import {
  soundBatching,
  type Batch,
  type Batching,
  type Command,
  leaderlessLog,
  type LeaderlessLog,
} from "../../../protocols/leaderless-log/index.ts";
import { randomisedBackoff } from "../../../protocols/single-decree/index.ts";
import { DurationHistogram, type Distribution } from "../../../engine/monitoring/index.ts";
import {
  costs,
  type Decided,
  type Network,
  type Scheduled,
  type Setup,
  type TraceEvent,
} from "../../../engine/sim/index.ts";
import { scenario, type Scenario, type SeededOptions } from "../../../course/scenarios/scenario.ts";
import { partition, reliableNetwork, submit } from "../../../course/scenarios/schedule.ts";

export interface DeskOptions extends SeededOptions {
  readonly nodes: readonly string[];
  /**
   * The number of "desks": the nodes, counted from node 0, that accept client commands and propose batches.
   */
  readonly desks: number;
  readonly clients: number;
  readonly load: DeskLoad;
  readonly batching: Batching;
  readonly size: number;
  readonly delay: Duration;
  readonly window: number;
  /** The period in which desk 0 is partitioned from all other nodes but still accepts commands. Null for no partition. */
  readonly cutOff: { readonly from: Time; readonly to: Time } | null;
  readonly latency: Network["latency"];
  /** The CPU and disk time of a step; null for none. */
  readonly work: { readonly handle: Duration; readonly send: Duration; readonly persist: Duration } | null;
  readonly until: Time;
  readonly trace: "full" | "off";
}

/**
 * A leaderless log in which Bandra and Kurla each batch their clients' commands and compete for the same
 * slots. Bandra is partitioned for a while.
 */
export const rivalDesks: Scenario<DeskOptions, LeaderlessLog, DeskSummary> = scenario({
  name: "rival-desks",
  title: "Two desks, one log",
  defaults: {
    seed: 1,
    nodes: ["Bandra", "Kurla", "Andheri"],
    desks: 2,
    clients: 8,
    load: { kind: "bursts", until: milliseconds(400) },
    batching: soundBatching,
    size: 4,
    delay: milliseconds(5),
    window: 3,
    cutOff: { from: milliseconds(100), to: milliseconds(250) },
    latency: { kind: "uniform", min: milliseconds(1), max: milliseconds(5) },
    work: null,
    until: milliseconds(5_000),
    trace: "full",
  },
  story(options) {
    const { nodes, trace, work, cutOff } = options;
    const events: TraceEvent<LeaderlessLog>[] = [];
    const faults =
      cutOff === null
        ? []
        : partition("flood", [[0], nodesOf(nodes.length).slice(1)], cutOff.from, cutOff.to);
    const load = buildWorkload(options);
    return {
      protocol: leaderlessLog({
        ...options,
        quorums: majority(nodesOf(nodes.length)),
        retry: randomisedBackoff({ roundTrip: milliseconds(10), cap: milliseconds(80) }),
      }),
      nodes,
      network: reliableNetwork(options.latency),
      ...load,
      schedule: [...(load.schedule ?? []), ...faults],
      ...(work === null ? {} : { work: costs<LeaderlessLog>(work) }),
      observer: (event) => {
        if (event.kind === "request" || event.kind === "decide") events.push(event);
      },
      trace,
      decisions: "off",
      untilTime: options.until,
      untilSteps: Infinity,
      summary: () => summarise(events),
    };
  },
});

/** The workload. Clients are assigned to desks round-robin. */
export type DeskLoad =
  /** Open loop: bursts of one to three commands at random times. */
  | { readonly kind: "bursts"; readonly until: Duration }
  /**
   * Each client sends its next command once the last is answered. `latency` is one way, between client and
   * desk.
   */
  | { readonly kind: "closed loop"; readonly latency: Duration };

function buildWorkload(options: DeskOptions): Pick<Setup<LeaderlessLog>, "schedule" | "clients"> {
  const { clients, desks, load, seed } = options;
  const ask = (time: number, client: number, number: number): Scheduled<LeaderlessLog> =>
    submit(client % desks, { kind: "ask", client, number }, time);
  const everybody = Array.from({ length: clients }, (_, client) => client);
  if (load.kind === "bursts") {
    const random = createRandom(seed);
    return {
      schedule: everybody.flatMap((client) => {
        const asked: Scheduled<LeaderlessLog>[] = [];
        for (let time = random.integer(0, longestPause); time < load.until;) {
          for (let burst = random.integer(1, 3); burst > 0; burst--)
            asked.push(ask(time, client, asked.length));
          time += random.integer(milliseconds(5), longestPause);
        }
        return asked;
      }),
    };
  }
  const { latency } = load;
  return {
    schedule: everybody.map((client) => ask(Math.floor((2 * latency * client) / clients), client, 0)),
    clients: ({ at: time, decision }: Decided<LeaderlessLog>) =>
      decision.kind === "answered" ? [ask(time + 2 * latency, decision.client, decision.number + 1)] : [],
  };
}

const longestPause = milliseconds(45);

/** The outcome of a proposed batch: its slot, and the batch that was chosen there. */
export interface BatchOutcome {
  readonly desk: NodeId;
  readonly slot: number;
  readonly mine: Batch;
  readonly chosen: Batch;
}

export interface DeskSummary {
  readonly asked: number;
  /** The number of distinct commands in the longest log. */
  readonly executed: number;
  /** Commands that were requested but are not in the final log. */
  readonly lost: readonly Pick<Command, "client" | "number">[];
  /** Commands that appear in the log more than once. */
  readonly doubled: readonly Command[];
  /** Commands that appear in the log after a later command from the same client. */
  readonly overtaken: readonly Command[];
  /** The number of applied slots; `batches` counts those that are not empty. */
  readonly slots: number;
  readonly batches: number;
  readonly settled: readonly BatchOutcome[];
  /** From the request to the answer. */
  readonly latency: Distribution;
  /** The longest time from a request to its first proposal. */
  readonly longestWait: Duration;
}

/** Follows every command from its request to the log. */
function summarise(events: readonly TraceEvent<LeaderlessLog>[]): DeskSummary {
  const asked = events.flatMap((event) => (event.kind === "request" ? event.request : []));
  /** Each node's applied batches, in slot order. */
  const logs: Batch[][] = [];
  const settled: BatchOutcome[] = [];
  /** By command, the time until its first proposal. */
  const waits = new Map<string, Duration>();
  const latencies = new DurationHistogram();
  for (const { node, at, decision } of events.filter((event) => event.kind === "decide")) {
    if (decision.kind === "applied") (logs[node] ??= []).push(decision.batch);
    else if (decision.kind === "answered") latencies.record(at - decision.askedAt);
    else if (decision.kind === "settled")
      settled.push({ desk: node, slot: decision.slot, mine: decision.mine, chosen: decision.chosen });
    else
      for (const command of decision.batch.commands)
        if (!waits.has(commandKey(command))) waits.set(commandKey(command), at - command.askedAt);
  }
  const log = logs.reduce((longest, log) => (log.length > longest.length ? log : longest), []);
  const seenKeys = new Set<string>();
  /** The highest command number seen so far from each client. */
  const last = new Map<number, number>();
  const [doubled, overtaken]: [Command[], Command[]] = [[], []];
  for (const command of log.flatMap((batch) => batch.commands)) {
    if (seenKeys.has(commandKey(command))) doubled.push(command);
    seenKeys.add(commandKey(command));
    if (command.number < (last.get(command.client) ?? -1)) overtaken.push(command);
    else last.set(command.client, command.number);
  }
  return {
    asked: asked.length,
    executed: seenKeys.size,
    lost: asked.filter((command) => !seenKeys.has(commandKey(command))),
    doubled,
    overtaken,
    slots: log.length,
    batches: log.filter((batch) => batch.commands.length > 0).length,
    settled,
    latency: latencies.distribution(),
    longestWait: [...waits.values()].reduce((longest, wait) => Math.max(longest, wait), 0),
  };
}

const commandKey = ({ client, number }: Pick<Command, "client" | "number">): string => `${client}.${number}`;
