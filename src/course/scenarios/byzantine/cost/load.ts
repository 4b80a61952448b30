import {
  createRandom,
  microseconds,
  milliseconds,
  seconds,
  type Duration,
  type ProtocolTypes,
} from "../../../../protocols/core/index.ts";
import { distributionOf, type Distribution } from "../../../../engine/monitoring/index.ts";
import { costs, type TraceEvent, type WorkModel } from "../../../../engine/sim/index.ts";
import { remoteTarget } from "../../comparison/clients.ts";
import { runWithClients } from "../../comparison/run.ts";
import {
  commonTiming,
  isByzantine,
  logSystem,
  replicasFor,
  type LogName,
  type LogOptions,
  type LogSystem,
} from "../../comparison/systems.ts";
import { numbersBelow } from "../../scenario.ts";
import { reliableNetwork } from "../../schedule.ts";
import { ed25519, SignatureMeter, type SignatureCosts } from "./signature-costs.ts";

export interface LoadOptions extends Pick<LogOptions, "votesTo"> {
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
const loadDefaults: Omit<LoadOptions, "f" | "seed"> = {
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

/** The time of the first request. A leader has been elected by then. */
const opening = seconds(1);

/** Nothing is lost, so retries would only add messages. A busy leader that sends no heartbeats must not be suspected. */
const timingFor = (name: LogName) =>
  isByzantine(name)
    ? { heartbeat: seconds(20), patience: seconds(2), spread: 0, retry: seconds(2) }
    : { ...commonTiming, retry: seconds(2) };

/** The clients' machine does its work in no time, so it is never the bottleneck. */
function workModel(
  system: LogSystem,
  meter: SignatureMeter,
  { signatures, handle, send }: LoadOptions,
): WorkModel<ProtocolTypes> {
  const plainWork = costs({ handle, send, persist: 0 });
  let before = meter.count;
  return (input, effects) => {
    const { made, checked } = meter.count;
    const signing = signatures.sign * (made - before.made) + signatures.check * (checked - before.checked);
    before = meter.count;
    if (meter.last === system.replicas) return 0;
    // Without a proxy, a replica's answer is a decision, which takes as long as a message.
    const answers = effects.filter((effect) => effect.kind === "decide" && system.answerIn(effect.decision));
    return plainWork(input, effects) + signing + send * answers.length;
  };
}

/** Measures the maximum throughput. */
export function measureLoad(
  name: LogName,
  given: Pick<LoadOptions, "f" | "seed"> & Partial<LoadOptions>,
): Load {
  const options = { ...loadDefaults, ...given };
  const { f, seed, clients, latency, jitter, warmUp, length } = options;
  const [replicas, meter, random] = [
    replicasFor(name, f),
    new SignatureMeter(),
    createRandom(seed, "clients"),
  ];
  const system = logSystem(name, {
    ...options,
    replicas,
    timing: timingFor(name),
    authentication: meter.authentication,
  });
  // Start measuring at a random time. Answers arrive in bursts, one per block, so a fixed start would bias all seeds alike.
  const from = opening + warmUp + createRandom(seed).integer(0, milliseconds(20));
  const busy = new Map<number, Duration>();
  let messages = 0;
  function observer(event: TraceEvent): void {
    if (event.at < from) return;
    if (event.kind === "send") messages++;
    if ("work" in event)
      busy.set(event.node, (busy.get(event.node) ?? 0) + Math.min(event.work ?? 0, event.at - from));
  }
  const {
    run,
    clients: { answers },
  } = runWithClients(
    { ...system, protocol: meter.watching(system.protocol) },
    {
      seed,
      network: reliableNetwork({ kind: "uniform", min: latency, max: latency + jitter }, "fifo"),
      work: workModel(system, meter, options),
      story: (all) =>
        numbersBelow(clients).map((client) => ({
          at: opening + Math.floor((4 * latency * client) / clients),
          actions: (at) => all.ask(at, client, remoteTarget(system)),
        })),
      clientOptions: {
        link: () => latency + random.integer(0, jitter),
        onSend: observer,
        isClosedLoop: true,
      },
      trace: "off",
      decisions: "off",
      untilTime: from + length,
      observer,
    },
  );
  if (run.violation !== null) throw new Error(run.violation.problem);
  const latencies = answers.filter(({ at }) => at >= from).map(({ took }) => took);
  return {
    perSecond: (latencies.length * 1e6) / length,
    latency: distributionOf(latencies),
    messagesPerCommand: messages / latencies.length,
    busiest: Math.max(0, ...busy.values()) / length,
  };
}
