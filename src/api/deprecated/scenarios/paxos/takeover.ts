import {
  majority,
  milliseconds,
  nodes,
  type Duration,
  type NodeId,
  type Time,
} from "../../../../protocols/core/index.ts";
import type { Promise as Promised } from "../../../../protocols/multi-paxos/index.ts";
import type { LedgerCommand, LedgerResult, LedgerState } from "../../../../protocols/services/index.ts";
import {
  randomisedBackoff,
  singleDecree,
  singleDecreeSafety,
  type SingleDecree,
} from "../../../../protocols/single-decree/index.ts";
import type { Trace } from "../../../../engine/sim/index.ts";
import type { WardLog } from "../../../../course/scenarios/multi-paxos/ward-log.ts";
import {
  requireIntegerInRange,
  scenario,
  sentIn,
  type Scenario,
  type SeededOptions,
} from "../../../../course/scenarios/scenario.ts";
import { reliableNetwork } from "../../../../course/scenarios/schedule.ts";
import { bandra, committee, drains, pumps } from "../../../../course/scenarios/wards.ts";
import { propose } from "../../../../course/scenarios/paxos/committee.ts";
import { successionIn, summariseMeeting, type MeetingSummary } from "./committee.ts";

export interface TakeoverOptions extends SeededOptions {
  /**
   * How many of the other four nodes get Bandra's accept request before it crashes, in the order Kurla, Andheri, Dadar, Colaba.
   * With 0, Bandra crashes right after phase 1. With 3, a majority accepts, so the value is chosen although Bandra never learns
   * that.
   */
  readonly acceptsSent: number;
  /** The node that proposes next: 1 (Kurla) to 4 (Colaba). */
  readonly successor: NodeId;
  readonly takeoverAt: Time;
  /** The values that Bandra and its successor propose. */
  readonly plans: readonly [string, string];
  readonly latency: { readonly min: Duration; readonly max: Duration };
}

/** Bandra crashes between phase 1 and the end of phase 2, and another node, by default Kurla, proposes. */
export const bmcTakeover: Scenario<TakeoverOptions, SingleDecree<string>, MeetingSummary> = scenario({
  name: "bmc-takeover",
  title: "Bandra crashes after phase 1, Kurla takes over",
  defaults: {
    seed: 7,
    acceptsSent: 0,
    successor: 1,
    takeoverAt: milliseconds(60),
    plans: [drains, pumps],
    latency: { min: milliseconds(5), max: milliseconds(15) },
  },
  story({ acceptsSent, successor, takeoverAt, plans, latency }) {
    requireIntegerInRange("acceptsSent", acceptsSent, 0, 4);
    if (!Number.isInteger(successor) || successor <= bandra || successor >= committee.length) {
      throw new RangeError(`successor must be a node from 1 (Kurla) to 4 (Colaba); got ${successor}.`);
    }
    const members = nodes(committee.length);
    const quorums = majority(members);
    return {
      protocol: singleDecree<string>({ quorums, retry: randomisedBackoff({ roundTrip: 2 * latency.max }) }),
      nodes: committee,
      network: reliableNetwork({ kind: "uniform", ...latency }),
      schedule: [propose(bandra, plans[0]), propose(successor, plans[1], takeoverAt)],
      crashBefore: [
        {
          node: bandra,
          // Bandra's accept request to itself is lost in the crash, so it is not counted.
          effect: (effect) =>
            effect.kind === "send" && effect.message.kind === "accept" && effect.to !== bandra,
          nth: acceptsSent + 1,
        },
      ],
      properties: singleDecreeSafety(quorums),
      summary: (run) => summariseMeeting(run, quorums),
    };
  },
});

/** A table row that shows what Kurla finds when it takes over from Bandra. */
export interface TakeoverRow {
  readonly "accepts sent": number;
  readonly "votes at ballot 1:0": number;
  readonly "chosen there?": "yes" | "no";
  readonly "Kurla is told": string;
  readonly "Kurla asks for": string;
}

/** Tabulates what Kurla finds for each number of accept requests that Bandra sent before crashing. */
export function takeoverTable(
  options: Partial<TakeoverOptions>,
  accepts: readonly number[] = [0, 1, 2, 3],
): readonly TakeoverRow[] {
  return accepts.map((acceptsSent) => {
    const { earlierVotes, reports, proposes } = successionIn(
      bmcTakeover.run({ ...options, acceptsSent }).trace,
    );
    return {
      "accepts sent": acceptsSent,
      "votes at ballot 1:0": earlierVotes,
      "chosen there?": earlierVotes >= 3 ? "yes" : "no",
      "Kurla is told": reports.map((value) => value ?? "nothing").join(", "),
      "Kurla asks for": proposes ?? "nothing: it learned first",
    };
  });
}

/** How a node became the Multi-Paxos leader. */
export interface LogTakeover {
  readonly leader: NodeId;
  /** The time of its first heartbeat as leader. */
  readonly at: Time;
  /** The promises that it received, in order of arrival. */
  readonly promises: readonly {
    readonly from: NodeId;
    readonly promise: Promised<LedgerState, LedgerCommand, LedgerResult>;
  }[];
}

/**
 * Finds the leader that was elected in the given round.
 *
 * @throws RangeError if there was none.
 */
export function takeoverIn({ events }: Trace<WardLog>, round: number): LogTakeover {
  const first = sentIn({ events }).find(
    ({ message }) => message.kind === "heartbeat" && message.ballot.round === round,
  );
  if (first === undefined) throw new RangeError(`No leader was elected in round ${round}.`);
  const { node: leader, at } = first;
  const promises = events.flatMap((event) =>
    event.kind === "deliver" && event.node === leader && event.message.kind === "promise"
      ? [{ from: event.from, promise: event.message }]
      : [],
  );
  return { leader, at, promises };
}
