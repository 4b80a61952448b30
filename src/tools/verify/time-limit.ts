// Ends synchronous code that never returns. Node can terminate it from within the same thread. A browser cannot, so there the
// kernel has every loop of a cell call a hook, which throws.
import { runningCall, type RunningCall } from "../../engine/check/index.ts";
import { processorSeconds } from "./deadline.ts";

export class TimeLimitError extends Error {
  override readonly name = "TimeLimitError";
  /** Whether the process hardly ran in that time. */
  readonly wasSuspended: boolean;
  /** The call of a model's code that was running, if any, and when it was ended. */
  readonly call: RunningCall | null = runningCall();
  readonly endedAt: number = now();

  constructor(wasSuspended: boolean) {
    super("The time limit was reached.");
    this.wasSuspended = wasSuspended;
  }
}

/** Bound before a search wraps the clock, which would blame the model's code for reading it. */
export const now: () => number = performance.now.bind(performance);

const sandbox: { work?: () => unknown } = {};

/** @throws TimeLimitError after ending the work, whose `finally` blocks may not have run. */
export function withTimeLimit<T>(seconds: number, work: () => T): T {
  if (typeof process === "undefined" || typeof process.getBuiltinModule !== "function")
    return withLoopHook(seconds, work);
  const { createContext, runInContext } = process.getBuiltinModule("node:vm");
  const before = processorSeconds()!;
  sandbox.work = work;
  try {
    const options = { timeout: Math.ceil(1000 * seconds), displayErrors: false };
    return runInContext("work()", createContext(sandbox), options) as T;
  } catch (error) {
    if ((Object(error) as { code?: unknown }).code !== "ERR_SCRIPT_EXECUTION_TIMEOUT") throw error;
    throw new TimeLimitError(processorSeconds()! - before < seconds / 20);
  } finally {
    delete sandbox.work;
  }
}

/** The browser's kernel, which shares no module with the course, calls the global under this key: see `loop-hooks.ts` there. */
const loopHook = Symbol.for("paxoslab.loopHook");

function withLoopHook<T>(seconds: number, work: () => T): T {
  const end = now() + 1000 * seconds;
  const outer = Reflect.get(globalThis, loopHook) as (() => void) | undefined;
  let expiry: TimeLimitError | undefined;
  Reflect.set(globalThis, loopHook, () => {
    outer?.();
    if (now() >= end) throw (expiry ??= new TimeLimitError(false));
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
