import {
  createRandom,
  microseconds,
  milliseconds,
  seconds,
  type Duration,
  type Time,
  type ProtocolTypes,
} from "../../../../protocols/core/index.ts";
import { distributionOf, type Distribution } from "../../../../engine/monitoring/index.ts";
import { costs, simulate } from "../../../../engine/sim/index.ts";
import { WireMeter } from "../../../../engine/wire/index.ts";
import { numbersBelow, findProtocol } from "../../scenario.ts";
import { constantNetwork, reliableNetwork } from "../../schedule.ts";
import {
  opening,
  servedGroup,
  servedHotStuff,
  servedPaxos,
  servedPbft,
  servedQuickHotStuff,
  type ServedProtocol,
} from "./served-protocols.ts";
import { ed25519, realSizes, type SignatureCosts } from "./signature-costs.ts";

/** The cost of one command when the group is otherwise idle: no batches, no faults. */
export interface CommandCost {
  readonly replicas: number;
  /** One-way network delays from the client's request to its answer. */
  readonly delays: number;
  /** Counts client and replica messages, but not the background traffic of an idle group. */
  readonly messages: number;
  /** Assumes full-length signatures and digests, and includes TCP and IP headers. */
  readonly bytes: number;
  readonly signaturesMade: number;
  /** Summed over all nodes, including the client's. */
  readonly signaturesChecked: number;
}

/** The latency of every message. */
const delay: Duration = milliseconds(1);

/** The number of commands to measure. It equals PBFT's checkpoint interval, so the average includes one checkpoint. */
const commands = 100;

/** Long enough for all messages of one command to arrive before the next command. */
const interval: Duration = milliseconds(40);
const endsAt: Time = opening + (commands + 1) * interval;

/** Measures the cost per command by subtracting an idle run from a run with commands. */
function commandCost<V extends ProtocolTypes>(system: ServedProtocol<V>, f: number): CommandCost {
  const replicas = system.replicasFor(f);
  const [idle, busy] = [measuredRun(system, replicas, 0), measuredRun(system, replicas, commands)];
  if (busy.answers < commands)
    throw new Error(`${system.name} answered only ${busy.answers} of ${commands} commands.`);
  const perCommand = (metric: keyof typeof busy): number => (busy[metric] - idle[metric]) / commands;
  return {
    replicas,
    delays: perCommand("totalLatency") / delay,
    messages: perCommand("messages"),
    bytes: perCommand("bytes"),
    signaturesMade: perCommand("made"),
    signaturesChecked: perCommand("checked"),
  };
}

function measuredRun<V extends ProtocolTypes>(system: ServedProtocol<V>, replicas: number, count: number) {
  const { meter, setup, ask, answerIn } = servedGroup(system, replicas, { patience: delay * 200, batch: 1 });
  const wire = new WireMeter<V>({ encoding: realSizes() });
  const askedAt = (client: number): Time => opening + client * interval;
  let [answers, totalLatency] = [0, 0];
  simulate<V>({
    ...setup,
    seed: 1,
    network: constantNetwork(delay, "fifo"),
    schedule: [
      ...system.opening(replicas),
      ...numbersBelow(count).map((client) => ask(askedAt(client), client)),
    ],
    untilTime: endsAt,
    observer: (event) => {
      wire.see(event);
      const answer = answerIn(event);
      if (answer === null) return;
      answers++;
      totalLatency += event.at - askedAt(answer.client);
    },
  });
  const { messages, bytes } = wire.reading.total;
  return { answers, totalLatency, messages, bytes, ...meter.count };
}

/** A protocol in the comparison of crash tolerance with Byzantine fault tolerance. */
export interface FaultTolerantProtocol {
  readonly name: string;
  readonly tolerates: "crashes" | "lies";
  /** The number of replicas needed to tolerate f faults. */
  readonly replicasFor: (f: number) => number;
  /** Measures the cost of one command in an otherwise idle group. */
  readonly alone: (f: number) => CommandCost;
  /** Measures the throughput and latency of a saturated group. */
  readonly loaded: (options: Pick<LoadOptions, "f" | "seed"> & Partial<LoadOptions>) => Load;
}

/** Multi-Paxos with 2f + 1 replicas; PBFT and HotStuff with 3f + 1. */
export const faultTolerantProtocols: readonly FaultTolerantProtocol[] = [
  measurable(servedPaxos),
  measurable(servedPbft),
  measurable(servedHotStuff),
  measurable(servedQuickHotStuff),
];

function measurable<V extends ProtocolTypes>(system: ServedProtocol<V>): FaultTolerantProtocol {
  const { name, tolerates, replicasFor } = system;
  const loaded: FaultTolerantProtocol["loaded"] = (load) => measureLoad(system, { ...loadDefaults, ...load });
  return { name, tolerates, replicasFor, alone: (f) => commandCost(system, f), loaded };
}

/** @throws RangeError for an unknown name. */
export const findFaultTolerantProtocol = (name: string): FaultTolerantProtocol =>
  findProtocol(name, faultTolerantProtocols);

export interface LoadOptions {
  readonly f: number;
  readonly seed: number;
  /** The number of closed-loop clients. The default is enough to saturate the replicas. */
  readonly clients: number;
  /** The maximum number of commands in a slot, a batch or a block. */
  readonly batch: number;
  readonly signatures: SignatureCosts;
  /** The CPU time to receive a message, and to send one. */
  readonly handle: Duration;
  readonly send: Duration;
  /** The minimum one-way latency; `jitter` is the most that is added to it at random. */
  readonly latency: Duration;
  readonly jitter: Duration;
  readonly warmUp: Duration;
  readonly length: Duration;
}

/** The throughput and latency of a saturated group. */
export interface Load {
  /** Commands answered per second of virtual time. */
  readonly perSecond: number;
  readonly latency: Distribution;
  readonly messagesPerCommand: number;
  /** The CPU utilisation of the busiest replica, from 0 to 1. */
  readonly busiest: number;
}

/** Each replica has one core; nothing is written to disk. */
export const loadDefaults: Omit<LoadOptions, "f" | "seed"> = {
  clients: 300,
  batch: 50,
  signatures: ed25519,
  handle: microseconds(10),
  send: microseconds(5),
  latency: microseconds(500),
  jitter: microseconds(100),
  warmUp: milliseconds(150),
  length: milliseconds(200),
};

/** Measures the maximum throughput. The clients' node does its work in no time, so it is never the bottleneck. */
function measureLoad<V extends ProtocolTypes>(system: ServedProtocol<V>, options: LoadOptions): Load {
  const { f, seed, clients, batch, signatures, handle, send, latency, jitter, warmUp, length } = options;
  const replicas = system.replicasFor(f);
  const { meter, setup, ask, answerIn } = servedGroup(system, replicas, { patience: seconds(2), batch });
  const plainWork = costs<V>({ handle, send, persist: 0 });
  const start = (client: number) => ask(opening + Math.floor((4 * latency * client) / clients), client);
  // Start measuring at a random time. Answers arrive in bursts, one per block, so a fixed start would bias all seeds alike.
  const from = opening + warmUp + createRandom(seed).integer(0, milliseconds(20));
  const sent = new Map<number, Time>();
  const latencies: Duration[] = [];
  const busy = new Map<number, Duration>();
  let messages = 0;
  let before = meter.count;
  simulate<V>({
    ...setup,
    seed,
    network: reliableNetwork({ kind: "uniform", min: latency, max: latency + jitter }, "fifo"),
    work(input, effects) {
      const { made, checked } = meter.count;
      const signing = signatures.sign * (made - before.made) + signatures.check * (checked - before.checked);
      before = meter.count;
      return meter.last === replicas ? 0 : plainWork(input, effects) + signing;
    },
    schedule: [...system.opening(replicas), ...numbersBelow(clients).map(start)],
    clients: ({ at, node, decision }) => {
      const answer = node === replicas ? system.answered(decision) : null;
      return answer === null ? [] : [ask(at, answer.client, answer.sequence + 1)];
    },
    decisions: "off",
    untilSteps: Infinity,
    untilTime: from + length,
    observer: (event) => {
      const isMeasured = event.at >= from;
      if (event.kind === "send" && isMeasured) messages++;
      if ("work" in event && isMeasured)
        busy.set(event.node, (busy.get(event.node) ?? 0) + Math.min(event.work ?? 0, event.at - from));
      const answer = answerIn(event);
      if (answer === null) return;
      const since = sent.get(answer.client);
      sent.set(answer.client, event.at);
      if (isMeasured && since !== undefined) latencies.push(event.at - since);
    },
  });
  return {
    perSecond: (latencies.length * 1e6) / length,
    latency: distributionOf(latencies),
    messagesPerCommand: messages / latencies.length,
    busiest: Math.max(0, ...busy.values()) / length,
  };
}
