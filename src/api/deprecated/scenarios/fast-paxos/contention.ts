import {
  majoritySize,
  milliseconds,
  nodes,
  type Duration,
  type NodeId,
} from "../../../../protocols/core/index.ts";
import { leastFast } from "../../../../protocols/fast-paxos/index.ts";
import type { ContentionOptions } from "../../../../course/scenarios/fast-paxos/options.ts";
import { contention } from "../../../../course/scenarios/fast-paxos/contention.ts";
import { cities, latencyBetweenCities, type City } from "./cities.ts";

export type Row = Readonly<Record<string, string | number>>;

/**
 * Checks by enumeration that every phase-1 quorum intersects every pair of fast quorums in a common acceptor.
 */
function alwaysIntersect(count: number, phase1: number, fast: number): boolean {
  // Sets of acceptors are bit masks. By symmetry, it is enough to check one phase-1 quorum.
  const phase1Quorum = 2 ** phase1 - 1;
  const groups = nodes(2 ** count).filter((group) => group.toString(2).split("1").length - 1 === fast);
  return groups.every((first) => groups.every((second) => (phase1Quorum & first & second) !== 0));
}

/** The size of the smallest safe fast quorum, found by trying all quorums. {@link leastFast} gives the same by a formula. */
export const leastFastByTrying = (count: number, phase1: number): number =>
  nodes(count)
    .map((node) => node + 1)
    .find((size) => alwaysIntersect(count, phase1, size)) ?? count;

/** Tabulates the fast quorum size for each cluster size, given majorities in phase 1. */
export const fastQuorumTable = (counts: readonly number[]): readonly Row[] =>
  counts.map((count) => {
    const majority = majoritySize(count);
    const fast = leastFast(count, majority);
    return {
      wards: count,
      majority,
      "fast quorum, by trying all": leastFastByTrying(count, majority),
      "by the formula": fast,
      "three quarters, rounded up": Math.ceil((3 * count) / 4),
      "may fail, classic": count - majority,
      "may fail, fast": count - fast,
    };
  });

/** The time to decide for a single, uncontended proposer, in milliseconds. */
export const timeAlone = (options: Partial<ContentionOptions>): number =>
  Number(((contention.run({ proposers: 1, ...options }).summary.timeToDecide ?? NaN) / 1000).toFixed(1));

/** A latency function in which the last `far` of five acceptors are 40 ms away instead of 10 ms. */
export const farWards =
  (far: number) =>
  (from: NodeId, to: NodeId): Duration =>
    milliseconds([from, to].some((node) => node >= 5 - far && node < 5) ? 40 : 10);

/** Compares classic and fast rounds for a single proposer when some of the five acceptors are remote. */
export const roundsWithFarWards = (numbers: readonly number[]) =>
  numbers.map((far) => ({
    "far wards, of five": far,
    "classic (ms)": timeAlone({ rounds: "classic", between: farWards(far) }),
    "fast (ms)": timeAlone({ between: farWards(far) }),
  }));

const acceptorCities: readonly City[] = ["Mumbai", "Delhi", "Bengaluru", "Kolkata", "Hyderabad"];

/** Places five acceptors, the coordinator and one proposer in Indian cities. */
export const acrossIndia = (proposer: City, leader: City): Pick<ContentionOptions, "between"> => ({
  between: latencyBetweenCities({ acceptors: acceptorCities, coordinator: leader, proposers: [proposer] }),
});

/** Compares the duration of a classic and a fast round for a proposer in each city. */
export const roundsAcrossIndia = (leader: City): readonly (Row & { readonly "saved (ms)": number })[] =>
  cities.map((city) => {
    const placement = acrossIndia(city, leader);
    const [classic, fast] = [timeAlone({ ...placement, rounds: "classic" }), timeAlone(placement)];
    return {
      "corporator in": city,
      "classic (ms)": classic,
      "fast (ms)": fast,
      "saved (ms)": Number((classic - fast).toFixed(1)),
    };
  });
