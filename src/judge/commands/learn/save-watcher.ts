import { realpathSync, watch, type FSWatcher } from "node:fs";
import { basename, dirname } from "node:path";
import { AccessError, readStored } from "../../../platform/files/index.ts";

/** Debounces the events of one save, since editors write or replace a file in several steps. */
const saveDelayMs = 40;

/** How often an unreadable file is tried again. Releasing a lock causes no event. */
const retryDelayMs = 500;

/** Reports each change of a file's content, and each time that it becomes unreadable or readable again. */
export class SaveWatcher {
  readonly #onSave: () => void;
  readonly #onError: (error: unknown) => void;
  #watcher: FSWatcher | null = null;
  #timer: NodeJS.Timeout | undefined;
  /** Null while the file cannot be read. */
  #content: string | null = null;

  /** @param onError called if the file exceeds its limit, or its folder cannot be watched. */
  constructor(onSave: () => void, onError: (error: unknown) => void) {
    this.#onSave = onSave;
    this.#onError = onError;
  }

  async watch(file: string): Promise<void> {
    this.stop();
    this.#content = (await contentOf(file)) ?? null;
    // Watch the folder, because a watcher on the file would lose it when an editor replaces it. On Windows, Node
    // aborts if the watched path has a short name such as RUNNER~1 (libuv#5010), which only the native realpath expands.
    this.#watcher = watch(realpathSync.native(dirname(file)), (_, name) => {
      if (name === null || name === basename(file)) this.#compareAfter(saveDelayMs, file);
    }).on("error", this.#onError);
    if (this.#content === null) this.#compareAfter(retryDelayMs, file);
  }

  stop(): void {
    this.#watcher?.close();
    this.#watcher = null;
    clearTimeout(this.#timer);
  }

  #compareAfter(delayMs: number, file: string): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#compare(file).catch(this.#onError), delayMs);
  }

  async #compare(file: string): Promise<void> {
    const watcher = this.#watcher;
    const content = await contentOf(file);
    // While an editor replaces the file, there is none for a moment.
    if (content === undefined || watcher !== this.#watcher) return;
    if (content === null) this.#compareAfter(retryDelayMs, file);
    if (content === this.#content) return;
    this.#content = content;
    this.#onSave();
  }
}

/** Undefined if there is no such file, and null if it cannot be read just now. */
async function contentOf(file: string): Promise<string | null | undefined> {
  try {
    return (await readStored(file)) ?? undefined;
  } catch (error) {
    if (error instanceof AccessError) return null;
    throw error;
  }
}
