import type { FencedLock, Lock } from "../../../course/systems/chubby/index.ts";
import { portOfFunctions } from "../../core/port.ts";
import type { CallSources } from "../../core/transcript.ts";

export interface LockServiceCalls extends FencedLock {
  /**
   * Lets client 1 acquire and release the lock `count` times. The solution's lock is opaque, so only a long history leads to
   * large tokens, and this makes it one question instead of thousands.
   *
   * It stops before the first grant that goes wrong, which the judge then repeats as an ordinary call.
   */
  readonly afterGrants: (
    lock: Lock,
    count: number,
  ) => { readonly lock: Lock; readonly tokens: readonly number[] };
}

export const sources: CallSources<LockServiceCalls> = {
  afterGrants: (source, lock, count) =>
    `Array.from({ length: ${count} }).reduce<any>(({ lock }) => { const granted = acquire(lock, 1); return { lock: release(granted.lock, granted.token!) }; }, { lock: ${source(lock)} })`,
};

export const port = portOfFunctions<FencedLock, LockServiceCalls>(
  "lock-service.ts",
  ["acquire", "release", "expire", "serve"],
  {
    state: "`lock` or `page`",
    calls: {
      afterGrants({ acquire, release }, initial, count) {
        const tokens: number[] = [];
        let lock = initial;
        try {
          while (tokens.length < count) {
            const { lock: held, token } = acquire(lock, 1);
            if (token === null || !Number.isSafeInteger(token) || token <= (tokens.at(-1) ?? -1)) break;
            const freed: unknown = release(held, token);
            if (typeof freed !== "object" || freed === null) break;
            lock = freed as Lock;
            tokens.push(token);
          }
        } catch {
          // The judge's own call reports the error, under the name of the function that throws it.
        }
        return { lock, tokens };
      },
    },
  },
);
