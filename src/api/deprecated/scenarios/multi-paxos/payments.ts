import {
  milliseconds,
  nodes,
  type Duration,
  type NodeId,
  type Time,
} from "../../../../protocols/core/index.ts";
import type { LedgerCommand } from "../../../../protocols/services/index.ts";
import type { Run, Scheduled } from "../../../../engine/sim/index.ts";
import {
  firstSeed,
  scenario,
  sentIn,
  type Scenario,
  type SeededOptions,
} from "../../../../course/scenarios/scenario.ts";
import {
  simulateCommittee,
  cutLinks,
  outage,
  reconnect,
  separate,
  submit,
} from "../../../../course/scenarios/schedule.ts";
import { andheri, bandra, colaba, committee, dadar, kurla } from "../../../../course/scenarios/wards.ts";
import {
  clientRequest,
  openFund,
  pay,
  playCommitteeLog,
  summariseLog,
  wardPaxos,
  type LogSummary,
  type WardLog,
  type WardRules,
} from "../../../../course/scenarios/multi-paxos/ward-log.ts";

export interface PaydayOptions extends SeededOptions {
  readonly payments: number;
  /** The time from one payment to the next. */
  readonly every: Duration;
  /** The number of slots from one snapshot to the next; null for no snapshots. */
  readonly snapshotEvery: number | null;
  /** The period in which one follower is down, or null if all nodes stay up. */
  readonly away: { readonly from: Time; readonly to: Time } | null;
}

export interface PaydaySummary {
  readonly leader: NodeId;
  /** When the first *prepare* was sent. */
  readonly electionAt: Time;
  /** The follower that `away` takes down. */
  readonly absent: NodeId;
  /** The longest time from a payment's request to its answer. */
  readonly slowest: Duration;
}

/** When the first payment is sent, in virtual time. */
export const paydayBegins: Time = milliseconds(700);

/** Five replicas elect a leader, and clients send it a steady stream of payments, one per slot. */
export const bmcPayday: Scenario<PaydayOptions, WardLog, PaydaySummary> = scenario({
  name: "bmc-payday",
  title: "A stream of payments under a stable leader",
  // With this seed only one node runs phase 1.
  defaults: { seed: 3, payments: 100, every: milliseconds(5), snapshotEvery: null, away: null },
  story(options) {
    const election = playPayday({ ...options, payments: 0, away: null }, 0);
    const leader = election.states.findIndex((state) => state?.role.kind === "leading");
    const first = sentIn(election.trace).find(({ message }) => message.kind === "prepare");
    const run = playPayday(options, leader);
    const waits = run.decisions.map(({ at, decision }) =>
      decision.kind === "answered" ? at - paydayBegins - decision.client * options.every : 0,
    );
    const slowest = Math.max(0, ...waits);
    return { run, summary: { leader, electionAt: first?.at ?? 0, absent: followerToCrash(leader), slowest } };
  },
});

const followerToCrash = (leader: NodeId): NodeId => (leader + 4) % committee.length;

function playPayday(
  { seed, payments, every, snapshotEvery, away }: PaydayOptions,
  leader: NodeId,
): Run<WardLog> {
  const absent = followerToCrash(leader);
  const requests = Array.from({ length: payments }, (_, index): Scheduled<WardLog> => {
    const request = clientRequest(index, index === 0 ? openFund(500) : pay(1));
    return submit(leader, request, paydayBegins + index * every);
  });
  return simulateCommittee<WardLog>(committee.length, {
    protocol: wardPaxos(nodes(committee.length), snapshotEvery === null ? {} : { snapshotEvery }),
    seed,
    schedule: [...requests, ...(away === null ? [] : outage(absent, away.from, away.to))],
    untilTime: paydayBegins + payments * every + milliseconds(away === null ? 40 : 100),
  });
}

export interface CutOffOptions extends SeededOptions {
  /** Replaces some rules of the protocol, to see whether the ledger stays consistent. */
  readonly rules: WardRules;
  /** Whether the client whose payment is in slot 4 retries in Dadar while there is no leader. */
  readonly asksAgain: boolean;
  /** When the simulation stops. */
  readonly until: Time;
}

/** The scenario's timeline, in virtual time. */
export const cutOffMoments = {
  /** The first payment is sent. */
  begin: milliseconds(500),
  /** Bandra is partitioned from all others. */
  flood: milliseconds(605),
  /** The partition heals. */
  ebb: milliseconds(1055),
  end: milliseconds(1400),
} as const;

/**
 * Bandra leads and is partitioned while several slots are in flight:
 *
 * - slots 0 and 1 are applied everywhere;
 * - slot 2 is chosen, but only Bandra knows that, and it has answered its client;
 * - slot 3 has reached only Bandra, which leaves a gap;
 * - slot 4 is accepted by three of the five, so it is chosen, but no node knows that;
 * - slot 5 has reached no other node.
 *
 * Another node is elected, Dadar receives a payment request, and then the partition heals.
 *
 * Seeds are tried from `seed` upwards until Bandra leads first and exactly one other node leads after it.
 */
export const bmcCutOff: Scenario<CutOffOptions, WardLog, LogSummary> = scenario({
  name: "bmc-cut-off",
  title: "Bandra leads and is cut off with payments in flight",
  defaults: { seed: 1, rules: {}, asksAgain: false, until: cutOffMoments.end },
  story(options) {
    const seed = seedOfTwoLeaders(options);
    const run = playCutOff({ ...options, seed });
    return { title: `${bmcCutOff.title} (seed ${seed})`, run, summary: summariseLog(run) };
  },
});

/**
 * Finds a seed for which Bandra leads first and exactly one node leads after it. The search uses the default rules, because
 * replacing them has no effect before the second election.
 */
function seedOfTwoLeaders({ seed: first, asksAgain }: CutOffOptions): number {
  return firstSeed(first, 500, "Bandra as the first leader and one other node after it", (seed) => {
    const { ballotsLed } = summariseLog(playCutOff({ ...bmcCutOff.defaults, asksAgain, seed }));
    return ballotsLed.length === 2 && ballotsLed[0] === `1.${bandra}`;
  });
}

function playCutOff({ seed, rules, asksAgain, until }: CutOffOptions): Run<WardLog> {
  const schedule = [...payments, ...partitions, ...(asksAgain ? [retriedPayment] : [])];
  return playCommitteeLog(rules, { seed, schedule, untilTime: until });
}

const ask = (at: number, node: NodeId, client: number, command: LedgerCommand): Scheduled<WardLog> =>
  submit(node, clientRequest(client, command), milliseconds(at));

const payments: readonly Scheduled<WardLog>[] = [
  ask(500, bandra, 0, openFund(500)),
  ask(540, bandra, 1, pay(120)),
  ask(580, bandra, 2, pay(80)),
  ask(592, bandra, 3, pay(60)),
  ask(594, bandra, 4, pay(150)),
  ask(610, bandra, 5, pay(200)),
  ask(985, dadar, 6, pay(90)),
];

const retriedPayment = ask(700, dadar, 4, pay(150));

const partitions: readonly Scheduled<WardLog>[] = [
  cutLinks("to the far nodes", [bandra], [dadar, colaba], milliseconds(591)),
  cutLinks("to the near nodes", [bandra], [kurla, andheri], milliseconds(591)),
  reconnect("to the near nodes", milliseconds(593)),
  // The partition also drops messages in flight, including the announcement that slot 2 is chosen.
  separate("flood", [[bandra], [kurla, andheri, dadar, colaba]], cutOffMoments.flood),
  reconnect("to the far nodes", cutOffMoments.ebb),
  reconnect("flood", cutOffMoments.ebb),
];
