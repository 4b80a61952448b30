/**
 * Autosaves a lesson, with a journal in `localStorage` as protection against crashes.
 *
 * Each save carries the revision that it is based on, and the host rejects a stale one. A rejection does not always
 * mean that another tab has edited the lesson. For example, this page saves on revision r1, the host stores r2, and the
 * response is lost, so the retry on r1 is rejected. The stored text is one that this page sent, so the saver adopts r2
 * and saves again. If the stored text is unknown but this page has changed no text, say because the learner only read
 * a section here, the page takes that text. The learner is only asked to choose if both sides have changed the text.
 *
 * Invariant: the journal is only discarded once the host has all changes, or the page adopts the host's version.
 */

import { signal } from "@preact/signals";
import type { PageHost } from "../../host/host.ts";
import type { Lesson, LessonCell } from "../../host/lessons.ts";
import { cellData, type CellModel } from "./cell.ts";
import { differs, dropJournal, textOf, writeJournal, type CellText } from "./journal.ts";
import { dropResults, withUnsavedResults, writeResults } from "./results.ts";

export type SaveState<Saved = Lesson> =
  | { readonly kind: "saved" | "unsaved" | "saving" }
  | { readonly kind: "failed"; readonly message: string }
  /** Another writer saved while this page had unsaved text. Both versions are kept until the learner chooses. */
  | { readonly kind: "conflict"; readonly current: Saved };

const journalAfterMs = 150;
const saveAfterMs = 800;
const retryAfterMs = 2500;
/**
 * The largest fraction of the time that the page may spend serialising saves. Serialising large outputs blocks the page,
 * so the delay between saves grows, up to `maxDelayMs`, to stay within this fraction.
 */
const busyShare = 0.05;
const maxDelayMs = 10_000;
/** The maximum number of unacknowledged saves to remember. */
const maxUnacknowledged = 8;

export interface SaverOptions {
  readonly cells: () => readonly CellModel[];
  /** Called after each successful save. */
  readonly saved: () => void;
  /** Called with the backup's path if a save made one. */
  readonly kept: (backup: string) => void;
  /** Called when the host has a newer revision with text that this page knows, so that only outputs and answers can differ. */
  readonly savedElsewhere: (current: Lesson) => void;
  /** Called when only the host's text has changed, with its version plus this page's unsaved outputs and answers. */
  readonly editedElsewhere: (merged: Lesson) => void;
}

export class Saver {
  readonly state = signal<SaveState>({ kind: "saved" });
  revision: string | null;
  readonly #host: PageHost;
  readonly #slug: string;
  readonly #options: SaverOptions;
  /** The cells as last loaded from the host or saved to it. */
  #base: readonly LessonCell[];
  /** The texts of unacknowledged saves, oldest first. The host may have stored any of them. */
  #unacknowledged: readonly (readonly CellText[])[] = [];
  /** Counts changes, to detect those made while a save is in flight. */
  #changes = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #journalTimer: ReturnType<typeof setTimeout> | undefined;
  #isStopped = false;
  /** The debounce delay, in milliseconds. */
  #delayMs = saveAfterMs;

  constructor(host: PageHost, lesson: Lesson, options: SaverOptions) {
    this.#host = host;
    this.#slug = lesson.slug;
    this.revision = lesson.revision;
    this.#base = lesson.cells;
    this.#options = options;
  }

  get isDirty(): boolean {
    return this.state.peek().kind !== "saved";
  }

  mayHaveSent(text: readonly CellText[]): void {
    this.#unacknowledged = [...this.#unacknowledged, text].slice(-maxUnacknowledged);
  }

  textChanged(): void {
    this.#journalTimer ??= setTimeout(() => this.writeJournal(), journalAfterMs);
    this.changed();
  }

  changed(): void {
    this.#changes++;
    if (this.state.peek().kind === "conflict" || this.#isStopped) return;
    if (this.state.peek().kind === "saved") this.state.value = { kind: "unsaved" };
    this.#timer ??= setTimeout(() => void this.save(), this.#delayMs);
  }

  writeJournal(): void {
    clearTimeout(this.#journalTimer);
    this.#journalTimer = undefined;
    if (this.isDirty) writeJournal(this.#slug, this.revision, this.#options.cells(), this.#base);
  }

  /** Call this when the page may be about to close. It writes to `localStorage` first, since the save may not complete. */
  leave(): void {
    this.writeJournal();
    if (this.isDirty) writeResults(this.#slug, this.#options.cells(), this.#base);
    void this.save();
  }

  async save(): Promise<void> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const { kind } = this.state.peek();
    if (kind === "saved" || kind === "saving" || kind === "conflict" || this.#isStopped) return;
    this.state.value = { kind: "saving" };
    const changes = this.#changes;
    const models = this.#options.cells();
    const text = textOf(models);
    try {
      const startedAt = performance.now();
      const cells = models.map(cellData);
      const answer = this.#host.saveLesson(this.#slug, { revision: this.revision, cells });
      const busy = performance.now() - startedAt;
      this.#delayMs = Math.min(maxDelayMs, Math.max(saveAfterMs, busy / busyShare));
      const outcome = await answer;
      if (outcome.kind === "conflict") {
        await this.#handleConflict(outcome.current);
        return;
      }
      this.#unacknowledged = [];
      this.#base = cells;
      this.revision = outcome.revision;
      this.#options.saved();
      if (outcome.backup !== null) this.#options.kept(outcome.backup);
      this.state.value = { kind: changes === this.#changes ? "saved" : "unsaved" };
      if (changes === this.#changes) this.#clearJournal();
      else this.#timer = setTimeout(() => void this.save(), this.#delayMs);
    } catch (error) {
      this.mayHaveSent(text);
      this.state.value = { kind: "failed", message: (error as Error).message };
      this.#timer = setTimeout(() => void this.save(), retryAfterMs);
    }
  }

  /** Handles a rejected save. It is only a real conflict if some text would be lost. */
  async #handleConflict(current: Lesson): Promise<void> {
    const known = [this.#base, ...this.#unacknowledged];
    this.#unacknowledged = [];
    this.state.value = { kind: "conflict", current };
    const cells = this.#options.cells();
    // Without a revision, the working copy is gone, and this page may have the only text that is left of it.
    const hasOwnText = current.revision === null || differs(this.#base, textOf(cells));
    if (known.some((text) => !differs(text, current.cells))) this.#options.savedElsewhere(current);
    else if (hasOwnText) return;
    else this.#options.editedElsewhere(withUnsavedResults(current, cells, this.#base));
    await this.keepMine();
  }

  /** Resolves a conflict by overwriting the other tab's version. */
  async keepMine(): Promise<void> {
    const state = this.state.peek();
    if (state.kind !== "conflict") return;
    this.revision = state.current.revision;
    this.#base = state.current.cells;
    this.state.value = { kind: "unsaved" };
    await this.save();
  }

  /** Marks the page as in sync with this version from the host. */
  adopt({ revision, cells }: Lesson): void {
    clearTimeout(this.#timer);
    clearTimeout(this.#journalTimer);
    this.#timer = undefined;
    this.#journalTimer = undefined;
    this.revision = revision;
    this.#base = cells;
    this.state.value = { kind: "saved" };
    this.#clearJournal();
  }

  stop(): void {
    this.leave();
    this.#isStopped = true;
  }

  #clearJournal(): void {
    dropJournal(this.#slug);
    dropResults(this.#slug);
  }
}
