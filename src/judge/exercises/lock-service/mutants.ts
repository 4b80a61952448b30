import type { FencedLock, Lock } from "../../../course/systems/chubby/index.ts";
import { inPlaceOf, unchangedStub, variationsOf } from "../../core/exercise.ts";

export const reference: FencedLock = {
  acquire(lock, client) {
    if (lock.holder !== null) return { lock, token: null };
    const token = lock.token + 1;
    return { lock: { holder: client, token }, token };
  },
  release: (lock, token) => (token === lock.token ? freed(lock) : lock),
  expire: (lock, clients) => (lock.holder !== null && clients.includes(lock.holder) ? freed(lock) : lock),
  serve(page, request) {
    if (request.token < page.token) return { page, isAccepted: false };
    return { page: { balance: balanceAfter(page.balance, request), token: request.token }, isAccepted: true };
  },
};

export const freed = (lock: Lock): Lock => ({ ...lock, holder: null });

type Request = Parameters<FencedLock["serve"]>[1];

const balanceAfter = (balance: number, request: Request): number =>
  request.kind === "write" ? request.balance : balance;

/** Serves a request if `isAccepted`, and remembers `token`. */
export const serving = (
  rule: (last: number, request: Request) => { readonly isAccepted: boolean; readonly token: number },
): Partial<FencedLock> => ({
  serve(page, request) {
    const { isAccepted, token } = rule(page.token, request);
    return {
      page: { balance: isAccepted ? balanceAfter(page.balance, request) : page.balance, token },
      isAccepted,
    };
  },
});

/** Wrong ideas about fencing tokens, the most common ones first. */
export const mutants = variationsOf(reference, {
  [unchangedStub]: {
    acquire: (_, client) => ({ lock: { holder: client, token: 1 }, token: 1 }),
    release: () => ({ holder: null, token: 0 }),
    expire: (lock) => lock,
    serve: (page, request) => ({
      page: { ...page, balance: balanceAfter(page.balance, request) },
      isAccepted: true,
    }),
  },
  "treats client 0 as no holder": {
    expire: (lock, clients) => (lock.holder && clients.includes(lock.holder) ? freed(lock) : lock),
  },
  ...inPlaceOf("acquire", {
    "advances the token when it refuses a client": (lock, client) =>
      lock.holder === null
        ? reference.acquire(lock, client)
        : { lock: { ...lock, token: lock.token + 1 }, token: null },
  }),
  "resets the token when a free lock is released": {
    release: (lock, token) =>
      lock.holder === null ? { holder: null, token: 0 } : reference.release(lock, token),
  },
  "ignores a write of 0": {
    serve(page, request) {
      const { page: after, isAccepted } = reference.serve(page, request);
      return { page: { ...after, balance: after.balance || page.balance }, isAccepted };
    },
  },
  "checks no tokens": serving((last, { token }) => ({ isAccepted: true, token: Math.max(last, token) })),
  "does not remember the tokens of reads": serving((last, { kind, token }) =>
    kind === "read"
      ? { isAccepted: true, token: last }
      : { isAccepted: token >= last, token: Math.max(last, token) },
  ),
  "remembers the last token, not the highest": serving((last, { token }) => ({
    isAccepted: token >= last,
    token,
  })),
  "lets a stale read lower the highest token": serving((last, { kind, token }) => ({
    isAccepted: kind === "read" || token >= last,
    token: kind === "read" ? token : Math.max(last, token),
  })),
  "accepts each token once": serving((last, { token }) => ({
    isAccepted: token > last,
    token: Math.max(last, token),
  })),
  "accepts only the first token that it sees": serving((last, { token }) => ({
    isAccepted: last === 0 || token === last,
    token: last === 0 ? token : last,
  })),
  "compares tokens as strings, so that 9 is above 10": serving((last, { token }) => {
    const isAccepted = last === 0 || String(token) >= String(last);
    return { isAccepted, token: isAccepted ? token : last };
  }),
  "stores a write that it refuses": {
    serve: (page, request) => ({
      page: { balance: balanceAfter(page.balance, request), token: Math.max(page.token, request.token) },
      isAccepted: request.token >= page.token,
    }),
  },
  ...inPlaceOf("acquire", {
    "grants the lock even while it is held": ({ token }, client) => ({
      lock: { holder: client, token: token + 1 },
      token: token + 1,
    }),
    "grants the lock to its holder again": (lock, client) =>
      reference.acquire(lock.holder === client ? freed(lock) : lock, client),
    "gives every holder the same token": (lock, client) =>
      lock.holder === null ? { lock: { holder: client, token: 1 }, token: 1 } : { lock, token: null },
    "uses the client's id as the token": (lock, client) =>
      lock.holder === null
        ? { lock: { holder: client, token: client }, token: client }
        : { lock, token: null },
  }),
  "resets the token after a release": {
    release: (lock, token) => (token === lock.token ? { holder: null, token: 0 } : lock),
  },
  "resets the token when a lease expires": {
    expire: (lock, clients) => (reference.expire(lock, clients) === lock ? lock : { holder: null, token: 0 }),
  },
  "lets a former holder release the lock": {
    release: (lock, token) => (token <= lock.token ? freed(lock) : lock),
  },
  "never frees the lock after a release": { release: (lock) => lock },
  "frees the lock when any client's lease expires": { expire: freed },
  "ignores expired leases": { expire: (lock) => lock },
  "looks only at the first expired client": {
    expire: (lock, [first]) => reference.expire(lock, first === undefined ? [] : [first]),
  },
});
