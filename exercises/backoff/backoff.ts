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

/** How long to wait before the next ballot. The timer runs for a random whole number of microseconds from min to max. */
export function backoff({ attempt, roundTrip }: Refusal): TimerSpan {
  // TODO: This doubles the wait after each nack, but so does every other proposer.
  const wait = roundTrip * 2 ** attempt;
  return { min: wait, max: wait };
}
