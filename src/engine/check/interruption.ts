// Cooperative cancellation of synchronous work, for deadlines and Ctrl-C. A model's code can be arbitrarily slow, so no
// state count bounds the running time. The engine has no clock: callers supply conditions, and long loops poll them at
// checkpoints.

/** Thrown by {@link checkpoint}. The interrupted work cannot be continued. */
export class Interruption extends Error {
  override readonly name = "Interruption";
}

/** The stop conditions of all enclosing calls of {@link interruptWhen}. */
let conditions: readonly (() => boolean)[] = [];

/** @throws Interruption if an enclosing {@link interruptWhen} asks for it. */
export function checkpoint(): void {
  for (const shouldStop of conditions) if (shouldStop()) throw new Interruption("The work was interrupted.");
}

/** Runs `work` with an additional stop condition. */
export const interruptWhen = <T>(shouldStop: () => boolean, work: () => T): T =>
  withConditions([...conditions, shouldStop], work);

/** Runs work that must be completed, such as reconstructing a counterexample, with all stop conditions suspended. */
export const uninterrupted = <T>(work: () => T): T => withConditions([], work);

/** The result of the work, or undefined if it was interrupted, whether by `shouldStop` or by an enclosing condition. */
export function unlessInterrupted<T>(work: () => T, shouldStop = (): boolean => false): T | undefined {
  try {
    return interruptWhen(shouldStop, work);
  } catch (error) {
    if (error instanceof Interruption) return undefined;
    throw error;
  }
}

function withConditions<T>(inner: typeof conditions, work: () => T): T {
  const outer = conditions;
  conditions = inner;
  try {
    return work();
  } finally {
    conditions = outer;
  }
}
