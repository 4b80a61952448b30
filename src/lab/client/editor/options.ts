import { pickedCompletion, type Completion } from "@codemirror/autocomplete";
import type { ChangeSpec, EditorState } from "@codemirror/state";
import type { EditorView } from "@codemirror/view";
import type { Completions, CompletionCandidate } from "../../host/kernel.ts";

/** A completion, with the edit that applies it. */
export interface Option extends Completion {
  readonly replacement: { readonly from: number; readonly to: number; readonly text: string };
  /** The edits that it makes elsewhere in the text. */
  readonly otherChanges?: (state: EditorState) => ChangeSpec;
}

/**
 * Converts the kernel's candidates to CodeMirror options. A candidate may include the dot before the name, in order to
 * replace it with `?.`, but the list displays and matches only the name.
 */
export function optionsOf(
  { proposals, start, end }: Completions,
  code: string,
): { readonly from: number; readonly options: readonly Option[] } {
  const punctuation = /^\W*/.exec(code.slice(start, end))?.[0] ?? "";
  const from = start + punctuation.length;
  const options = proposals.map((proposal, index): Option => {
    const { text, signature } = proposal;
    const isPlain = text.startsWith(punctuation);
    const label = isPlain ? text.slice(punctuation.length) : text.replace(/^\??\./, "");
    return {
      label,
      type: iconOf(proposal),
      ...(signature === undefined ? {} : { detail: signatureDetail(signature, label) }),
      // Preserve the kernel's order, which is by relevance.
      sortText: String(index).padStart(5, "0"),
      replacement: { from: start, to: end, text },
      ...(isPlain ? {} : { apply: replaceAll }),
    };
  });
  return { from, options };
}

function replaceAll(view: EditorView, completion: Completion, _: number, to: number): void {
  const { from, text } = (completion as Option).replacement;
  view.dispatch({
    changes: { from, to, insert: text },
    selection: { anchor: from + text.length },
    userEvent: "input.complete",
    annotations: pickedCompletion.of(completion),
  });
}

/** The part of a declaration after the name: its parameters and type. */
function signatureDetail(signature: string, name: string): string {
  for (const word of signature.matchAll(/[\p{ID_Continue}$#]+/gu)) {
    const rest = signature.slice(word.index + word[0].length);
    if (word[0] === name && /^([(<:?]|$)/.test(rest))
      return rest.replace(/^\??:\s*/, "").replaceAll(/\s+/g, " ");
  }
  return "";
}

/** Maps the kernel's LSP completion kinds to CodeMirror's icon types. */
function iconOf({ type = "text", signature = "" }: CompletionCandidate): string {
  // The language server reports names from earlier cells as variables, so take the kind from the signature.
  const declared = /^(function|class|enum|interface|type|namespace)\b/.exec(signature)?.[1];
  return declared ?? icons[type] ?? type;
}

const icons: Readonly<Record<string, string>> = {
  constructor: "class",
  field: "property",
  module: "namespace",
  file: "namespace",
  folder: "namespace",
  "enum-member": "constant",
  "type-parameter": "type",
  struct: "class",
  value: "constant",
};
