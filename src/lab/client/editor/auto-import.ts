/**
 * Completions that add an import. They come from a fixed list, because the compiler would index every package to find
 * them, and knows neither what the grader allows nor what is internal.
 */

import { CompletionContext, pickedCompletion } from "@codemirror/autocomplete";
import { localCompletionSource } from "@codemirror/lang-javascript";
import { syntaxTree } from "@codemirror/language";
import type { ChangeSpec, EditorState } from "@codemirror/state";
import type { Importable } from "../../host/exercises.ts";
import type { Option } from "./options.ts";

/** The options for the name that ends at `cursor`: types where a type is expected, and values in an expression. */
export function importOptions(
  importable: readonly Importable[],
  state: EditorState,
  cursor: number,
): readonly Option[] {
  const { name: kind, from, parent } = syntaxTree(state).resolveInner(cursor, -1);
  const isReference = kind === "VariableName" || kind === "TypeName";
  const isQualified = state.sliceDoc(from - 1, from) === "." && parent?.name === "IndexedType";
  if (!isReference || isQualified || parent?.name === "ImportGroup") return [];
  const typed = state.sliceDoc(from, cursor).toLowerCase();
  const matching = importable.filter(
    ({ name, isType }) => isType === (kind === "TypeName") && name.toLowerCase().startsWith(typed),
  );
  if (matching.length === 0) return [];
  const inScope = localCompletionSource(new CompletionContext(state, cursor, true))?.options ?? [];
  return matching
    .filter(({ name }) => !inScope.some(({ label }) => label === name))
    .map((one) => optionFor(one, from, cursor));
}

function optionFor(one: Importable, from: number, to: number): Option {
  const { name, module, isType } = one;
  return {
    label: name,
    type: isType ? "type" : "variable",
    detail: `import from ${module}`,
    // Names that are already in scope come first.
    boost: -1,
    replacement: { from, to, text: name },
    otherChanges: (state) => addImport(state, one),
    // One transaction, so that one undo reverts both edits.
    apply(view, completion, start, end) {
      const changes = view.state.changes([
        addImport(view.state, one),
        { from: start, to: end, insert: name },
      ]);
      view.dispatch({
        changes,
        selection: { anchor: changes.mapPos(end, 1) },
        scrollIntoView: true,
        userEvent: "input.complete",
        annotations: pickedCompletion.of(completion),
      });
    },
  };
}

/** Adds a name to an existing import from its module, preferably one of the same kind, or else in a new statement. */
function addImport(state: EditorState, { name, module, isType }: Importable): ChangeSpec {
  const declarations = syntaxTree(state).topNode.getChildren("ImportDeclaration");
  const existing = declarations.flatMap((declaration) => {
    const [group, source] = [declaration.getChild("ImportGroup"), declaration.getChild("String")];
    const isOfModule = source && state.sliceDoc(source.from + 1, source.to - 1) === module;
    return group && isOfModule ? [{ group, typeKeyword: declaration.getChild("type") }] : [];
  });
  const target = existing.find(({ typeKeyword }) => (typeKeyword !== null) === isType) ?? existing[0];
  if (!target) {
    const statement = `import ${isType ? "type " : ""}{ ${name} } from "${module}";\n`;
    return { from: declarations[0]?.from ?? 0, insert: declarations[0] ? statement : `${statement}\n` };
  }

  const { group, typeKeyword } = target;
  const specifier = isType && !typeKeyword ? `type ${name}` : name;
  const names = group.getChildren("VariableDefinition");
  const last = names.at(-1);
  const line = state.doc.lineAt(last?.from ?? group.from);
  const gap = line.from > group.from ? `\n${/^\s*/.exec(line.text)?.[0]}` : " ";
  const addition = last
    ? { from: last.to, insert: `,${gap}${specifier}` }
    : { from: group.from + 1, insert: ` ${specifier} ` };
  if (isType || !typeKeyword) return addition;
  // `import type` cannot import a value, so the keyword moves to each of the types.
  const starts = names.map(({ from, prevSibling }) =>
    prevSibling?.name === "as" ? (prevSibling.prevSibling?.from ?? from) : from,
  );
  return [
    { from: typeKeyword.from, to: group.from },
    starts.map((from) => ({ from, insert: "type " })),
    addition,
  ];
}
