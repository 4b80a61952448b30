import { syntaxTree } from "@codemirror/language";
import type { Extension, Range } from "@codemirror/state";
import { Decoration, EditorView } from "@codemirror/view";

/** Makes the letters of a listing's lines clickable. They remain ordinary text, which can be selected and edited. */
export function lineLetters(strike: (letter: string) => void): Extension {
  const click = (event: MouseEvent, view: EditorView): void => {
    const letter = (event.target as Element).closest<HTMLElement>(".line-letter")?.dataset["letter"];
    const isModified = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey;
    // Dragging over a letter ends in a click too.
    if (letter !== undefined && !isModified && view.state.selection.main.empty) strike(letter);
  };
  return [EditorView.decorations.of(lettersIn), EditorView.domEventHandlers({ click })];
}

function lettersIn({ state }: EditorView) {
  const marks: Range<Decoration>[] = [];
  syntaxTree(state).iterate({
    enter({ name, from }) {
      const letter = name === "LabeledStatement" && /^([A-Z]):/.exec(state.sliceDoc(from, from + 2))?.[1];
      if (!letter) return;
      const attributes = { "data-letter": letter, title: `Strike line ${letter}` };
      marks.push(Decoration.mark({ class: "line-letter", attributes }).range(from, from + 2));
    },
  });
  return Decoration.set(marks);
}
