import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { Move, Playback } from "../../../figures/index.ts";
import { prefersReducedMotion, readingMs } from "../stage/motion.ts";
import {
  answersIn,
  choicesFrom,
  gradeOf,
  situationAt,
  walkThrough,
  type Choices,
  type Grade,
} from "./walk.ts";

/** How far the learner has come in a game. */
export interface GameState {
  /** The index of the move that was chosen at each question so far. */
  readonly answers: readonly number[];
  /** Whether every question has been answered and the run has ended. */
  readonly isPlayed: boolean;
  readonly isWon: boolean;
}

/** Lets the host keep a game across page loads. */
export interface GameMemory {
  readonly answers: readonly number[];
  readonly save: (state: GameState) => void;
}

/** Tracks the learner's position in the run and the choices that led there. */
export function usePosition(whole: Playback, memory: GameMemory | undefined, opensAt?: number) {
  const [restored] = useState(() => choicesFrom(whole, memory?.answers ?? []));
  const [choices, setChoices] = useState(restored);
  const full = useMemo(() => walkThrough(whole, choices), [whole, choices]);
  const playback = full.end.seen ?? whole;
  const walk = useMemo(() => (playback === whole ? full : walkThrough(playback)), [playback, full]);
  const { moves } = walk;
  const isExplored = whole.mainSteps !== undefined;
  const answered = isExplored ? undefined : Math.max(-1, ...choices.keys());
  const { reveal } = full.end;
  const start = opensAt ?? (playback.isFog || restored.size > 0 ? moves.length : openingStep(whole, full));
  const isGame = !isExplored && choices.size > 0;
  const clock = useClock(start, moves.length, [reveal?.step, answered], isGame, playback.listing?.turn);
  const here = playback.isFog ? full.end : situationAt(playback, walk, clock.step);
  /** The grade of each choice that the learner has tried. */
  const tried = useRef(new Map<Move, Grade>());
  /**
   * Applies the choices and moves to the next question. If there is none, it plays the whole run if the learner was seeing
   * only their node's view, and moves to step `to` otherwise.
   */
  const decide = (next: Choices, to: number): Grade | undefined => {
    const after = walkThrough(whole, next);
    const { seen, ending } = after.end;
    setChoices(next);
    if (seen !== undefined) clock.stopAt(walkThrough(seen).moves.length);
    else if (playback.isFog) clock.play(0, after.moves.length);
    else clock.stopAt(to);
    if (isExplored) return undefined;
    const grade = ending && gradeOf(ending, answersIn(whole, after, next));
    const isPlayed = ending !== undefined && !ending.isEarly;
    memory?.save({ answers: [...next.values()], isPlayed, isWon: grade === "met" });
    return grade;
  };
  const choose = (choice: number): void => {
    const at = playback.isFog ? full.moves.length : clock.step;
    const grade = decide(
      new Map([...[...choices].filter(([earlier]) => earlier < at), [at, choice]]),
      at + 1,
    );
    if (grade !== undefined) tried.current.set(here.moves[choice]!, grade);
  };
  const go = (to: number): void => clock.stopAt(Math.max(0, Math.min(moves.length, to)));
  const answers = isExplored ? [] : answersIn(whole, full, choices);
  const isReplay = isGame && clock.isPlaying;
  const game = {
    choices,
    answered,
    answers,
    reveal,
    isReplay,
    isRestored: choices === restored,
    tried: tried.current,
  };
  return { whole, playback, walk, moves, here, isExplored, ...game, ...clock, go, decide, choose };
}

/** A failing run opens at its violation, unless the learner is to play it or to find the mistake. */
function openingStep(
  { debug, breach: broken, isCounterexample, isRiddle }: Playback,
  { moves, end }: ReturnType<typeof walkThrough>,
): number {
  if (broken) return broken.step;
  if (debug) return debug.cause?.step ?? debug.failingStep;
  return isCounterexample || (end.ending?.verdict === "broken" && !isRiddle) ? moves.length : 0;
}

export type Position = ReturnType<typeof usePosition>;

/** The run of a game plays at this pace, or faster if it would otherwise take longer than `maxPlayMs`. */
const stepMs = 300;
const maxPlayMs = 4_000;
/** How long the run rests on a step that matters. */
const holdMs = 650;

/**
 * The current step, which advances by itself while the run plays. `time` is the step with its fraction.
 *
 * @param holds - The indices of the steps after which the run rests briefly.
 * @param isReplay - Whether the run of a game is played, which shows no sentence for each step.
 * @param stop - A step at which the run pauses until the reader goes on.
 */
function useClock(
  start: number,
  length: number,
  holds: readonly (number | undefined)[],
  isReplay: boolean,
  stop: number | undefined,
) {
  const [{ time, isPlaying }, setClock] = useState({ time: start, isPlaying: false });
  useEffect(() => {
    if (!isPlaying) return undefined;
    const pace = isReplay ? Math.min(stepMs, maxPlayMs / length) : readingMs;
    const rests = holds
      .flatMap((at) => (at !== undefined && at + 1 > time ? [at + 1] : []))
      .toSorted((a, b) => a - b);
    const end = stop !== undefined && stop > time ? stop : length;
    const began = performance.now();
    let frame = requestAnimationFrame(function advance() {
      const elapsed = (performance.now() - began) / pace;
      const reached = rests.reduce(
        (at, rest) => (at > rest ? Math.max(rest, at - holdMs / pace) : at),
        time + elapsed,
      );
      // A frame that was already scheduled must not undo a pause or a jump.
      setClock((clock) =>
        clock.isPlaying ? { time: Math.min(end, reached), isPlaying: reached < end } : clock,
      );
      frame = requestAnimationFrame(advance);
    });
    return () => cancelAnimationFrame(frame);
  }, [isPlaying]);
  return {
    time,
    step: Math.floor(time),
    isPlaying,
    stopAt: (step: number): void => setClock({ time: step, isPlaying: false }),
    /** Plays the run, or jumps to the step `instead` if the reader prefers reduced motion. */
    play: (from: number, instead: number): void =>
      setClock(
        prefersReducedMotion() ? { time: instead, isPlaying: false } : { time: from, isPlaying: true },
      ),
  };
}
