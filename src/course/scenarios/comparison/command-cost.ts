import { milliseconds, seconds, type Duration, type Time } from "../../../protocols/core/index.ts";
import { WireMeter } from "../../../engine/wire/index.ts";
import type { TraceEvent } from "../../../engine/sim/index.ts";
import { realSizes, SignatureMeter } from "../byzantine/cost/signature-costs.ts";
import { numbersBelow, sumOf } from "../scenario.ts";
import { constantNetwork } from "../schedule.ts";
import { remoteTarget } from "./clients.ts";
import { runWithClients } from "./run.ts";
import { commonTiming, logSystem, replicasFor, type LogName, type LogOptions } from "./systems.ts";

/** The cost of one command when the replicas are otherwise idle: no batches, no faults. */
export interface CommandCost {
  /** One-way network delays from the client's request to its answer. */
  readonly delays: number;
  /** Without the background traffic of idle replicas. */
  readonly messages: number;
  /** Assumes MessagePack with full-length signatures and digests, and includes TCP and IP headers. */
  readonly bytes: number;
  /** Summed over all nodes, including the client's. */
  readonly signaturesChecked: number;
  /** Messages per second between idle replicas. */
  readonly idleMessages: number;
}

export interface CostOptions extends Pick<LogOptions, "votesTo"> {
  readonly f: number;
  /** The machine on which the client runs. */
  readonly clientAt: "leader" | "follower" | "its own";
}

/** The latency of every message. */
const delay: Duration = milliseconds(1);

/** When an unmeasured command is sent. A leader has been elected by then. */
const warmUpAt: Time = milliseconds(800);
const startsAt: Time = seconds(1);

/** It equals PBFT's checkpoint interval, so the average includes one checkpoint. */
const commands = 100;

/** Long enough for all messages of one command to arrive before the next command. */
const interval: Duration = milliseconds(30);
const endsAt: Time = startsAt + (commands + 1) * interval;

/** Subtracts an idle run from a run with commands. With a constant latency, only the first election depends on the seed. */
export function commandCost(name: LogName, options: CostOptions): CommandCost {
  const [idle, busy] = [measuredRun(name, options, 0), measuredRun(name, options, commands)];
  const perCommand = (total: keyof typeof busy): number => (busy[total] - idle[total]) / commands;
  return {
    delays: perCommand("waited") / delay,
    messages: perCommand("messages"),
    bytes: perCommand("bytes"),
    signaturesChecked: perCommand("checked"),
    idleMessages: (idle.messages * seconds(1)) / (endsAt - startsAt),
  };
}

function measuredRun(name: LogName, { f, clientAt, ...variant }: CostOptions, count: number) {
  const [signatures, wire] = [new SignatureMeter(), new WireMeter({ encoding: realSizes() })];
  const { authentication } = signatures;
  const replicas = replicasFor(name, f);
  const system = logSystem(name, { replicas, timing: commonTiming, authentication, ...variant });
  const observer = (event: TraceEvent): void => (event.at >= startsAt ? wire.see(event) : undefined);
  const { run, clients } = runWithClients(
    { ...system, protocol: signatures.watching(system.protocol) },
    {
      seed: 1,
      network: constantNetwork(delay, "fifo"),
      untilTime: endsAt,
      trace: "off",
      observer,
      clientOptions: clientAt === "its own" ? { link: () => delay, onSend: observer } : {},
      story: (clients) =>
        [warmUpAt, ...numbersBelow(count).map((index) => startsAt + index * interval)].map((at, client) => ({
          at,
          actions() {
            const neighbour = (clients.leader + Number(clientAt === "follower")) % replicas;
            return clients.ask(at, client, clientAt === "its own" ? remoteTarget(system) : neighbour);
          },
        })),
    },
  );
  if (run.violation !== null) throw new Error(run.violation.problem);
  if (clients.waiting > 0)
    throw new Error(`${name} left ${clients.waiting} of ${count} commands unanswered.`);
  const { messages, bytes } = wire.reading.total;
  return { messages, bytes, waited: sumOf(clients.answers, ({ took }) => took), ...signatures.count };
}
