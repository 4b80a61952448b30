import type { Lock, Page, PageRequest } from "paxoslab/systems/chubby";

/** Grants a free lock with a new fencing token. The token is null if somebody holds the lock. */
export function acquire(_lock: Lock, client: number): { readonly lock: Lock; readonly token: number | null } {
  // TODO: is the lock free? And which token comes next?
  return { lock: { holder: client, token: 1 }, token: 1 };
}

/** Frees the lock if this is the current holder's token. A release may be late or duplicated. */
export function release(_lock: Lock, _token: number): Lock {
  // TODO: what must the lock remember?
  return { holder: null, token: 0 };
}

/** The leases of these clients have expired. Frees the lock if one of them holds it. */
export function expire(lock: Lock, _clients: readonly number[]): Lock {
  // TODO: is the holder among them?
  return lock;
}

/** Reads or writes the page that the lock protects. The request may come from a former holder. */
export function serve(
  page: Page,
  request: PageRequest,
): { readonly page: Page; readonly isAccepted: boolean } {
  // TODO: has a later holder already used the page?
  const balance = request.kind === "write" ? request.balance : page.balance;
  return { page: { ...page, balance }, isAccepted: true };
}
