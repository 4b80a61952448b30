import { checkpoint, Interruption } from "../interruption.ts";

/** A computation that yields whenever it has been interrupted, and can be continued later. */
export type Work<T = void> = Generator<void, T>;

/**
 * Calls a function until it returns without having been interrupted. Up to its last checkpoint, the function must change nothing
 * but caches, which let each call get further than the one before.
 */
export function* pausable<T>(attempt: () => T): Work<T> {
  for (;;) {
    try {
      checkpoint();
      return attempt();
    } catch (error) {
      if (!(error instanceof Interruption)) throw error;
    }
    yield;
  }
}
