import {
  milliseconds,
  nodes,
  seconds,
  type NodeId,
  type Random,
  type Time,
  type ProtocolTypes,
} from "../../../../protocols/core/index.ts";
import type { Read } from "../../../../protocols/multi-paxos/index.ts";
import type { LedgerCommand } from "../../../../protocols/services/index.ts";
import {
  drawStorm,
  runStorm,
  type Network,
  type Scheduled,
  type Storm,
} from "../../../../engine/sim/index.ts";
import {
  clientRequest,
  openFund,
  pay,
  wardLogSafety,
  wardPaxos,
  type WardLog,
  type WardRules,
} from "../../../../course/scenarios/multi-paxos/ward-log.ts";
import {
  numbersBelow,
  scenario,
  type Scenario,
  type SeededOptions,
} from "../../../../course/scenarios/scenario.ts";
import {
  cutLinks,
  outage,
  pause,
  reconnect,
  resume,
  separate,
  submit,
} from "../../../../course/scenarios/schedule.ts";
import { bandra, committee } from "../../../../course/scenarios/wards.ts";
import { findProblem } from "../multi-paxos/ward-log.ts";

export interface ReadStormOptions extends SeededOptions {
  /** The maximum relative clock error. The simulated clocks stay within it, and the protocol is configured for it. */
  readonly clockDrift: number;
  /** Replaces some rules of the protocol. */
  readonly rules: WardRules;
}

export interface ReadStormSummary {
  /** The violated property, or why the history is not linearizable. Null if the run was correct. */
  readonly problem: string | null;
  /** How many reads were answered under a leader's lease. */
  readonly byLease: number;
}

const members = committee.slice(0, 3);

/** Short, so that leaders change often and leases expire often. */
const timing = {
  heartbeat: milliseconds(25),
  patience: milliseconds(150),
  spread: milliseconds(10),
  retry: milliseconds(100),
};

/**
 * Lease reads under the largest permitted clock drift. A client at each node repeatedly reads the fund's
 * balance while other clients make payments. With an even seed, the leader has the slowest permitted clock,
 * the others have the fastest, and the faults target the leader.
 */
export const bmcReadStorm: Scenario<ReadStormOptions, WardLog, ReadStormSummary> = scenario({
  name: "bmc-read-storm",
  title: "Lease reads under random faults and clock drift",
  defaults: { seed: 1, clockDrift: 0.3, rules: {} },
  story({ seed, clockDrift, rules }) {
    const protocol = wardPaxos(nodes(members.length), {
      window: 4,
      snapshotEvery: 5,
      timing,
      clockDrift,
      rules,
    });
    const run = runStorm<WardLog>(
      { protocol, properties: wardLogSafety(), untilTime: seconds(2) },
      randomReadStorm(clockDrift, seed),
    );
    const reads = run.decisions.filter(({ decision }) => decision.kind === "read" && decision.by === "lease");
    const summary = { problem: findProblem(run), byLease: reads.length };
    return { title: `${bmcReadStorm.title} (seed ${seed})`, run, summary };
  },
});

const begin = milliseconds(300);

/** Fast but unreliable, so that a lot can happen within one lease. */
const unreliableNetwork: Network = {
  latency: { kind: "log-normal", median: milliseconds(4), sigma: 1 },
  loss: 0.05,
  duplication: 0.1,
  ordering: "any",
};

function randomReadStorm(clockDrift: number, seed: number): Storm<WardLog> {
  const targetsLeader = seed % 2 === 0;
  const storm = drawStorm<WardLog>(
    {
      nodes: members,
      network: unreliableNetwork,
      clockDrift,
      faults: targetsLeader ? noFaults : { crashes: 3, pauses: 2, partitions: 3, cuts: 2 },
      strikes: targetsLeader ? 0 : 3,
      strikesAmong: 60,
      lengths: [700, 1_000].map(milliseconds),
      wakeUps: [milliseconds(500)],
      requests: (everybody, faultsEndAt, random) => [
        ...everybody.flatMap((node) => balanceReads(node, faultsEndAt, random)),
        ...[0, 1].flatMap((client) => payments(client, everybody, faultsEndAt, random)),
        ...(targetsLeader
          ? leaseFaults<WardLog>(bandra, everybody, { from: begin, until: faultsEndAt }, random)
          : []),
      ],
    },
    seed,
  );
  if (!targetsLeader) return storm;
  const clockRates = storm.clockRates.map((_, node) => (node === bandra ? 1 - clockDrift : 1 + clockDrift));
  return { ...storm, clockRates };
}

const noFaults = { crashes: 0, pauses: 0, partitions: 0, cuts: 0 };

/** A client that repeatedly reads the balance at one node. */
function balanceReads(node: NodeId, faultsEndAt: Time, random: Random): readonly Scheduled<WardLog>[] {
  return requestTimes(faultsEndAt, milliseconds(20), random).map((at, sequence) => {
    const command: LedgerCommand = { kind: "balance", account: "fund" };
    const request: Read<LedgerCommand> = { kind: "read", client: 10 + node, sequence, command, by: "lease" };
    return submit(node, request, at);
  });
}

/**
 * Schedules one client's payments. Each is sent to every node, because an unanswered payment tells the linearizability checker
 * little. All payments are for the same amount, so unanswered ones are interchangeable, which leaves the checker far fewer orders
 * to try.
 */
function payments(client: number, everybody: readonly NodeId[], faultsEndAt: Time, random: Random) {
  return requestTimes(faultsEndAt, milliseconds(70), random).flatMap((at, sequence) => {
    const request = clientRequest(client, client === 0 && sequence === 0 ? openFund(500) : pay(1), sequence);
    return everybody.map((node) => submit(node, request, at + random.integer(0, milliseconds(10))));
  });
}

function requestTimes(faultsEndAt: Time, every: Time, random: Random): readonly Time[] {
  const count = Math.floor((faultsEndAt + milliseconds(200) - begin) / every);
  return Array.from({ length: count }, (_, index) => begin + index * every + random.integer(0, every - 1));
}

/**
 * Over `nights` randomised fault runs, counts the runs with a violation and the reads served under a lease.
 */
export function readNights(
  rules: WardRules,
  nights: number,
): { readonly bad: number; readonly byLease: number } {
  let [bad, byLease] = [0, 0];
  for (let seed = 1; seed <= nights; seed++) {
    const { summary } = bmcReadStorm.run({ seed, rules });
    bad += summary.problem === null ? 0 : 1;
    byLease += summary.byLease;
  }
  return { bad, byLease };
}

export interface LeaseFaultPeriod {
  /** The earliest time of a fault. The leader must have been elected by then. */
  readonly from: Time;
  readonly until: Time;
}

/**
 * Faults that stress a leader's lease: one that makes the other nodes start an election, and up to three very
 * short crashes, possibly of the leader itself. They are tuned for an election timeout (`patience`) of 150
 * ms.
 */
export function leaseFaults<V extends ProtocolTypes>(
  leader: NodeId,
  everybody: readonly NodeId[],
  { from, until }: LeaseFaultPeriod,
  random: Random,
): readonly Scheduled<V>[] {
  const others = everybody.filter((node) => node !== leader);
  const electionTrigger = random.pick<(at: Time) => readonly Scheduled<V>[]>([
    // The leader is paused for longer than the election timeout.
    (at) => [pause(leader, at), resume(leader, at + milliseconds(220))],
    // The others receive nothing from the leader; the leader may still receive their messages.
    (at) => [
      random.chance(0.5)
        ? cutLinks("siege", [leader], others, at)
        : separate("siege", [[leader], others], at),
      reconnect("siege", until),
    ],
    // One node is partitioned from the leader; a while later, the leader receives nothing from any node.
    (at) => [
      separate("one parted", [[leader], [random.pick(others)]], at),
      cutLinks("deaf", others, [leader], at + milliseconds(100)),
      reconnect("one parted", until),
      reconnect("deaf", until),
    ],
  ]);
  return [
    // The others start late, because a leader with a slow clock would otherwise never win the first election.
    ...others.flatMap((node) => [pause(node), resume(node, milliseconds(260))]),
    ...electionTrigger(random.integer(from, until - milliseconds(250))),
    ...numbersBelow(random.integer(0, 3)).flatMap(() => {
      const [node, at] = [random.pick(everybody), random.integer(from, until)];
      // The outage is so short that the node restarts before any timeout expires.
      return outage(node, at, at + milliseconds(2));
    }),
  ];
}
