import {
  lengthOf,
  majority,
  microseconds,
  milliseconds,
  nodes as nodesOf,
  seconds,
  unchanged,
  type Duration,
  type Protocol,
  type Time,
  type ProtocolTypes,
} from "../../../protocols/core/index.ts";
import { multiPaxos, type Decision, type MultiPaxos } from "../../../protocols/multi-paxos/index.ts";
import { isPacket, packed } from "../../../protocols/packets/index.ts";
import {
  keyValueStore,
  type KeyValueCommand,
  type KeyValueState,
} from "../../../protocols/services/index.ts";
import { distributionOf, type Distribution } from "../../../engine/monitoring/index.ts";
import { costs, simulate, type Scheduled, type Setup, type TraceEvent } from "../../../engine/sim/index.ts";
import { WireMeter, type Compression, type Encoding, type WireReading } from "../../../engine/wire/index.ts";
import type { SeededOptions } from "../scenario.ts";
import { crash, reliableNetwork, restart, submit } from "../schedule.ts";

/**
 * A replicated key-value store in a closed loop: each client sends its next command as soon as it has an
 * answer.
 */
export interface ThroughputOptions extends SeededOptions {
  readonly nodes: number;
  /** The number of clients, each with one command in flight. Too few will not saturate the cluster. */
  readonly clients: number;
  /** The maximum number of commands in a slot. */
  readonly batch: number;
  /** How long a batch that is not full waits for more commands. */
  readonly delay: Duration;
  /** Pipelining: the maximum number of slots in flight. */
  readonly window: number;
  /**
   * A custom batching rule that replaces `delay` and `window`: whether the leader should send the next batch
   * now. It is called only when commands are waiting.
   */
  readonly maySend?: (
    leader: Record<"waiting" | "size" | "underWay" | "window", number> & { isBusy: boolean },
  ) => boolean;
  /** How long messages wait for others to share a packet; null sends each message alone. */
  readonly packing: Duration | null;
  /** The CPU and disk time of a step. */
  readonly work: WorkCosts;
  /** The one-way latency, both between nodes and between clients and nodes. */
  readonly latency: Duration;
  /** The maximum latency added at random. */
  readonly jitter: Duration;
  /**
   * How long the cluster runs before measurement starts. Averaging over more seeds cannot make up for too short a warm-up,
   * because all runs start the same way. To check the value, double it and see whether the result changes.
   */
  readonly warmUp: Duration;
  /** The length of the measurement. */
  readonly length: Duration;
  /** The encoding and compression with which to count bytes, or null to skip that and run faster. */
  readonly wire: { readonly encoding: Encoding; readonly compression: Compression } | null;
}

export interface WorkCosts {
  readonly handle: Duration;
  readonly send: Duration;
  readonly persist: Duration;
}

/** Round numbers for five machines with SSDs in one building. */
export const throughputDefaults: ThroughputOptions = {
  seed: 1,
  nodes: 5,
  clients: 1_000,
  batch: 64,
  delay: 0,
  window: 16,
  packing: null,
  work: { handle: microseconds(10), send: microseconds(5), persist: microseconds(100) },
  latency: microseconds(500),
  jitter: microseconds(100),
  warmUp: milliseconds(200),
  length: milliseconds(500),
  wire: null,
};

type Result = string | null | boolean;

export type StorePaxos = MultiPaxos<KeyValueState, KeyValueCommand, Result>;

/** Multi-Paxos with a key-value store, with or without message packing. */
type Store = ProtocolTypes & { readonly decision: Decision<KeyValueState, KeyValueCommand, Result> };

/** Long enough that a busy leader is not suspected. */
const electionTimeout = seconds(1);

/** When clients start; the leader has been elected by then. */
export const opening: Time = 2 * electionTimeout;

export function storePaxos(
  { nodes, batch, delay, window }: ThroughputOptions,
  snapshotEvery = 1_000,
): Protocol<StorePaxos> {
  return multiPaxos({
    quorums: majority(nodesOf(nodes)),
    service: keyValueStore,
    batch: { size: batch, delay },
    window,
    snapshotEvery,
    // The other nodes start late and, without stickiness, vote at once, so node 0 becomes leader.
    isSticky: false,
    timing: { heartbeat: milliseconds(50), patience: electionTimeout, spread: 0, retry: electionTimeout },
  });
}

/**
 * Multi-Paxos with `maySend` as its batching rule. The rule needs to know whether the leader is busy, but a step cannot see the
 * queue of pending inputs. The leader therefore sets a 1 µs batch timer, which queues up behind those inputs, and counts as busy
 * until that timer fires.
 * Each step first runs with an unlimited batch size, which only queues the commands. If `maySend` then releases n batches, the
 * step is redone from the same state with a window that has room for exactly n more slots.
 */
function withBatchRule(options: ThroughputOptions): Protocol<StorePaxos> {
  const { maySend, batch: size, window } = options;
  if (maySend === undefined) return storePaxos(options);
  const holding = storePaxos({ ...options, batch: Number.MAX_SAFE_INTEGER, delay: 1 });
  const withoutTimer = (state: StorePaxos["state"]): StorePaxos["state"] =>
    state.role.kind === "leading" ? { ...state, role: { ...state.role, held: "no" } } : state;
  const step: Protocol<StorePaxos>["step"] = (state, input, context) => {
    const isBusy = input.kind !== "timer" || input.timer !== "batch";
    const held = isBusy ? holding.step(state, input, context) : unchanged(withoutTimer(state));
    const { role } = held.state;
    if (role.kind !== "leading") return held;
    let inFlight = role.inFlight.length;
    for (let waiting = lengthOf(role.queue); waiting > 0; waiting -= size, inFlight++)
      if (!maySend({ waiting, size, underWay: inFlight, window, isBusy })) break;
    if (inFlight === role.inFlight.length) return held;
    const sent = storePaxos({ ...options, delay: 0, window: inFlight }).step(state, input, context);
    return isBusy ? sent : { ...sent, state: withoutTimer(sent.state) };
  };
  return { ...holding, step };
}

/** The cluster and its clients, all of which use node 0, the leader. */
export function cluster<V extends Store>(protocol: Protocol<V>, options: ThroughputOptions): Setup<V> {
  const { nodes, clients, latency, jitter, work, seed } = options;
  const others = nodesOf(nodes).slice(1);
  const ask = (time: Time, client: number, sequence: number): Scheduled<V> =>
    submit(0, requestOf(client, sequence), time);
  return {
    protocol,
    nodes,
    seed,
    network: reliableNetwork({ kind: "uniform", min: latency, max: latency + jitter }, "fifo"),
    work: costs<V>(work),
    schedule: [
      ...others.map((node) => crash(node)),
      ...others.map((node) => restart(node, electionTimeout / 2)),
      // Spread the first requests over a round trip, so that they do not all arrive at once.
      ...Array.from({ length: clients }, (_, client) =>
        ask(opening + Math.floor((2 * latency * client) / clients), client, 0),
      ),
    ],
    clients: ({ at, decision }) =>
      decision.kind === "answered" ? [ask(at + 2 * latency, decision.client, decision.sequence + 1)] : [],
    trace: "off",
    decisions: "off",
    untilSteps: Infinity,
    untilTime: opening + options.warmUp + options.length,
  };
}

/** A workload like meter readings: two dozen keys, short values and few identical commands. */
function requestOf(client: number, sequence: number): StorePaxos["request"] {
  const key = `ward ${client % 24}`;
  const value = `${(client * 7_919 + sequence * 104_729) % 1_000_000}`;
  return { kind: "execute", client, sequence, command: { kind: "put", key, value } };
}

/** The measured performance of a saturated cluster. */
export interface Throughput {
  /** The number of commands answered; `perSecond` is the rate in virtual time. */
  readonly commands: number;
  readonly perSecond: number;
  /** From a client's request to its answer, leaving out each client's first command. */
  readonly latency: Distribution;
  /** The fraction of time that the leader is busy. */
  readonly utilisation: number;
  /** The average number of commands in a slot. */
  readonly commandsPerSlot: number;
  readonly messagesPerCommand: number;
  readonly packetsPerCommand: number;
  /** With all headers; null unless bytes were counted. */
  readonly bytesPerCommand: number | null;
  readonly wire: WireReading | null;
  /** The number of prepare messages sent during the measurement. It should be 0, meaning that no election was started. */
  readonly campaigns: number;
}

/** Measures the maximum throughput of a cluster, with a closed loop of clients. */
export function saturate(options: Partial<ThroughputOptions> = {}): Throughput {
  const resolved: ThroughputOptions = { ...throughputDefaults, ...options };
  const protocol = withBatchRule(resolved);
  const { packing } = resolved;
  return packing === null
    ? measureThroughput(protocol, resolved)
    : measureThroughput(packed(protocol, { delay: packing }), resolved);
}

/** Measures from the end of the warm-up on. */
function measureThroughput<V extends Store>(protocol: Protocol<V>, options: ThroughputOptions): Throughput {
  const { length, latency } = options;
  const from = opening + options.warmUp;
  const meter = options.wire === null ? null : new WireMeter<V>(options.wire);
  /** When each client sent its outstanding command. */
  const sent = new Map<number, Time>();
  const latencies: Duration[] = [];
  const totals = { commands: 0, busy: 0, slots: 0, inSlots: 0, packets: 0, messages: 0, campaigns: 0 };

  /** A client gets its answer one latency after the decision, and sends its next command at once. */
  function answer(client: number, at: Time): void {
    const since = sent.get(client);
    sent.set(client, at + latency);
    if (at < from) return;
    totals.commands++;
    if (since !== undefined) latencies.push(at + latency - since);
  }

  function observer(event: TraceEvent<V>): void {
    if (event.kind === "decide" && event.decision.kind === "answered")
      answer(event.decision.client, event.at);
    if (event.at < from) return;
    meter?.see(event);
    if (event.kind === "send") {
      const messages = isPacket(event.message) ? event.message.messages : [event.message];
      totals.packets++;
      totals.messages += messages.length;
      totals.campaigns += messages.filter(
        (message) => (message as { kind: string }).kind === "prepare",
      ).length;
    } else if ("work" in event && event.node === 0) totals.busy += Math.min(event.work ?? 0, event.at - from);
    else if (event.kind === "decide" && event.node === 0 && event.decision.kind === "applied") {
      totals.slots++;
      totals.inSlots += event.decision.executed.length;
    }
  }

  simulate({ ...cluster(protocol, options), observer });
  const { commands } = totals;
  const wire = meter?.reading ?? null;
  return {
    commands,
    perSecond: (commands * 1e6) / length,
    latency: distributionOf(latencies),
    utilisation: totals.busy / length,
    commandsPerSlot: totals.inSlots / totals.slots,
    messagesPerCommand: totals.messages / commands,
    packetsPerCommand: totals.packets / commands,
    bytesPerCommand: wire === null ? null : wire.total.bytes / commands,
    wire,
    campaigns: totals.campaigns,
  };
}
