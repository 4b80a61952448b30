import {
  ViewPlugin,
  lineNumbers,
  EditorView,
  Decoration,
  WidgetType,
  type DecorationSet,
} from "@codemirror/view";
import { computed, type ReadonlySignal } from "@preact/signals";
import { useMemo, useState, useEffect, useRef } from "preact/hooks";
import { Editor, typeErrors } from "../editor/editor.tsx";
import { useHost } from "../ui/loading.tsx";
import { StateEffect, StateField, type Extension } from "@codemirror/state";
import { Button } from "../ui/controls.tsx";
import type { ExerciseProps, ComparedText } from "../model/exercise.ts";
import { unifiedMergeView } from "@codemirror/merge";
import { inLayoutOf, withoutImports } from "./same-layout.ts";
import { ReadOnlyCode } from "../editor/read-only-code.tsx";
import { HandIn } from "./hand-in.tsx";

interface Props extends ExerciseProps {
  /** Whether the editor has its own pane, so that scrolling the editor does not move the failing run out of view. */
  readonly isBesideAnswer: () => boolean;
}

/** The editor for the learner's solution. */
export function Solution({ model, isBesideAnswer }: Props) {
  const { language, solution } = model;
  const more = useMemo(() => {
    const mark = computed<MarkedLine | null>(() => {
      const line = model.highlightedLine.value;
      return line === null ? null : { line, label: `← step ${model.viewedStep.value?.step}` };
    });
    return [
      lineNumbers(),
      // Accessibility checkers require a scrollable region to be focusable, and do not count contenteditable.
      EditorView.contentAttributes.of({ tabindex: "0" }),
      typeErrors(language),
      markField,
      onSignal(mark, (view, value) => showMark(view, value, isBesideAnswer())),
      onSignal(model.requestedOffset, (view, offset) => {
        if (offset === null) return;
        model.requestedOffset.value = null;
        const anchor = Math.min(offset, view.state.doc.length);
        view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: "center" }) });
        view.focus();
      }),
    ];
  }, [model]);
  return (
    <div class="solution" id="lab:solution" tabIndex={-1}>
      <Editor
        source={solution.text}
        label="Your solution"
        edit={(text) => solution.edit(text)}
        run={() => void model.judge()}
        language={language}
        importable={model.exercise.importable}
        more={more}
      />
    </div>
  );
}

/** An extension that calls `act` whenever a signal changes. */
const onSignal = <T,>(source: ReadonlySignal<T>, act: (view: EditorView, value: T) => void): Extension =>
  ViewPlugin.define((view) => {
    let isOpen = true;
    // Deferred, because an editor accepts no transactions while it is being created or updated.
    const stop = source.subscribe((value) => queueMicrotask(() => isOpen && act(view, value)));
    const destroy = (): void => {
      isOpen = false;
      stop();
    };
    return { destroy };
  });

const saveLabels = {
  saved: "Saved in",
  unsaved: "Saving to",
  saving: "Saving to",
  failed: "Not saved yet in",
  conflict: "Conflicts with",
} as const;

/** The bar with the save status, the earlier attempts and the reset button. */
export function SolutionBar({ model }: ExerciseProps) {
  const { attempts, saver } = model.solution;
  const { state, base } = saver;
  const { place } = model.exercise.solution;
  const isFile = useHost().keepsWorkIn === "files";
  const [isAsking, setIsAsking] = useState(false);
  const reset = (): void => {
    setIsAsking(false);
    model.replaceText(model.exercise.stub);
  };
  return (
    <div class="keep">
      <p>
        <span class="save" data-state={state.value.kind}>
          {state.value.kind === "saved" && base.value.revision === null
            ? "Your first edit will be saved in"
            : saveLabels[state.value.kind]}
        </span>{" "}
        {isFile ? (
          <code title={place}>{model.isDebugging.value ? `${model.exercise.slug}.ts` : place}</code>
        ) : (
          place
        )}
      </p>
      {attempts.value.length > 0 && (
        <details class="attempts">
          <summary>Earlier attempts ({attempts.value.length})</summary>
          <ul>
            {attempts.value.map(({ name, keptAt }) => (
              <li key={name}>
                <Button onClick={() => model.compare({ attempt: name })}>{name}</Button>{" "}
                <span class="soft">{new Date(keptAt).toLocaleString()}</span>
              </li>
            ))}
          </ul>
        </details>
      )}
      {isAsking ? (
        <p role="group" class="asking" aria-label="Start again?">
          Start again from the starter code? Your solution will be saved as an earlier attempt.{" "}
          <Button class="danger" onClick={reset}>
            Start again
          </Button>{" "}
          <Button onClick={() => setIsAsking(false)}>Keep working</Button>
        </p>
      ) : (
        <Button class="quiet" onClick={() => setIsAsking(true)}>
          Reset
        </Button>
      )}
      <HandIn model={model} />
    </div>
  );
}

interface MarkedLine {
  /** One-based. */
  readonly line: number;
  /** The label shown at the end of the line. */
  readonly label: string;
}

const setMark = StateEffect.define<MarkedLine | null>();

const markField = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (before, transaction) => {
    for (const each of transaction.effects) {
      if (each.is(setMark)) return decorationsOf(each.value, transaction.state.doc);
    }
    return before.map(transaction.changes);
  },
  provide: (field) => EditorView.decorations.from(field),
});

/**
 * Highlights a line of the solution, or clears the highlight.
 * @param mayScroll whether to scroll to the line. It must be false if that would move the failing run out of view.
 */
function showMark(view: EditorView, mark: MarkedLine | null, mayScroll: boolean): void {
  const { doc } = view.state;
  const effects: StateEffect<unknown>[] = [setMark.of(mark)];
  if (mark && mayScroll && mark.line <= doc.lines)
    effects.push(EditorView.scrollIntoView(doc.line(mark.line).from, { y: "nearest", yMargin: 80 }));
  view.dispatch({ effects });
}

function decorationsOf(value: MarkedLine | null, doc: EditorView["state"]["doc"]): DecorationSet {
  if (!value || value.line > doc.lines) return Decoration.none;
  const { from, to } = doc.line(value.line);
  return Decoration.set([
    Decoration.line({ class: "marked-line" }).range(from),
    Decoration.widget({ widget: new Label(value.label), side: 1 }).range(to),
  ]);
}

class Label extends WidgetType {
  readonly #text: string;

  constructor(text: string) {
    super();
    this.#text = text;
  }

  override toDOM(): HTMLElement {
    const element = document.createElement("span");
    element.className = "line-label";
    element.textContent = this.#text;
    return element;
  }
}

/** Replaces the editor with a diff between the solution and the reference solution or an earlier attempt. */
export function Comparison({
  model,
  other: { title, text, isAttempt },
}: ExerciseProps & { readonly other: ComparedText }) {
  const heading = useRef<HTMLHeadingElement>(null);
  const { theirs, isSame, differences } = useMemo(() => {
    const theirs = withoutImports(text);
    const original = inLayoutOf(theirs, withoutImports(model.solution.text.peek()));
    const isSame = original === theirs;
    const collapsed = isSame ? {} : { collapseUnchanged: { margin: 2, minSize: 6 } };
    return {
      theirs,
      isSame,
      differences: unifiedMergeView({ original, mergeControls: false, ...collapsed }),
    };
  }, [model, text]);
  useEffect(() => {
    heading.current?.focus({ preventScroll: true });
    heading.current?.scrollIntoView({ block: "nearest" });
  }, [differences, title]);
  return (
    <section class="beside" aria-labelledby="lab:beside">
      <header>
        <h2 id="lab:beside" ref={heading} tabIndex={-1}>
          {title}
        </h2>
        <span class="legend">
          {isSame ? (
            "Your solution is the same."
          ) : (
            <>
              <del>only in yours</del> <ins>only in this one</ins>
            </>
          )}
        </span>
        {isAttempt && <Button onClick={() => model.replaceText(text)}>Restore this attempt</Button>}
        <Button onClick={() => (model.other.value = null)}>Back to your solution</Button>
      </header>
      <ReadOnlyCode class="compared" text={theirs} label={title} more={differences} />
    </section>
  );
}
