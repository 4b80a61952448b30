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

export interface DrawOptions {
  /** The maximum number of nodes that are faulty at the same time. */
  readonly f: number;
  readonly seed: number;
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
