// Reports a step that never returns, for a check that has no other thread to watch it.
import {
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
import { now, TimeLimitError, withTimeLimit } from "./time-limit.ts";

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
 * @throws ModelFault if a call of the model's code does not return.
 */
export async function withWatchdog<T>(stepSeconds: number, check: (watch: Watch) => Promise<T>): Promise<T> {
  if (stepSeconds === Infinity) return check(unwatched);
  for (let attempt = 0; ; attempt++) {
    const margin = (stepSeconds / 2) * 4 ** attempt;
    const start = now();
    try {
      // The final checks of a search take longer the longer it has run.
      return await check((work, seconds = 0) =>
        withModelTimeLimit(seconds + stepSeconds + margin + (now() - start) / 4_000, work),
      );
    } catch (error) {
      if (!(error instanceof TimeLimitError)) throw error;
      const { call, endedAt, wasSuspended } = error;
      // A step that sleeps forever looks like a suspended process, so that excuse counts only twice.
      if (call === null || (wasSuspended && attempt < 2) || endedAt - call.since < 1000 * stepSeconds)
        continue;
      throw new ModelFault(endlessCallText(call, formatCount(stepSeconds, "second")));
    }
  }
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
