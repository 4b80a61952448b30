import { useComputed } from "@preact/signals";
import { staleReason } from "../model/staleness.ts";
import { type CodeCellModel, type RunState, isPending } from "../model/cell.ts";
import { caveatOf, shownOutputs } from "../model/stored.ts";
import { ChangeRun } from "../outputs/diagram-view.tsx";
import type { Playback } from "../../../figures/index.ts";
import { gameCodec } from "../../shared/game-answers.ts";
import { Games } from "../outputs/isolated-html.tsx";
import type { GameMemory } from "../player/position.ts";
import { LevelWon, Outputs } from "../outputs/outputs.tsx";
import { isPrinting } from "../outputs/printing.ts";
import { CellActions, RunButton, type CodeCellProps, type CellProps } from "./cell-actions.tsx";
import { MissingNameHelp } from "./missing-name.tsx";
import { Knobs } from "./knobs.tsx";
import { RunAndCheck } from "./run-and-check.tsx";
import { requestStrike, strikingCell, useStrikeRequest } from "./strike-request.ts";
import { Button } from "../ui/controls.tsx";
import type { RefObject, VNode } from "preact";
import { useCallback, useEffect, useMemo, useRef, useState, useLayoutEffect } from "preact/hooks";
import { highlightCode, foldedTitle } from "../../../kernel/ipynb/browser.ts";
import { editors, useEditors } from "../editor/lazy.ts";
import { useIdle, useIsNear } from "../ui/hooks.ts";
import { focusEditor } from "./focus.ts";
import { isComposing } from "./keys.ts";
import type { Question } from "../outputs/reduce.ts";

interface Props extends CodeCellProps {
  /** What to show instead of the editor. */
  readonly instead?: VNode;
  readonly hidesOutputs: boolean;
}

/** A code cell: its editor, its execution status and its outputs. */
export function CodeCell({ cell, model, position, instead, hidesOutputs }: Props) {
  const run = cell.run.value;
  useStrikeRequest(cell);
  return (
    <section
      class="code-cell"
      data-cell={cell.id}
      data-run={run.kind}
      aria-label={`Code cell ${position}`}
      tabIndex={0}
    >
      <div class="gutter">
        <RunButton cell={cell} model={model} position={position} />
        <span class="count" aria-hidden="true">
          [{isPending(cell) ? "*" : (cell.executionCount.value ?? " ")}]
        </span>
      </div>
      <div class="code">
        {instead ??
          (cell.isFolded ? (
            <FoldedCode cell={cell} model={model} position={position} />
          ) : (
            <CellCode cell={cell} model={model} position={position} />
          ))}
        {cell.checkedBy !== null && cell.isCodeShown.value && <RunAndCheck cell={cell} model={model} />}
        <div class="below">
          <Elapsed run={run} isGame={cell.isGame} />
          {cell.note.value !== null && <span class="note">{cell.note.value}</span>}
          {!hidesOutputs && <OutOfDate cell={cell} />}
          <span class="keys">
            <kbd>Enter</kbd> to edit
          </span>
          <span class="actions">
            <CellActions cell={cell} model={model} />
          </span>
        </div>
      </div>
      {!hidesOutputs && <Results cell={cell} model={model} position={position} />}
      <InputRequestRow cell={cell} model={model} />
    </section>
  );
}

/** The outputs and knobs share a container, so that the sticky knobs stay visible for as long as the figure is. */
function Results({ cell, model, position }: CodeCellProps) {
  const memoryOf = useCallback(
    (game: Playback): GameMemory => {
      const { id, fromStored, toStored } = gameCodec(game);
      return {
        answers: fromStored(cell.gameAnswers.peek()?.[id] ?? []),
        save: (state) => model.play(cell, id, { ...state, answers: toStored(state.answers) }),
      };
    },
    [cell, model],
  );
  const shown = useComputed(() => ({
    ...cell.outputs.value,
    outputs: cell.overrides.value?.outputs ?? shownOutputs(cell),
  }));
  const isCovered = caveatOf(cell) === "uses your code";
  // The learner's own result stays visible, since they may be fixing what it shows. Without visible code, it needs the button too.
  const isBehind = !cell.isCodeShown.value && cell.isChanged.value;
  return (
    <div class="results">
      {(isCovered || isBehind) && <Cover cell={cell} model={model} />}
      <ChangeRun.Provider value={(diagram, change) => void model.knobRuns.change(cell, diagram, change)}>
        <Games.Provider value={memoryOf}>
          <LevelWon.Provider value={() => model.win(cell)}>
            <Outputs state={shown} label={`Output of cell ${position}`} isCovered={isCovered} />
          </LevelWon.Provider>
        </Games.Provider>
      </ChangeRun.Provider>
      <MissingNameHelp cell={cell} model={model} />
      <Knobs cell={cell} knobRuns={model.knobRuns} />
    </div>
  );
}

/** Takes the place of a stored output that would pass for a result of the learner's code. */
function Cover({ cell, model }: CellProps<CodeCellModel>) {
  return (
    <div class="cover">
      <Button class="strong" aria-disabled={isPending(cell)} onClick={() => model.run(cell)}>
        {isPending(cell) ? "Running…" : "Run with your code"}
      </Button>
    </div>
  );
}

function OutOfDate({ cell }: { readonly cell: CodeCellModel }) {
  if (caveatOf(cell) === "uses exercise")
    return <span class="old">output with the course’s solutions: run the cell to use yours</span>;
  // Running this cell again would not help.
  if (cell.dependencyFailed.value && cell.run.value.kind === "finished")
    return <span class="old">a cell that this one depends on has an error: fix that one first</span>;
  const why = staleReason(cell);
  return why === null ? null : <span class="old">{why}: run it again</span>;
}

/** The duration of the current or last run. */
function Elapsed({ run, isGame }: { readonly run: RunState; readonly isGame: boolean }) {
  switch (run.kind) {
    case "never":
      return <span class="elapsed" />;
    case "queued":
      return <span class="elapsed">waiting</span>;
    case "running":
      return <Ticking since={run.startedAt ?? null} />;
    case "finished":
      if (run.elapsedMs !== null) return <span class="elapsed">{formatDuration(run.elapsedMs)}</span>;
      // A game shows for itself whether it is over, and may be played again.
      return <span class="elapsed">{isGame ? "" : "done"}</span>;
  }
}

function Ticking({ since }: { readonly since: number | null }) {
  const [now, setNow] = useState(Date.now());
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 100);
    return () => clearInterval(timer);
  }, []);
  return (
    <span class="elapsed running">
      running {since === null ? "" : formatDuration(Math.max(0, now - since))}
    </span>
  );
}

function formatDuration(ms: number): string {
  if (ms < 1000) return `${Math.round(ms)} ms`;
  if (ms < 60_000) return `${(ms / 1000).toFixed(1)} s`;
  return `${Math.floor(ms / 60_000)} min ${Math.round((ms % 60_000) / 1000)} s`;
}

/** Code that is collapsed to a one-line summary until the reader expands it. */
function FoldedCode(props: CodeCellProps) {
  const { isCodeShown } = props.cell;
  return (
    <details
      class="folded-code"
      open={isCodeShown.value}
      onToggle={({ currentTarget }) => (isCodeShown.value = currentTarget.open)}
    >
      <summary>
        {props.cell.task === "check" ? "Run this cell to check your code" : foldedTitle(props.cell)}
      </summary>
      {isCodeShown.value && <CellCode {...props} />}
    </details>
  );
}

/** Shows static code until its editor is ready. Editors are created one at a time, to keep the page responsive. */
function CellCode(props: CodeCellProps) {
  const container = useRef<HTMLDivElement>(null);
  const areLoaded = useEditors(false) !== null;
  const isIdle = useIdle(areLoaded);
  const isNear = useIsNear(container, areLoaded && !isIdle);
  // Latch this: once the editor replaces the observed element, `isNear` turns false, and the editor must stay.
  const isWritable = useRef(false);
  isWritable.current ||= isIdle || isNear;
  return isWritable.current ? (
    <>
      <WritableCode {...props} />
      {/* An editor renders only the lines near the viewport. */}
      {isPrinting.value && (
        <div class="printed-instead">
          <StaticCode cell={props.cell} container={container} />
        </div>
      )}
    </>
  ) : (
    <StaticCode cell={props.cell} container={container} />
  );
}

interface StaticCodeProps extends Pick<CodeCellProps, "cell"> {
  readonly container: RefObject<HTMLDivElement | null>;
}

function StaticCode({ cell, container }: StaticCodeProps) {
  const source = cell.source.value;
  const html = useMemo(() => highlightCode(source, "typescript"), [source]);
  return (
    <div class="editor" ref={container} onClick={() => focusEditor(cell.id)}>
      <pre class="static-code">
        <code dangerouslySetInnerHTML={{ __html: html }} />
      </pre>
    </div>
  );
}

function WritableCode({ cell, model, position }: CodeCellProps) {
  const { Editor, lineLetters, typeErrors } = editors.value!;
  const [language, more] = useMemo(() => {
    const ofCell = model.language(cell);
    const letters = strikingCell(model, cell)
      ? lineLetters((letter) => requestStrike(model, cell, letter))
      : [];
    return [ofCell, [typeErrors(ofCell, { onlyWhenWritten: true }), letters]];
  }, [cell, model]);
  return (
    <Editor
      source={cell.source}
      label={`Code of cell ${position}`}
      edit={(text) => model.edit(cell, text)}
      language={language}
      more={more}
      storageId={`${model.slug}/${cell.id}`}
      isTabStop={false}
    />
  );
}

/** The input field for a cell's pending input request. */
function InputRequestRow({ cell, model }: CellProps<CodeCellModel>) {
  const { question } = cell.outputs.value;
  return question && <Row key={question.id} question={question} cell={cell} model={model} />;
}

function Row({ question, cell, model }: CellProps<CodeCellModel> & { readonly question: Question }) {
  const input = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => borrowFocus(input.current), []);
  const send = (event: Event) => {
    event.preventDefault();
    model.runner.answer(cell, question, input.current?.value ?? "");
  };
  const decline = (event: KeyboardEvent) => {
    if (event.key !== "Escape" || isComposing(event)) return;
    event.preventDefault();
    model.runner.answer(cell, question, null);
  };
  const prompt = question.prompt.trim();
  return (
    <form class="question" onSubmit={send}>
      <label>
        <span class="prompt">{prompt}</span>
        <input
          ref={input}
          {...(question.isPassword ? ({ type: "password" } as const) : ({ type: "text" } as const))}
          aria-label={prompt === "" ? "The cell asks for input" : prompt}
          autocomplete="off"
          spellcheck={false}
          onKeyDown={decline}
        />
      </label>
      <span class="keys">
        <kbd>Enter</kbd> to submit, <kbd>Esc</kbd> to cancel
      </span>
    </form>
  );
}

/** Focuses the input, unless the learner is typing elsewhere. Returns a function that restores the focus. */
function borrowFocus(input: HTMLInputElement | null): (() => void) | undefined {
  const before = document.activeElement;
  if (!input || isTypingOutside(input.closest(".code-cell"))) return undefined;
  input.focus();
  return () => {
    const isStillHere = document.activeElement === input || document.activeElement === document.body;
    if (isStillHere && before instanceof HTMLElement) before.focus({ preventScroll: true });
  };
}

/** The learner counts as typing for this long after a keystroke. */
const typingWindowMs = 1000;

let lastInput: Event | undefined;

// Both CodeMirror and plain text fields fire this event.
addEventListener("beforeinput", (event) => (lastInput = event), { capture: true, passive: true });

/** Whether the learner is typing outside this element, in which case the focus must not be taken from them. */
function isTypingOutside(part: Element | null): boolean {
  if (!lastInput || performance.now() - lastInput.timeStamp > typingWindowMs) return false;
  return !(lastInput.target instanceof Node && part?.contains(lastInput.target));
}
