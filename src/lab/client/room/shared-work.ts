import { signal } from "@preact/signals";
import { SerialQueue } from "../../../platform/files/browser.ts";
import type { SavedWork, WorkFiles } from "../../host/host.ts";
import type { WorkStore } from "../../shared/storage/store.ts";
import { pull, push, type Remote } from "../../shared/storage/sync.ts";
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
const conflict = 409;
/** How long an export waits for the room, which may have been stopped. */
const exportWaitMs = 10_000;

/** Decides when to sync the participant's work with the room, so that they can continue on another device. */
export class SharedWork {
  /** Whether changes from another device were pulled in. */
  readonly hasArrived = signal(false);
  /** Whether the work exceeds the room's quota, and so is stored only in this browser. */
  readonly isTooLarge = signal(false);
  readonly #member: Pick<Member, "key">;
  readonly #store: WorkStore;
  readonly #queue = new SerialQueue();
  #hasPulled = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(member: Pick<Member, "key">, store: WorkStore) {
    this.#member = member;
    this.#store = store;
  }

  /** Merges in the changes made on other devices. @throws Error if the room cannot be reached. */
  async pull(): Promise<void> {
    await this.#queue.run(async () => this.#pull());
    this.changed();
  }

  /** Pulls unless this page has done so or is doing so. A failure is retried after the debounce delay. */
  start(): void {
    if (!this.#hasPulled && this.#queue.isIdle) this.wake();
  }

  /** Call this when the participant may have come back from another device. */
  wake(): void {
    this.pull().catch(() => this.changed());
  }

  /** Exports the work of all devices, or else says that this is only this device's. */
  async export(work: WorkFiles): Promise<SavedWork> {
    const lacking = await Promise.race([this.pull(), failAfter(exportWaitMs)]).then(
      () => [],
      ({ message }: Error) => [`Anything new from your other devices is left out: ${message}`],
    );
    const saved = await work.save();
    return { ...saved, problems: [...saved.problems, ...lacking] };
  }

  /** Schedules an upload after a local change. */
  changed(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#queue.run(async () => this.#push()), debounceMs);
  }

  async #pull(): Promise<void> {
    const { key } = this.#member;
    if (key === undefined) return;
    const changed = await pull(this.#store, roomOf(key), key);
    this.#hasPulled = true;
    if (changed.length === 0) return;
    this.hasArrived.value = true;
    announceImport(changed);
  }

  async #push(): Promise<void> {
    const { key } = this.#member;
    if (key === undefined) return;
    try {
      if (!this.#hasPulled) await this.#pull();
      if (!(await push(this.#store, roomOf(key), key))) {
        await this.#pull();
        this.changed();
      }
      this.isTooLarge.value = false;
    } catch (error) {
      // Retrying would fail again, so wait for the next change, which may shrink the work.
      this.isTooLarge.value =
        (error instanceof RefusedError || error instanceof GatewayError) && error.status === tooLarge;
      // The work is safe in this browser. Retry after the debounce delay.
      if (!this.isTooLarge.value) this.changed();
    }
  }
}

const failAfter = async (ms: number): Promise<never> =>
  new Promise((_, reject) => void setTimeout(() => reject(new Error("The room did not respond.")), ms));

const roomOf = (key: string): Remote => ({
  async read(unless) {
    const { files } = await requestIdempotent<{ readonly files: Readonly<Record<string, string>> | null }>(
      "GET",
      `/room/work?unless=${unless}`,
      { key, timeoutMs },
    );
    return files && new Map(Object.entries(files));
  },
  async write(files, bases) {
    try {
      await requestIdempotent("PUT", "/room/work", { key, body: { files, bases }, timeoutMs });
      return true;
    } catch (error) {
      if (error instanceof RefusedError && error.status === conflict) return false;
      throw error;
    }
  },
});
