import { closeBrackets, closeCompletion } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { bracketMatching, indentOnInput } from "@codemirror/language";
import { Prec, type Extension, StateEffect } from "@codemirror/state";
import { closeHoverTooltips, EditorView, keymap } from "@codemirror/view";
import { type Signal, effect } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { completeByTab, completion } from "./completion.ts";
import { dismissExplanation, explanation, hover } from "./explanation.ts";
import type { Importable } from "../../host/exercises.ts";
import type { Language } from "../../host/kernel.ts";
import { EditorStateStore } from "./state-store.ts";
import { wrapping, typeScript } from "./read-only-code.tsx";
import { NearViewport } from "../ui/hooks.ts";
import { diagnosticCount, linter, lintKeymap, type Diagnostic } from "@codemirror/lint";

interface Props {
  readonly source: Signal<string>;
  readonly label: string;
  readonly edit: (text: string) => void;
  /** The handler for Ctrl-Enter and Shift-Enter. If absent, the page handles these keys. */
  readonly run?: () => void;
  /** The language service. If absent, the text is treated as prose. */
  readonly language?: Language;
  /** Names that completion offers together with their import. */
  readonly importable?: readonly Importable[] | undefined;
  /** Additional CodeMirror extensions. */
  readonly more?: Extension;
  /** A course-wide id for this text. If set, the undo history is stored for later visits. */
  readonly storageId?: string;
  /** Whether the editor is in the page's tab order. */
  readonly isTabStop?: boolean;
}

/** A CodeMirror editor bound to a source signal, which other code may also change. */
export function Editor(props: Props) {
  const host = useRef<HTMLDivElement>(null);
  const latest = useRef(props);
  latest.current = props;
  const { source, storageId } = props;
  useEffect(() => {
    if (!host.current) return;
    const states = new EditorStateStore(source, storageId);
    const editor = new LazyEditor(host.current, source, states, () => extensions(latest));
    return () => editor.leave();
  }, [source, storageId]);
  return <div class="editor" ref={host} />;
}

function extensions(latest: { readonly current: Props }) {
  const { language, importable, isTabStop = true, label } = latest.current;
  const run = (view: EditorView): boolean => {
    if (!latest.current.run) return false;
    closePopups(view);
    latest.current.run();
    return true;
  };
  return [
    history(),
    indentOnInput(),
    bracketMatching(),
    closeBrackets(),
    language
      ? [typeScript, completion(language, importable), hover(language), explanation(language)]
      : wrapping,
    Prec.highest(
      keymap.of([
        { key: "Shift-Enter", run },
        { key: "Mod-Enter", run },
        { key: "Ctrl-Enter", run },
      ]),
    ),
    // Tab completes or indents; Escape and then Tab leaves the editor, so that the keyboard is never trapped in it.
    keymap.of([
      ...(language ? [{ key: "Tab", run: completeByTab }] : []),
      ...defaultKeymap,
      ...historyKeymap,
      indentWithTab,
    ]),
    latest.current.more ?? [],
    EditorView.contentAttributes.of({ "aria-label": label, ...(isTabStop ? {} : { tabindex: "-1" }) }),
    EditorView.updateListener.of((update) => {
      if (update.docChanged) latest.current.edit(update.state.doc.toString());
    }),
  ];
}

/** The editor that contains this element, or null for the static snapshot of a suspended editor. */
export const viewAt = (element: HTMLElement): EditorView | null => EditorView.findFromDOM(element);

/** Closes an editor's completion list and tooltips, and cancels pending ones. */
export function closePopups(view: EditorView): void {
  closeCompletion(view);
  view.dispatch({ effects: [closeHoverTooltips, dismissExplanation] });
}

/** Inserts text at the cursor as if it had been typed, so that input handlers such as bracket closing apply. */
export function typeText(view: EditorView, text: string): void {
  const { from, to } = view.state.selection.main;
  const insert = () => view.state.update(view.state.replaceSelection(text), { userEvent: "input.type" });
  const isDone = view.state
    .facet(EditorView.inputHandler)
    .some((handle) => handle(view, from, to, text, insert));
  if (!isDone) view.dispatch(insert());
}

/** Editors within this distance of the viewport are active. */
const activeMarginPx = 800;
const nearViewport = new NearViewport(activeMarginPx, activeMarginPx);

/**
 * An editor that is suspended while it is far from the viewport, because every live editor on the page slows down each
 * keystroke. It is replaced by a static clone of its DOM, which looks the same and can still be searched.
 */
class LazyEditor {
  readonly #container: HTMLElement;
  readonly #states: EditorStateStore;
  readonly #extensions: () => Extension;
  readonly #stops: readonly (() => void)[];
  #view: EditorView | null = null;

  constructor(
    container: HTMLElement,
    source: Signal<string>,
    states: EditorStateStore,
    extensions: () => Extension,
  ) {
    this.#container = container;
    this.#states = states;
    this.#extensions = () => [
      extensions(),
      EditorView.updateListener.of(({ docChanged, state }) => docChanged && states.changed(state)),
    ];
    this.#stops = [
      effect(() => this.#show(source.value)),
      nearViewport.follow(container, (isNear) => (isNear ? this.#activate() : this.#suspend())),
    ];
    // Scripts and screen readers can reach the editor before the IntersectionObserver fires.
    container.addEventListener("pointerover", this.#activate);
    container.addEventListener("focusin", this.#activate);
  }

  /** Destroys the editor, saving its undo history and selection for the next editor of the same text. */
  leave(): void {
    for (const stop of this.#stops) stop();
    this.#container.removeEventListener("pointerover", this.#activate);
    this.#container.removeEventListener("focusin", this.#activate);
    this.#end();
  }

  #show(text: string): void {
    const doc = this.#view?.state.doc;
    if (!doc) this.#activate();
    else if (doc.toString() !== text)
      this.#view?.dispatch({ changes: { from: 0, to: doc.length, insert: text } });
  }

  readonly #activate = (): void => {
    if (this.#view) return;
    const isFocused = this.#container.contains(document.activeElement);
    this.#container.replaceChildren();
    const state = this.#states.begin(this.#extensions());
    this.#view = new EditorView({ parent: this.#container, state });

    if (isFocused) this.#view.focus();
  };

  #suspend(): void {
    if (!this.#view || this.#view.hasFocus) return;
    const clone = staticClone(this.#view);
    this.#end();
    this.#container.append(clone);
  }

  #end(): void {
    if (this.#view) this.#states.leave(this.#view.state);
    this.#view?.destroy();
    this.#view = null;
  }
}

function staticClone({ dom }: EditorView): Node {
  const clone = dom.cloneNode(true) as HTMLElement;
  const text = clone.querySelector(".cm-content");
  for (const name of text?.getAttributeNames() ?? []) if (name !== "class") text?.removeAttribute(name);
  text?.setAttribute("tabindex", "-1");
  return clone;
}

/** The delay and the limit for retries while the compiler is starting. */
const retry = { afterMs: 1500, times: 20 } as const;

/** Forces the linter to run again although the text has not changed. */
const relint = StateEffect.define();
const requestLint = (view: EditorView): void => view.dispatch({ effects: relint.of(null) });

/**
 * Underlines type errors as the learner types. F8 moves to the next error.
 *
 * @param onlyWhenWritten whether to wait until the editor has had the focus, for pages with many editors.
 */
export function typeErrors(language: Language, { onlyWhenWritten = false } = {}): Extension {
  let unanswered = 0;
  let isWanted = !onlyWhenWritten;
  const lint = async (view: EditorView): Promise<readonly Diagnostic[]> => {
    isWanted ||= view.hasFocus;
    if (!isWanted) return [];
    const problems = await language.problems(view.state.doc.toString()).catch(() => null);
    if (problems === null) {
      unanswered += 1;
      if (unanswered <= retry.times)
        setTimeout(() => view.dom.isConnected && requestLint(view), retry.afterMs);
      return [];
    }
    unanswered = 0;
    const { length } = view.state.doc;
    return problems.map(({ from, to, message }) => ({
      from: Math.min(from, length),
      to: Math.min(to, length),
      severity: "error",
      message,
    }));
  };
  // An edit in another cell may have fixed the errors.
  const relintIfErrors = (_: Event, view: EditorView): void => {
    if (diagnosticCount(view.state) > 0) requestLint(view);
  };
  return [
    linter(lint, {
      delay: 350,
      needsRefresh: ({ transactions }) =>
        transactions.some(({ effects }) => effects.some((effect) => effect.is(relint))),
    }),
    keymap.of(lintKeymap),
    EditorView.domEventHandlers({ focus: relintIfErrors }),
  ];
}

// Re-exported so that all editor code is in this one lazily loaded chunk.
export { lineLetters } from "./line-letters.ts";
export { ReadOnlyCode } from "./read-only-code.tsx";
