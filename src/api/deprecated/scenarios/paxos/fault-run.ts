import {
  createRandom,
  majority,
  milliseconds,
  nodes,
  seconds,
  type NodeId,
  type Random,
  type Time,
} from "../../../../protocols/core/index.ts";
import {
  randomisedBackoff,
  singleDecree,
  singleDecreeSafety,
  type Roles,
  type SingleDecree,
} from "../../../../protocols/single-decree/index.ts";
import { randomFaults, type Network, type Scheduled } from "../../../../engine/sim/index.ts";
import {
  requireIntegerInRange,
  scenario,
  type Scenario,
  type SeededOptions,
} from "../../../../course/scenarios/scenario.ts";
import { outage, submit } from "../../../../course/scenarios/schedule.ts";
import { committee } from "../../../../course/scenarios/wards.ts";
import { summariseMeeting, type MeetingSummary } from "./committee.ts";

export interface StormOptions extends SeededOptions {
  /** The number of nodes: 3, 4 or 5. */
  readonly members: number;
  /** Replacement implementations for some of the roles, to test whether Paxos stays safe with them. */
  readonly roles: Partial<Roles<string>>;
  /** The number of brief crashes, each followed by a restart after 1 ms with the disk intact. */
  readonly flickers: number;
  /** When crashes and partitions end. Messages are still lost and delayed afterwards. */
  readonly calmAt: Time;
}

/**
 * All members propose under random faults: messages are lost, duplicated, reordered and delayed; members
 * crash and restart; and there is one partition, one one-way partition and one pause. After `calmAt` they all
 * propose again. Each seed gives different faults.
 */
export const bmcStorm: Scenario<StormOptions, SingleDecree<string>, MeetingSummary> = scenario({
  name: "bmc-storm",
  title: "A monsoon night: every fault at once",
  defaults: { seed: 1, members: 5, roles: {}, flickers: 20, calmAt: milliseconds(300) },
  story(options) {
    const { members, roles, seed } = options;
    requireIntegerInRange("members", members, 3, committee.length);
    const quorums = majority(nodes(members));
    return {
      title: `${bmcStorm.title} (seed ${seed})`,
      protocol: singleDecree<string>({
        quorums,
        roles,
        retry: randomisedBackoff({ roundTrip: milliseconds(20), cap: milliseconds(320) }),
      }),
      nodes: committee.slice(0, members),
      network: unreliableNetwork,
      schedule: schedule(options, createRandom(seed, "troubles")),
      properties: singleDecreeSafety(quorums),
      untilTime: options.calmAt + seconds(30),
      summary: (run) => summariseMeeting(run, quorums),
    };
  },
});

/** The median latency is 10 ms, but one message in a hundred takes a third of a second or more. */
const unreliableNetwork: Network = {
  latency: { kind: "log-normal", median: milliseconds(10), sigma: 1.5 },
  loss: 0.1,
  duplication: 0.1,
  ordering: "any",
};

function schedule(options: StormOptions, random: Random): readonly Scheduled<SingleDecree<string>>[] {
  const { calmAt, flickers } = options;
  const members = nodes(options.members);
  const propose = (node: NodeId, at: Time): Scheduled<SingleDecree<string>> =>
    submit(node, { kind: "propose", value: `${committee[node]}'s plan` }, at);
  const downtime = milliseconds(1);
  const briefOutage = (): readonly Scheduled<SingleDecree<string>>[] => {
    const node = random.pick(members);
    const at = random.integer(0, calmAt - downtime);
    return outage(node, at, at + downtime);
  };
  return [
    ...members.map((node) => propose(node, random.integer(0, milliseconds(50)))),
    ...Array.from({ length: flickers }, briefOutage).flat(),
    ...randomFaults<SingleDecree<string>>(
      members,
      { until: calmAt, crashes: 0, pauses: 1, partitions: 1, cuts: 1 },
      random,
    ),
    ...members.map((node) => propose(node, calmAt + random.integer(0, milliseconds(200)))),
  ];
}
