import {
  acceptCompletion,
  autocompletion,
  selectedCompletion,
  startCompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
} from "@codemirror/autocomplete";
import { syntaxTree } from "@codemirror/language";
import type { EditorState } from "@codemirror/state";
import type { EditorView } from "@codemirror/view";
import { importOptions } from "./auto-import.ts";
import { documentation, kindAt } from "./explanation.ts";
import type { Importable } from "../../host/exercises.ts";
import type { Language } from "../../host/kernel.ts";
import { optionsOf, type Option } from "./options.ts";

/** Autocompletion backed by the language service, which knows the types and the declarations of earlier cells. */
export function completion(language: Language, importable: readonly Importable[] = []) {
  return autocompletion({
    override: [async (context) => complete(context, language, importable)],
    activateOnTypingDelay: 120,
    // The list is rebuilt on every keystroke.
    maxRenderedOptions: 30,
  });
}

/** Tab accepts the selected completion, or opens the list after a word or a dot. Elsewhere it falls through to indent. */
export function completeByTab(view: EditorView): boolean {
  if (acceptCompletion(view)) return true;
  const { main } = view.state.selection;
  const before = view.state.sliceDoc(Math.max(0, main.head - 1), main.head);
  return main.empty && /[\p{ID_Continue}$.]/u.test(before) && startCompletion(view);
}

/** The kernel only includes signatures in lists up to this length. */
const maxSignatures = 6;

async function complete(
  context: CompletionContext,
  language: Language,
  importable: readonly Importable[],
): Promise<CompletionResult | null> {
  if (!context.explicit && !shouldComplete(context)) return null;
  const code = context.state.doc.toString();
  const answer = await language.complete(code, context.pos);
  if (context.aborted) return null;
  const known = answer?.proposals.length ? optionsOf(answer, code) : undefined;
  const imports = importOptions(importable, context.state, context.pos);
  const from = known?.from ?? imports[0]?.replacement.from;
  if (from === undefined) return null;
  const options = known?.options ?? [];
  const typed = code.slice(from, context.pos);
  const mayGainImports = importable.length > 0 && mayBecomeName(context, typed);
  return {
    from,
    to: known && answer ? answer.end : context.pos,
    options: [...options, ...imports].map((option) => ({
      ...option,
      info: async (selected) =>
        (await staysSelected(selected, context)) ? explain(option, language, context.state) : null,
    })),
    // The kernel has filtered by the typed prefix, so the list is only valid while that prefix remains.
    validFor: (text) =>
      !mayGainImports &&
      text.startsWith(typed) &&
      /^[\p{ID_Continue}$]*$/u.test(text) &&
      !shouldRefetch(options, text),
  };
}

/** Whether no name has begun yet, or what has been typed is still a keyword, as `for` is on the way to `formatBallot`. */
function mayBecomeName({ state, pos }: CompletionContext, typed: string): boolean {
  if (typed === "") return state.sliceDoc(pos - 1, pos) !== ".";
  // The parser names a keyword's node after its text.
  return syntaxTree(state).resolveInner(pos, -1).name === typed;
}

/** Whether filtering has made a long list short enough that a new request would include signatures. */
function shouldRefetch(options: readonly Option[], text: string): boolean {
  if (options.some(({ detail }) => detail !== undefined)) return false;
  const left = options.filter(({ label }) => label.toLowerCase().startsWith(text.toLowerCase()));
  return left.length > 0 && left.length <= maxSignatures;
}

/** Whether to open the list automatically: in identifiers and module names, but not in comments, strings or numbers. */
function shouldComplete({ state, pos }: CompletionContext): boolean {
  const before = state.sliceDoc(Math.max(0, pos - 1), pos);
  switch (kindAt(state, pos)) {
    case "code":
      return /[\p{ID_Continue}$.#]/u.test(before);
    case "module name":
      return /[^\s"']/.test(before);
    case "number":
    case "prose":
      return false;
  }
}

/** How long an option must stay selected before its documentation is fetched, so that fast typing causes no requests. */
const documentationDelayMs = 200;

async function staysSelected(option: Completion, { view }: CompletionContext): Promise<boolean> {
  const doc = view?.state.doc;
  await new Promise((resolve) => setTimeout(resolve, documentationDelayMs));
  return view !== undefined && view.state.doc === doc && selectedCompletion(view.state) === option;
}

/** Fetches an option's documentation by inspecting the code as if the option had been accepted. */
async function explain(
  { replacement, otherChanges }: Option,
  language: Language,
  state: EditorState,
): Promise<Node | null> {
  const { from, to, text } = replacement;
  const changes = state.changes([otherChanges?.(state) ?? [], { from, to, insert: text }]);
  const found = await language.inspect(changes.apply(state.doc).toString(), changes.mapPos(to, 1));
  return found?.symbol === undefined ? null : documentation(found.symbol);
}
