import { openDB, type DBSchema, type IDBPDatabase, type IDBPTransaction } from "idb";
import { asidePath } from "../../../platform/files/browser.ts";
import {
  noProgress,
  parseProgress,
  untouched,
  type ExerciseProgress,
  type Progress,
} from "../../../judge/study/progress-record.ts";
import { progressPath, solutionPath } from "../../shared/storage/paths.ts";
import { isInScope, type Files, type Scope } from "../../shared/storage/store.ts";
import { abortOnPageHide } from "./transactions.ts";

/** One of the learner's files in IndexedDB. Its key is the path that it has in a work file. */
interface StoredFile {
  readonly text: string;
  /** ISO 8601. */
  readonly changedAt: string;
}

interface Schema extends DBSchema {
  files: { key: string; value: StoredFile };
}

const scriptUrl = import.meta.url;

/** The site's base path, one level above its scripts. It names the database, since several sites may share an origin. */
const sitePath = new URL("../", scriptUrl).pathname;

let opened: Promise<IDBPDatabase<Schema> | null> | undefined;

/** The fallback for a browser without storage. */
const inMemory = new Map<string, StoredFile>();

/** Opens the database on first use. Returns null if storage is blocked. */
async function database(): Promise<IDBPDatabase<Schema> | null> {
  const forget = (): void => void (opened = undefined);
  const open = async () =>
    openDB<Schema>(`paxoslab ${sitePath}`, 1, {
      upgrade: (db) => void db.createObjectStore("files"),
      blocking: (_, __, event) => {
        // Another tab is upgrading the database, so close this connection.
        (event.target as IDBDatabase).close();
        forget();
      },
      terminated: forget,
    });
  opened ??= open().catch((error: Error) => {
    if (!isStorageBlocked()) throw error;
    return null;
  });
  opened.catch(forget);
  return opened;
}

/** Whether the browser blocks storage for this site, as it does when cookies are blocked. Work is then lost on unload. */
export function isStorageBlocked(): boolean {
  try {
    return localStorage === null;
  } catch {
    return true;
  }
}

/** For reads: if the database cannot be opened, the course should still be readable and runnable. */
const databaseOrNull = async (): Promise<IDBPDatabase<Schema> | null> => database().catch(() => null);

const begin = <Mode extends "readonly" | "readwrite">(db: IDBPDatabase<Schema> | null, mode: Mode) =>
  db ? abortOnPageHide(db.transaction("files", mode)) : undefined;

export async function readFile(path: string): Promise<StoredFile | undefined> {
  const transaction = begin(await databaseOrNull(), "readonly");
  if (!transaction) return inMemory.get(path);
  const file = transaction.store.get(path);
  // Commit at once to release the lock. Workers also read files, and the browser freezes them with their page without
  // sending them `pagehide`, so a lock that they held would block later pages (see transactions.ts).
  transaction.commit();
  return file;
}

/** All files under a folder such as `exercises/acceptor/`, by path. */
export const readFolder = async (folder: string): Promise<ReadonlyMap<string, StoredFile>> =>
  readFiles([`${folder}*`]);

async function readFiles(scope: Scope): Promise<ReadonlyMap<string, StoredFile>> {
  const transaction = begin(await databaseOrNull(), "readonly");
  return transaction ? filesOf(transaction, scope) : filesInMemory(scope);
}

type Transaction = IDBPTransaction<Schema, ["files"], "readonly" | "readwrite">;

async function filesOf({ store }: Transaction, scope: Scope): Promise<ReadonlyMap<string, StoredFile>> {
  const ranges = scope.map(async (wanted) => {
    const prefix = wanted.slice(0, -1);
    const range = wanted.endsWith("*") ? IDBKeyRange.bound(prefix, `${prefix}\uffff`) : wanted;
    const [paths, files] = await Promise.all([store.getAllKeys(range), store.getAll(range)]);
    return paths.map((path, index) => [path, files[index]!] as const);
  });
  return new Map((await Promise.all(ranges)).flat());
}

const filesInMemory = (scope: Scope): ReadonlyMap<string, StoredFile> =>
  new Map([...inMemory].filter(([path]) => isInScope(path, scope)));

const textsOf = (files: ReadonlyMap<string, StoredFile>): ReadonlyMap<string, string> =>
  new Map([...files].map(([path, { text }]) => [path, text]));

/** New contents by path. Null deletes the file. */
type Changes = Readonly<Record<string, string | null>>;

interface Decision<T> {
  readonly write: Changes;
  readonly result: T;
}

/**
 * An atomic read-modify-write, in one transaction.
 *
 * @param decide receives the current text of `path`, or null, and can ask which of the names for setting it aside
 * are taken. It must be synchronous.
 */
export async function changeFile<T>(
  path: string,
  decide: (before: string | null, isTaken: (path: string) => boolean) => Decision<T>,
): Promise<T> {
  return changeFolder((files) => decide(files.get(path) ?? null, (other) => files.has(other)), [`${path}*`]);
}

/** Like {@link changeFile}, but `decide` receives all files in the scope. */
export async function changeFolder<T>(
  decide: (before: ReadonlyMap<string, string>) => Decision<T>,
  scope: Scope = ["*"],
): Promise<T> {
  const transaction = begin(await database(), "readwrite");
  // The in-memory fallback is only atomic if nothing is awaited between the read and the write.
  const before = transaction ? await filesOf(transaction, scope) : filesInMemory(scope);
  const { write, result } = decide(textsOf(before));
  const changedAt = new Date().toISOString();
  for (const [path, text] of Object.entries(write)) {
    if (text === null) void (transaction?.store ?? inMemory).delete(path);
    else if (transaction) void transaction.store.put({ text, changedAt }, path);
    else inMemory.set(path, { text, changedAt });
  }
  // From here on, the write succeeds even if the page is left.
  transaction?.commit();
  await transaction?.done.catch((cause: Error | null) => {
    // Chromium gives this error no message.
    if (cause?.name === "QuotaExceededError")
      throw new Error("This browser’s storage for the site is full.", { cause });
    throw cause;
  });
  if (!transaction && Object.keys(write).length > 0) askBeforeClosing();
  requestPersistence();
  return result;
}

const confirmClosing = (event: Event): void => event.preventDefault();

/** Work that is only in memory is lost with the page. Adding the same listener again has no effect. */
const askBeforeClosing = (): void => globalThis.window?.addEventListener("beforeunload", confirmClosing);

let hasAsked = false;

/** Asks once for persistent storage, without which the browser may evict the site's data. */
function requestPersistence(): void {
  if (hasAsked) return;
  hasAsked = true;
  void navigator.storage?.persist?.();
}

/** Whether there is stored work that the browser may evict. */
export async function mayBeEvicted(): Promise<boolean> {
  const count = (await begin(await databaseOrNull(), "readonly")?.store.count()) ?? 0;
  // The Storage API is unavailable over plain HTTP.
  return count > 0 && !((await navigator.storage?.persisted?.()) ?? false);
}

/**
 * The warning about eviction. Safari, and every browser on iOS, deletes script-written storage after seven days of use
 * without a visit: https://webkit.org/blog/10218/full-third-party-cookie-blocking-and-more/. Other browsers evict it
 * when the disk is full.
 */
export function evictionWarning(userAgent: string): string {
  const isWebKit = /AppleWebKit/.test(userAgent) && !/Chrom(?:e|ium)\//.test(userAgent);
  return isWebKit
    ? "This browser may delete your work if you do not visit this site for seven days."
    : "This browser may delete your work when the disk is full.";
}

/** The learner's solution of an exercise, or the stub; null if there is no such exercise. */
export async function solutionText(slug: string): Promise<string | null> {
  const stored = await readFile(solutionPath(slug));
  return stored?.text ?? (await siteFile(`exercises/${slug}/stub.ts`));
}

/** Retry for long enough to ride out a server restart, such as that of a workshop. */
const retries = { pauseMs: 1_000, attempts: 30 } as const;

async function fetchWithRetries(url: URL): Promise<Response> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await fetch(url);
    } catch (error) {
      if (!navigator.onLine || attempt === retries.attempts) throw error;
      await new Promise((resolve) => setTimeout(resolve, retries.pauseMs));
    }
  }
}

/** Fetches one of the site's static files. Returns null if it does not exist. */
export async function siteFile(path: string): Promise<string | null> {
  const response = await fetchWithRetries(new URL(`../${path}`, scriptUrl));
  if (response.status === 404) return null;
  if (!response.ok) throw new Error(`Could not load ${path} (status ${response.status}). Try again.`);
  const text = await response.text();
  // These files are JSON or TypeScript. A network's sign-in page must not become a learner's starter code.
  if (/^\s*</.test(text))
    throw new Error(
      `Could not load ${path}: a web page arrived instead. You may have to sign in to the network.`,
    );
  return text;
}

export async function readProgress(): Promise<Progress> {
  const stored = await readFile(progressPath);
  return progressOrEmpty(stored?.text ?? null);
}

/** Updates one exercise's progress record and returns the new record. */
export async function updateProgress(
  slug: string,
  change: (before: ExerciseProgress) => ExerciseProgress,
): Promise<ExerciseProgress> {
  return changeFile(progressPath, (text, isTaken) => {
    const { exercises } = progressOrEmpty(text);
    const isDamaged = text !== null && parseProgress(text) === null;
    const result = change(exercises[slug] ?? untouched);
    const next: Progress = { version: 1, exercises: { ...exercises, [slug]: result } };
    const write = {
      [progressPath]: `${JSON.stringify(next, null, 2)}\n`,
      ...(isDamaged && { [asidePath(progressPath, isTaken)]: text }),
    };
    return { write, result };
  });
}

const progressOrEmpty = (text: string | null): Progress =>
  (text === null ? null : parseProgress(text)) ?? noProgress;

/** The learner's files in IndexedDB. A change is one transaction, so it succeeds or fails as a whole. */
export const filesInBrowser = (isHandedOut: Files["isHandedOut"]): Files => ({
  isShared: false,
  isHandedOut,
  place: (path) => path,
  list: async (prefix) =>
    new Map([...(await readFolder(prefix))].map(([path, { changedAt }]) => [path, changedAt])),
  read: async (scope) => textsOf(await readFiles(scope)),
  change: async (scope, decide) =>
    changeFolder((before) => {
      const { kept, written } = decide(before);
      const texts = [...kept, ...written].map(([path, write]) => [
        path,
        write === null || typeof write === "string" ? write : before.get(write.copyOf)!,
      ]);
      return { write: Object.fromEntries(texts) as Changes, result: new Map() };
    }, scope),
});
