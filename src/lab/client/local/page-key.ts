/** The secret with which the page calls the lab's API (see server/access.ts). JupyterHub has its own login instead. */
import { labPath } from "../address.ts";
import { loadString, storeString } from "../model/browser-store.ts";

const storageKey = "paxoslab:page-key";

/** The key, if `localStorage` had no room for it. */
let unstored: string | undefined;

/** Read for every request, so that signing in on one tab signs in all of them. */
export const pageKey = (): string | undefined =>
  labPath === "/" ? (unstored ?? loadString(storageKey) ?? undefined) : undefined;

export function storePageKey(key: string): void {
  unstored = storeString(storageKey, key) ? undefined : key;
}

/** Moves the key from the URL to storage. The server has verified it before serving the page. */
export function takePageKeyFromUrl(): void {
  const url = new URL(location.href);
  const key = url.searchParams.get("key");
  if (key === null) return;
  storePageKey(key);
  url.searchParams.delete("key");
  history.replaceState(history.state, "", url);
}
