import {
  createRandom,
  milliseconds,
  nodes,
  type Duration,
  type Random,
  type Time,
} from "../../../protocols/core/index.ts";

/**
 * The faults of a run. Each fault identifies its victims by their offset from the leader rather than by node ID, so that one
 * schedule fits protocols with different numbers of nodes.
 */
export interface FaultSchedule {
  /** The faults, in chronological order. */
  readonly troubles: readonly ScheduledFault[];
  /** When clients stop sending requests. */
  readonly until: Time;
}

/** A fault with a start and an end. */
export type ScheduledFault = NodeFault | LinkFault;

export interface NodeFault extends Interval {
  readonly kind:
    /** The nodes lose everything but their disks, and restart at the end. */
    | "crash"
    /** The nodes are partitioned from all others, but not from each other. */
    | "cut off"
    /**
     * The processes are paused: messages wait, and at the end the nodes continue as if no time had passed.
     */
    | "standstill"
    /** The processes run only a fifth of the time, with pauses shorter than any timeout. */
    | "slow";
  /**
   * The nodes that fail, as offsets from the current leader: 0 is the leader, 1 the next node, and so on.
   * Offsets 0 to 2f exist in every protocol that tolerates f faults.
   */
  readonly places: readonly number[];
}

/** Affects the links between all nodes. */
export interface LinkFault extends Interval {
  readonly kind: "bad links";
  /** The probability that a message is lost; `duplication` is the probability that it is duplicated. */
  readonly loss: number;
  readonly duplication: number;
}

interface Interval {
  readonly from: Time;
  readonly to: Time;
}

/** The time at which clients start. A leader has been elected by then. */
export const opening: Time = 1_000_000;

/** A slow node is paused for `slowPause` out of every `slowTurn`. */
export const slowTurn: Duration = 50_000;
export const slowPause: Duration = 40_000;

interface DrawOptions {
  /** The maximum number of nodes that are faulty at the same time. */
  readonly f: number;
  readonly seed: number;
}

/** Each kind of fault in a schedule; none needs more than f faulty nodes. */
export const faultKinds = [
  "leader crashes",
  "followers crash",
  "leader cut off",
  "leader stands still",
  "leader slow",
  "bad links",
] as const;

export type FaultKind = (typeof faultKinds)[number];

/**
 * The schedule for a seed: every kind of fault once, with time to recover in between. The order, the
 * durations and the other nodes that fail with the leader are random.
 *
 * @throws RangeError if f or the seed is not a whole number, or f is below 1.
 */
export function randomSchedule({ f, seed }: DrawOptions): FaultSchedule {
  validateFaultCount(f);
  const random = createRandom(seed, "troubles");
  const troubles: ScheduledFault[] = [];
  let from = opening;
  for (const name of random.shuffle(faultKinds)) {
    from += milliseconds(random.integer(600, 900));
    const fault = drawFault(name, f, from, random);
    troubles.push(fault);
    from = fault.to;
  }
  return { troubles, until: from + milliseconds(700) };
}

/**
 * The leader and f - 1 other nodes crash at once and restart after 1.5 seconds. There are no other faults.
 */
export function randomOutage({ f, seed }: DrawOptions): FaultSchedule {
  validateFaultCount(f);
  const random = createRandom(seed, "troubles");
  const from = opening + milliseconds(500) + random.integer(0, milliseconds(500));
  const to = from + milliseconds(1_500);
  const crash: ScheduledFault = { kind: "crash", from, to, places: withLeader(f - 1, f, random) };
  return { troubles: [crash], until: to + milliseconds(1_000) };
}

/** The kind of a fault. */
export function faultKindOf(fault: ScheduledFault): FaultKind {
  if (fault.kind === "crash") return fault.places.includes(0) ? "leader crashes" : "followers crash";
  const kinds = {
    "cut off": "leader cut off",
    standstill: "leader stands still",
    slow: "leader slow",
  } as const;
  return fault.kind === "bad links" ? fault.kind : kinds[fault.kind];
}

function drawFault(name: FaultKind, f: number, from: number, random: Random): ScheduledFault {
  const drawEnd = (min: number, max: number): number => from + milliseconds(random.integer(min, max));
  const drawVictims = (): readonly number[] => withLeader(random.integer(0, f - 1), f, random);

  switch (name) {
    case "leader crashes":
      return { kind: "crash", from, to: drawEnd(800, 1_400), places: drawVictims() };
    case "followers crash":
      return { kind: "crash", from, to: drawEnd(800, 1_400), places: followers(f, f, random) };
    case "leader cut off":
      return { kind: "cut off", from, to: drawEnd(800, 1_400), places: drawVictims() };
    case "leader stands still":
      return { kind: "standstill", from, to: drawEnd(600, 1_000), places: [0] };
    case "leader slow":
      return { kind: "slow", from, to: drawEnd(500, 900), places: [0] };
    case "bad links":
      return { kind: "bad links", from, to: drawEnd(600, 1_000), loss: 0.1, duplication: 0.1 };
  }
}

function withLeader(others: number, f: number, random: Random): readonly number[] {
  return [0, ...followers(others, f, random)];
}

/** Picks `count` offsets from 1 to 2f, since every protocol has at least 2f followers. */
function followers(count: number, f: number, random: Random): readonly number[] {
  const places = random.shuffle(nodes(2 * f + 1).slice(1));
  return places.slice(0, count).toSorted((a, b) => a - b);
}

function validateFaultCount(f: number): void {
  if (Number.isInteger(f) && f >= 1) return;
  throw new RangeError(`f, the number of faulty nodes, must be a whole number of at least 1; got ${f}.`);
}
