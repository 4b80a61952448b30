import { stepLimits } from "../../engine/check/index.ts";
import { patience, TimeLimitError, withTimeLimit } from "../../tools/verify/index.ts";

/** Setting a time limit costs far more than calling a clause, so this many states share one. */
const statesPerLimit = 5_000;

let limit: number = stepLimits.seconds;

/**
 * Runs work that calls {@link repeatUntil}, and starts it again with a longer limit if the machine was only busy.
 * @throws TimeLimitError if a clause itself takes too long.
 */
export function patiently<T>(work: () => T): T {
  for (let attempt = 0; ; attempt++) {
    limit = patience(attempt) * stepLimits.seconds;
    try {
      return work();
    } catch (error) {
      if (!(error instanceof TimeLimitError) || error.exceeds(stepLimits.seconds)) throw error;
    }
  }
}

/**
 * Calls a function that evaluates the clauses with 0, 1, 2 and so on, and returns the first number for which it is true, or -1.
 * @throws TimeLimitError
 */
export function repeatUntil(maxCount: number, isDone: (index: number) => boolean): number {
  for (let start = 0; start < maxCount; start += statesPerLimit) {
    let index = start;
    const end = Math.min(maxCount, start + statesPerLimit);
    withTimeLimit(limit, () => {
      while (index < end && !isDone(index)) index++;
    });
    if (index < end) return index;
  }
  return -1;
}
