import type { Duration, TimerSpan } from "paxoslab/core";

/** What a proposer knows when its ballot has been refused. */
export interface Refusal {
  /** The number of ballots that it has started for this value, from 1. */
  readonly attempt: number;
  /** The expected duration of one uninterrupted phase, in microseconds. The estimate may be wrong. */
  readonly roundTrip: Duration;
  /** The longest wait allowed, in microseconds. */
  readonly cap: Duration;
}

/** Keeps the power of 2 finite. Even with a round trip of 1 µs, the range grows to more than a quarter of an hour. */
const mostDoublings = 30;

/**
 * Randomised exponential backoff. Rivals draw independently from the same range, so each attempt has a chance of separating
 * them, and the range doubles until it has room for all of them or reaches the cap. It starts at one round trip, so that the
 * usual duel of two ends quickly.
 *
 * Duels end with probability 1, but not in every run: some sequence of random waits keeps any duel going.
 */
export function backoff({ attempt, roundTrip, cap }: Refusal): TimerSpan {
  const ceiling = roundTrip * 2 ** Math.min(attempt - 1, mostDoublings);
  return { min: 0, max: Math.floor(Math.min(cap, ceiling)) };
}
