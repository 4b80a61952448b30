import murmurhash from "murmurhash";
import { signal } from "@preact/signals";
import { number, object, record, string } from "valibot";
import { storeJson, loadJson } from "../model/browser-store.ts";
import { readWorkFile, workFile, type Work } from "../../shared/work-file.ts";
import type { WorkFiles } from "../../host/host.ts";
import { announceImport } from "../model/tabs.ts";
import { RefusedError } from "../server.ts";
import { GatewayError, requestIdempotent } from "./connection.ts";
import type { Member } from "./member.ts";

/** The debounce delay for uploads, in milliseconds. */
const debounceMs = 5_000;
/** Long enough to transfer many megabytes over a crowded network. */
const timeoutMs = 600_000;
/** HTTP 413 Content Too Large. A proxy may have a lower limit than the room. */
const tooLarge = 413;

/** The localStorage key for the hash of each file as of the last sync. */
const lastSyncKey = "paxoslab:room:agreed";

/** Syncs the participant's work with the room, so that they can continue on another device. */
export class SharedWork {
  /** Whether changes from another device were pulled in. */
  readonly hasArrived = signal(false);
  /** Whether the work exceeds the room's quota, and so is stored only in this browser. */
  readonly isTooLarge = signal(false);
  readonly #member: Member;
  readonly #work: WorkFiles;
  /** The server's copy. Invariant: nothing is uploaded while it is null, so unseen changes are never overwritten. */
  #remote: Work | null = null;
  #isPulling = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(member: Member, work: WorkFiles) {
    this.#member = member;
    this.#work = work;
  }

  /** Pulls changes made on other devices, once per page load. Local files that they replace are kept as copies. */
  async pull(): Promise<void> {
    const { key } = this.#member;
    if (key === undefined || this.#remote || this.#isPulling) return;
    this.#isPulling = true;
    try {
      const { files } = await requestIdempotent<{ readonly files: Readonly<Record<string, string>> }>(
        "GET",
        "/room/work",
        { key, timeoutMs },
      );
      const remote = new Map(Object.entries(files));
      await this.#merge(changedSince(lastSyncedHashes(key), remote));
      this.#markSynced(remote, key);
      this.changed();
    } finally {
      this.#isPulling = false;
    }
  }

  /** Schedules an upload after a local change. */
  changed(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#push(), debounceMs);
  }

  async #merge(incoming: Work): Promise<void> {
    if (incoming.size === 0) return;
    const { changed } = await this.#work.open(workFile(incoming));
    if (changed.length === 0) return;
    this.hasArrived.value = true;
    announceImport(incoming.keys());
  }

  #markSynced(work: Work, key: string): void {
    this.#remote = work;
    const prints = Object.fromEntries([...work].map(([path, text]) => [path, fingerprint(text)]));
    storeJson(lastSyncKey, { key, prints } satisfies LastSync);
  }

  async #push(): Promise<void> {
    const { key } = this.#member;
    const remote = this.#remote;
    if (key === undefined || remote === null) return;
    const local = readWorkFile((await this.#work.save()).text);
    const changed = [...local].filter(([path, text]) => remote.get(path) !== text);
    const deleted = [...remote.keys()]
      .filter((path) => !local.has(path))
      .map((path) => [path, null] as const);
    if (changed.length + deleted.length === 0) return;
    try {
      const files = Object.fromEntries([...changed, ...deleted]);
      await requestIdempotent("PUT", "/room/work", { key, body: { files }, timeoutMs });
      this.#markSynced(local, key);
      this.isTooLarge.value = false;
    } catch (error) {
      // Retrying would fail again, so wait for the next change, which may shrink the work.
      this.isTooLarge.value =
        (error instanceof RefusedError || error instanceof GatewayError) && error.status === tooLarge;
      if (this.isTooLarge.value) return;
      // The work is safe in this browser. Retry after the debounce delay.
      this.changed();
    }
  }
}

type Fingerprints = Readonly<Record<string, number>>;

interface LastSync {
  /** The participant's access key. */
  readonly key: string;
  readonly prints: Fingerprints;
}

const lastSyncSchema = object({ key: string(), prints: record(string(), number()) });

const fingerprint = (text: string): number => murmurhash.v3(text);

function lastSyncedHashes(key: string): Fingerprints {
  const lastSync = loadJson(lastSyncKey, lastSyncSchema);
  return lastSync?.key === key ? lastSync.prints : {};
}

/** The files that changed on the server since the last sync. For all others, the local copy is at least as new. */
const changedSince = (before: Fingerprints, remote: Work): Work =>
  new Map([...remote].filter(([path, text]) => before[path] !== fingerprint(text)));
