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

/** How long each analysis may delay a violation that is already known, in seconds. */
export const followUpSeconds = 2;

/** How long a failing random run may be shortened, and how long other walkers may then take to finish lower seeds. */
export const shorteningSeconds = 5;
