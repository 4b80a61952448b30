/** The controls for stepping through a run, which the player, the repairs and the replay of a room's game share. */
import type { ComponentChildren } from "preact";

interface StepsProps {
  readonly step: number;
  readonly last: number;
  readonly go: (step: number) => void;
}

interface StepBarProps extends StepsProps {
  /** Replaces the number of the step. */
  readonly words?: string | undefined;
  /** Starts or pauses the run, if it can play by itself. */
  readonly onPlay?: (() => void) | undefined;
  readonly isPlaying?: boolean;
  /** Whether the run has stopped to wait for the reader, whose eye is then drawn to the button that plays it. */
  readonly isWaiting?: boolean;
  readonly children?: ComponentChildren;
}

export function StepBar({ step, last, go, words, onPlay, isPlaying, isWaiting, children }: StepBarProps) {
  return (
    <div class="bar step-bar">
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
      <span>{words ?? `step ${step} of ${last}`}</span>
      {onPlay && (
        <button type="button" class={isWaiting ? "play waiting" : "play"} onClick={onPlay}>
          {isPlaying ? "Pause" : isWaiting ? <b>Continue</b> : step === last ? "Replay" : "Play"}
        </button>
      )}
      {children}
    </div>
  );
}

/** Steps with the arrow keys, Home and End. Returns whether the key was one of those. */
export function stepByKey(event: KeyboardEvent, { step, last, go }: StepsProps): boolean {
  const to = { ArrowRight: step + 1, ArrowLeft: step - 1, Home: 0, End: last }[event.key];
  if (to === undefined || event.altKey || event.ctrlKey || event.metaKey) return false;
  // The slider handles these keys itself and reports them through its input event.
  if ((event.target as Element).localName !== "input") {
    event.preventDefault();
    go(to);
  }
  event.stopPropagation();
  return true;
}
