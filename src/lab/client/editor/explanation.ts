import { syntaxTree } from "@codemirror/language";
import { StateEffect, StateField, type EditorState, type Transaction } from "@codemirror/state";
import {
  EditorView,
  hoverTooltip,
  keymap,
  showTooltip,
  ViewPlugin,
  type Command,
  type Tooltip,
  type ViewUpdate,
} from "@codemirror/view";
import type { Language } from "../../host/kernel.ts";
import { createMarkdown } from "../../../kernel/ipynb/browser.ts";
import { safeHtml } from "../outputs/sanitize.ts";

/**
 * The documentation tooltip at the cursor. Signature help (`call`) stays open until the cursor leaves the call, and a
 * tooltip that the learner requested (`asked`) until the cursor moves.
 */
interface Explained {
  readonly kind: "call" | "asked";
  readonly position: number;
  readonly markdown: string;
}

const setExplained = StateEffect.define<Explained | null>();

/** Closes the tooltip and cancels any pending request for one. */
export const dismissExplanation = setExplained.of(null);

const explained = StateField.define<Explained | null>({
  create: () => null,
  update: afterTransaction,
  provide: (field) => showTooltip.from(field, (value) => value && tooltipOf(value)),
});

function afterTransaction(value: Explained | null, transaction: Transaction): Explained | null {
  for (const effect of transaction.effects) if (effect.is(setExplained)) return effect.value;
  if (!value) return null;
  const hasMoved = transaction.docChanged || transaction.selection !== undefined;
  if (value.kind === "asked") return hasMoved ? null : value;
  const position = transaction.changes.mapPos(value.position);
  return position === value.position ? value : { ...value, position };
}

function tooltipOf({ kind, position, markdown }: Explained): Tooltip {
  const create = () => {
    const dom = documentation(markdown);
    dom.classList.add("at-cursor");
    dom.setAttribute("role", "status");
    return { dom };
  };
  return { pos: position, above: kind === "call", strictSide: false, arrow: false, create };
}

/** Signature help while a call is typed; Shift-Tab and Mod-i explain what is at the cursor; Escape closes. */
export function explanation(language: Language) {
  return [
    explained,
    ViewPlugin.define((view) => new CallWatcher(view, language)),
    EditorView.domEventHandlers({ blur: (_, view) => void close(view) }),
    keymap.of([
      { key: "Shift-Tab", run: askAtWord(language) },
      { key: "Mod-i", run: ask(language) },
      { key: "Escape", run: close },
    ]),
  ];
}

/** Updates the signature help as the cursor moves through the arguments of a call. */
class CallWatcher {
  readonly #view: EditorView;
  readonly #language: Language;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #dismissed = 0;

  constructor(view: EditorView, language: Language) {
    this.#view = view;
    this.#language = language;
  }

  update(update: ViewUpdate): void {
    if (update.transactions.some(({ effects }) => effects.includes(dismissExplanation))) {
      clearTimeout(this.#timer);
      this.#dismissed += 1;
      return;
    }
    const isOpen = update.state.field(explained)?.kind === "call";
    const hasMoved = update.docChanged || update.selectionSet;
    if (!update.transactions.some(beginsArgument) && !(isOpen && hasMoved)) return;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#show(), 60);
  }

  destroy(): void {
    clearTimeout(this.#timer);
  }

  async #show(): Promise<void> {
    const { state } = this.#view;
    const { head } = state.selection.main;
    const dismissed = this.#dismissed;
    const found = await this.#language.inspect(state.doc.toString(), head);
    const { state: now } = this.#view;
    if (
      dismissed !== this.#dismissed ||
      now.doc !== state.doc ||
      now.selection.main.head !== head ||
      !this.#view.hasFocus
    )
      return;
    const open = now.field(explained);
    const markdown = found?.call;
    if (markdown === undefined) {
      if (open?.kind === "call") close(this.#view);
    } else if (open?.markdown !== markdown) {
      const position = open?.kind === "call" ? open.position : head;
      this.#view.dispatch({ effects: setExplained.of({ kind: "call", position, markdown }) });
    }
  }
}

/** Whether an opening parenthesis or a comma was typed. On a busy machine, one transaction can hold several keys. */
function beginsArgument(transaction: Transaction): boolean {
  if (!transaction.isUserEvent("input.type")) return false;
  let isArgument = false;
  transaction.changes.iterChanges((_from, _to, _fromB, _toB, inserted) => {
    isArgument ||= /[(,]/.test(inserted.toString());
  });
  return isArgument;
}

function ask(language: Language): Command {
  return (view) => {
    void explainCursor(view, language);
    return true;
  };
}

/** As in Jupyter, Shift-Tab shows documentation if there is code before the cursor on its line. Otherwise it dedents. */
function askAtWord(language: Language): Command {
  return (view) => {
    const { head, empty } = view.state.selection.main;
    const { text, from } = view.state.doc.lineAt(head);
    if (!empty || text.slice(0, head - from).trim() === "") return false;
    return ask(language)(view);
  };
}

async function explainCursor(view: EditorView, language: Language): Promise<void> {
  const { doc, selection } = view.state;
  const { head } = selection.main;
  const found = await language.inspect(doc.toString(), head);
  if (!found || view.state.doc !== doc || view.state.selection.main.head !== head) return;
  const word = view.state.wordAt(head);
  const value = { kind: "asked", position: word?.from ?? head, markdown: found.whole } as const;
  view.dispatch({ effects: setExplained.of(value) });
}

function close(view: EditorView): boolean {
  if (!view.state.field(explained)) return false;
  view.dispatch({ effects: setExplained.of(null) });
  return true;
}

const renderer = createMarkdown(safeHtml);

/** Renders the kernel's Markdown documentation for a tooltip. */
export function documentation(markdown: string): HTMLElement {
  const element = document.createElement("div");
  element.className = "documentation";
  element.innerHTML = renderer.render(markdown).html;
  return element;
}

/** The type and the documentation of the name under the pointer. */
export function hover(language: Language) {
  return hoverTooltip(
    async ({ state }, position) => {
      const word = state.wordAt(position);
      if (!word || kindAt(state, word.to) !== "code") return null;
      const found = await language.inspect(state.doc.toString(), position);
      const text = found?.symbol;
      if (text === undefined) return null;
      return {
        pos: word.from,
        end: word.to,
        above: true,
        create: () => ({ dom: documentation(text) }),
      };
    },
    { hoverTime: 350, hideOnChange: true },
  );
}

/** The syntactic context of a position. */
type TextKind = "code" | "module name" | "number" | "prose";

/** Classifies a position. Comments, strings, templates and regular expressions count as prose. */
export function kindAt(state: EditorState, position: number): TextKind {
  const node = syntaxTree(state).resolveInner(position, -1);
  switch (node.name) {
    case "LineComment":
    case "BlockComment":
    case "TemplateString":
    case "RegExp":
      return "prose";
    case "String":
      return /^(Import|Export|DynamicImport)/.test(node.parent?.name ?? "") ? "module name" : "prose";
    case "Number":
      return "number";
    default:
      return "code";
  }
}
