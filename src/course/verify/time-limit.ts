// Ends synchronous code that never returns. Only Node can do that from within the same thread; in a browser, the stop button does.

export class TimeLimitError extends Error {
  override readonly name = "TimeLimitError";
  /** Whether the process hardly ran in that time. */
  readonly wasSuspended: boolean;

  constructor(wasSuspended: boolean) {
    super("The time limit was reached.");
    this.wasSuspended = wasSuspended;
  }
}

const sandbox: { work?: () => unknown } = {};

/** @throws TimeLimitError after terminating the work, whose `finally` blocks have not run. */
export function withTimeLimit<T>(seconds: number, work: () => T): T {
  if (typeof process === "undefined" || typeof process.getBuiltinModule !== "function") return work();
  const { createContext, runInContext } = process.getBuiltinModule("node:vm");
  const before = process.cpuUsage();
  sandbox.work = work;
  try {
    const options = { timeout: Math.ceil(1000 * seconds), displayErrors: false };
    return runInContext("work()", createContext(sandbox), options) as T;
  } catch (error) {
    if ((Object(error) as { code?: unknown }).code !== "ERR_SCRIPT_EXECUTION_TIMEOUT") throw error;
    throw new TimeLimitError(process.cpuUsage(before).user / 1e6 < seconds / 20);
  } finally {
    delete sandbox.work;
  }
}
