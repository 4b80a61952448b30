import { historyField } from "@codemirror/commands";
import { EditorState, type Extension } from "@codemirror/state";
import type { Signal } from "@preact/signals";
import { storeUndo, loadUndo } from "../model/browser-store.ts";

/** A serialised editor state: the text, the selection and the undo history. */
interface StoredState {
  readonly doc: string;
  readonly selection: unknown;
  readonly history: { readonly done: readonly unknown[]; readonly undone: readonly unknown[] };
}

const fields = { history: historyField };
const inMemory = new WeakMap<Signal<string>, StoredState>();

/** The maximum number of undo steps that are stored for the next visit. */
const maxStoredSteps = 60;
/** Delays writes so that they do not slow down typing. The lesson's journal uses the same delay. */
const storeAfterMs = 150;

/**
 * Preserves an editor's state: in memory for the next editor of the same text, and in `localStorage` for the next
 * visit.
 */
export class EditorStateStore {
  readonly #source: Signal<string>;
  readonly #storageId: string | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #latest: EditorState | null = null;

  /** @param storageId a course-wide id for the text. If undefined, nothing is stored for the next visit. */
  constructor(source: Signal<string>, storageId: string | undefined) {
    this.#source = source;
    this.#storageId = storageId;
  }

  /** The initial state for a new editor. */
  begin(extensions: Extension): EditorState {
    const doc = this.#source.peek();
    const before = inMemory.get(this.#source);
    if (!before) return this.#loadStored(doc, extensions) ?? EditorState.create({ doc, extensions });
    const state = EditorState.fromJSON(before, { extensions }, fields);
    if (state.doc.toString() === doc) return state;
    return state.update({ changes: { from: 0, to: state.doc.length, insert: doc } }).state;
  }

  /** Call this when the text has changed in the editor. */
  changed(state: EditorState): void {
    this.#latest = state;
    if (this.#storageId === undefined) return;
    this.#timer ??= setTimeout(this.#write, storeAfterMs);
    addEventListener("pagehide", this.#write);
  }

  /** Call this before the editor is destroyed. */
  leave(state: EditorState): void {
    inMemory.set(this.#source, state.toJSON(fields) as StoredState);
    if (this.#latest) this.#write();
  }

  /** The state from the last visit, or null if the text has changed since, which invalidates the undo history. */
  #loadStored(doc: string, extensions: Extension): EditorState | null {
    const stored = this.#storageId === undefined ? null : (loadUndo(this.#storageId) as StoredState | null);
    if (stored?.doc !== doc) return null;
    try {
      return EditorState.fromJSON(stored, { extensions }, fields);
    } catch {
      // The state was stored in an incompatible format by another release.
      return null;
    }
  }

  readonly #write = (): void => {
    clearTimeout(this.#timer);
    removeEventListener("pagehide", this.#write);
    this.#timer = undefined;
    const state = this.#latest;
    this.#latest = null;
    if (!state || this.#storageId === undefined) return;
    const stored = state.toJSON(fields) as StoredState;
    const { done, undone } = stored.history;
    const history = { done: done.slice(-maxStoredSteps), undone: undone.slice(-maxStoredSteps) };
    storeUndo(this.#storageId, { ...stored, history });
  };
}
