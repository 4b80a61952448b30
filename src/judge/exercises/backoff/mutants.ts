import { milliseconds, seconds, type Duration, type TimerSpan } from "../../../protocols/core/index.ts";
import type { NamedSolution } from "../../core/exercise.ts";

export interface Refusal {
  readonly attempt: number;
  readonly roundTrip: Duration;
  readonly cap: Duration;
}

export interface BackoffModule {
  readonly backoff: (refusal: Refusal) => TimerSpan;
}

/** The longest random wait of the reference. */
export const ceiling = ({ attempt, roundTrip, cap }: Refusal): Duration =>
  Math.floor(Math.min(cap, roundTrip * 2 ** Math.min(attempt - 1, 30)));

export const reference: BackoffModule = { backoff: (refusal) => ({ min: 0, max: ceiling(refusal) }) };

/** Turns named backoff functions into solutions. */
export const rules = (
  named: Readonly<Record<string, BackoffModule["backoff"]>>,
): readonly NamedSolution<BackoffModule>[] =>
  Object.entries(named).map(([name, backoff]) => ({ name, module: { backoff }, reference }));

const exactly = (span: Duration): TimerSpan => ({ min: span, max: span });

/** Common mistakes. */
export const mutants = rules({
  "doubles its wait without a cap or randomness, as the stub does": ({ attempt, roundTrip }) =>
    exactly(roundTrip * 2 ** attempt),
  "doubles the wait up to the cap, without randomness": (refusal) => exactly(ceiling(refusal)),
  "retries immediately": () => exactly(0),
  "always waits for one round trip": ({ roundTrip, cap }) => exactly(Math.min(roundTrip, cap)),
  "always waits for the full cap": ({ cap }) => exactly(cap),
  "doubles the wait, with only microseconds of randomness": (refusal) => {
    const max = ceiling(refusal);
    return { min: Math.max(0, max - 20), max };
  },
  "draws from 0 to one round trip at every attempt": ({ roundTrip, cap }) => ({
    min: 0,
    max: Math.min(roundTrip, cap),
  }),
  "draws from 0 to the cap from the first attempt": ({ cap }) => ({ min: 0, max: cap }),
  "starts with 0.1 to 1 second, whatever the round trip": ({ attempt, cap }) => ({
    min: Math.min(cap / 2, milliseconds(100) * 2 ** Math.min(attempt - 1, 20)),
    max: Math.min(cap, seconds(1) * 2 ** Math.min(attempt - 1, 20)),
  }),
  "lets min reach the cap, where no randomness is left": ({ attempt, roundTrip, cap }) => {
    const wait = roundTrip * 2 ** Math.min(attempt - 1, 30);
    return { min: Math.floor(Math.min(cap, wait)), max: Math.floor(Math.min(cap, 2 * wait)) };
  },
  "ignores the cap": ({ attempt, roundTrip }) => ({
    min: 0,
    max: roundTrip * 2 ** Math.min(attempt - 1, 30),
  }),
  "computes the power with a shift, which overflows at attempt 31": ({ attempt, roundTrip, cap }) => ({
    min: 0,
    max: Math.min(cap, roundTrip * (1 << attempt)),
  }),
  "rounds with “| 0”, which overflows at 31 bits": ({ attempt, roundTrip, cap }) => ({
    min: 0,
    max: Math.min(cap, roundTrip * 2 ** Math.min(attempt - 1, 30)) | 0,
  }),
  "does not round": (refusal) => ({
    min: 0,
    max: Math.min(refusal.cap, (refusal.roundTrip / 7) * 1.5 ** Math.min(refusal.attempt, 30)),
  }),
  "waits less after each refusal": ({ attempt, roundTrip, cap }) => ({
    min: 0,
    max: Math.floor(Math.min(cap, (8 * roundTrip) / 2 ** Math.min(attempt, 30))),
  }),
  "returns to short waits after every four attempts": (refusal) => ({
    min: 0,
    max: ceiling({ ...refusal, attempt: 1 + ((refusal.attempt - 1) % 4) }),
  }),
  "waits at least eight round trips": (refusal) => {
    const max = Math.min(refusal.cap, 8 * refusal.roundTrip + ceiling(refusal));
    return { min: Math.min(8 * refusal.roundTrip, Math.floor(max / 2)), max };
  },
});
