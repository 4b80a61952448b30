import { stepLimits } from "../../engine/check/index.ts";
import { withTimeLimit } from "../../tools/verify/index.ts";

/** Setting a time limit costs far more than calling a clause, so this many states share one. */
const statesPerLimit = 5_000;

/**
 * Calls a function that evaluates the clauses with 0, 1, 2 and so on, and returns the first number for which it is true, or -1.
 * @throws TimeLimitError
 */
export function repeatUntil(maxCount: number, isDone: (index: number) => boolean): number {
  for (let start = 0; start < maxCount; start += statesPerLimit) {
    let index = start;
    const end = Math.min(maxCount, start + statesPerLimit);
    withTimeLimit(stepLimits.seconds, () => {
      while (index < end && !isDone(index)) index++;
    });
    if (index < end) return index;
  }
  return -1;
}
