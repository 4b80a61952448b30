import murmurhash from "murmurhash";
import { signal } from "@preact/signals";
import { number, object, record, string } from "valibot";
import { keep, kept } from "../model/browser-store.ts";
import { readWorkFile, workFile, type Work } from "../../shared/work-file.ts";
import type { WorkFiles } from "../../host/host.ts";
import { announceArrival } from "../model/tabs.ts";
import { RefusedError } from "../server.ts";
import { type Member, room } from "./member.ts";

/** The debounce delay for uploads, in milliseconds. */
const quietMs = 5_000;
/** HTTP 413 Content Too Large. */
const tooLarge = 413;

/** The localStorage key for the hash of each file as of the last sync. */
const agreedName = "paxoslab:room:agreed";

/** Syncs the participant's work with the room, so that they can continue on another device. */
export class SharedWork {
  /** Whether changes from another device were pulled in. */
  readonly hasArrived = signal(false);
  /** Whether the work exceeds the room's quota, and so is stored only in this browser. */
  readonly isTooLarge = signal(false);
  readonly #member: Member;
  readonly #work: WorkFiles;
  /** The server's copy. Invariant: nothing is uploaded while it is null, so unseen changes are never overwritten. */
  #there: Work | null = null;
  #isAsking = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(member: Member, work: WorkFiles) {
    this.#member = member;
    this.#work = work;
  }

  /** Pulls changes made on other devices, once per page load. Local files that they replace are kept as copies. */
  async bring(): Promise<void> {
    const { key } = this.#member;
    if (key === undefined || this.#there || this.#isAsking) return;
    this.#isAsking = true;
    try {
      const { files } = await room.request<{ readonly files: Readonly<Record<string, string>> }>(
        "GET",
        "/room/work",
        { key },
      );
      const there = new Map(Object.entries(files));
      await this.#takeIn(changedSince(agreedWith(key), there));
      this.#agreeOn(there, key);
      this.changed();
    } finally {
      this.#isAsking = false;
    }
  }

  /** Schedules an upload after a local change. */
  changed(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#send(), quietMs);
  }

  async #takeIn(brought: Work): Promise<void> {
    if (brought.size === 0) return;
    const { changed } = await this.#work.open(workFile(brought));
    if (changed.length === 0) return;
    this.hasArrived.value = true;
    announceArrival(brought.keys());
  }

  #agreeOn(work: Work, key: string): void {
    this.#there = work;
    const prints = Object.fromEntries([...work].map(([path, text]) => [path, fingerprint(text)]));
    keep(agreedName, { key, prints } satisfies Agreed);
  }

  async #send(): Promise<void> {
    const { key } = this.#member;
    const there = this.#there;
    if (key === undefined || there === null) return;
    const here = readWorkFile((await this.#work.save()).text);
    const changed = [...here].filter(([path, text]) => there.get(path) !== text);
    const gone = [...there.keys()].filter((path) => !here.has(path)).map((path) => [path, null] as const);
    if (changed.length + gone.length === 0) return;
    try {
      const files = Object.fromEntries([...changed, ...gone]);
      await room.request("PUT", "/room/work", { key, body: { files } });
      this.#agreeOn(here, key);
      this.isTooLarge.value = false;
    } catch (error) {
      // Retrying would fail again, so wait for the next change, which may shrink the work.
      this.isTooLarge.value = error instanceof RefusedError && error.status === tooLarge;
      if (this.isTooLarge.value) return;
      // The work is safe in this browser. Retry after the debounce delay.
      this.changed();
    }
  }
}

type Fingerprints = Readonly<Record<string, number>>;

interface Agreed {
  /** The participant's access key. */
  readonly key: string;
  readonly prints: Fingerprints;
}

const agreedSchema = object({ key: string(), prints: record(string(), number()) });

const fingerprint = (text: string): number => murmurhash.v3(text);

function agreedWith(key: string): Fingerprints {
  const agreed = kept(agreedName, agreedSchema);
  return agreed?.key === key ? agreed.prints : {};
}

/** The files that changed on the server since the last sync. For all others, the local copy is at least as new. */
const changedSince = (before: Fingerprints, there: Work): Work =>
  new Map([...there].filter(([path, text]) => before[path] !== fingerprint(text)));
