import { milliseconds, type Duration } from "../../../../protocols/core/index.ts";
import type { LatencyBetween } from "../../../../course/scenarios/fast-paxos/options.ts";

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
