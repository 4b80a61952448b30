import { javascript } from "@codemirror/lang-javascript";
import { syntaxHighlighting } from "@codemirror/language";
import { presentableDiff } from "@codemirror/merge";
import { EditorState, RangeSetBuilder, type Extension } from "@codemirror/state";
import { Decoration, EditorView, ViewPlugin, type DecorationSet, type ViewUpdate } from "@codemirror/view";
import { classHighlighter } from "@lezer/highlight";
import { useEffect, useRef } from "preact/hooks";

interface Props {
  readonly text: string;
  readonly label: string;
  /** A text to diff against. The parts that only `text` has are highlighted. */
  readonly comparedWith?: string;
  /** The text is Markdown. */
  readonly isProse?: boolean;
  /** Additional CodeMirror extensions. */
  readonly more?: Extension;
  readonly class?: string;
}

/** A read-only editor, for code that can be selected and copied. */
export function ReadOnlyCode({ text, label, comparedWith, isProse = false, more, class: className }: Props) {
  const host = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!host.current) return;
    const extensions = [
      EditorState.readOnly.of(true),
      EditorView.contentAttributes.of({ "aria-label": label }),
      isProse ? wrapping : typeScript,
      comparedWith === undefined ? [] : highlightDifferences(comparedWith, text),
      more ?? [],
    ];
    const view = new EditorView({ parent: host.current, doc: text, extensions });
    return () => view.destroy();
  }, [text, label, comparedWith, isProse, more]);
  return <div class={className} ref={host} />;
}

/**
 * Line wrapping, with a workaround. At a wrap point, CodeMirror remembers which side the cursor is on and restores it
 * on blur, which takes the focus back and traps the user in the editor. Clearing that association avoids it.
 */
export const wrapping: Extension = [
  EditorView.lineWrapping,
  EditorView.domEventHandlers({
    blur: (_, view) =>
      // Deferred, because the editor may be in the middle of an update.
      queueMicrotask(() => {
        const { empty, assoc, head } = view.state.selection.main;
        if (empty && assoc !== 0) view.dispatch({ selection: { anchor: head } });
      }),
  }),
];

/** Wraps long lines of code with a hanging indent. */
const wrappedLines: Extension = [
  wrapping,
  ViewPlugin.define((view) => new Indents(view), { decorations: ({ decorations }) => decorations }),
];

/** The hanging indent and the maximum total indent, in characters. The limit preserves room on narrow screens. */
const hangingIndent = 2;
const maxIndent = 16;

class Indents {
  decorations: DecorationSet;

  constructor(view: EditorView) {
    this.decorations = indentsOf(view);
  }

  update(update: ViewUpdate): void {
    if (update.docChanged || update.viewportChanged) this.decorations = indentsOf(update.view);
  }
}

function indentsOf({ state, visibleRanges }: EditorView): DecorationSet {
  const builder = new RangeSetBuilder<Decoration>();
  let done = -1;
  for (const { from, to } of visibleRanges) {
    for (let at = from; at <= to;) {
      const line = state.doc.lineAt(at);
      const indent = Math.min(maxIndent, line.text.search(/\S|$/) + hangingIndent);
      const style = `--indent:${indent}ch`;
      if (line.from > done) builder.add(line.from, line.from, Decoration.line({ attributes: { style } }));
      done = line.from;
      at = line.to + 1;
    }
  }
  return builder.finish();
}

export const typeScript: Extension = [
  javascript({ typescript: true }),
  syntaxHighlighting(classHighlighter),
  wrappedLines,
];

function highlightDifferences(other: string, text: string): Extension {
  const changes = presentableDiff(other, text).filter(({ fromB, toB }) => toB > fromB);
  const marks = changes.map(({ fromB, toB }) => Decoration.mark({ class: "differs" }).range(fromB, toB));
  return EditorView.decorations.of(Decoration.set(marks));
}
