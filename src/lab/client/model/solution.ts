import { signal } from "@preact/signals";
import { nullable, object, string } from "valibot";
import { removeStored, storeJson, loadJson } from "./browser-store.ts";
import type { Attempt, Exercise, Solution } from "../../host/exercises.ts";
import type { PageHost } from "../../host/host.ts";
import type { SaveState } from "./saver.ts";

/** A draft holds the text and its base revision in `localStorage`, from a keystroke until the save is acknowledged. */
const draftSchema = object({ revision: nullable(string()), text: string() });

const saveAfterMs = 600;
const retryAfterMs = 2500;

type SolutionHost = Pick<PageHost, "solution" | "saveSolution" | "keepAttempt">;

/** Keeps a solution in sync between the page and the host. Any text that gets replaced is first saved as an attempt. */
export class SolutionText {
  readonly text = signal("");
  readonly state = signal<SaveState<Solution>>({ kind: "saved" });
  /** Earlier versions of the solution, newest first. */
  readonly attempts = signal<readonly Attempt[]>([]);
  /** Null while the host has no file, and the text is still the stub. */
  readonly revision = signal<string | null>(null);
  readonly #host: SolutionHost;
  readonly #slug: string;
  readonly #draftKey: string;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #saving: Promise<void> | null = null;

  constructor(
    host: SolutionHost,
    { slug, solution, attempts }: Pick<Exercise, "slug" | "solution" | "attempts">,
  ) {
    this.#host = host;
    this.#slug = slug;
    this.#draftKey = `paxoslab:solution:${slug}`;
    this.attempts.value = attempts;
    this.revision.value = solution.revision;
    this.text.value = solution.text;
    this.#recover(solution);
  }

  edit(text: string): void {
    if (text === this.text.peek()) return;
    this.text.value = text;
    storeJson(this.#draftKey, { revision: this.revision.peek(), text });
    const { kind } = this.state.peek();
    if (kind === "conflict") return;
    if (kind !== "saving") this.state.value = { kind: "unsaved" };
    this.#saveSoon(saveAfterMs);
  }

  /** Saves the text. @returns false if the save failed or conflicts with an external edit. */
  async save(): Promise<boolean> {
    clearTimeout(this.#timer);
    for (let kind = this.state.peek().kind; kind !== "saved"; kind = this.state.peek().kind) {
      if (kind === "conflict") return false;
      this.#saving ??= this.#send().finally(() => (this.#saving = null));
      await this.#saving;
      if (this.state.peek().kind === "failed") return false;
    }
    return true;
  }

  /** Polls the host for external edits. */
  async poll(): Promise<void> {
    if (this.#saving) return;
    const revision = this.revision.peek();
    const current = await this.#host.solution(this.#slug);
    // A save that has started or finished in the meantime is more recent than this response.
    if (this.#saving || this.revision.peek() !== revision || current.revision === revision) return;
    const { kind } = this.state.peek();
    if (kind === "saved" || current.text === this.text.peek()) this.#adopt(current);
    else this.state.value = { kind: "conflict", current };
  }

  /** Resolves a conflict in favour of this page's text, and saves the other as an attempt. */
  async keepMine(): Promise<void> {
    const state = this.state.peek();
    if (state.kind !== "conflict") return;
    this.attempts.value = await this.#host.keepAttempt(this.#slug, state.current.text);
    this.revision.value = state.current.revision;
    this.state.value = { kind: "unsaved" };
    await this.save();
  }

  /** Resolves a conflict in favour of the other text, and saves this page's as an attempt. */
  async takeTheirs(): Promise<void> {
    const state = this.state.peek();
    if (state.kind !== "conflict") return;
    await this.#keepAsAttempt();
    this.#adopt(state.current);
  }

  /** Replaces the text, after saving the current one as an attempt. */
  async replace(text: string): Promise<void> {
    await this.#keepAsAttempt();
    this.edit(text);
    await this.save();
  }

  async #keepAsAttempt(): Promise<void> {
    let text: string;
    do {
      text = this.text.peek();
      this.attempts.value = await this.#host.keepAttempt(this.#slug, text);
      // Repeat if the learner typed more in the meantime.
    } while (text !== this.text.peek());
  }

  /** Recovers a draft from an earlier visit that never reached the host. */
  #recover(solution: Solution): void {
    const draft = loadJson(this.#draftKey, draftSchema);
    if (draft === null) return;
    if (draft.text === solution.text) return removeStored(this.#draftKey);
    this.text.value = draft.text;
    if (draft.revision === solution.revision) {
      this.state.value = { kind: "unsaved" };
      this.#saveSoon(0);
    } else this.state.value = { kind: "conflict", current: solution };
  }

  #saveSoon(ms: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.save(), ms);
  }

  async #send(): Promise<void> {
    const text = this.text.peek();
    this.state.value = { kind: "saving" };
    try {
      const saved = await this.#host.saveSolution(this.#slug, text, this.revision.peek());
      if (saved.kind === "conflict") {
        this.state.value = { kind: "conflict", current: saved.current };
        return;
      }
      this.revision.value = saved.solution.revision;
      if (text === this.text.peek()) this.#adopt(saved.solution);
      else this.state.value = { kind: "unsaved" };
    } catch (error) {
      this.state.value = { kind: "failed", message: (error as Error).message };
      this.#saveSoon(retryAfterMs);
    }
  }

  #adopt({ text, revision }: Solution): void {
    clearTimeout(this.#timer);
    this.revision.value = revision;
    this.text.value = text;
    this.state.value = { kind: "saved" };
    removeStored(this.#draftKey);
  }
}
