// Ends synchronous code that never returns. Node can terminate it from within the same thread. A browser cannot, so there the
// kernel has every loop of a cell call a hook, which throws.
import { runningCall, type RunningCall } from "../../engine/check/index.ts";

/** A busy machine reaches any limit on time, so this error proves nothing until {@link exceeds} says so. */
export class TimeLimitError extends Error {
  override readonly name = "TimeLimitError";
  /** The call of a model's code that was running, if any. */
  readonly call: RunningCall | null = runningCall();
  readonly #startedAt: number;
  readonly #endedAt = now();
  readonly #processorSeconds: number;

  constructor(startedAt: number, processorSeconds: number) {
    super("The time limit was reached.");
    [this.#startedAt, this.#processorSeconds] = [startedAt, processorSeconds];
  }

  /**
   * Whether the work itself has taken this many seconds: it has had the processor for half of them. Code that sleeps looks like
   * a process that gets no turn, so it is given ten times as long.
   *
   * @param since counts only the part from this reading of {@link now}.
   */
  exceeds(seconds: number, since = this.#startedAt): boolean {
    // A timer may fire a millisecond early.
    const elapsed = (this.#endedAt - since + 2) / 1000;
    const used = this.#processorSeconds - (since - this.#startedAt) / 1000;
    return elapsed >= (used >= seconds / 2 ? seconds : 10 * seconds);
  }
}

/** The factor for the time limits of work that has already been started this many times, and was only slow. */
export const patience = (attempts: number): number => 3 ** attempts;

/** Bound before a search wraps the clock, which would blame the model's code for reading it. */
export const now: () => number = performance.now.bind(performance);

function processorSeconds(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1e6;
}

const sandbox: { work?: () => unknown } = {};

/** @throws TimeLimitError after ending the work, whose `finally` blocks may not have run. */
export function withTimeLimit<T>(seconds: number, work: () => T): T {
  if (typeof process === "undefined" || typeof process.getBuiltinModule !== "function")
    return withLoopHook(seconds, work);
  const { createContext, runInContext } = process.getBuiltinModule("node:vm");
  const [start, before] = [now(), processorSeconds()];
  sandbox.work = work;
  try {
    const options = { timeout: Math.ceil(1000 * seconds), displayErrors: false };
    return runInContext("work()", createContext(sandbox), options) as T;
  } catch (error) {
    if ((Object(error) as { code?: unknown }).code !== "ERR_SCRIPT_EXECUTION_TIMEOUT") throw error;
    throw new TimeLimitError(start, processorSeconds() - before);
  } finally {
    delete sandbox.work;
  }
}

/** The browser's kernel, which shares no module with the course, calls the global under this key: see `loop-hooks.ts` there. */
const loopHook = Symbol.for("paxoslab.loopHook");

/** A browser has no clock for processor time. A longer gap between two calls of the hook counts as this much. */
const maxGapMs = 20;

function withLoopHook<T>(seconds: number, work: () => T): T {
  const start = now();
  let [last, usedMs] = [start, 0];
  const outer = Reflect.get(globalThis, loopHook) as (() => void) | undefined;
  let expiry: TimeLimitError | undefined;
  Reflect.set(globalThis, loopHook, () => {
    outer?.();
    const time = now();
    usedMs += Math.min(time - last, maxGapMs);
    last = time;
    if (time >= start + 1000 * seconds) throw (expiry ??= new TimeLimitError(start, usedMs / 1000));
  });
  try {
    const result = work();
    if (expiry === undefined) return result;
  } catch (error) {
    if (expiry === undefined) throw error;
  } finally {
    Reflect.set(globalThis, loopHook, outer);
  }
  // The work may have caught the error, or wrapped it in another.
  throw expiry;
}
