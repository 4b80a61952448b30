import {
  flexible,
  milliseconds,
  nodes as nodesOf,
  seconds,
  type Duration,
  type NodeId,
  type Time,
} from "../../../protocols/core/index.ts";
import type { Metrics, Silence } from "../../../engine/monitoring/index.ts";
import type { Network, Run } from "../../../engine/sim/index.ts";
import { scenario, type Scenario, type SeededOptions } from "../scenario.ts";
import { reliableNetwork } from "../schedule.ts";
import { crashAndRestart } from "../comparison/faults.ts";
import { monitoredRun } from "../comparison/run.ts";
import { counterSystem, type CounterPaxos } from "../comparison/systems.ts";

export interface LeaderCrashOptions extends SeededOptions {
  readonly nodes: number;
  /** By default majorities. */
  readonly quorums: { readonly phase1: number; readonly phase2: number } | null;
  /** Commands per second, from one second after the start until one second before the end. */
  readonly rate: number;
  readonly crashAt: Time;
  /** Which node crashes; "follower" is the first follower. */
  readonly crashes: "leader" | "follower" | "nobody";
  /** Null: the crashed node does not restart. */
  readonly restartAt: Time | null;
  readonly endsAt: Time;
  /** The election timeout: how long nodes wait for a silent leader. */
  readonly patience: Duration;
  /** The random part of the election timeout. */
  readonly spread: Duration;
  readonly heartbeat: Duration;
  /** Whether nodes that hear from a leader refuse to vote for others. */
  readonly isSticky: boolean;
  /** Whether a leader first sends its proposals only to a quorum. */
  readonly isThrifty: boolean;
  readonly latency: Network["latency"];
  /** `off` keeps no trace, which makes sweeps faster; the summary is the same. */
  readonly trace: "full" | "off";
}

export interface LeaderCrashSummary {
  /** The node that crashed; null if none did, for example because there was no leader. */
  readonly victim: NodeId | null;
  /** The longest time between two answers. */
  readonly gap: Duration;
  readonly silence: Silence | null;
  /** The time from the leader's crash until another node became leader. */
  readonly leaderless: Duration;
  /** The number of commands requested. `executed` and `answered` count how many were executed and answered. */
  readonly asked: number;
  readonly executed: number;
  readonly answered: number;
  /** Describes the safety violation, or is null if there was none. */
  readonly problem: string | null;
  readonly metrics: Metrics;
}

/**
 * The leader crashes under a steady load; another node is elected, and the old leader restarts as a follower.
 */
export const leaderCrash: Scenario<LeaderCrashOptions, CounterPaxos, LeaderCrashSummary> = scenario({
  name: "leader-crash",
  title: "The leader of a busy log crashes",
  defaults: {
    seed: 1,
    nodes: 5,
    quorums: null,
    rate: 400,
    crashAt: seconds(2),
    crashes: "leader",
    restartAt: seconds(3.5),
    endsAt: seconds(6),
    patience: milliseconds(200),
    spread: milliseconds(200),
    heartbeat: milliseconds(50),
    isSticky: true,
    isThrifty: false,
    latency: { kind: "uniform", min: milliseconds(1), max: milliseconds(5) },
    trace: "full",
  },
  story(options) {
    const { seed, nodes, quorums, isSticky, isThrifty, endsAt, latency, trace } = options;
    validateTimeline(options);
    const { patience, spread, heartbeat, rate, crashAt, crashes, restartAt } = options;
    const system = counterSystem({
      nodes,
      timing: { patience, spread, heartbeat },
      isSticky,
      isThrifty,
      ...(quorums === null ? {} : { quorums: flexible(nodesOf(nodes), quorums) }),
    });
    let victim: NodeId | null = null;
    const { run, metrics } = monitoredRun(system, {
      seed,
      network: reliableNetwork(latency),
      untilTime: endsAt,
      repairedBy: restartAt ?? crashAt,
      trace,
      story: (clients, meter) => [
        ...clients.start(rate, seconds(1), endsAt - seconds(1)),
        ...crashAndRestart({ at: crashAt, restartAt, victims: () => victimsOf(crashes, meter.leader) }),
      ],
      observer: (event) => {
        if (event.kind === "crash") victim = event.node;
      },
    });
    return { run, summary: summarise(run, metrics, options, victim) };
  },
});

function validateTimeline({ crashAt, restartAt, endsAt }: LeaderCrashOptions): void {
  const moments = [seconds(1), crashAt, ...(restartAt === null ? [] : [restartAt]), endsAt - seconds(1)];
  if (moments.some((moment, index) => index > 0 && !(moment > moments[index - 1]!))) {
    throw new RangeError(
      `crashAt must come after the first second, restartAt after crashAt, and endsAt more than a second after both; ` +
        `got ${crashAt}, ${restartAt} and ${endsAt} µs.`,
    );
  }
}

function victimsOf(crashes: LeaderCrashOptions["crashes"], leader: NodeId | null): readonly NodeId[] {
  if (crashes === "nobody" || leader === null) return [];
  return crashes === "leader" ? [leader] : [leader === 0 ? 1 : 0];
}

function summarise(
  { states, violation }: Run<CounterPaxos>,
  metrics: Metrics,
  { crashAt }: LeaderCrashOptions,
  victim: NodeId | null,
): LeaderCrashSummary {
  const { reigns } = metrics.leaders;
  const ended = reigns.find(({ to, ended }) => ended === "crashed" && to === crashAt);
  const next = reigns.find(({ from }) => from > crashAt);
  const silence = metrics.answers.longestSilence;
  return {
    victim,
    gap: silence === null ? 0 : silence.to - silence.from,
    silence,
    leaderless: ended === undefined ? 0 : (next?.from ?? metrics.until) - crashAt,
    asked: metrics.proposals.asked,
    executed: Math.max(...states.map((state) => state?.replica.service ?? 0)),
    answered: metrics.proposals.succeeded,
    problem: violation?.problem ?? null,
    metrics,
  };
}
