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
  type Vocabulary,
  type StepInvariant,
  type CrashBefore,
  type Scheduled,
} from "../../protocols/core/index.ts";
import type { Referee } from "./cluster.ts";
import { everyFault, randomFaults, type FaultProfile } from "./faults.ts";
import { stormyNetwork, type Network } from "./network.ts";
import type { Run } from "./run.ts";
import { namesOf } from "./setup.ts";
import { simulate } from "./simulate.ts";

/**
 * The requests and faults of one randomised run, as data. Each can be removed independently, which lets
 * {@link shrinkStorm} minimise a failing run.
 */
export interface Storm<V extends Vocabulary> {
  /** Seeds the network and the timers. */
  readonly seed: number;
  /** How many nodes, or their names. */
  readonly nodes: number | readonly string[];
  readonly network: Network;
  /** Clock of each node; 1 runs true. */
  readonly clockRates: readonly number[];
  readonly happenings: readonly Happening<V>[];
}

export type Happening<V extends Vocabulary> = Planned<V> | Strike;

/** A request or a fault at a moment of virtual time. */
export interface Planned<V extends Vocabulary> extends Scheduled<V> {
  readonly kind: "planned";
}

/** The node crashes just before its `nth` effect of this kind, counted from 1. */
export interface Strike {
  readonly kind: "strike";
  readonly node: NodeId;
  readonly effect: Effect<Vocabulary>["kind"];
  readonly nth: number;
}

/** The protocol for a randomised test, with the properties to check and the limits of each run. */
export interface SystemUnderTest<V extends Vocabulary> {
  readonly protocol: Protocol<V>;
  readonly properties: readonly Property<V>[];
  readonly stepInvariants?: readonly StepInvariant<V>[];
  /** Stop after this many steps of nodes. By default 100,000. */
  readonly untilSteps?: number;
  /** Stop at this moment, for a protocol that never becomes quiet, because its leader sends heartbeats. */
  readonly untilTime?: Time;
  /** Once the storm is over, stop after this many steps without a decision. */
  readonly untilIdle?: number;
  /** `off` keeps no events of a storm that breaks nothing. */
  readonly trace?: "full" | "off";
  /** Makes a referee for each run; see {@link Setup.referee}. */
  readonly referee?: () => Referee<V>;
}

/** Simulates a {@link Storm}, stopping at the first violation. */
export function runStorm<V extends Vocabulary>(system: SystemUnderTest<V>, storm: Storm<V>): Run<V> {
  const { protocol, properties, untilSteps = 100_000, untilTime = Infinity } = system;
  const { untilIdle, trace, referee, stepInvariants } = system;
  const { happenings, ...conditions } = storm;
  return simulate({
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
  });
}

function crashBefore<V extends Vocabulary>(happening: Happening<V>): readonly CrashBefore<V>[] {
  if (happening.kind !== "strike") return [];
  const { node, nth, effect: kind } = happening;
  return [{ node, nth, effect: (effect) => effect.kind === kind }];
}

/** Turns requests and faults into happenings of a storm. */
export function planned<V extends Vocabulary>(schedule: readonly Scheduled<V>[]): readonly Planned<V>[] {
  return schedule.map((scheduled) => ({ kind: "planned", ...scheduled }));
}

/** Describes the requests and faults from which {@link drawStorm} generates randomised runs. */
export interface StormProfile<V extends Vocabulary> {
  readonly nodes: number | readonly string[];
  /** The requests of clients between 0 and `calm`. */
  readonly requests: (everybody: readonly NodeId[], calm: Time, random: Random) => readonly Scheduled<V>[];
  /**
   * A request to each node after the storm, so that a correct protocol finishes. Without it, nodes are only restarted.
   */
  readonly late?: (node: NodeId) => V["request"];
  /** By default {@link stormyNetwork}. */
  readonly network?: Network;
  /** By default {@link everyFault}. */
  readonly faults?: Omit<FaultProfile, "until">;
  /** The most crashes in the middle of a step; by default 3. */
  readonly strikes?: number;
  /** Each happens at one of the first effects of its kind at its node: this many, by default 8. */
  readonly strikesAmong?: number;
  /** A clock may be wrong by this share; by default 0.2. */
  readonly clockDrift?: number;
  /** The possible lengths of a storm; each storm draws one. */
  readonly lengths?: readonly Time[];
  /**
   * How long after the storm each node is restarted, if it is down, and gets a request. By default four times, the last
   * after 1,000 seconds; waiting costs nothing in virtual time.
   */
  readonly wakeUps?: readonly Duration[];
}

/** Short storms put all faults into one round of messages (some 40 ms in the stormy network), long ones spread them. */
const lengths: readonly Time[] = [milliseconds(100), milliseconds(400), everyFault.until];

/**
 * Generates the requests and faults of a randomised run from a seed. After the faults, every node is restarted and
 * receives the profile's `late` request, if it has one.
 */
export function drawStorm<V extends Vocabulary>(profile: StormProfile<V>, seed: number): Storm<V> {
  const random = createRandom(seed);
  const everybody = nodes(namesOf(profile.nodes).length);
  const {
    strikes = 3,
    strikesAmong = 8,
    clockDrift = 0.2,
    faults = everyFault,
    network = stormyNetwork,
    wakeUps = [1, 10, 100, 1_000].map(seconds),
  } = profile;
  const calm = random.pick(profile.lengths ?? lengths);
  return {
    seed,
    nodes: profile.nodes,
    network,
    clockRates: everybody.map(() => 1 - clockDrift + 2 * clockDrift * random.unit()),
    happenings: [
      ...planned(profile.requests(everybody, calm, random)),
      ...planned(randomFaults<V>(everybody, { ...someOf(faults, random), until: calm }, random)),
      ...Array.from({ length: random.integer(0, strikes) }, () =>
        strike(faults.crashing ?? everybody, strikesAmong, random),
      ),
      ...everybody.flatMap((node) =>
        wakeUp(
          node,
          wakeUps.map((later) => calm + later),
          profile.late,
        ),
      ),
    ],
  };
}

/**
 * Leaves out each kind of fault in every other storm, because kinds of faults hide each other (Groce and others, *Swarm
 * Testing*, 2012). This finds the hardest planted bugs several times sooner.
 */
function someOf(faults: Omit<FaultProfile, "until">, random: Random): Omit<FaultProfile, "until"> {
  const sometimes = (count: number): number => (random.chance(0.5) ? count : 0);
  return {
    ...faults,
    crashes: sometimes(faults.crashes),
    pauses: sometimes(faults.pauses),
    partitions: sometimes(faults.partitions),
    cuts: sometimes(faults.cuts),
  };
}

function strike(crashing: readonly NodeId[], among: number, random: Random): Strike {
  const effect = random.pick(["persist", "send", "decide"] as const);
  return { kind: "strike", node: random.pick(crashing), effect, nth: random.integer(1, among) };
}

/** Restarts each node several times, because a crash in the middle of a step may come after the storm. */
function wakeUp<V extends Vocabulary>(
  node: NodeId,
  times: readonly Time[],
  late: ((node: NodeId) => V["request"]) | undefined,
): readonly Happening<V>[] {
  const schedule = times.flatMap((at): readonly Scheduled<V>[] => {
    const restart: Scheduled<V> = { at, action: { kind: "restart", node } };
    if (late === undefined) return [restart];
    return [restart, { at: at + milliseconds(1), action: { kind: "request", node, request: late(node) } }];
  });
  return planned(schedule);
}
