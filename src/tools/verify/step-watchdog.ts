// Reports a step that never returns, for a check that has no other thread to watch it.
import {
  AbandonedSpeculation,
  guardSpeculation,
  interruptWhen,
  ModelFault,
  neverEnds,
  failedStep,
  type RunningCall,
  survivingTermination,
  timingCalls,
  whileWatched,
  withWorkMeter,
  workMeter,
} from "../../engine/check/index.ts";
import { formatValue } from "../../protocols/core/index.ts";
import { formatCount, truncate } from "../../text/index.ts";
import { now, patience, TimeLimitError, withTimeLimit } from "./time-limit.ts";

/**
 * Runs a synchronous part of a check. It must enclose every call of the model's code.
 * @param seconds how long the work itself is expected to take, if that is more than a moment.
 */
export type Watch = <T>(work: () => T, seconds?: number) => T;

export const unwatched: Watch = (work) => work();

/**
 * Runs a check whose steps may each take this long. A limit on each step would cost more than the step, so the limit is on each
 * part of the check, which normally takes milliseconds. If it ends a part that was merely slow, the check starts again with a
 * longer one, so that the verdict does not depend on the machine.
 *
 * @param speculationSeconds the user's limit on a piece of speculative work, after which a search does without it on any machine.
 * @throws ModelFault if a call of the model's code does not return.
 */
export async function withWatchdog<T>(
  stepSeconds: number,
  check: (watch: Watch) => Promise<T>,
  speculationSeconds = Infinity,
): Promise<T> {
  if (stepSeconds === Infinity) return check(unwatched);
  for (let attempt = 0; ; attempt++) {
    const [factor, start] = [patience(attempt), now()];
    const guard = speculationGuard(stepSeconds, factor, speculationSeconds);
    try {
      return await check((work, seconds = 0) => {
        // The final checks of a search take longer the longer it has run.
        const limit = factor * (seconds + 1.5 * stepSeconds) + (now() - start) / 4_000;
        const remove = guardSpeculation(guard);
        try {
          return withModelTimeLimit(limit, work);
        } finally {
          remove();
        }
      });
    } catch (error) {
      if (!(error instanceof TimeLimitError)) throw error;
      const { call } = error;
      if (call !== null && error.exceeds(stepSeconds, call.since))
        throw new ModelFault(endlessCallText(call, formatCount(stepSeconds, "second")));
    }
  }
}

/** Abandons speculative work that is endless or has reached the user's limit. If it was only slow, the check starts again. */
function speculationGuard(stepSeconds: number, factor: number, usersSeconds: number) {
  const seconds = Math.min(usersSeconds, factor * stepSeconds);
  return <T>(work: () => T): T => {
    try {
      return withTimeLimit(seconds, work);
    } catch (error) {
      const isOver =
        error instanceof TimeLimitError && (seconds === usersSeconds || error.exceeds(stepSeconds));
      throw isOver ? new AbandonedSpeculation() : error;
    }
  };
}

export function endlessCallText({ step }: Pick<RunningCall, "step">, limit: string): string {
  if (step === undefined) return neverEnds("`initial`, or a property or predicate of the model,", limit);
  const state = truncate(formatValue(step.state), 2_000);
  return `${failedStep(step.node, step.input)}: ${neverEnds("`step`", limit)}\nIts state was ${state}.`;
}

/** Like `withTimeLimit`, for work of the engine. Termination skips `finally` blocks, so its settings are restored from outside. */
export const withModelTimeLimit = <T>(seconds: number, work: () => T): T =>
  whileWatched(() =>
    withWorkMeter(workMeter(), () =>
      interruptWhen(
        () => false,
        () => timingCalls(now, () => survivingTermination(() => withTimeLimit(seconds, work))),
      ),
    ),
  );
