/** The conditions under which to stop long-running work. */
export interface Deadline {
  readonly seconds?: number | undefined;
  /** Ends the work early, with what it has found by then. */
  readonly signal?: AbortSignal | undefined;
  readonly shouldStop?: (() => boolean) | undefined;
}

/** Returns a predicate that says whether to stop. `seconds` counts from this call. */
export function stopCondition({ seconds = Infinity, signal, shouldStop }: Deadline): () => boolean {
  const end = performance.now() + 1000 * seconds;
  return () => performance.now() >= end || signal?.aborted === true || shouldStop?.() === true;
}

/** The time limit, in seconds, of each optional analysis that follows a search, so that it hardly delays a known verdict. */
export const followUpSeconds = 2;

/**
 * The time limit, in seconds, for shortening a failing random run. Once a walker has found a violation, the other walkers get the
 * same time to finish the batches that have lower seeds.
 */
export const shorteningSeconds = 5;
