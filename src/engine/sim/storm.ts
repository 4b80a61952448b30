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
} from "../../protocols/core/index.ts";
import type { StepInvariant } from "../../protocols/core/model.ts";
import type { CrashBefore, Scheduled } from "../../protocols/core/schedule.ts";
import type { Referee } from "./cluster.ts";
import { everyFault, randomFaults, type FaultProfile } from "./faults.ts";
import { stormyNetwork, type Network } from "./network.ts";
import type { Run, Violation } from "./run.ts";
import { namesOf } from "./setup.ts";
import { simulate } from "./simulate.ts";

/**
 * All requests and faults of one run as data; each can be removed without the others.
 *
 * {@link shrinkStorm} removes everything that a failure does not need.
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

/** The protocol to test, and the properties that must hold. */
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

/** Simulates the storm. The run ends at the first violation. */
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

/** Which storms to draw: the possible faults, and the requests of clients. */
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

/** The storm of that seed. At its end, every node is restarted and gets a request. */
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

/** Which storms to run: those of the seeds `from`, `from` + 1, … */
export interface Swarm<V extends Vocabulary> extends SystemUnderTest<V> {
  readonly storms: StormProfile<V>;
  /** By default 1. */
  readonly from?: number;
  readonly runs: number;
  /** Called after every run, for example to count rare events. */
  readonly onRun?: (run: Run<V>) => void;
  /** Asked before each attempt to shrink a failing storm. Once it is true, the smallest storm so far is reported. */
  readonly shouldStopShrinking?: () => boolean;
}

/** The result of a swarm: how many storms ran, and the first one that broke a property. */
export interface SwarmReport<V extends Vocabulary> {
  /** Storms run so far, the failing one included. */
  readonly runs: number;
  readonly failure: StormFailure<V> | null;
}

export interface StormFailure<V extends Vocabulary> {
  /** The storm as drawn; its seed replays it. */
  readonly storm: Storm<V>;
  /** The smallest storm that still fails. */
  readonly shrunk: Storm<V>;
  /** The run of the shrunk storm. */
  readonly run: Run<V>;
  readonly violation: Violation;
}

/** Runs many random storms and shrinks the first one that fails: for systems too large to explore exhaustively. */
export function swarm<V extends Vocabulary>(search: Swarm<V>): SwarmReport<V> {
  const steps = swarmStepwise(search);
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/** {@link swarm} as a generator that yields after every storm, to show progress or to stop early. */
export function* swarmStepwise<V extends Vocabulary>(
  search: Swarm<V>,
): Generator<SwarmReport<V>, SwarmReport<V>> {
  const { storms, from = 1, runs, onRun } = search;
  for (let nth = 0; nth < runs; nth++) {
    const storm = drawStorm(storms, from + nth);
    const run = runStorm(search, storm);
    onRun?.(run);
    if (run.violation !== null) return { runs: nth + 1, failure: explain(search, storm) };
    yield { runs: nth + 1, failure: null };
  }
  return { runs, failure: null };
}

function explain<V extends Vocabulary>(system: Swarm<V>, storm: Storm<V>): StormFailure<V> {
  const shrunk = shrinkStorm(
    storm,
    (smaller) => system.shouldStopShrinking?.() !== true && runStorm(system, smaller).violation !== null,
  );
  const run = runStorm({ ...system, trace: "full" }, shrunk);
  if (run.violation === null) throw new Error("A shrunk storm fails by construction.");
  return { storm, shrunk, run, violation: run.violation };
}

/**
 * The smallest storm that still fails: without any one of its happenings, it passes.
 *
 * Zeller and Hildebrandt's delta debugging (*Simplifying and Isolating Failure-Inducing Input*, 2002): leaves out
 * smaller and smaller portions, and starts over after each success. Every trial runs the whole storm, because the
 * random draws change when a fault is missing.
 */
export function shrinkStorm<V extends Vocabulary>(
  storm: Storm<V>,
  fails: (storm: Storm<V>) => boolean,
): Storm<V> {
  let smallest = storm;
  let portion = Math.ceil(storm.happenings.length / 2);
  while (portion > 0) {
    const smaller = withoutSomePortion(smallest, portion).find(fails);
    if (smaller !== undefined) smallest = smaller;
    else portion = portion === 1 ? 0 : Math.ceil(portion / 2);
  }
  return smallest;
}

/** All storms that lack `size` consecutive happenings. */
export function withoutSomePortion<V extends Vocabulary>(storm: Storm<V>, size: number): readonly Storm<V>[] {
  const { happenings } = storm;
  const starts = Array.from({ length: Math.ceil(happenings.length / size) }, (_, nth) => nth * size);
  return starts.map((start) => ({ ...storm, happenings: happenings.toSpliced(start, size) }));
}
