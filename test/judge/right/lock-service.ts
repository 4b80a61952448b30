import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { freed, reference, serving } from "../../../src/judge/exercises/lock-service/mutants.ts";

/** Right solutions that differ from the reference. */
export const variants = variationsOf(reference, {
  "keeps the next token in the lock, not the last one": {
    acquire: (lock, client) =>
      lock.holder === null
        ? { lock: { holder: client, token: lock.token + 1 }, token: lock.token }
        : { lock, token: null },
    release: (lock, token) => (token === lock.token - 1 ? freed(lock) : lock),
  },
  "counts when the lock becomes free, too": {
    release: (lock, token) => (token === lock.token ? { holder: null, token: token + 1 } : lock),
    expire: (lock, clients) =>
      reference.expire(lock, clients) === lock ? lock : { holder: null, token: lock.token + 1 },
  },
  "skips a few tokens": {
    acquire(lock, client) {
      const next = reference.acquire({ ...lock, token: lock.token + 10 }, client);
      return next.token === null ? { lock, token: null } : next;
    },
  },
  "lets anybody read, and forgets nothing": serving((last, { kind, token }) => ({
    isAccepted: kind === "read" || token >= last,
    token: Math.max(last, token),
  })),
  "keeps the lowest token that it would refuse": {
    serve(page, request) {
      const { page: next, isAccepted } = reference.serve({ ...page, token: page.token + 1 }, request);
      return isAccepted ? { page: { ...next, token: request.token - 1 }, isAccepted } : { page, isAccepted };
    },
  },
});
