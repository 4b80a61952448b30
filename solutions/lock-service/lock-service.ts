import type { Lock, Page, PageRequest } from "paxoslab/systems/chubby";

/** `lock.token` is the latest token granted, so the next one is higher than all earlier ones. */
export function acquire(lock: Lock, client: number): { readonly lock: Lock; readonly token: number | null } {
  if (lock.holder !== null) return { lock, token: null };
  const token = lock.token + 1;
  return { lock: { holder: client, token }, token };
}

/** Keeps the token, so that the count continues. A release with an earlier token comes from a former holder. */
export function release(lock: Lock, token: number): Lock {
  return token === lock.token ? { ...lock, holder: null } : lock;
}

export function expire(lock: Lock, clients: readonly number[]): Lock {
  return lock.holder !== null && clients.includes(lock.holder) ? { ...lock, holder: null } : lock;
}

/** `page.token` is the highest token accepted. Reads raise it too, because a holder's write depends on what it has read. */
export function serve(
  page: Page,
  request: PageRequest,
): { readonly page: Page; readonly isAccepted: boolean } {
  const { token } = request;
  if (token < page.token) return { page, isAccepted: false };
  const balance = request.kind === "write" ? request.balance : page.balance;
  return { page: { balance, token }, isAccepted: true };
}
