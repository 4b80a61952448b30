import {
  itemAt,
  milliseconds,
  seconds,
  type Effect,
  type NodeId,
  type Protocol,
  type Time,
} from "../../../protocols/core/index.ts";
import { raft, withForcedMembers } from "../../../protocols/raft/index.ts";
import { wardLedger } from "../../../protocols/services/index.ts";
import { scenario, type Scenario, type SeededOptions } from "../scenario.ts";
import { crash, fiveMilliseconds, outage, reconnect, separate, submit } from "../schedule.ts";
import { andheri, bandra, colaba, committee, dadar, kurla } from "../wards.ts";
import { letLead, payments, waitsOf, type WardRaft } from "./ward-raft.ts";

const changeMembers = (node: NodeId, change: "add" | "remove", server: NodeId, at: Time) =>
  submit(node, { kind: "reconfigure", change, server }, at);

export interface LostMajorityOptions extends SeededOptions {
  /**
   * What happened to Bandra and Kurla. The administrator cannot tell these cases apart, since neither gives a
   * reply.
   */
  readonly others: "dead for good" | "without a connection";
  /** How long before the failure of Bandra and Kurla the partition cut Andheri off, in milliseconds. */
  readonly behind: number;
  /** Whether Andheri's disk is rewritten to make it the only member. Dadar and Colaba are added later. */
  readonly isForced: boolean;
}

export interface LostMajoritySummary {
  /**
   * The number of payments acknowledged before the failure. `paidInAndheri` and `paidInBandra` count those acknowledged later.
   */
  readonly paidBefore: number;
  readonly paidInAndheri: number;
  readonly paidInBandra: number;
  /** The number of acknowledged payments that are missing from Andheri's final ledger. */
  readonly missing: number;
  /** The final membership, according to Andheri. */
  readonly members: readonly string[];
}

export const lostMajorityMoments = {
  failure: milliseconds(2_000),
  /** Andheri is stopped, its disk is rewritten, and it restarts. */
  forced: milliseconds(3_000),
  /** The partition heals, which reconnects Bandra and Kurla if they are still up. */
  back: milliseconds(6_000),
  end: seconds(8),
} as const;

/**
 * A three-member cluster loses its majority: only Andheri still responds. A payment is requested every 20 ms at Bandra, and later
 * at Andheri too.
 */
export const bmcLostMajority: Scenario<LostMajorityOptions, WardRaft, LostMajoritySummary> = scenario({
  name: "bmc-lost-majority",
  title: "Two of the three members stop responding",
  defaults: { seed: 1, others: "dead for good", behind: 200, isForced: true },
  story({ others, behind, isForced }) {
    const { failure, forced, back, end } = lostMajorityMoments;
    const protocol = raft({ members: [bandra, kurla, andheri], service: wardLedger, learnsFirst: true });
    const afterForcing = {
      from: forced + seconds(0.6),
      until: forced + seconds(2.6),
      every: milliseconds(20),
    };
    const groups = [[andheri], [bandra, kurla]];

    return {
      protocol: isForced ? withForcedDisk(protocol) : protocol,
      nodes: committee,
      network: fiveMilliseconds,
      schedule: [
        letLead(milliseconds(700), bandra, kurla),
        letLead(milliseconds(700), bandra, andheri),
        ...payments([bandra], { from: milliseconds(900), until: failure, every: milliseconds(20) }),
        separate("Andheri's link", groups, failure - milliseconds(behind)),
        ...(others === "dead for good" ? [bandra, kurla].map((node) => crash(node, failure)) : []),
        ...(isForced ? outage(andheri, forced, forced + 1) : []),
        ...payments([andheri], afterForcing, firstInAndheri),
        ...payments([bandra], afterForcing, firstInBandra),
        changeMembers(andheri, "add", dadar, forced + milliseconds(1_000)),
        changeMembers(andheri, "add", colaba, forced + milliseconds(2_000)),
        reconnect("Andheri's link", back),
      ],
      untilTime: end,
      summary(run) {
        const paid = waitsOf(run.trace).filter(({ answeredAt }) => answeredAt !== null);
        const countPaid = (from: number, to: number): number =>
          paid.filter(({ client }) => client >= from && client < to).length;
        const { sessions, members } = run.states[andheri]!.replica;
        return {
          paidBefore: countPaid(0, firstInAndheri),
          paidInAndheri: countPaid(firstInAndheri, firstInBandra),
          paidInBandra: countPaid(firstInBandra, Infinity),
          missing: paid.filter(({ client }) => itemAt(sessions, client) === null).length,
          members: members.map((node) => committee[node]!),
        };
      },
    };
  },
});

const [firstInAndheri, firstInBandra] = [1_000, 2_000] as const;

/** Makes Andheri restart from a disk that lists it as the only member. */
function withForcedDisk(protocol: Protocol<WardRaft>): Protocol<WardRaft> {
  return {
    ...protocol,
    step(state, input, context) {
      if (input.kind !== "start" || input.persisted === null || context.self !== andheri)
        return protocol.step(state, input, context);
      const persisted = withForcedMembers(input.persisted, [andheri]);
      const write: Effect<WardRaft> = { kind: "persist", value: persisted };
      const started = protocol.step(state, { kind: "start", persisted }, context);
      return { state: started.state, effects: [write, ...started.effects] };
    },
  };
}

const endings = {
  "dead; the operator waits": { isForced: false },
  "dead; configuration forced": {},
  "partitioned; configuration forced": { others: "without a connection" },
} as const;

/**
 * Tabulates the ledgers' contents for each way that `bmcLostMajority` can end.
 *
 * @param behind - How long before the failure Andheri was partitioned, in milliseconds.
 */
export function lostMajorityTable(behind: number) {
  return Object.entries(endings).map(([ending, options]) => {
    const { summary } = bmcLostMajority.run({ behind, ...options });
    return {
      "Bandra and Kurla are": ending,
      "paid before": summary.paidBefore,
      "paid later in Andheri": summary.paidInAndheri,
      "paid later in Bandra": summary.paidInBandra,
      "missing in Andheri's ledger": summary.missing,
    };
  });
}
