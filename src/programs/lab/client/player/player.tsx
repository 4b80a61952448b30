import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import {
  type Ending,
  type Move,
  type Playback,
  drawSteps,
  type SteppedRun,
} from "../../../../course/figures/index.ts";
import { formatDuration } from "../../../../protocols/core/index.ts";
import { Cards, Coloured, Events, Outcome, Question, SpotTheBug } from "./panels.tsx";

import { ruleText, situationAt, walkThrough, type Answer, type Choices } from "./walk.ts";
import { useWidth } from "../ui/use-width.ts";

export interface PlayerProps {
  readonly playback: Playback;
  /** Called with the current step, so that an editor can highlight the line that sent its message. */
  readonly onStep?: (move: Move | null, step: number) => void;
  /** Hides the title, because the page already shows it above the player. */
  readonly isTold?: boolean;
}

/** The DOM event that notifies the surrounding page when the learner makes a choice. */
export const answerEvent = "paxoslab-answered";

/**
 * Steps through a run message by message. While a question is open, everything that is drawn or announced comes from
 * the local view of the learner's node.
 */
export function Player({ playback: whole, onStep, isTold = false }: PlayerProps) {
  const position = usePosition(whole);
  const { playback, walk, moves, step, here, isExplored, answers, tried } = position;
  const { text, onKeyDown, onClickCapture } = useKeyboard(position);
  const move = moves[step - 1] ?? null;
  useEffect(() => onStep?.(move, step), [move, step]);
  const choose = (choice: number): void => {
    position.choose(choice);
    text.current?.dispatchEvent(new Event(answerEvent, { bubbles: true, composed: true }));
  };
  const isAtEnd = step === moves.length;
  const ending = isAtEnd && here.ending?.text !== playback.title ? here.ending : undefined;
  return (
    <section
      class={playback.isFog ? "player fog" : "player"}
      aria-label={playback.title}
      onKeyDown={onKeyDown}
      onClickCapture={onClickCapture}
    >
      {!isTold && (
        <header>
          <p class="stake">{playback.title}</p>
        </header>
      )}
      <div class={playback.lanes.length > 4 ? "stage many" : "stage"}>
        <Diagram {...position} isAsking={walk.end.question !== undefined} />
        <Cards playback={playback} walk={walk} step={step} />
      </div>
      <div class="turn" ref={text} tabIndex={-1}>
        <div class="told" aria-live="polite">
          {ending !== undefined && <Outcome ending={ending} values={playback.values} />}
          {answers.length > 0 && isAtEnd && <p>{ruleText(answers, ending, whole.letters)}</p>}
          <StepText {...position} />
        </div>
        {playback.isRiddle && move !== null && (
          <SpotTheBug key={step} move={move} name={playback.lanes[move.lane ?? 0]!} />
        )}
        {here.question !== undefined && (
          <Question
            playback={playback}
            question={here.question}
            moves={here.moves}
            tried={tried}
            choose={choose}
          />
        )}
        {isExplored && (
          <Events
            moves={here.moves}
            playback={playback}
            isOpen={here.isOpen === true}
            next={moves[step]}
            choose={choose}
          />
        )}
        <UndoButtons {...position} mainSteps={whole.mainSteps} />
      </div>
      <Bar {...position} />
      {playback.note !== undefined && <p class="note">{playback.note}</p>}
    </section>
  );
}

function Diagram({ go, ...run }: SteppedRun & Pick<Position, "go">) {
  const host = useRef<HTMLDivElement>(null);
  const width = useWidth(host);
  const { names, lanes, nowAt } = drawSteps(run, width);
  useEffect(() => {
    const { current } = host;
    if (current && current.scrollWidth > current.clientWidth)
      current.scrollLeft = nowAt - current.clientWidth * 0.6;
  }, [run.step, width]);
  const onStepClick = ({ target }: MouseEvent): void => {
    const { step } = (target as SVGElement).dataset;
    if (step !== undefined) go(Number(step));
  };
  return (
    <div class="diagram" aria-hidden="true">
      <div class="names" dangerouslySetInnerHTML={{ __html: names }} />
      <div class="scrolled" ref={host} onClick={onStepClick} dangerouslySetInnerHTML={{ __html: lanes }} />
    </div>
  );
}

/** Tracks the learner's position in the run and the choices that led there. */
function usePosition(whole: Playback) {
  const [choices, setChoices] = useState<Choices>(new Map());
  const full = useMemo(() => walkThrough(whole, choices), [whole, choices]);
  const playback = full.end.seen ?? whole;
  const walk = useMemo(() => (playback === whole ? full : walkThrough(playback)), [playback, full]);
  const { moves } = walk;
  const [step, setStep] = useState(playback.isFog ? moves.length : 0);
  const here = playback.isFog ? full.end : situationAt(playback, walk, step);
  /** The outcome of each choice that the learner has tried. */
  const tried = useRef(new Map<Move, Ending | undefined>());
  const go = (to: number): void => setStep(Math.max(0, Math.min(moves.length, to)));
  /**
   * Applies the choices and moves to the next question. If there is none, it moves to the end of the run if the learner
   * was seeing only their node's view, and to step `to` otherwise.
   */
  const decide = (next: Choices, to: number): void => {
    const { moves: all, end } = walkThrough(whole, next);
    setChoices(next);
    if (end.seen !== undefined) setStep(walkThrough(end.seen).moves.length);
    else setStep(playback.isFog ? all.length : to);
  };
  const choose = (choice: number): void => {
    const at = playback.isFog ? full.moves.length : step;
    const next = new Map([...[...choices].filter(([earlier]) => earlier < at), [at, choice]]);
    tried.current.set(here.moves[choice]!, walkThrough(whole, next).end.ending);
    decide(next, at + 1);
  };
  const isExplored = whole.mainSteps !== undefined;
  const answered = isExplored ? undefined : Math.max(-1, ...choices.keys());
  const answers = [...(isExplored ? [] : choices)].map(([at, choice]): Answer => {
    const asked = situationAt(whole, full, at);
    return { asked, chosen: asked.moves[choice]! };
  });
  const seen = { playback, walk, moves, step, here, isExplored };
  return { ...seen, choices, answered, answers, tried: tried.current, go, decide, choose };
}

type Position = ReturnType<typeof usePosition>;

/** Steps through the run with the arrow keys, and keeps the focus in the player when the focused button disappears. */
function useKeyboard({ step, moves, choices, go }: Position) {
  const text = useRef<HTMLDivElement>(null);
  /** The kind of input that changed the step. The change may have removed the focused element. */
  const usedBy = useRef<"key" | "pointer" | null>(null);
  // A layout effect restores the focus before the next key event arrives.
  useLayoutEffect(() => {
    const root = text.current?.getRootNode() as ShadowRoot | undefined;
    const focused = root?.activeElement ?? null;
    // At the last step, focus the text so that Tab reaches the buttons after it.
    const isElsewhere = focused === null || (usedBy.current === "key" && step === moves.length);
    if (usedBy.current !== null && isElsewhere) text.current?.focus({ preventScroll: true });
    if (usedBy.current === "key") text.current?.scrollIntoView({ block: "nearest" });
    usedBy.current = null;
  }, [step, choices]);
  const onKeyDown = (event: KeyboardEvent): void => {
    const to = { ArrowRight: step + 1, ArrowLeft: step - 1, Home: 0, End: moves.length }[event.key];
    if (to === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    usedBy.current = "key";
    // The slider handles these keys itself and reports them through its input event.
    if ((event.target as Element).localName !== "input") {
      event.preventDefault();
      go(to);
    }
    event.stopPropagation();
  };
  // A click that was triggered from the keyboard has a `detail` of 0.
  const onClickCapture = ({ detail }: MouseEvent): void => {
    usedBy.current = detail === 0 ? "key" : "pointer";
  };
  return { text, onKeyDown, onClickCapture };
}

/** The buttons for reviewing the run and undoing choices. */
function UndoButtons(props: Position & { readonly mainSteps: number | undefined }) {
  const { playback, moves, step, choices, answers, answered, isExplored, mainSteps, go, decide } = props;
  return (
    <>
      {answers.length > 0 && !playback.isFog && step === moves.length && (
        <p class="choices">
          <button type="button" onClick={() => go(1)}>
            See the whole run
          </button>
          <button
            type="button"
            onClick={() => decide(new Map([...choices].filter(([at]) => at < answered!)), answered!)}
          >
            Choose again
          </button>
        </p>
      )}
      {isExplored && choices.size > 0 && (
        <p>
          <button type="button" onClick={() => decide(new Map(), Math.min(step, mainSteps ?? 0))}>
            Back to the first run
          </button>
        </p>
      )}
    </>
  );
}

function StepText({ playback, moves, step, answered = -1 }: Position) {
  const move = moves[step - 1];
  if (move === undefined) return <p class="soft">Step forward with ▶ or the right arrow key.</p>;
  const ago = (moves.at(-1)!.clock ?? 0) - (move.clock ?? 0);
  const isUnseen = !playback.isFog && step <= answered && move.lane !== playback.you;
  return (
    <p>
      <span class="number">{step}.</span> <Coloured text={move.text} values={playback.values} />
      {move.loss !== undefined && ` ${move.loss}`}
      {ago > 0 && <span class="soft"> {formatDuration(ago)} ago.</span>}
      {(isUnseen || (step <= answered && move.loss !== undefined)) && (
        <span class="unseen"> You could not see {isUnseen ? "this" : "the loss"}.</span>
      )}
      {move.milestone !== undefined && <strong class="milestone"> ★ {move.milestone}</strong>}
      {move.isTooLate && (
        <strong class="warning">
          {" "}
          From here on it is too late: with this code, every delivery order of the remaining messages ends in
          a violation.
        </strong>
      )}
      {move.line !== undefined && <span class="soft"> Sent by line {move.line} of your code.</span>}
    </p>
  );
}

function Bar({ step, moves: { length: last }, here, go }: Position) {
  return (
    <div class="bar">
      <button type="button" aria-label="Step back" aria-disabled={step === 0} onClick={() => go(step - 1)}>
        ◀
      </button>
      <button
        type="button"
        aria-label="Step forward"
        aria-disabled={step === last}
        onClick={() => go(step + 1)}
      >
        ▶
      </button>
      <input
        type="range"
        min={0}
        max={last}
        value={step}
        aria-label="Step of the run"
        aria-valuetext={`Step ${step} of ${last}`}
        onInput={(event) => go(Number(event.currentTarget.value))}
      />
      <span>{step === last && here.question !== undefined ? "your turn" : `step ${step} of ${last}`}</span>
    </div>
  );
}
