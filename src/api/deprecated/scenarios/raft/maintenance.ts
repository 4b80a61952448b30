import { milliseconds, nodes, type Duration } from "../../../../protocols/core/index.ts";
import { sessionHistory } from "../../../../protocols/properties/index.ts";
import { raft, sessionsOf, type Configuration } from "../../../../protocols/raft/index.ts";
import {
  wardLedger,
  type LedgerCommand,
  type LedgerResult,
  type LedgerState,
} from "../../../../protocols/services/index.ts";
import type { Trace } from "../../../../engine/sim/index.ts";
import {
  scenario,
  seedsUpTo,
  type Scenario,
  type SeededOptions,
} from "../../../../course/scenarios/scenario.ts";
import { crash, fiveMilliseconds } from "../../../../course/scenarios/schedule.ts";
import { andheri, bandra, committee, kurla } from "../../../../course/scenarios/wards.ts";
import {
  type WardRaft,
  letLead,
  payments,
  waitsOf,
  type Wait,
} from "../../../../course/scenarios/raft/ward-raft.ts";

export type WardRaftRules = NonNullable<Configuration<LedgerState, LedgerCommand, LedgerResult>["rules"]>;

/** The history of client operations, each with the times of its request and its answer. */
export function raftHistory({ events }: Trace<WardRaft>) {
  const lens = sessionsOf<LedgerState, LedgerCommand, LedgerResult>();
  const clientEvents = events.filter((event) => event.kind === "request" || event.kind === "decide");
  return sessionHistory<WardRaft, LedgerCommand, LedgerResult>(lens, clientEvents);
}

/** The longest that any of these clients waited, or Infinity if one was never answered. */
export const longestWait = (waits: readonly Wait[]): number =>
  Math.max(0, ...waits.map(({ askedAt, answeredAt }) => (answeredAt ?? Infinity) - askedAt));

/** The longest client wait over `runs` runs, with and without a leadership transfer before maintenance. */
export function handoverWaits(runs: number) {
  const longest = (handsOver: boolean): Duration =>
    Math.max(...seedsUpTo(runs).map((seed) => bmcMaintenance.run({ handsOver, seed }).summary.longestWait));
  return { handsOver: longest(true), nothing: longest(false) };
}

export interface MaintenanceOptions extends SeededOptions {
  /** Whether Bandra transfers leadership to Kurla 100 ms before it is shut down. */
  readonly handsOver: boolean;
}

export interface MaintenanceSummary {
  /** The longest time that a client waited for its answer. */
  readonly longestWait: Duration;
}

export const maintenanceMoments = {
  /** Bandra is asked to transfer leadership. */
  request: milliseconds(1_200),
  /** Bandra is turned off. */
  off: milliseconds(1_300),
  end: milliseconds(2_500),
} as const;

/**
 * Bandra, the leader, is shut down for maintenance while the other two servers receive a payment every 10 ms.
 */
export const bmcMaintenance: Scenario<MaintenanceOptions, WardRaft, MaintenanceSummary> = scenario({
  name: "bmc-maintenance",
  title: "The leader is shut down for maintenance",
  defaults: { seed: 1, handsOver: true },
  story({ handsOver }) {
    const { request, off, end } = maintenanceMoments;
    return {
      title: `${bmcMaintenance.title}, ${handsOver ? "after a transfer" : "without a transfer"}`,
      protocol: raft({ members: nodes(3), service: wardLedger }),
      nodes: committee.slice(0, 3),
      network: fiveMilliseconds,
      schedule: [
        letLead(milliseconds(700), bandra, kurla),
        letLead(milliseconds(700), bandra, andheri),
        ...payments([kurla, andheri], {
          from: milliseconds(1_000),
          until: end - milliseconds(500),
          every: milliseconds(10),
        }),
        ...(handsOver ? [letLead(request, kurla, bandra)] : []),
        crash(bandra, off),
      ],
      untilTime: end,
      summary: (run) => ({ longestWait: longestWait(waitsOf(run.trace)) }),
    };
  },
});
