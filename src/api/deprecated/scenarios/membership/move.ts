import {
  majority,
  milliseconds,
  nodes,
  seconds,
  type Duration,
  type NodeId,
  type Time,
} from "../../../../protocols/core/index.ts";
import { multiPaxos, type Membership, type Reconfigure } from "../../../../protocols/multi-paxos/index.ts";
import { wardLedger } from "../../../../protocols/services/index.ts";
import { simulate, type Decided, type Run, type Scheduled } from "../../../../engine/sim/index.ts";
import {
  clientRequest,
  clientsServed,
  openFund,
  pay,
  seedWhereBandraLeads,
  wardLogSafety,
  type WardLog,
} from "../../../../course/scenarios/multi-paxos/ward-log.ts";
import { scenario, type Scenario, type SeededOptions } from "../../../../course/scenarios/scenario.ts";
import { crash, steadyNetwork, submit } from "../../../../course/scenarios/schedule.ts";
import {
  andheri,
  bandra,
  colaba,
  committee,
  dadar,
  kurla,
  worli,
} from "../../../../course/scenarios/wards.ts";
import { moves } from "../../../../course/scenarios/membership/busy-log.ts";

/** The sequence of configurations that replaces the old members by the new ones. */
export type MoveWay = "directly" | "jointly" | "one by one";

export interface MoveOptions extends SeededOptions {
  readonly way: MoveWay;
  /** The maximum number of slots in flight. A configuration chosen in slot s takes effect in slot s + `window`. */
  readonly window: number;
  /** The time between two payments, each requested at Bandra and at Dadar; null for no payments. */
  readonly every: Duration | null;
  /** Nodes that crash permanently. `after` is the time from the first reconfiguration request to the crash. */
  readonly deaths: { readonly nodes: readonly NodeId[]; readonly after: Duration } | null;
  /** How long the simulation runs after the first request. */
  readonly length: Duration;
}

/** The six node names: the three old members, followed by the three new ones. */
export const movingWards = [...committee, "Worli"] as const;

/** Bandra leads, so it is the last to leave when members are replaced one by one. */
const oldMembers = [kurla, andheri, bandra];
const newMembers = [dadar, colaba, worli];

/** When the reconfiguration starts. Bandra is the leader by then. */
const begin: Time = milliseconds(700);

/** The sequence of configurations, ending with the one that contains exactly the new members. */
export const configurationSteps = (way: MoveWay): readonly Membership[] => moves[way](oldMembers, newMembers);

/**
 * Replaces all members while payments continue.
 *
 * Seeds are tried from `seed` upwards until Bandra is the first leader.
 */
export const bmcMove: Scenario<MoveOptions, WardLog, MoveSummary> = scenario({
  name: "bmc-move",
  title: "All members are replaced",
  defaults: {
    seed: 1,
    way: "directly",
    window: 4,
    every: milliseconds(10),
    deaths: null,
    length: seconds(2.5),
  },
  story(options) {
    const seed = seedWhereBandraLeads(options.seed, (seed) => play({ ...options, seed }, begin - 1));
    const run = play({ ...options, seed }, begin + options.length);
    return {
      title: `${bmcMove.title}, ${options.way} (seed ${seed})`,
      run,
      summary: summariseMove(run, configurationSteps(options.way).length),
    };
  },
});

function play(options: MoveOptions, untilTime: Time): Run<WardLog> {
  const { seed, window, way, length, deaths } = options;
  const steps = configurationSteps(way);
  return simulate<WardLog>({
    protocol: multiPaxos({
      quorums: majority(oldMembers),
      service: wardLedger,
      window,
    }),
    nodes: movingWards,
    seed,
    network: steadyNetwork,
    schedule: [
      ask(begin - milliseconds(100), bandra, openingClient),
      ...payments(options),
      submit(bandra, reconfigure(steps, 0), begin),
      ...(deaths?.nodes.map((node) => crash(node, begin + deaths.after)) ?? []),
      ...newMembers.map((node) => ask(begin + length - milliseconds(500), node, lateClient(node))),
    ],
    clients: (decided) => nextStep(decided, steps),
    properties: wardLogSafety(),
    untilTime,
  });
}

/** The client that opens the fund. Every payment has its own client. */
const openingClient = 0;
/**
 * The ID of the client that sends a payment to a new member long after the change, to test whether that member serves clients.
 */
const lateClient = (node: NodeId): number => 10_000 + node;

const reconfigure = (steps: readonly Membership[], index: number): Reconfigure => ({
  kind: "reconfigure",
  number: index + 1,
  membership: steps[index]!,
});

/** When a node reports that a configuration was chosen, submits the next configuration to that node. */
function nextStep({ at: time, node, decision }: Decided<WardLog>, steps: readonly Membership[]) {
  if (decision.kind !== "reconfigured" || decision.number >= steps.length) return [];
  return [submit(node, reconfigure(steps, decision.number), time)];
}

function payments({ every, length }: MoveOptions): readonly Scheduled<WardLog>[] {
  if (every === null) return [];
  const count = Math.floor((length - milliseconds(600)) / every);
  return Array.from({ length: count }, (_, index) =>
    [bandra, dadar].map((node) => ask(begin - milliseconds(50) + index * every, node, index + 1)),
  ).flat();
}

function ask(time: Time, node: NodeId, client: number): Scheduled<WardLog> {
  const command = client === openingClient ? openFund(1_000) : pay(1);
  return submit(node, clientRequest(client, command), time);
}

export interface MoveSummary {
  /** How many configurations are in the log. */
  readonly configurations: number;
  /**
   * The number of slots from the one that holds the first configuration to the one in which the last takes effect. Null if the
   * change did not complete.
   */
  readonly slots: number | null;
  /** How many of the slots counted in `slots` hold a no-op. */
  readonly noOps: number;
  /** From the first request until a slot was applied under the last configuration; null if none was. */
  readonly time: Duration | null;
  /** The longest time between two answers to payments. */
  readonly longestSilence: Duration;
  /** The new members that answered a client at the end. */
  readonly serving: readonly NodeId[];
  /** The leaders, in order. */
  readonly leaders: readonly NodeId[];
}

/** @param steps - The number of configurations that a complete change goes through. */
function summariseMove(run: Run<WardLog>, steps: number): MoveSummary {
  const { decisions, states, trace } = run;
  const from = new Map<number, number>();
  const chosenIn = new Map<number, number>();
  const noOps = new Set<number>();
  let time: Duration | null = null;
  for (const { at: when, decision } of decisions) {
    if (decision.kind === "reconfigured") from.set(decision.number, decision.from);
    if (decision.kind !== "applied") continue;
    const { slot, value } = decision;
    if (value.kind === "reconfigure" && !chosenIn.has(value.number)) chosenIn.set(value.number, slot);
    if (value.kind === "no-op") noOps.add(slot);
    if (slot + 1 === from.get(steps)) time ??= when - begin;
  }
  const [first, last] = [chosenIn.get(1) ?? Infinity, from.get(steps) ?? Infinity];
  const answered = decisions.flatMap(({ at: when, decision }) =>
    decision.kind === "answered" && decision.client < lateClient(0) && when >= begin ? [when] : [],
  );
  const served = clientsServed(decisions);
  const leaders = trace.events.flatMap((event) =>
    event.kind === "send" && event.message.kind === "heartbeat" ? [event.message.ballot.node] : [],
  );
  return {
    configurations: chosenIn.size,
    slots: time === null ? null : last - first,
    noOps: [...noOps].filter((slot) => slot > first && slot < last).length,
    time,
    longestSilence: Math.max(0, ...answered.map((when, index) => when - (answered[index - 1] ?? when))),
    serving: states.flatMap((_, node) => (served.has(lateClient(node)) ? [node] : [])),
    leaders: leaders.filter((node, index) => node !== leaders[index - 1]),
  };
}

const pairs = nodes(movingWards.length).flatMap((node, _, all) =>
  all.filter((other) => other > node).map((other) => [node, other]),
);

/**
 * Counts how many of the 15 pairs of nodes can crash permanently without stopping the reconfiguration. The crash comes
 * `afterMilliseconds` after the first request. A pair counts if the change completes and every surviving new member serves
 * clients.
 */
export function pairsThatMayFail(way: MoveWay, afterMilliseconds: number): number {
  return pairs.filter((dead) => {
    const { time, serving } = bmcMove.run({
      way,
      every: null,
      deaths: { nodes: dead, after: milliseconds(afterMilliseconds) },
      length: milliseconds(2_000),
    }).summary;
    return time !== null && newMembers.every((ward) => dead.includes(ward) || serving.includes(ward));
  }).length;
}
