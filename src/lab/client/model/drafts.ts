/**
 * Drafts hold typed text in the browser, from a keystroke until the host has acknowledged its save. Each belongs to one
 * file, one work folder and one tab, so that no draft replaces another.
 */
import { signal } from "@preact/signals";
import { workId } from "../address.ts";
import { loadString, removeStored, storedKeys, storeString } from "./browser-store.ts";

/** `text` is that of a notebook's cells. */
export type DraftKind = "text" | "solution";

export interface Draft {
  readonly key: string;
  readonly kind: DraftKind;
  readonly slug: string;
  /** The work folder, or the address of the site. */
  readonly work: string;
  readonly json: string;
}

/** ASCII's unit separator, which no slug or path has. */
export const keySeparator = "\x1f";

const browserStorage = { keys: storedKeys, load: loadString, store: storeString, remove: removeStored };

export class Drafts {
  /** Whether the browser has refused a draft, which is then lost when the page closes. */
  readonly isAtRisk = signal(false);
  /** Counts the changes made through this object. */
  readonly changes = signal(0);
  readonly #work: string;
  readonly #storage: typeof browserStorage;
  /** The refused drafts, by key. */
  readonly #inMemory = new Map<string, string>();

  constructor(work: string, storage = browserStorage) {
    this.#work = work;
    this.#storage = storage;
  }

  /** A key that no other tab has. */
  newKey(kind: DraftKind, slug: string): string {
    const tab = crypto.getRandomValues(new Uint32Array(2)).join("-");
    return [`paxoslab:${kind}:${slug}`, this.#work, tab].join(keySeparator);
  }

  /** @returns whether the draft will outlive the page. */
  write(key: string, draft: object): boolean {
    const json = JSON.stringify(draft);
    const isStored = this.#storage.store(key, json);
    if (isStored) this.#inMemory.delete(key);
    else this.#inMemory.set(key, json);
    this.#changed();
    return isStored;
  }

  remove(key: string): void {
    this.#storage.remove(key);
    this.#inMemory.delete(key);
    this.#changed();
  }

  /** Removes a draft whose text is stored elsewhere, unless its tab has changed it since it was listed. */
  release({ key, json }: Draft): void {
    if (this.#read(key) === json) this.remove(key);
  }

  /** The drafts of all work folders. */
  all(): readonly Draft[] {
    return [...new Set([...this.#storage.keys("paxoslab:"), ...this.#inMemory.keys()])].flatMap((key) => {
      // Releases up to 0.6.0 named neither the folder nor the tab.
      const [name, work = this.#work] = key.split(keySeparator);
      const [, kind, slug] = /^paxoslab:(text|solution):(.*)$/s.exec(name!) ?? [];
      const json = slug === undefined ? null : this.#read(key);
      return json === null ? [] : [{ key, kind: kind as DraftKind, slug: slug!, work, json }];
    });
  }

  /** The drafts of this work folder. */
  own(): readonly Draft[] {
    return this.all().filter(({ work }) => work === this.#work);
  }

  /** A listener for `beforeunload`. */
  readonly confirmClosing = (event: Event): void => {
    if (this.isAtRisk.peek()) event.preventDefault();
  };

  #read(key: string): string | null {
    return this.#inMemory.get(key) ?? this.#storage.load(key);
  }

  #changed(): void {
    this.isAtRisk.value = this.#inMemory.size > 0;
    this.changes.value = this.changes.peek() + 1;
  }
}

export const drafts = new Drafts(workId);

/** What a notice may say about changes that the host does not have yet. */
export const describeSafety = (): string =>
  drafts.isAtRisk.value
    ? "This browser has no room for your latest changes, so they will be lost if you close this page."
    : "Your changes are safe in this browser.";
