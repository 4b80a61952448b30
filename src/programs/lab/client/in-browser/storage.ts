import { openDB, type DBSchema, type IDBPDatabase, type IDBPTransaction } from "idb";
import {
  noProgress,
  parseProgress,
  unreadableProgress,
  untouched,
  type ExerciseProgress,
  type Progress,
} from "../../../study/progress-record.ts";
import type { SolutionFiles } from "../../shared/solutions.ts";
import { untilPageIsLeft } from "./transactions.ts";

/** A text that the learner has written, under the path that it has in a file of all work. */
interface StoredFile {
  readonly text: string;
  /** ISO 8601. */
  readonly changedAt: string;
}

interface Schema extends DBSchema {
  files: { key: string; value: StoredFile };
}

const here = import.meta.url;

/** The site's own path: scripts lie in a folder below it. Several sites may share an origin, and each has its own work. */
const sitePath = new URL("../", here).pathname;

let opened: Promise<IDBPDatabase<Schema> | null> | undefined;

/** The files of a browser that stores nothing. */
const inMemory = new Map<string, StoredFile>();

/** Null where the browser stores nothing. */
async function database(): Promise<IDBPDatabase<Schema> | null> {
  const forget = (): void => void (opened = undefined);
  const open = async () =>
    openDB<Schema>(`paxoslab ${sitePath}`, 1, {
      upgrade: (db) => void db.createObjectStore("files"),
      blocking: (_, __, event) => {
        // Another tab has a newer version of the page.
        (event.target as IDBDatabase).close();
        forget();
      },
      terminated: forget,
    });
  opened ??= open().catch((error: Error) => {
    if (!storesNothing()) throw error;
    return null;
  });
  opened.catch(forget);
  return opened;
}

/** Whether the browser stores nothing for this site, as when it blocks cookies: work is gone with the page then. */
export function storesNothing(): boolean {
  try {
    return localStorage === null;
  } catch {
    return true;
  }
}

/** While the database cannot be opened, the course can still be read and run. */
const databaseOrNull = async (): Promise<IDBPDatabase<Schema> | null> => database().catch(() => null);

const begin = <Mode extends "readonly" | "readwrite">(db: IDBPDatabase<Schema> | null, mode: Mode) =>
  db ? untilPageIsLeft(db.transaction("files", mode)) : undefined;

export async function readFile(path: string): Promise<StoredFile | undefined> {
  const transaction = begin(await databaseOrNull(), "readonly");
  if (!transaction) return inMemory.get(path);
  const file = transaction.store.get(path);
  // Workers read files too. They are frozen with their page and get no warning, so they must not hold on to a lock.
  transaction.commit();
  return file;
}

/** Everything below a folder, such as `exercises/acceptor/`, by path. */
export async function readFolder(folder = ""): Promise<ReadonlyMap<string, StoredFile>> {
  const transaction = begin(await databaseOrNull(), "readonly");
  if (!transaction) return new Map([...inMemory].filter(([path]) => path.startsWith(folder)));
  return filesOf(transaction, IDBKeyRange.bound(folder, `${folder}\uffff`));
}

/** @param wanted a path or a range of paths; without, all. */
async function filesOf(
  { store }: IDBPTransaction<Schema, ["files"], "readonly" | "readwrite">,
  wanted?: string | IDBKeyRange,
): Promise<ReadonlyMap<string, StoredFile>> {
  const [paths, files] = await Promise.all([store.getAllKeys(wanted), store.getAll(wanted)]);
  return new Map(paths.map((path, index) => [path, files[index]!]));
}

/** What to write, by path; null deletes. */
type Changes = Readonly<Record<string, string | null>>;

interface Decision<T> {
  readonly write: Changes;
  readonly result: T;
}

/**
 * Changes files in one transaction: no other tab can write between the reading and the writing.
 *
 * @param decide gets the text of `path` as it is now, or null. It must not wait for anything.
 */
export async function changeFile<T>(
  path: string,
  decide: (before: string | null) => Decision<T>,
): Promise<T> {
  return changeFolder((before) => decide(before.get(path) ?? null), path);
}

/** Reads files and changes some, in one transaction. @param only the one path to read; without, all. */
export async function changeFolder<T>(
  decide: (before: ReadonlyMap<string, string>) => Decision<T>,
  only?: string,
): Promise<T> {
  const transaction = begin(await database(), "readwrite");
  // In memory, nothing may wait between the reading and the writing.
  const before = transaction ? await filesOf(transaction, only) : inMemory;
  const { write, result } = decide(new Map([...before].map(([path, { text }]) => [path, text])));
  const changedAt = new Date().toISOString();
  for (const [path, text] of Object.entries(write)) {
    if (text === null) void (transaction?.store ?? inMemory).delete(path);
    else if (transaction) void transaction.store.put({ text, changedAt }, path);
    else inMemory.set(path, { text, changedAt });
  }
  // From here on, the write succeeds even if the page is left.
  transaction?.commit();
  await transaction?.done;
  requestPersistence();
  return result;
}

let hasAsked = false;

/** A browser may delete what a site has stored, unless it has agreed to keep it. */
function requestPersistence(): void {
  if (hasAsked) return;
  hasAsked = true;
  void navigator.storage?.persist?.();
}

/** Whether there is something that the browser has not agreed to keep. */
export async function mayBeDeleted(): Promise<boolean> {
  const count = (await begin(await databaseOrNull(), "readonly")?.store.count()) ?? 0;
  // Over plain http, nobody can ask.
  return count > 0 && !((await navigator.storage?.persisted?.()) ?? false);
}

/**
 * Safari, and each browser on iOS, deletes what scripts have stored after seven days of use without a visit:
 * https://webkit.org/blog/10218/full-third-party-cookie-blocking-and-more/. Others do so when the disk is full.
 */
export function whenDeleted(userAgent: string): string {
  const isWebKit = /AppleWebKit/.test(userAgent) && !/Chrom(?:e|ium)\//.test(userAgent);
  return isWebKit
    ? "This browser may delete your work if you do not come here for seven days."
    : "This browser may delete your work when the disk is full.";
}

/** The learner's solution of an exercise, or the stub; null if there is no such exercise. */
export async function solutionText(slug: string): Promise<string | null> {
  const stored = await readFile(solutionFile(slug));
  return stored?.text ?? (await siteFile(`exercises/${slug}/stub.ts`));
}

/** A server that starts again, such as that of a workshop, is back in seconds: until then, the page goes on loading. */
const retries = { pauseMs: 1_000, attempts: 30 } as const;

async function fetchWithRetries(address: URL): Promise<Response> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await fetch(address);
    } catch (error) {
      if (!navigator.onLine || attempt === retries.attempts) throw error;
      await new Promise((resolve) => setTimeout(resolve, retries.pauseMs));
    }
  }
}

/** The text of a file of the site; null if there is none. */
export async function siteFile(path: string): Promise<string | null> {
  const response = await fetchWithRetries(new URL(`../${path}`, here));
  if (response.status === 404) return null;
  if (!response.ok) throw new Error(`The site does not answer (${response.status}): try again.`);
  return response.text();
}

/** Where things are among the learner's files. */
export const lessonFile = (slug: string): string => `lessons/${slug}.ipynb`;
export const solutionFile = (slug: string): string => `exercises/${slug}/${slug}.ts`;
const progressFile = "progress.json";

export async function readProgress(): Promise<Progress> {
  const stored = await readFile(progressFile);
  return parsed(stored?.text ?? null);
}

/** Changes what is known of one exercise. @returns what is known then. */
export async function noteProgress(
  slug: string,
  change: (before: ExerciseProgress) => ExerciseProgress,
): Promise<ExerciseProgress> {
  return changeFile(progressFile, (text) => {
    const { exercises } = parsed(text);
    const isDamaged = text !== null && parseProgress(text) === null;
    const result = change(exercises[slug] ?? untouched);
    const next: Progress = { version: 1, exercises: { ...exercises, [slug]: result } };
    const write = {
      [progressFile]: `${JSON.stringify(next, null, 2)}\n`,
      ...(isDamaged && { [unreadableProgress]: text }),
    };
    return { write, result };
  });
}

const parsed = (text: string | null): Progress => (text === null ? null : parseProgress(text)) ?? noProgress;

/** The files of exercises in the browser's storage. */
export function filesInBrowser(stub: SolutionFiles["stub"]): SolutionFiles {
  return {
    place: () => (storesNothing() ? "this page only" : "this browser"),
    stub,
    read: async (slug, name) => (await readFile(`exercises/${slug}/${name}`))?.text ?? null,
    list: async (slug) => {
      const folder = `exercises/${slug}/`;
      return [...(await readFolder(folder))].map(([path, { changedAt }]) => ({
        name: path.slice(folder.length),
        keptAt: changedAt,
      }));
    },
    write: async (slug, name, decide) => {
      const path = `exercises/${slug}/${name}`;
      await changeFile(path, (before) => {
        const text = decide(before);
        return { write: text === null ? {} : { [path]: text }, result: null };
      });
    },
  };
}
