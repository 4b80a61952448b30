import {
  formatDuration,
  majority,
  milliseconds,
  minutes,
  seconds,
  type Duration,
  type NodeId,
  type Time,
} from "../../../../protocols/core/index.ts";
import {
  randomisedBackoff,
  singleDecree,
  singleDecreeSafety,
  type Roles,
  type SingleDecree,
} from "../../../../protocols/single-decree/index.ts";
import {
  requireIntegerInRange,
  scenario,
  type Scenario,
  type SeededOptions,
} from "../../../../course/scenarios/scenario.ts";
import { partition, submit, wardAndOthers, wardProposes } from "../../../../course/scenarios/schedule.ts";
import {
  corporatorCount,
  corporatorNames,
  corporators,
  corporatorsOf,
  drains,
  pumps,
  representativeOf,
  wardOf,
  type Ward,
} from "../../../../course/scenarios/wards.ts";
import { monsoonNetwork } from "../../../../course/scenarios/paxos/monsoon-network.ts";
import { summariseMeeting, type MeetingSummary } from "./committee.ts";

export interface SplitOptions extends SeededOptions {
  /** How many of the 227 nodes are on the first side of the partition. */
  readonly firstSide: number;
  /** When the partition heals. */
  readonly healAt: Time;
  readonly medianLatency: Duration;
}

export interface SplitSummary extends MeetingSummary {
  /** How many nodes on each side had learned a decision before the network healed. */
  readonly beforeHealing: { readonly firstSide: number; readonly secondSide: number };
}

/** A partition splits the 227 nodes in two, with a proposer on each side. */
export const bmcSplit: Scenario<SplitOptions, SingleDecree<string>, SplitSummary> = scenario({
  name: "bmc-split",
  title: "114 corporators can decide, 113 cannot",
  defaults: { seed: 114, firstSide: 114, healAt: seconds(30), medianLatency: milliseconds(80) },
  story({ firstSide, healAt, medianLatency }) {
    requireIntegerInRange("firstSide", firstSide, 1, corporatorCount - 1);
    const [left, right] = [corporators.slice(0, firstSide), corporators.slice(firstSide)];
    const proposers = [left[0] as NodeId, right[0] as NodeId];
    const quorums = majority(corporators);
    const label = `${left.length} | ${right.length}`;
    return {
      title: `${left.length} corporators on one side, ${right.length} on the other`,
      protocol: singleDecree<string>({
        quorums,
        learners: proposers,
        audience: corporators,
        retry: randomisedBackoff({ roundTrip: 6 * medianLatency, cap: seconds(5) }),
      }),
      nodes: corporatorNames,
      network: monsoonNetwork({ medianLatency, loss: 0 }),
      schedule: [
        ...partition(label, [left, right], 0, healAt),
        ...proposers.map((node, side) =>
          submit(node, { kind: "propose", value: side === 0 ? drains : pumps }, milliseconds(10)),
        ),
      ],
      properties: singleDecreeSafety(quorums),
      untilTime: healAt + minutes(2),
      groupOf: wardOf,
      summary(run) {
        const early = run.decisions.filter(({ at }) => at < healAt);
        const inFirst = early.filter(({ node }) => node < firstSide).length;
        return {
          ...summariseMeeting(run, quorums),
          beforeHealing: { firstSide: inFirst, secondSide: early.length - inFirst },
        };
      },
    };
  },
});

export interface MeetingOptions extends SeededOptions {
  /** The ward that is partitioned from `cutOffAt` to `healAt`; null for no partition. */
  readonly cutOffWard: Ward | null;
  readonly cutOffAt: Time;
  readonly healAt: Time;
  /** The ward whose messages are delayed by `lateBy`, in both directions. */
  readonly lateWard: Ward | null;
  readonly lateBy: Duration;
  /** The median of the log-normal latency distribution. */
  readonly medianLatency: Duration;
  /** The probability that a message is lost. */
  readonly loss: number;
  /** Whether Dadar proposes too, at the same moment as Kurla. */
  readonly rival: boolean;
  /** Replacement implementations for some of the roles. */
  readonly roles?: Partial<Roles<string>>;
}

/**
 * Kurla and Dadar propose at the same time, while Bandra is partitioned and Andheri's messages are half an
 * hour late. When the partition heals, Bandra's representative proposes its own value and learns through
 * Paxos which value was already chosen.
 */
export const bmcMeeting: Scenario<MeetingOptions, SingleDecree<string>, MeetingSummary> = scenario({
  name: "bmc-meeting",
  title: "227 corporators, two proposals, Bandra cut off, Andheri half an hour late",
  defaults: {
    seed: 2019,
    cutOffWard: "Bandra",
    cutOffAt: milliseconds(60),
    healAt: minutes(10),
    lateWard: "Andheri",
    lateBy: minutes(30),
    medianLatency: milliseconds(80),
    loss: 0.02,
    rival: true,
  },
  story(options) {
    validateOptions(options);
    const quorums = majority(corporators);
    const representatives = (["Kurla", "Dadar", "Bandra"] as const).map(representativeOf);
    const protocol = singleDecree<string>({
      quorums,
      learners: representatives,
      audience: corporators,
      retry: randomisedBackoff({ roundTrip: 6 * options.medianLatency }),
      ...(options.roles === undefined ? {} : { roles: options.roles }),
    });
    return {
      protocol,
      nodes: corporatorNames,
      network: monsoonNetwork(options),
      schedule: schedule(options),
      properties: singleDecreeSafety(quorums),
      // Allow time for the late messages, but stop a run that can never decide.
      untilTime: options.healAt + 2 * options.lateBy + minutes(30),
      groupOf: wardOf,
      summary: (run) => summariseMeeting(run, quorums),
    };
  },
});

function validateOptions({ cutOffWard, cutOffAt, healAt, lateWard, lateBy }: MeetingOptions): void {
  if (lateWard !== null) corporatorsOf(lateWard);
  if (cutOffWard !== null && healAt <= cutOffAt) {
    throw new RangeError(
      `healAt must come after cutOffAt; got ${formatDuration(healAt)} and ${formatDuration(cutOffAt)}.`,
    );
  }
  if (!Number.isInteger(lateBy) || lateBy < 0) {
    throw new RangeError(
      `lateBy must be a whole number of microseconds, such as minutes(30); got ${lateBy}.`,
    );
  }
}

function schedule({ cutOffWard, cutOffAt, healAt, rival }: MeetingOptions) {
  const proposals = [
    wardProposes("Kurla", 0, drains),
    ...(rival ? [wardProposes("Dadar", milliseconds(5), pumps)] : []),
  ];
  if (cutOffWard === null) return proposals;
  return [
    ...proposals,
    ...partition(`${cutOffWard} cut off`, wardAndOthers(cutOffWard), cutOffAt, healAt),
    wardProposes(cutOffWard, healAt + milliseconds(100), promenade),
  ];
}

export const promenade = "₹200 crore for the Bandra promenade";
