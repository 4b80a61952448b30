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

/** Degrees north and east. */
const positions = {
  Mumbai: { north: 19.08, east: 72.88 },
  Delhi: { north: 28.61, east: 77.21 },
  Bengaluru: { north: 12.97, east: 77.59 },
  Chennai: { north: 13.08, east: 80.27 },
  Kolkata: { north: 22.57, east: 88.36 },
  Hyderabad: { north: 17.39, east: 78.49 },
  Guwahati: { north: 26.14, east: 91.74 },
} as const;

export type City = keyof typeof positions;

export const cities = Object.keys(positions) as readonly City[];

/**
 * Estimates the one-way latency between two cities. Light in fibre travels 200 km per millisecond, cables are
 * assumed to be 1.5 times the great-circle distance, and every message takes a further 0.5 ms.
 */
export function cityLatency(from: City, to: City): Duration {
  const local = milliseconds(0.5);
  return from === to ? local : local + milliseconds(Number(((kilometres(from, to) * 1.5) / 200).toFixed(1)));
}

/** The city of each node; acceptors and proposers in the order of their nodes. */
export interface CityPlacement {
  readonly acceptors: readonly City[];
  readonly coordinator: City;
  readonly proposers: readonly City[];
}

export function latencyBetweenCities({ acceptors, coordinator, proposers }: CityPlacement): LatencyBetween {
  const nodeCities = [...acceptors, coordinator, ...proposers];
  return (from, to) => {
    const [fromCity, toCity] = [nodeCities[from], nodeCities[to]];
    if (fromCity === undefined || toCity === undefined) {
      throw new RangeError(
        `Cannot compute the latency from node ${from} to node ${to}: only ${nodeCities.length} nodes have a city.`,
      );
    }
    return cityLatency(fromCity, toCity);
  };
}

/** The haversine formula. */
function kilometres(from: City, to: City): number {
  const [a, b] = [positions[from], positions[to]];
  const radians = (degrees: number): number => (degrees * Math.PI) / 180;
  const half = (degrees: number): number => Math.sin(radians(degrees) / 2) ** 2;
  const chord =
    half(b.north - a.north) + Math.cos(radians(a.north)) * Math.cos(radians(b.north)) * half(b.east - a.east);
  return 2 * 6371 * Math.asin(Math.sqrt(chord));
}
