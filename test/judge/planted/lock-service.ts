import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { reference, freed, serving } from "../../../src/judge/exercises/lock-service/mutants.ts";

export const planted = variationsOf(reference, {
  "looks only at the first three expired clients": {
    expire: (lock, clients) => reference.expire(lock, clients.slice(0, 3)),
  },
  "keeps clients in a 32-bit mask": {
    expire(lock, clients) {
      const mask = clients.reduce((bits, client) => bits | (1 << client), 0);
      return lock.holder !== null && (mask & (1 << lock.holder)) !== 0 ? freed(lock) : lock;
    },
  },
  "compares tokens as 32-bit integers": {
    serve: (page, request) =>
      (request.token | 0) < (page.token | 0)
        ? { page, isAccepted: false }
        : reference.serve({ ...page, token: 0 }, request),
  },
  "wraps its tokens around after 9": {
    acquire(lock, client) {
      if (lock.holder !== null) return { lock, token: null };
      const token = (lock.token % 9) + 1;
      return { lock: { holder: client, token }, token };
    },
  },
});

export const contrived = variationsOf(reference, {
  "names the client that it refuses as the holder": {
    acquire: (lock, client) =>
      lock.holder === null
        ? reference.acquire(lock, client)
        : { lock: { ...lock, holder: client }, token: null },
  },
  "frees the lock when it refuses a client": {
    acquire: (lock, client) =>
      lock.holder === null ? reference.acquire(lock, client) : { lock: freed(lock), token: null },
  },
  "frees the lock when the list of expired clients is empty": {
    expire: (lock, clients) => (clients.length === 0 ? freed(lock) : reference.expire(lock, clients)),
  },
  "also lets the previous holder write": serving((last, { token }) => ({
    isAccepted: token >= last - 1,
    token: Math.max(last, token),
  })),
});
