import { formatDuration, milliseconds, seconds, type Duration } from "../../../../protocols/core/index.ts";
import { raft } from "../../../../protocols/raft/index.ts";
import { wardLedger } from "../../../../protocols/services/index.ts";
import { scenario, type Scenario, type SeededOptions } from "../../../../course/scenarios/scenario.ts";
import { crash, fiveMilliseconds } from "../../../../course/scenarios/schedule.ts";
import { andheri, bandra, committee, dadar, kurla } from "../../../../course/scenarios/wards.ts";
import {
  payments,
  waitsOf,
  withSlowWard,
  type WardRaft,
} from "../../../../course/scenarios/raft/ward-raft.ts";
import { changeMembers } from "../../../../course/scenarios/raft/lost-members.ts";
import { longestWait } from "./maintenance.ts";

export interface DeadMemberOptions extends SeededOptions {
  /** Whether Dadar joins as a non-voting learner until it has caught up. */
  readonly learnsFirst: boolean;
  /** Whether the failed server is removed before Dadar is added, rather than after. */
  readonly removesFirst: boolean;
  /** Whether Dadar is reachable. False models a mistyped address. */
  readonly isDadarThere: boolean;
}

export interface DeadMemberSummary {
  /** The longest that a client waited for its answer, or Infinity if one was never answered. */
  readonly longestWait: Duration;
  /** The final membership, according to the server that has applied the most entries. */
  readonly members: readonly string[];
}

export const deadMemberMoments = {
  /** Andheri crashes permanently. */
  death: milliseconds(2_000),
  /** The administrator asks for the first change, and 4 s later for the second. */
  first: milliseconds(2_500),
  second: milliseconds(6_500),
  end: seconds(12),
} as const;

/**
 * Dadar replaces Andheri, which has crashed permanently. Dadar has an empty disk and a slow link, so it takes
 * seconds to catch up. A payment is requested every 10 ms.
 */
export const bmcDeadMember: Scenario<DeadMemberOptions, WardRaft, DeadMemberSummary> = scenario({
  name: "bmc-dead-member",
  title: "A dead server is replaced",
  defaults: { seed: 1, learnsFirst: true, removesFirst: true, isDadarThere: true },
  story({ learnsFirst, removesFirst, isDadarThere }) {
    const { death, first, second, end } = deadMemberMoments;
    return {
      protocol: raft({
        members: [bandra, kurla, andheri],
        service: wardLedger,
        learnsFirst,
        batchSize: 20,
        window: 1,
      }),
      nodes: committee.slice(0, 4),
      network: withSlowWard(fiveMilliseconds, dadar),
      schedule: [
        ...payments([bandra, kurla], {
          from: milliseconds(600),
          until: seconds(10),
          every: milliseconds(10),
        }),
        ...(isDadarThere ? [] : [crash(dadar)]),
        crash(andheri, death),
        changeMembers(kurla, "remove", andheri, removesFirst ? first : second),
        changeMembers(kurla, "add", dadar, removesFirst ? second : first),
      ],
      untilTime: end,
      summary(run) {
        const latest = run.states
          .filter((state) => state !== null)
          .toSorted((a, b) => b.replica.lastApplied - a.replica.lastApplied)[0]!;
        return {
          longestWait: longestWait(waitsOf(run.trace)),
          members: latest.replica.members.map((node) => committee[node]!),
        };
      },
    };
  },
});

const yesNo = [true, false] as const;

/** Tabulates how long clients wait under each way of replacing the failed server in `bmcDeadMember`. */
export function deadMemberTable() {
  return yesNo.flatMap((removesFirst) =>
    yesNo.flatMap((learnsFirst) =>
      yesNo.map((isDadarThere) => {
        const { longestWait, members } = bmcDeadMember.run({
          removesFirst,
          learnsFirst,
          isDadarThere,
        }).summary;
        return {
          first: removesFirst ? "remove the dead ward" : "add Dadar",
          "Dadar begins": learnsFirst ? "as a learner" : "with a vote",
          "its address": isDadarThere ? "right" : "wrong",
          "longest wait": longestWait === Infinity ? "for ever" : formatDuration(longestWait),
          "members at the end": members.join(", "),
        };
      }),
    ),
  );
}
