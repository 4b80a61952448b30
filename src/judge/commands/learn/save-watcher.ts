import { realpathSync, watch, type FSWatcher } from "node:fs";
import { basename, dirname } from "node:path";
import { readText } from "../../../platform/files/index.ts";

/** Debounces the events of one save, since editors write or replace a file in several steps. */
const saveDelayMs = 40;

/** Reports each change of a file's content. */
export class SaveWatcher {
  readonly #onSave: () => void;
  readonly #onError: (error: unknown) => void;
  #watcher: FSWatcher | null = null;
  #timer: NodeJS.Timeout | undefined;
  #content = "";

  /** @param onError called if the file can no longer be read, or its folder cannot be watched. */
  constructor(onSave: () => void, onError: (error: unknown) => void) {
    this.#onSave = onSave;
    this.#onError = onError;
  }

  async watch(file: string): Promise<void> {
    this.stop();
    this.#content = await readText(file);
    // Watch the folder, because a watcher on the file would lose it when an editor replaces it. On Windows, Node
    // aborts if the watched path has a short name such as RUNNER~1 (libuv#5010), which only the native realpath expands.
    this.#watcher = watch(realpathSync.native(dirname(file)), (_, name) => {
      if (name !== null && name !== basename(file)) return;
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => void this.#compare(file).catch(this.#onError), saveDelayMs);
    }).on("error", this.#onError);
  }

  stop(): void {
    this.#watcher?.close();
    this.#watcher = null;
    clearTimeout(this.#timer);
  }

  async #compare(file: string): Promise<void> {
    const content = await readText(file).catch((error: NodeJS.ErrnoException) => {
      // While an editor replaces the file, there is none for a moment.
      if (error.code === "ENOENT") return null;
      throw error;
    });
    if (content === null || content === this.#content) return;
    this.#content = content;
    this.#onSave();
  }
}
