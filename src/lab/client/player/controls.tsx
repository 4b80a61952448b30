/** The buttons, the slider and the keys that move through a run. */
import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { prefersReducedMotion } from "../stage/motion.ts";
import type { Position } from "./position.ts";
import { stepByKey, StepBar } from "./steps.tsx";

/** Steps through the run with the arrow keys, and keeps the focus in the player when the focused button disappears. */
export function useKeyboard({ playback, step, moves, choices, isPlaying, go }: Position) {
  const text = useRef<HTMLDivElement>(null);
  /** The kind of input that changed the step. The change may have removed the focused element. */
  const usedBy = useRef<"key" | "pointer" | null>(null);
  const root = (): ShadowRoot | undefined => text.current?.getRootNode() as ShadowRoot | undefined;
  const hadFocus = (root()?.activeElement ?? null) !== null;
  // An answer reveals the other nodes, and taking it back hides them, either of which moves the controls.
  useLayoutEffect(() => {
    if (usedBy.current === null) return;
    // By the next frame, a new picture has measured its width and has its height.
    requestAnimationFrame(() => {
      for (const part of [text.current?.parentElement, text.current])
        part?.scrollIntoView({ block: "nearest" });
    });
  }, [playback]);
  // A layout effect restores the focus before the next key event arrives.
  useLayoutEffect(() => {
    const isLost = (usedBy.current !== null || hadFocus) && root()?.activeElement === null;
    // At the last step, focus the text so that Tab reaches the buttons after it.
    if (isLost || (usedBy.current === "key" && step === moves.length))
      text.current?.focus({ preventScroll: true });
    // A reader who debugs a run has scrolled to the state that they want to watch.
    if (usedBy.current === "key" && !playback.debug) text.current?.scrollIntoView({ block: "nearest" });
    usedBy.current = null;
  }, [step, choices, isPlaying]);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (!stepByKey(event, { step, last: moves.length, go })) return;
    // A tree keeps its place and its focus while the reader steps.
    usedBy.current = (event.target as Element).closest(".tree") ? "pointer" : "key";
  };
  // A click that was triggered from the keyboard has a `detail` of 0.
  const onClickCapture = ({ detail }: MouseEvent): void => {
    usedBy.current = detail === 0 ? "key" : "pointer";
  };
  return { text, onKeyDown, onClickCapture };
}

/** The buttons for watching the run after a game, and for taking answers back. */
export function GameButtons(position: Position) {
  const {
    playback,
    moves,
    step,
    choices,
    answers,
    answered = -1,
    isPlaying,
    isRestored,
    go,
    play,
    decide,
  } = position;
  if (answers.length === 0 || (playback.isFog && !isRestored)) return null;
  const isAtEnd = step === moves.length;
  const isRevealed = !playback.isFog;
  return (
    <p class="choices after">
      {isRevealed && (isAtEnd || !prefersReducedMotion()) && (
        <button type="button" onClick={() => (isPlaying ? go(step) : play(isAtEnd ? 0 : step, 1))}>
          {isPlaying ? "Pause" : isAtEnd ? "See the whole run" : "Continue"}
        </button>
      )}
      {isRevealed && !isAtEnd && (
        <button type="button" onClick={() => go(moves.length)}>
          Skip to the end
        </button>
      )}
      {isAtEnd && !isRestored && (
        <button
          type="button"
          onClick={() => decide(new Map([...choices].filter(([at]) => at < answered)), answered)}
        >
          Choose again
        </button>
      )}
      {isAtEnd && (isRestored || answers.length > 1) && (
        <button type="button" onClick={() => decide(new Map(), 0)}>
          Play again
        </button>
      )}
    </p>
  );
}

/** Returns from a path through the state space to the run that was shown first. */
export function BackToFirstRun({ whole: { mainSteps }, step, choices, decide }: Position) {
  if (mainSteps === undefined || choices.size === 0) return null;
  return (
    <p>
      <button type="button" onClick={() => decide(new Map(), Math.min(step, mainSteps))}>
        Back to the first run
      </button>
    </p>
  );
}

export function Bar({
  playback,
  step,
  moves: { length: last },
  here,
  answers,
  isPlaying,
  go,
  play,
  children,
}: Position & { readonly children?: ComponentChildren }) {
  // A game plays its run through its own buttons, and a reader who debugs goes step by step.
  const canPlay =
    !playback.isFog && !playback.debug && answers.length === 0 && last > 0 && !prefersReducedMotion();
  const isWaiting = step === playback.listing?.turn && step < last && !isPlaying;
  // The reader has had time for the step at which the run waits.
  const from = step === last ? 0 : isWaiting ? step + 1 : step;
  const onPlay = (): void => (isPlaying ? go(step) : play(from, last));
  const words = step === last && here.question !== undefined ? "your turn" : undefined;
  return (
    <StepBar
      {...{ step, last, go, words, isPlaying, isWaiting }}
      onPlay={canPlay || isWaiting ? onPlay : undefined}
    >
      {children}
    </StepBar>
  );
}

/** Lets the surrounding player fill the screen. It is absent where the browser or an embedding page does not allow that. */
export function FullScreenButton() {
  const button = useRef<HTMLButtonElement>(null);
  const [isFull, setIsFull] = useState(false);
  const player = () => button.current?.closest(".player");
  // The listener is removed together with the player's element.
  useEffect(() => {
    const element = player();
    element?.addEventListener("fullscreenchange", () => setIsFull(element.matches(":fullscreen")));
  }, []);
  if (!document.fullscreenEnabled) return null;
  return (
    <button
      type="button"
      ref={button}
      onClick={() => void (isFull ? document.exitFullscreen() : player()?.requestFullscreen())}
    >
      {isFull ? "Exit full screen" : "Full screen"}
    </button>
  );
}
