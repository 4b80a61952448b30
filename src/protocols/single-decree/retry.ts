import { milliseconds, type Duration, type TimerSpan } from "../core/index.ts";

/** A proposer's timeout and backoff for each attempt. They affect liveness but never safety. */
export interface RetryPolicy {
  /** The timeout of attempt number `attempt` (1, 2, …), after which the proposer tries again. */
  readonly patience: (attempt: number) => TimerSpan;
  /** How long to back off after attempt number `attempt` has been rejected with a nack. */
  readonly backoff: (attempt: number) => TimerSpan;
}

/**
 * Randomised exponential backoff, as in Ethernet (Metcalfe and Boggs, *Ethernet: Distributed Packet Switching for
 * Local Computer Networks*, 1976): a proposer waits for a random time below a ceiling that doubles with each
 * attempt. Proposers that follow the same deterministic rule can pre-empt each other forever unless their waits
 * outgrow the network's delays, whereas randomness ends the duel whatever the bounds.
 *
 * @param options `roundTrip` is the duration of an undisturbed phase, and `cap` limits the wait.
 */
export function randomisedBackoff(
  options: { readonly roundTrip?: Duration; readonly cap?: Duration } = {},
): RetryPolicy {
  const roundTrip = options.roundTrip ?? milliseconds(100);
  const cap = options.cap ?? roundTrip * 64;
  const ceiling = (attempt: number): Duration => Math.min(cap, roundTrip * 2 ** Math.min(attempt, 30));
  return {
    patience: (attempt): TimerSpan => ({ min: 2 * roundTrip, max: 2 * roundTrip + ceiling(attempt) }),
    backoff: (attempt): TimerSpan => ({ min: 0, max: ceiling(attempt) }),
  };
}

/** The parameters of a deterministic backoff policy. */
export interface FixedRule {
  /** The duration of an uncontended phase. The timeout is three times as long. By default 100 ms. */
  readonly roundTrip?: Duration;
  /** The backoff after the first nack. With 0, the proposer retries immediately. */
  readonly first: Duration;
}

/** Backs off for the same time after every nack. */
export function fixedBackoff({ roundTrip, first }: FixedRule): RetryPolicy {
  return deterministicPolicy(roundTrip, () => first);
}

/** Exponential backoff without jitter: the wait doubles after each nack, up to `cap`, which by default is unlimited. */
export function doublingBackoff({
  roundTrip,
  first,
  cap = Infinity,
}: FixedRule & { readonly cap?: Duration }): RetryPolicy {
  return deterministicPolicy(roundTrip, (attempt) => Math.min(cap, first * 2 ** Math.min(attempt - 1, 30)));
}

function deterministicPolicy(
  roundTrip = milliseconds(100),
  wait: (attempt: number) => Duration,
): RetryPolicy {
  const exactly = (span: Duration): TimerSpan => ({ min: span, max: span });
  return {
    patience: () => exactly(3 * roundTrip),
    backoff: (attempt) => exactly(wait(attempt)),
  };
}
