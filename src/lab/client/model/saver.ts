/**
 * Autosaves a lesson, a notebook or a solution, with a draft in the browser as protection against crashes.
 *
 * Each save carries the revision that it is based on, and the host rejects a stale one. A rejection does not always
 * mean that someone else has edited the text. For example, this page saves on revision r1, the host stores r2, and the
 * response is lost, so the retry on r1 is rejected. The stored text is one that this page sent, so the saver adopts r2
 * and saves again. If the stored text is unknown but this page has changed no text, say because the learner only read
 * a section here, the page takes that text. The learner is only asked to choose if both sides have changed the text.
 *
 * Invariant: a draft is removed only once the host has its text, as the current version or as a backup.
 */

import { computed, signal } from "@preact/signals";
import { fieldsIn } from "./browser-store.ts";
import { drafts as browserDrafts, type Draft, type DraftKind, type Drafts } from "./drafts.ts";
import { until } from "./until.ts";

/** What a host stores. */
export interface Version<Content> {
  /** Null if there is no file. */
  readonly revision: string | null;
  readonly content: Content;
  /** A version that was set aside, which the learner has yet to take or dismiss. */
  readonly other: { readonly id: string; readonly content: Content } | null;
}

export type SaveState<Content = unknown> =
  | { readonly kind: "saved" | "unsaved" | "saving" }
  | { readonly kind: "failed"; readonly message: string }
  /** Another writer saved while this page had unsaved text. Both versions are kept until the learner chooses. */
  | { readonly kind: "conflict"; readonly current: Version<Content> };

/** One file, on the page and at the host. Its content is the text, and for a notebook also the results. */
export interface Document<Content> {
  readonly kind: DraftKind;
  readonly slug: string;
  /** What the page shows. */
  content(): Content;
  hasSameText(one: Content, other: Content): boolean;
  /** Shows the host's content. @param base if given, the results that the page has gained since then stay. */
  show(content: Content, base?: Content): void;
  /** Takes only the text of this content. @param isChoice whether the learner has chosen it, and may undo that. */
  takeText(content: Content, isChoice: boolean): void;
  /** Takes the results that this content has and the page lacks. */
  takeResults?(content: Content): void;
  /** The fields of a draft of the page's text. */
  draft(base: Content): object;
  /** The content with a draft's text, or null if the draft is damaged. */
  withDraft(content: Content, draft: unknown): Content | null;
  /** Stores the results that are newer than `base` in the browser, or with null, removes them. */
  draftResults?(base: Content | null): void;

  load(): Promise<Version<Content>>;
  save(
    content: Content,
    revision: string | null,
  ): Promise<
    | { readonly kind: "saved"; readonly revision: string | null }
    | { readonly kind: "conflict"; readonly current: Version<Content> }
  >;
  /** Stores a backup. @returns where the learner finds it. */
  keep(content: Content): Promise<string>;
  offer(content: Content): Promise<void>;
  settle(id: string): Promise<void>;
}

const draftAfterMs = 150;
const saveAfterMs = 700;
const retryAfterMs = 2500;
/**
 * The largest fraction of the time that the page may spend serialising saves. Serialising large outputs blocks the page,
 * so the delay between saves grows, up to `maxDelayMs`, to stay within this fraction.
 */
const busyShare = 0.05;
const maxDelayMs = 10_000;
/** The maximum number of unacknowledged saves to remember. */
const maxUnacknowledged = 8;

export class Saver<Content = unknown> {
  readonly state = signal<SaveState<Content>>({ kind: "saved" });
  /** The version that this page last loaded or saved. */
  readonly base;
  /** The content that the learner may choose instead of the page's, or null if there is nothing to choose. */
  readonly alternative = computed(() => {
    const state = this.state.value;
    return state.kind === "conflict" ? state.current.content : (this.base.value.other?.content ?? null);
  });
  readonly #document: Document<Content>;
  readonly #drafts: Drafts;
  readonly #draftKey: string;
  /** The draft of an earlier visit that this page continues, until its own has taken over. */
  #inherited: Draft | null = null;
  /** The contents of unacknowledged saves, oldest first. The host may have stored any of them. */
  #unacknowledged: readonly Content[] = [];
  /** Counts changes, to detect those made while a save is in flight. */
  #changes = 0;
  #savedChanges = 0;
  #refreshes = 0;
  #sending: Promise<void> | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #draftTimer: ReturnType<typeof setTimeout> | undefined;
  #isStopped = false;
  #isChoosing = false;
  /** The debounce delay, in milliseconds. */
  #delayMs = saveAfterMs;

  constructor(document: Document<Content>, version: Version<Content>, drafts = browserDrafts) {
    this.#document = document;
    this.#drafts = drafts;
    this.#draftKey = drafts.newKey(document.kind, document.slug);
    this.base = signal(version);
  }

  get isDirty(): boolean {
    return this.state.peek().kind !== "saved";
  }

  get revision(): string | null {
    return this.base.peek().revision;
  }

  textChanged(): void {
    this.#draftTimer ??= setTimeout(() => this.#writeDraft(), draftAfterMs);
    this.changed();
  }

  changed(): void {
    this.#changes++;
    if (this.state.peek().kind === "saved") this.state.value = { kind: "unsaved" };
    this.#saveAfter(this.#delayMs);
  }

  /** Saves the changes made so far. @returns false if that failed, or has to wait for the learner's choice. */
  async save(): Promise<boolean> {
    for (const wanted = this.#changes; this.#savedChanges < wanted;) {
      if (this.state.peek().kind === "conflict") return false;
      await (this.#sending ??= this.#send().finally(() => (this.#sending = null)));
      if (this.state.peek().kind === "failed") return false;
    }
    return this.state.peek().kind !== "conflict";
  }

  /**
   * Takes over the drafts that other tabs have left. The first that is based on the current revision goes on the page at
   * once, and the rest become other versions.
   *
   * @param slug another than the document's, if the file has been renamed.
   */
  async recover(slug = this.#document.slug): Promise<void> {
    const document = this.#document;
    const base = this.base.peek();
    const stale: (readonly [Draft, Content])[] = [];
    for (const draft of this.#drafts.own()) {
      if (draft.kind !== document.kind || draft.slug !== slug || draft.key === this.#draftKey) continue;
      const fields = fieldsIn(draft.json);
      const content = document.withDraft(base.content, fields);
      if (content === null) continue;
      if (document.hasSameText(content, base.content)) this.#drafts.release(draft);
      else if (fields["revision"] !== base.revision || this.#hasOwnText()) stale.push([draft, content]);
      else {
        // The previous page sent this text as it unloaded, and that request may still arrive.
        this.#mayHaveSent(content);
        this.#inherited = draft;
        document.takeText(content, false);
        this.changed();
        this.#writeDraft();
      }
    }
    for (const [draft, content] of stale) {
      await document.offer(content);
      this.#drafts.release(draft);
    }
    if (stale.length > 0) await this.#loadOther();
  }

  /** Loads what others have saved, once this page has no unsaved changes. A later call supersedes this one. */
  async refresh(): Promise<void> {
    const call = ++this.#refreshes;
    const isSuperseded = (): boolean => call !== this.#refreshes || this.#isStopped;
    await until(this.state, ({ kind }) => kind === "saved");
    if (isSuperseded()) return;
    const base = this.base.peek();
    const current = await this.#document.load();
    if (isSuperseded()) return;
    // This page has changed in the meantime, so the response may be out of date.
    if (this.isDirty || this.base.peek() !== base) return this.refresh();
    if (current.revision === base.revision) {
      if (current.other?.id !== base.other?.id) this.base.value = { ...base, other: current.other };
    } else if (this.#isOnlyCopy(current)) this.#ask(current);
    else {
      this.#document.show(current.content);
      this.adopt(current);
    }
  }

  /**
   * Continues with the page's text or with the alternative, and backs up the other.
   * @returns where the backup is, or null if none had to be made.
   */
  async choose(choice: "mine" | "other"): Promise<string | null> {
    // Ignore the second click of a double click.
    if (this.#isChoosing) return null;
    this.#isChoosing = true;
    try {
      const state = this.state.peek();
      return await (state.kind === "conflict" ? this.#resolve(state.current, choice) : this.#settle(choice));
    } finally {
      this.#isChoosing = false;
    }
  }

  /** Backs up the page's content, which is about to be replaced. @returns where the backup is. */
  async keepOwn(): Promise<string> {
    for (;;) {
      const content = this.#document.content();
      const backup = await this.#document.keep(content);
      // Repeat if the learner typed more in the meantime.
      if (this.#document.hasSameText(content, this.#document.content())) return backup;
    }
  }

  /** Marks the page as in sync with this version from the host. */
  adopt(version: Version<Content>): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#savedChanges = this.#changes;
    this.base.value = version;
    this.state.value = { kind: "saved" };
    this.#writeDraft();
    this.#document.draftResults?.(null);
  }

  /** Saves whenever the page may be about to close, and asks first if that could lose text. */
  watchPage(signal: AbortSignal): void {
    const confirm = (event: Event): void => {
      this.#writeDraft();
      this.#drafts.confirmClosing(event);
    };
    addEventListener("beforeunload", confirm, { signal });
    addEventListener("pagehide", () => this.leave(), { signal });
    document.addEventListener("visibilitychange", () => document.hidden && this.leave(), { signal });
  }

  /** Writes to the browser's storage first, since the save may not complete. */
  leave(): void {
    this.#writeDraft();
    if (this.isDirty) this.#document.draftResults?.(this.base.peek().content);
    void this.save();
  }

  /** Saves for the last time. If that fails, the draft waits for the next visit. */
  stop(): void {
    this.#isStopped = true;
    this.leave();
  }

  #saveAfter(ms: number): void {
    if (this.#isStopped) return;
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      void this.save();
    }, ms);
  }

  async #send(): Promise<void> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.state.value = { kind: "saving" };
    const [changes, startedAt] = [this.#changes, performance.now()];
    const content = this.#document.content();
    try {
      const answer = this.#document.save(content, this.revision);
      this.#delayMs = Math.min(
        maxDelayMs,
        Math.max(saveAfterMs, (performance.now() - startedAt) / busyShare),
      );
      const outcome = await answer;
      // A reset has overtaken this save.
      if (this.#savedChanges >= changes) return;
      if (outcome.kind === "conflict") this.#handleConflict(outcome.current);
      else this.#handleSaved(content, outcome.revision, changes);
    } catch (error) {
      this.#mayHaveSent(content);
      if (this.#savedChanges >= changes) return;
      this.#writeDraft();
      this.state.value = { kind: "failed", message: (error as Error).message };
      this.#saveAfter(retryAfterMs);
    }
  }

  #handleSaved(content: Content, revision: string | null, changes: number): void {
    const { other } = this.base.peek();
    const isTaken = other !== null && this.#document.hasSameText(other.content, content);
    const version = { revision, content, other: isTaken ? null : other };
    this.#unacknowledged = [];
    if (changes === this.#changes) return this.adopt(version);
    this.#savedChanges = changes;
    this.#continueFrom(version);
  }

  /** Handles a rejected save. It is only a real conflict if some text would be lost. */
  #handleConflict(current: Version<Content>): void {
    const [document, base] = [this.#document, this.base.peek().content];
    const isKnown = [base, ...this.#unacknowledged].some((one) => document.hasSameText(one, current.content));
    this.#unacknowledged = [];
    if (isKnown) document.takeResults?.(current.content);
    else if (this.#hasOwnText() || this.#isOnlyCopy(current)) return this.#ask(current);
    else document.show(current.content, base);
    this.#continueFrom(current);
  }

  #continueFrom(version: Version<Content>): void {
    this.base.value = version;
    this.state.value = { kind: "unsaved" };
    this.#writeDraft();
    this.changed();
  }

  #ask(current: Version<Content>): void {
    this.state.value = { kind: "conflict", current };
    this.#writeDraft();
  }

  async #resolve(current: Version<Content>, choice: "mine" | "other"): Promise<string | null> {
    const [document, { other }] = [this.#document, current];
    // What another program has overwritten is the text that this page began with, so this choice covers it too.
    const isCovered = other !== null && document.hasSameText(other.content, this.base.peek().content);
    if (isCovered) await document.settle(other.id);
    const version = isCovered ? { ...current, other: null } : current;
    if (choice === "other") {
      const backup = await this.keepOwn();
      document.takeText(current.content, true);
      document.show(current.content);
      this.adopt(version);
      return backup;
    }
    const backup = current.revision === null ? null : await document.keep(current.content);
    this.#continueFrom(version);
    await this.save();
    return backup;
  }

  async #settle(choice: "mine" | "other"): Promise<string | null> {
    const { other } = this.base.peek();
    if (other === null) return null;
    const backup = choice === "other" ? await this.keepOwn() : null;
    if (choice === "other") {
      this.#document.takeText(other.content, true);
      this.textChanged();
      await this.save();
    }
    await this.#document.settle(other.id);
    this.base.value = { ...this.base.peek(), other: null };
    await this.#loadOther();
    return backup;
  }

  async #loadOther(): Promise<void> {
    const { other } = await this.#document.load();
    this.base.value = { ...this.base.peek(), other };
  }

  /** Whether the file is gone, so that this page may have all that is left of it. */
  #isOnlyCopy({ revision, content }: Version<Content>): boolean {
    return revision === null && !this.#document.hasSameText(content, this.#document.content());
  }

  #hasOwnText(): boolean {
    return !this.#document.hasSameText(this.base.peek().content, this.#document.content());
  }

  #mayHaveSent(content: Content): void {
    this.#unacknowledged = [...this.#unacknowledged, content].slice(-maxUnacknowledged);
  }

  /** Brings this page's draft up to date, which removes it if the host has the text. */
  #writeDraft(): void {
    clearTimeout(this.#draftTimer);
    this.#draftTimer = undefined;
    const [state, { revision, content }] = [this.state.peek(), this.base.peek()];
    if (state.kind === "conflict" || (state.kind !== "saved" && this.#hasOwnText())) {
      if (!this.#drafts.write(this.#draftKey, { revision, ...this.#document.draft(content) })) return;
    } else this.#drafts.remove(this.#draftKey);
    if (this.#inherited) this.#drafts.release(this.#inherited);
    this.#inherited = null;
  }
}
