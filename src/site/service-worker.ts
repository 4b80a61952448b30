import { createHash } from "node:crypto";
import type { FileContent, SiteFiles } from "./write-files.ts";

/** The manifest of files that the service worker caches, so that the course works offline. */
interface OfflineFiles {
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
    match(url: string): Promise<Response | undefined>;
  };
  readonly crypto: { readonly subtle: { digest(name: string, data: ArrayBuffer): Promise<ArrayBuffer> } };
  addEventListener(type: string, listener: (event: WorkerEvent) => void): void;
  skipWaiting(): Promise<void>;
}

interface Cache {
  match(url: string): Promise<Response | undefined>;
  put(url: string, response: Response): Promise<void>;
}

interface WorkerEvent {
  readonly request: Request;
  readonly data: unknown;
  waitUntil(work: Promise<unknown>): void;
  respondWith(response: Promise<Response>): void;
}

/** Adds the service worker to a site, and to each page the mark by which the worker recognises it. */
export function withServiceWorker(site: SiteFiles): SiteFiles {
  const result = new Map(site);
  const files: Record<string, string> = {};
  for (const [path, content] of site) {
    if (path === "picture.png" || path.startsWith(".")) continue;
    const digest = digestOf(content);
    files[path.replace(/(^|\/)index\.html$/, "$1")] = digest;
    if (path.endsWith(".html") && typeof content === "string") result.set(path, withMark(content, digest));
  }
  const version = digestOf(JSON.stringify(files));
  return result.set("service-worker.js", serviceWorkerScript({ version, files }));
}

const digestOf = (content: FileContent): string =>
  createHash("sha256").update(content).digest("hex").slice(0, 16);

/**
 * Hosts inject scripts into pages and minify them, so a page states its own hash. The mark is an element because minifiers
 * drop comments, and it comes last so that a partly uploaded page lacks it.
 */
const withMark = (html: string, digest: string): string =>
  html.replace(/(?:<\/body>\s*<\/html>\s*)?$/, `<template id="lab:version-${digest}"></template>\n$&`);

const serviceWorkerScript = (cached: OfflineFiles): string =>
  `(${serviceWorker.toString()})(${JSON.stringify(cached)}, ${cacheFile.toString()});\n`;

/**
 * The service worker. It is serialised with `toString`, so it cannot refer to anything else in this file.
 *
 * Invariant: each cache holds the files of exactly one version, verified by their hashes or marks. A new version is
 * downloaded into a separate cache and waits until the learner accepts the update.
 */
function serviceWorker({ version, files }: OfflineFiles, store: typeof cacheFile): void {
  const worker = globalThis as unknown as Scope;
  const { scope } = worker.registration;
  const prefix = `paxoslab ${scope} `;
  const name = `${prefix}${version}`;
  /** The number of concurrent downloads. */
  const concurrency = 6;
  /** How long a page's "wait" message pauses downloads. It expires so that they resume if the tab is closed. */
  const waitMs = 2_500;
  let waitsUntil = 0;

  /** Pauses downloads while a page is busy, so that they do not slow down running cells or the judge. */
  const waitWhilePageIsBusy = async (): Promise<void> => {
    for (let ms = waitsUntil - Date.now(); ms > 0; ms = waitsUntil - Date.now()) {
      await new Promise((resolve) => setTimeout(resolve, ms));
    }
  };
  const cacheAll = async (): Promise<void> => {
    const cache = await worker.caches.open(name);
    const waiting = Object.entries(files);
    const downloadRemaining = async (): Promise<void> => {
      for (let next = waiting.pop(); next; next = waiting.pop()) {
        await waitWhilePageIsBusy();
        await store(worker, cache, ...next);
      }
    };
    await Promise.all(Array.from({ length: concurrency }, downloadRemaining));
  };
  /** Deletes old caches except the most recent, from which pages that are still open may load chunks. */
  const deleteOldCaches = async (): Promise<void> => {
    const versions = (await worker.caches.keys()).filter(
      (cacheName) => cacheName.startsWith(prefix) && cacheName !== name,
    );
    for (const old of versions.slice(0, -1)) await worker.caches.delete(old);
    await worker.clients.claim();
  };
  const respond = async (request: Request): Promise<Response> => {
    const { origin, pathname } = new URL(request.url);
    const url = `${origin}${pathname.replace(/index\.html$/, "")}`;
    const cache = await worker.caches.open(name);
    const cached =
      (await cache.match(url)) ?? (await cache.match(`${url}/`)) ?? (await worker.caches.match(url));
    return cached ?? fetch(request);
  };

  worker.addEventListener("install", (event) => event.waitUntil(cacheAll()));
  worker.addEventListener("activate", (event) => event.waitUntil(deleteOldCaches()));
  worker.addEventListener("message", ({ data }) => {
    if (data === "take over") void worker.skipWaiting();
    if (data === "wait") waitsUntil = Date.now() + waitMs;
  });
  worker.addEventListener("fetch", (event) => {
    const { request } = event;
    if (request.method === "GET" && request.url.startsWith(scope)) event.respondWith(respond(request));
  });
}

/** Caches one file, reusing an unchanged copy from an earlier version if possible. Serialised like the worker. */
async function cacheFile(worker: Scope, cache: Cache, path: string, digest: string): Promise<void> {
  const matchesDigest = async (response: Response): Promise<boolean> => {
    const bytes = await worker.crypto.subtle.digest("SHA-256", await response.clone().arrayBuffer());
    const found = [...new Uint8Array(bytes)].map((byte) => byte.toString(16).padStart(2, "0")).join("");
    return found.startsWith(digest) || (await response.clone().text()).includes(`lab:version-${digest}`);
  };
  const url = new URL(path, worker.registration.scope).href;
  const known = await worker.caches.match(url);
  if (known && (await matchesDigest(known))) return cache.put(url, known);
  const response = await fetch(url, { cache: "no-cache" });
  // During a deployment, the server may return a mix of old and new files. Only the content counts, since some hosts
  // serve 404.html with status 404.
  if (!(await matchesDigest(response))) throw new Error(`${url} does not match this version of the site.`);
  // Copy the response, because browsers refuse a redirected one for a navigation.
  const { headers } = response;
  return cache.put(url, new Response(await response.arrayBuffer(), { headers }));
}
