import { itemsFrom, milliseconds, nodes, type NodeId, type Time } from "../../../../protocols/core/index.ts";
import { appliedInOrder, atMostOnce, logAgreement } from "../../../../protocols/properties/index.ts";
import {
  wardLedger,
  type LedgerCommand,
  type LedgerResult,
  type LedgerState,
} from "../../../../protocols/services/index.ts";
import {
  formatZxid,
  logEventIn,
  zab,
  type Configuration,
  type Zab,
} from "../../../../protocols/zab/index.ts";
import type { Run, Scheduled, TraceEvent } from "../../../../engine/sim/index.ts";
import { clientRequest, openFund, pay } from "../../../../course/scenarios/multi-paxos/ward-log.ts";
import { scenario, type Scenario, type SeededOptions } from "../../../../course/scenarios/scenario.ts";
import {
  crash,
  fiveMilliseconds,
  reconnect,
  restart,
  separate,
  submit,
} from "../../../../course/scenarios/schedule.ts";
import { committee } from "../../../../course/scenarios/wards.ts";

/** Zab replicating the ledger. */
export type WardZab = Zab<LedgerState, LedgerCommand, LedgerResult>;

export interface DeposedLeaderOptions extends SeededOptions {
  /**
   * Whether the leader crashes after its proposal. If it stays up, it becomes a follower of the next leader and submits the
   * command again, which then gets a zxid of the new epoch.
   */
  readonly crashes: boolean;
  /** Replaces some rules of the protocol. */
  readonly rules: NonNullable<Configuration<LedgerState, LedgerCommand, LedgerResult>["rules"]>;
}

export interface DeposedLeaderSummary {
  readonly deposed: string;
  readonly successor: string | null;
  /** The zxid of the proposal that the first leader made while it was cut off. */
  readonly proposal: string | null;
  /** When the proposal was removed from that leader's disk; null if it is still there. */
  readonly discardedAt: Time | null;
  /** For each node, the zxids that it has delivered since it last started, in order. */
  readonly delivered: readonly (readonly string[])[];
  /** Describes the safety violation, or is null if there was none. */
  readonly problem: string | null;
}

/** The scenario's timeline, in virtual time. */
export const deposedLeaderMoments = {
  opening: milliseconds(500),
  /** The leader is partitioned from all others. */
  flood: milliseconds(700),
  /** The leader gets a payment request; its proposal reaches no other node. */
  proposal: milliseconds(720),
  crash: milliseconds(800),
  /** The others have elected a new leader, which gets another payment request. */
  succession: milliseconds(1_600),
  ebb: milliseconds(1_800),
  end: milliseconds(2_600),
} as const;

/**
 * A leader is cut off and makes a proposal that is only on its own disk. The others elect a new leader, which
 * begins a later epoch. When the old leader follows the new one, its history is truncated: its proposal is
 * discarded, and the transactions committed meanwhile take its place.
 */
export const deposedLeader: Scenario<DeposedLeaderOptions, WardZab, DeposedLeaderSummary> = scenario({
  name: "deposed-leader",
  title: "A deposed Zab leader discards its uncommitted proposal",
  defaults: { seed: 1, crashes: true, rules: {} },
  story: ({ crashes, rules }) => ({
    protocol: zab({ processes: committee.length, service: wardLedger, rules }),
    nodes: committee,
    network: fiveMilliseconds,
    properties: [logAgreement(logEventIn), appliedInOrder(logEventIn), atMostOnce(logEventIn)],
    untilTime: deposedLeaderMoments.end,
    ...trackLeaders(crashes),
  }),
});

/**
 * Builds a schedule that tracks the elected leaders during the run, so that the faults hit the right node.
 */
function trackLeaders(crashes: boolean) {
  const moments = deposedLeaderMoments;
  const leaders: NodeId[] = [];
  const firstLeader = (): NodeId => leaders[0] ?? 0;
  let proposal: string | null = null;
  let discardedAt: Time | null = null;

  function observer(event: TraceEvent<WardZab>): void {
    if (event.kind === "send" && event.message.kind === "commit-ld") leaders.push(event.node);
    if (event.kind !== "persist" || event.node !== firstLeader()) return;
    const zxids = itemsFrom(event.value.log).map(({ item }) => formatZxid(item.zxid));
    if (event.at === moments.proposal) proposal = zxids.at(-1) ?? null;
    if (proposal !== null) discardedAt = zxids.includes(proposal) ? null : (discardedAt ?? event.at);
  }

  function* schedule(): Generator<Scheduled<WardZab>> {
    yield submit(0, clientRequest(0, openFund(50)), moments.opening);
    yield submit(1, clientRequest(1, pay(5)), moments.opening + milliseconds(50));
    const deposed = firstLeader();
    const others = nodes(committee.length).filter((node) => node !== deposed);
    yield separate("partition", [[deposed], others], moments.flood);
    yield submit(deposed, clientRequest(2, pay(20)), moments.proposal);
    if (crashes) yield crash(deposed, moments.crash);
    yield submit(others[0]!, clientRequest(3, pay(10)), moments.succession);
    yield reconnect("partition", moments.ebb);
    if (crashes) yield restart(deposed, moments.ebb);
  }

  function summary({ trace, violation }: Run<WardZab>): DeposedLeaderSummary {
    const next = leaders.find((node) => node !== firstLeader());
    const successor = next === undefined ? null : committee[next]!;
    const delivered = committee.map((): string[] => []);
    for (const event of trace.events) {
      if (event.kind === "start") delivered[event.node] = [];
      if (event.kind !== "decide" || event.decision.kind !== "delivered") continue;
      delivered[event.node]!.push(formatZxid(event.decision.transaction.zxid));
    }
    const problem = violation?.problem ?? null;
    return { deposed: committee[firstLeader()]!, successor, proposal, discardedAt, delivered, problem };
  }

  return { observer, schedule: schedule(), summary };
}
