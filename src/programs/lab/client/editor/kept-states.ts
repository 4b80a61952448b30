import { historyField } from "@codemirror/commands";
import { EditorState, type Extension } from "@codemirror/state";
import type { Signal } from "@preact/signals";
import { keepUndo, keptUndo } from "../model/browser-store.ts";

/** A serialised editor state: the text, the selection and the undo history. */
interface KeptState {
  readonly doc: string;
  readonly selection: unknown;
  readonly history: { readonly done: readonly unknown[]; readonly undone: readonly unknown[] };
}

const fields = { history: historyField };
const left = new WeakMap<Signal<string>, KeptState>();

/** The maximum number of undo steps that are stored for the next visit. */
const mostKept = 60;
/** Delays writes so that they do not slow down typing. The lesson's journal uses the same delay. */
const keepAfterMs = 150;

/**
 * Preserves an editor's state: in memory for the next editor of the same text, and in `localStorage` for the next
 * visit.
 */
export class KeptStates {
  readonly #source: Signal<string>;
  readonly #place: string | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #latest: EditorState | null = null;

  /** @param storageId a course-wide id for the text. If undefined, nothing is stored for the next visit. */
  constructor(source: Signal<string>, place: string | undefined) {
    this.#source = source;
    this.#place = place;
  }

  /** The initial state for a new editor. */
  begin(extensions: Extension): EditorState {
    const doc = this.#source.peek();
    const before = left.get(this.#source);
    if (!before) return this.#ofLastVisit(doc, extensions) ?? EditorState.create({ doc, extensions });
    const state = EditorState.fromJSON(before, { extensions }, fields);
    if (state.doc.toString() === doc) return state;
    return state.update({ changes: { from: 0, to: state.doc.length, insert: doc } }).state;
  }

  /** Call this when the text has changed in the editor. */
  changed(state: EditorState): void {
    this.#latest = state;
    if (this.#place === undefined) return;
    this.#timer ??= setTimeout(this.#write, keepAfterMs);
    addEventListener("pagehide", this.#write);
  }

  /** Call this before the editor is destroyed. */
  leave(state: EditorState): void {
    left.set(this.#source, state.toJSON(fields) as KeptState);
    if (this.#latest) this.#write();
  }

  /** The state from the last visit, or null if the text has changed since, which invalidates the undo history. */
  #ofLastVisit(doc: string, extensions: Extension): EditorState | null {
    const kept = this.#place === undefined ? null : (keptUndo(this.#place) as KeptState | null);
    if (kept?.doc !== doc) return null;
    try {
      return EditorState.fromJSON(kept, { extensions }, fields);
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
    if (!state || this.#place === undefined) return;
    const kept = state.toJSON(fields) as KeptState;
    const { done, undone } = kept.history;
    const history = { done: done.slice(-mostKept), undone: undone.slice(-mostKept) };
    keepUndo(this.#place, { ...kept, history });
  };
}
