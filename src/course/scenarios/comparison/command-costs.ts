import {
  milliseconds,
  seconds,
  type Duration,
  type NodeId,
  type Time,
  type ProtocolTypes,
} from "../../../protocols/core/index.ts";
import type { TraceEvent } from "../../../engine/sim/index.ts";
import { WireMeter } from "../../../engine/wire/index.ts";
import { runWithClients, type CounterSystem } from "../monitoring/clients.ts";
import { constantNetwork } from "../schedule.ts";

export interface CalmOptions {
  readonly f: number;
  readonly seed: number;
}

/** The cost of a single command when nothing fails and nothing is batched. */
export interface CalmCosts {
  /**
   * The cost of a command sent to the leader; `atFollower` is the cost at a follower. Each is null if a command went unanswered.
   */
  readonly atLeader: CommandCosts | null;
  readonly atFollower: CommandCosts | null;
  /** Messages per second between idle nodes. */
  readonly idleMessages: number;
}

export interface CommandCosts {
  /** From the request to the answer, in one-way network delays. */
  readonly delays: number;
  /** Excludes the background traffic of idle nodes. */
  readonly messages: number;
  /** The size of those messages, as MessagePack over TCP. */
  readonly bytes: number;
}

/** The latency of every message. */
const delay: Duration = milliseconds(1);

/** When an unmeasured warm-up command is sent. A leader has been elected by then. */
const warmUp: Time = milliseconds(800);
const startsAt: Time = seconds(1);

/** Long enough for all messages of one command to arrive before the next command. */
const interval: Duration = milliseconds(30);

const commands = 40;

const requestTimes: readonly Time[] = Array.from(
  { length: commands },
  (_, index) => startsAt + index * interval,
);

const endsAt: Time = startsAt + (commands + 1) * interval;

/** Measures the cost per command at the leader and at a follower, subtracting the traffic of an idle run with the same seed. */
export function measureCommandCosts<V extends ProtocolTypes>(
  system: CounterSystem<V>,
  nodes: number,
  { seed }: CalmOptions,
): CalmCosts {
  const idle = measuredRun(system, nodes, seed, null);
  const costs = (at: "leader" | "follower"): CommandCosts | null => {
    const { messages, bytes, answers } = measuredRun(system, nodes, seed, at);
    if (answers.length < commands) return null;
    const total = answers.reduce((sum, { took }) => sum + took, 0);
    return {
      delays: total / commands / delay,
      messages: (messages - idle.messages) / commands,
      bytes: (bytes - idle.bytes) / commands,
    };
  };
  return {
    atLeader: costs("leader"),
    atFollower: costs("follower"),
    idleMessages: (idle.messages * seconds(1)) / (endsAt - startsAt),
  };
}

function measuredRun<V extends ProtocolTypes>(
  system: CounterSystem<V>,
  nodes: number,
  seed: number,
  at: "leader" | "follower" | null,
) {
  const clientLog = watchClients(system);
  const wire = new WireMeter<V>();
  const { run } = runWithClients(system, {
    nodes,
    seed,
    network: constantNetwork(delay, "fifo"),
    endsAt,
    trace: "off",
    story: (_clients, meter) =>
      [warmUp, ...(at === null ? [] : requestTimes)].map((moment, client) => ({
        at: moment,
        actions: () => {
          const leader: NodeId = meter.leader ?? 0;
          const node = at === "leader" ? leader : (leader + 1) % nodes;
          const request = system.sessions.ask({ kind: "execute", client, sequence: 0, command: 1 });
          return [{ kind: "request", node, request }];
        },
      })),
    observer: (event) => {
      clientLog.observe(event);
      if (event.at >= startsAt) wire.see(event);
    },
  });
  if (run.violation !== null) throw new Error(run.violation.problem);
  const { messages, bytes } = wire.reading.total;
  return { messages, bytes, answers: clientLog.answers.slice(1) };
}

/** Tracks the clients of a replicated counter, each of which increments it once. */
export function watchClients<V extends ProtocolTypes>({ lens, sessions }: CounterSystem<V>) {
  const askedAt = new Map<number, Time>();
  /** The counter value that was returned to each client. */
  const sums = new Map<number, number>();
  /** The first answer to each client, in order of time. */
  const answers: Answered[] = [];
  function observe(event: TraceEvent<V>): void {
    const asked = event.kind === "request" ? lens.asked(event.request, event.node) : null;
    if (asked !== null && !askedAt.has(asked.session)) askedAt.set(asked.session, event.at);
    const answer = event.kind === "decide" ? sessions.answered(event.decision) : null;
    if (answer === null || sums.has(answer.client)) return;
    sums.set(answer.client, answer.result);
    answers.push({ at: event.at, took: event.at - askedAt.get(answer.client)! });
  }
  return { askedAt, sums, answers, observe };
}

export interface Answered {
  readonly at: Time;
  /** From the first request to the answer, including retries. */
  readonly took: Duration;
}

/** The longest gap between answers that ends after `from`. A gap that is still open at `to` counts only up to `to`. */
export function longestSilence(answers: readonly Answered[], from: Time, to: Time): Duration {
  let [longest, last]: [Duration, Time] = [0, 0];
  for (const { at } of [...answers, { at: to }]) {
    const until = Math.min(at, to);
    if (until > from) longest = Math.max(longest, until - last);
    if (until === to) return longest;
    last = at;
  }
  return longest;
}
