import {
  createRandom,
  milliseconds,
  nodes,
  seconds,
  type Duration,
  type Effect,
  type NodeId,
  type Property,
  type Protocol,
  type Random,
  type Time,
  type ProtocolTypes,
  type StepInvariant,
  type CrashBefore,
  type Scheduled,
} from "../../protocols/core/index.ts";
import type { Referee } from "./cluster.ts";
import { defaultFaults, randomFaults, type FaultProfile } from "./faults.ts";
import { unreliableNetwork, type Network } from "./network.ts";
import { withOrigin, type Repetition, type Run } from "./run.ts";
import { namesOf } from "./setup.ts";
import { simulate } from "./simulate.ts";

/**
 * A fault schedule: the requests and faults of one randomised run, as data. Each can be removed independently, which
 * lets {@link shrinkStorm} minimise a failing run.
 */
export interface Storm<V extends ProtocolTypes> {
  /** Seeds the network and the timers. */
  readonly seed: number;
  /** The number of nodes, or their names. */
  readonly nodes: number | readonly string[];
  readonly network: Network;
  /** The speed of each node's clock; 1 is exact. */
  readonly clockRates: readonly number[];
  /** The requests, faults and crash points of the run. */
  readonly happenings: readonly StormEvent<V>[];
}

/** One request or fault in a random fault schedule. */
export type StormEvent<V extends ProtocolTypes> = Planned<V> | CrashPoint;

/** A request or a fault at a moment of virtual time. */
export interface Planned<V extends ProtocolTypes> extends Scheduled<V> {
  readonly kind: "planned";
}

/** A crash point: the node crashes just before its `nth` effect of this kind, counted from 1. */
export interface CrashPoint {
  readonly kind: "strike";
  readonly node: NodeId;
  readonly effect: Effect<ProtocolTypes>["kind"];
  readonly nth: number;
}

/** The protocol for a randomised test, with the properties to check and the limits of each run. */
export interface SystemUnderTest<V extends ProtocolTypes> {
  readonly protocol: Protocol<V>;
  readonly properties: readonly Property<V>[];
  readonly stepInvariants?: readonly StepInvariant<V>[];
  /** Stop after this many steps of nodes. By default 100,000. */
  readonly untilSteps?: number;
  /** Stop at this moment, for a protocol that never becomes quiet, because its leader sends heartbeats. */
  readonly untilTime?: Time;
  /** Once the schedule has ended, stop after this many steps without a decision. */
  readonly untilIdle?: number;
  /** `off` keeps no events for runs without a violation. */
  readonly trace?: "full" | "off";
  /** Makes a referee for each run; see {@link Setup.referee}. */
  readonly referee?: () => Referee<V>;
}

/** Simulates a {@link Storm}, stopping at the first violation. */
export function runStorm<V extends ProtocolTypes>(system: SystemUnderTest<V>, storm: Storm<V>): Run<V> {
  const { protocol, properties, untilSteps = 100_000, untilTime = Infinity } = system;
  const { untilIdle, trace, referee, stepInvariants } = system;
  const { happenings, ...conditions } = storm;
  const run = (change: Repetition<V> = {}): Run<V> =>
    simulate({
      ...conditions,
      protocol,
      properties,
      ...(stepInvariants && { stepInvariants }),
      untilSteps,
      untilTime,
      ...(untilIdle !== undefined && { untilIdle }),
      ...(trace !== undefined && { trace }),
      ...(referee && { referee: referee() }),
      schedule: happenings.filter((happening) => happening.kind === "planned"),
      crashBefore: happenings.flatMap((happening) => crashBefore<V>(happening)),
      ...change,
    });
  // `simulate` cannot repeat a run with a referee, which is stateful, but here each repetition gets a new one.
  return referee ? withOrigin(run(), { protocol, properties, setup: null, repeat: run }) : run();
}

function crashBefore<V extends ProtocolTypes>(happening: StormEvent<V>): readonly CrashBefore<V>[] {
  if (happening.kind !== "strike") return [];
  const { node, nth, effect: kind } = happening;
  return [{ node, nth, effect: (effect) => effect.kind === kind }];
}

/** Converts scheduled requests and faults into the events of a {@link Storm}. */
export function planned<V extends ProtocolTypes>(schedule: readonly Scheduled<V>[]): readonly Planned<V>[] {
  return schedule.map((scheduled) => ({ kind: "planned", ...scheduled }));
}

/** Describes the requests and faults from which {@link drawStorm} generates randomised runs. */
export interface StormProfile<V extends ProtocolTypes> {
  readonly nodes: number | readonly string[];
  /** Draws the client requests between time 0 and `calm`, when the faults end. */
  readonly requests: (allNodes: readonly NodeId[], calm: Time, random: Random) => readonly Scheduled<V>[];
  /**
   * A request to send to each node after the faults, so that a correct protocol finishes. Without it, nodes are only
   * restarted.
   */
  readonly late?: (node: NodeId) => V["request"];
  /** By default {@link unreliableNetwork}. */
  readonly network?: Network;
  /** By default, three crashes, two pauses, two partitions and two cut links within two seconds. Every disk survives. */
  readonly faults?: Omit<FaultProfile, "until">;
  /** The maximum number of crashes in the middle of a step; 3 by default. */
  readonly strikes?: number;
  /** Such a crash happens just before one of a node's first `strikesAmong` writes, sends or decisions; 8 by default. */
  readonly strikesAmong?: number;
  /** The maximum relative clock drift; 0.2 by default. */
  readonly clockDrift?: number;
  /** The possible durations of the fault period, from which each run draws one. */
  readonly lengths?: readonly Time[];
  /**
   * The delays after the fault period at which each crashed node is restarted and each node gets the `late` request. By
   * default there are four, the last after 1,000 seconds, since waiting costs nothing in virtual time.
   */
  readonly wakeUps?: readonly Duration[];
}

/**
 * A short fault period packs all faults into one round of messages (about 40 ms on the unreliable network), and a long
 * one spreads them out.
 */
const lengths: readonly Time[] = [milliseconds(100), milliseconds(400), defaultFaults.until];

/**
 * Generates the requests and faults of a randomised run from a seed. After the faults, every node is restarted and
 * receives the profile's `late` request, if it has one.
 */
export function drawStorm<V extends ProtocolTypes>(profile: StormProfile<V>, seed: number): Storm<V> {
  const random = createRandom(seed);
  const allNodes = nodes(namesOf(profile.nodes).length);
  const {
    strikes = 3,
    strikesAmong = 8,
    clockDrift = 0.2,
    faults = defaultFaults,
    network = unreliableNetwork,
    wakeUps = [1, 10, 100, 1_000].map(seconds),
  } = profile;
  const calm = random.pick(profile.lengths ?? lengths);
  return {
    seed,
    nodes: profile.nodes,
    network,
    clockRates: allNodes.map(() => 1 - clockDrift + 2 * clockDrift * random.unit()),
    happenings: [
      ...planned(profile.requests(allNodes, calm, random)),
      ...planned(randomFaults<V>(allNodes, { ...randomSubset(faults, random), until: calm }, random)),
      ...Array.from({ length: random.integer(0, strikes) }, () =>
        drawCrashPoint(faults.crashing ?? allNodes, strikesAmong, random),
      ),
      ...allNodes.flatMap((node) =>
        recoveryEvents(
          node,
          wakeUps.map((later) => calm + later),
          profile.late,
        ),
      ),
    ],
  };
}

/**
 * Disables each kind of fault in half of the runs, because one kind can mask another (Groce and others, *Swarm
 * Testing*, 2012). This finds the hardest planted bugs several times sooner.
 */
function randomSubset(faults: Omit<FaultProfile, "until">, random: Random): Omit<FaultProfile, "until"> {
  const sometimes = (count: number): number => (random.chance(0.5) ? count : 0);
  return {
    ...faults,
    crashes: sometimes(faults.crashes),
    pauses: sometimes(faults.pauses),
    partitions: sometimes(faults.partitions),
    cuts: sometimes(faults.cuts),
  };
}

function drawCrashPoint(crashing: readonly NodeId[], among: number, random: Random): CrashPoint {
  const effect = random.pick(["persist", "send", "decide"] as const);
  return { kind: "strike", node: random.pick(crashing), effect, nth: random.integer(1, among) };
}

/**
 * Schedules a restart of the node at each of these times, followed by the `late` request. One restart is not enough, because a
 * crash in the middle of a step may happen after the fault period.
 */
function recoveryEvents<V extends ProtocolTypes>(
  node: NodeId,
  times: readonly Time[],
  late: ((node: NodeId) => V["request"]) | undefined,
): readonly StormEvent<V>[] {
  const schedule = times.flatMap((at): readonly Scheduled<V>[] => {
    const restart: Scheduled<V> = { at, action: { kind: "restart", node } };
    if (late === undefined) return [restart];
    return [restart, { at: at + milliseconds(1), action: { kind: "request", node, request: late(node) } }];
  });
  return planned(schedule);
}
