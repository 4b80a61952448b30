/** The manifest of files that the service worker caches, so that the course works offline. */
export interface OfflineFiles {
  /** Changes whenever any file changes. */
  readonly version: string;
  /** A prefix of each file's SHA-256 hash, by its path relative to the base path. */
  readonly files: Readonly<Record<string, string>>;
}

/** The subset of `ServiceWorkerGlobalScope` that is used here. */
interface Scope {
  readonly registration: { readonly scope: string };
  readonly clients: { claim(): Promise<void> };
  readonly caches: {
    open(name: string): Promise<Cache>;
    keys(): Promise<readonly string[]>;
    delete(name: string): Promise<boolean>;
    match(address: string): Promise<Response | undefined>;
  };
  readonly crypto: { readonly subtle: { digest(name: string, data: ArrayBuffer): Promise<ArrayBuffer> } };
  addEventListener(type: string, listener: (event: WorkerEvent) => void): void;
  skipWaiting(): Promise<void>;
}

interface Cache {
  match(address: string): Promise<Response | undefined>;
  put(address: string, response: Response): Promise<void>;
}

interface WorkerEvent {
  readonly request: Request;
  readonly data: unknown;
  waitUntil(work: Promise<unknown>): void;
  respondWith(response: Promise<Response>): void;
}

export const serviceWorkerScript = (kept: OfflineFiles): string =>
  `(${serviceWorker.toString()})(${JSON.stringify(kept)}, ${keepFile.toString()});\n`;

/**
 * The service worker. It is serialised with `toString`, so it cannot refer to anything else in this file.
 *
 * Invariant: each cache holds the files of exactly one version, verified by their hashes. A new version is downloaded
 * into a separate cache and waits until the learner accepts the update.
 */
function serviceWorker({ version, files }: OfflineFiles, keep: typeof keepFile): void {
  const worker = globalThis as unknown as Scope;
  const { scope } = worker.registration;
  const prefix = `paxoslab ${scope} `;
  const name = `${prefix}${version}`;
  /** The number of concurrent downloads. */
  const atOnce = 6;
  /** How long a page's "wait" message pauses downloads. It expires so that they resume if the tab is closed. */
  const waitMs = 2_500;
  let waitsUntil = 0;

  /** Yields the CPU to running cells and to the judge. */
  const waitWhilePageIsBusy = async (): Promise<void> => {
    for (let ms = waitsUntil - Date.now(); ms > 0; ms = waitsUntil - Date.now()) {
      await new Promise((resolve) => setTimeout(resolve, ms));
    }
  };
  const keepAll = async (): Promise<void> => {
    const cache = await worker.caches.open(name);
    const waiting = Object.entries(files);
    const fetchOn = async (): Promise<void> => {
      for (let next = waiting.pop(); next; next = waiting.pop()) {
        await waitWhilePageIsBusy();
        await keep(worker, cache, ...next);
      }
    };
    await Promise.all(Array.from({ length: atOnce }, fetchOn));
  };
  /** Deletes old caches except the most recent, from which pages that are still open may load chunks. */
  const dropOld = async (): Promise<void> => {
    const versions = (await worker.caches.keys()).filter((one) => one.startsWith(prefix) && one !== name);
    for (const old of versions.slice(0, -1)) await worker.caches.delete(old);
    await worker.clients.claim();
  };
  const answer = async (request: Request): Promise<Response> => {
    const { origin, pathname } = new URL(request.url);
    const address = `${origin}${pathname.replace(/index\.html$/, "")}`;
    const cache = await worker.caches.open(name);
    const kept =
      (await cache.match(address)) ??
      (await cache.match(`${address}/`)) ??
      (await worker.caches.match(address));
    return kept ?? fetch(request);
  };

  worker.addEventListener("install", (event) => event.waitUntil(keepAll()));
  worker.addEventListener("activate", (event) => event.waitUntil(dropOld()));
  worker.addEventListener("message", ({ data }) => {
    if (data === "take over") void worker.skipWaiting();
    if (data === "wait") waitsUntil = Date.now() + waitMs;
  });
  worker.addEventListener("fetch", (event) => {
    const { request } = event;
    if (request.method === "GET" && request.url.startsWith(scope)) event.respondWith(answer(request));
  });
}

/** Caches one file, reusing an unchanged copy from an earlier version if possible. Serialised like the worker. */
async function keepFile(worker: Scope, cache: Cache, path: string, digest: string): Promise<void> {
  const isWhole = async (response: Response): Promise<boolean> => {
    const bytes = await worker.crypto.subtle.digest("SHA-256", await response.clone().arrayBuffer());
    const found = [...new Uint8Array(bytes)].map((byte) => byte.toString(16).padStart(2, "0")).join("");
    return found.startsWith(digest);
  };
  const address = new URL(path, worker.registration.scope).href;
  const known = await worker.caches.match(address);
  if (known && (await isWhole(known))) return cache.put(address, known);
  const response = await fetch(address, { cache: "no-cache" });
  // During a deployment, the server may return a mix of old and new files.
  if (!response.ok || !(await isWhole(response))) throw new Error(`${address} does not match this version of the site.`);
  // Copy the response, because browsers refuse a redirected one for a navigation.
  const { headers } = response;
  return cache.put(address, new Response(await response.arrayBuffer(), { headers }));
}
