import { milliseconds, nodes, type Duration, type NodeId, type Time } from "../../../protocols/core/index.ts";
import type { FastSizes, Recovery } from "../../../protocols/fast-paxos/index.ts";
import { requireIntegerInRange, type SeededOptions } from "../scenario.ts";
import { committee, wards } from "../wards.ts";

export interface ContentionOptions extends SeededOptions {
  /** `classic`: no fast rounds, which is Paxos with phase 1 done in advance. */
  readonly rounds: "fast" | "classic";
  /** How acceptors recover from a collision. */
  readonly recovery: Recovery;
  readonly acceptors: number;
  /** Null for Lamport's sizes: majorities, and the smallest fast quorums that go with them. */
  readonly quorums: FastSizes | null;
  /** The number of proposers, 1 to 6. Each proposes a different value. */
  readonly proposers: number;
  /** The time between two proposals. */
  readonly gap: Duration;
  /** `random`: the gap is the mean of an exponential distribution, as with independent clients. */
  readonly arrivals: "even" | "random";
  /** The minimum latency of a message. */
  readonly latency: Duration;
  /** The mean of an exponentially distributed extra latency. */
  readonly jitter: Duration;
  /** The minimum latency by sender and receiver; null if it is the same everywhere. */
  readonly between: LatencyBetween | null;
  /** The minimum retry timeout. The actual timeout is random, up to twice as long. */
  readonly patience: Duration;
  readonly untilTime: Time;
}

/** @throws RangeError for the first invalid option. */
export function validateOptions(options: ContentionOptions): void {
  const { acceptors, proposers, gap, latency, jitter, untilTime } = options;
  requireIntegerInRange("acceptors", acceptors, 1, maxAcceptors);
  requireIntegerInRange("proposers", proposers, 1, maxProposers);
  for (const [name, duration] of Object.entries({ gap, latency, jitter })) {
    if (Number.isInteger(duration) && duration >= 0) continue;
    throw new RangeError(
      `${name} must be a whole number of microseconds, such as milliseconds(5); got ${duration}.`,
    );
  }
  if (!(untilTime < Infinity)) {
    throw new RangeError(`untilTime must be finite, so that every run ends; got ${untilTime}.`);
  }
}

/** The nodes of each role; no node has two roles. */
export interface Participants {
  readonly acceptors: readonly NodeId[];
  readonly coordinator: NodeId;
  readonly proposers: readonly NodeId[];
  readonly names: readonly string[];
  /** The value that each proposer proposes. */
  readonly plans: readonly string[];
}

const corporators = ["Desai", "Patil", "Kulkarni", "Shinde", "Naik", "Sawant"] as const;
const plans = ["drains", "pumps", "roads", "lights", "parks", "schools"] as const;

export const maxProposers = corporators.length;

/** Limited by the number of ward names. */
export const maxAcceptors = wards.length;

/**
 * Assigns names to the roles: wards are acceptors, the Mayor coordinates, and corporators propose and learn.
 */
export function participantsFor(acceptors: number, proposers: number): Participants {
  const others = wards.filter((ward) => !(committee as readonly string[]).includes(ward));
  return {
    acceptors: nodes(acceptors),
    coordinator: acceptors,
    proposers: nodes(proposers).map((index) => acceptors + 1 + index),
    names: [
      ...[...committee, ...others].slice(0, acceptors),
      "the Mayor",
      ...corporators.slice(0, proposers),
    ],
    plans: plans.slice(0, proposers),
  };
}

/** When the first proposal is made; the messages that open round 1 have almost always arrived by then. */
export const opening: Time = milliseconds(100);

/** The minimum latency of a message between two nodes. */
export type LatencyBetween = (from: NodeId, to: NodeId, participants: Participants) => Duration;

/**
 * Assigns the acceptors to the proposers round-robin. Messages from a proposer to its own acceptors take `near`, and all other
 * messages take `far`.
 */
export function nearAndFar(near: Duration, far: Duration): LatencyBetween {
  return (from, to, { acceptors, proposers }) => {
    const proposer = proposers.indexOf(from);
    const isOwn = proposer >= 0 && acceptors.includes(to) && to % proposers.length === proposer;
    return isOwn ? near : far;
  };
}
