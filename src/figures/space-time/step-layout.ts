/** Where the steps and messages of a playback go in the player's diagram. */
import { colourIndex, hueAmong } from "../hues.ts";
import type { ShownMessage, Move, Playback, Reveal } from "../playback/data.ts";

/** The known part of a run, and the reader's position in it. */
export interface SteppedRun {
  readonly playback: Playback;
  readonly moves: readonly Move[];
  /** Whether a question follows the last move. */
  readonly isAsking: boolean;
  /** How many steps have happened. While the run plays, the fraction says how far the next step has come. */
  readonly step: number;
  /** The index of the step that the learner chose most recently. */
  readonly answered: number | undefined;
  readonly isPlaying?: boolean;
  /** Moves the lanes closer together, to leave room for controls below the diagram. */
  readonly isCompact?: boolean | undefined;
  /** The height to fill, on a slide. */
  readonly height?: number | undefined;
  /** The step to point out, such as the one that explains the outcome of a game. */
  readonly moment?: Omit<Reveal, "text"> | undefined;
}

/** The minimum distance between steps in pixels, at which about 28 steps fit on a phone without scrolling. */
const minStride = 10;
/** After a game the steps may move closer together, because the cause and its effect belong in one picture. */
const minRevealStride = 2.5;
const maxStride = 76;
/** A run with more steps is drawn as a window around the current step, with `windowStride` pixels between steps. */
const maxSteps = 150;
const windowStride = 24;
/** Below this width in pixels, lanes move closer together to leave room for the learner's choices. */
const phoneWidth = 420;
/** The height of a row of captions above or below the lanes. */
const captionHeight = 18;

export function layOutSteps(run: SteppedRun, width: number) {
  const { playback, moves, isAsking, step, answered = -1, moment } = run;
  const { lanes, isFog } = playback;
  const isRevealed = answered >= 0 && !isFog;
  // A run to debug leaves room for the nodes' states below the diagram.
  const defaultHeight =
    playback.debug || run.isCompact
      ? Math.max(22, Math.min(44, Math.floor(140 / playback.lanes.length)))
      : (lanes.length > 5 ? 38 : lanes.length > 3 || isFog ? 52 : 72) * (width < phoneWidth ? 0.8 : 1);
  const margins = 56 + (moment ? captionHeight : 0) + (isRevealed ? captionHeight : 0);
  const laneHeight =
    run.height === undefined ? defaultHeight : Math.min(110, (run.height - margins) / (lanes.length - 1));
  const isWindowed = moves.length > maxSteps;
  const places = moves.length + (isAsking ? 2.4 : isFog ? 1.4 : 0.4);
  // The first and last steps need room for their marks, however close the steps are.
  const margin = isRevealed ? 10 : 0;
  const fitting = Math.min(maxStride, (width - 2 * margin) / Math.max(places, 1));
  const stride = isWindowed ? windowStride : Math.max(isRevealed ? minRevealStride : minStride, fitting);
  const [first, end] = isWindowed ? windowAround(step, moves.length, width / stride - 1) : [0, moves.length];
  const x = (at: number): number => margin + stride * (at - first + 0.6);
  const y = (lane: number): number => 30 + (moment ? captionHeight : 0) + laneHeight * lane;
  const right = isWindowed ? width : Math.max(width, Math.floor(stride * places + 2 * margin));
  const lanesEnd = y(lanes.length - 1) + 26;
  const bottom = lanesEnd + (isRevealed ? captionHeight : 0);
  return { x, y, right, lanesEnd, bottom, stride, laneHeight, first, end, isRevealed, now: step - 1 };
}

export type StepLayout = ReturnType<typeof layOutSteps>;

/** The range of steps to draw. It moves by a third of its size at a time, so that most steps leave it in place. */
function windowAround(step: number, length: number, room: number): readonly [first: number, end: number] {
  const size = Math.max(3, Math.floor(room));
  const third = Math.floor(size / 3);
  const first = Math.max(0, Math.min(length - size, (Math.floor(step / third) - 1) * third - 1));
  return [first, Math.min(length, first + size)];
}

/** The CSS class that colours a message. */
export const colourOf = ({ value, isRefusal }: ShownMessage, values: Playback["values"]): string =>
  isRefusal ? "refusal" : value === undefined ? "" : `value-${colourIndex(hueAmong(values, values[value]))}`;

/** A message in the drawing. Steps are counted from 0. */
export interface Arrow {
  readonly from: number;
  readonly to: number;
  readonly letter: number;
  /** The step that sent it, or −1 if it was sent before the first step. */
  readonly sent: number;
  /** The step that delivered it, or null if it is still in flight when the run ends. */
  arrives: number | null;
  isLost: boolean;
}

/** The diagram is redrawn for every step and every frame, but the arrows of a walk never change. */
const knownArrows = new WeakMap<readonly Move[], readonly Arrow[]>();

export function arrowsIn({ moves, playback }: SteppedRun): readonly Arrow[] {
  if (!knownArrows.has(moves)) knownArrows.set(moves, matchMessages(moves, playback.isFog === true));
  return knownArrows.get(moves)!;
}

/**
 * Matches each send with its delivery or loss. Unless a move says when its message was sent, identical messages are
 * matched in FIFO order.
 *
 * @param isFog - Whether this is a local view, in which the send times of other nodes' messages are unknown.
 */
function matchMessages(moves: readonly Move[], isFog: boolean): readonly Arrow[] {
  const arrows: Arrow[] = [];
  /** The arrows that each step sent. */
  const sentBy: Arrow[][] = [];
  for (const [step, { lane, hears, loses, sends = [], sentIn }] of moves.entries()) {
    const find = (from: number, to: number, message: number, isOpen: boolean): Arrow | undefined =>
      (sentIn === undefined ? arrows : sentBy[sentIn]!).find(
        (arrow) =>
          arrow.from === from &&
          arrow.to === to &&
          arrow.letter === message &&
          !arrow.isLost &&
          (arrow.arrives === null) === isOpen,
      );
    if (hears !== undefined && hears.from !== null && lane !== null && hears.from !== lane) {
      const { from, letter } = hears;
      const arrow = find(from, lane, letter, true);
      if (arrow !== undefined) arrow.arrives = step;
      else {
        // No send matches: it is hidden from the local view, the message is a duplicate, or it was sent on startup.
        const sent = isFog ? step - 0.6 : (sentIn ?? find(from, lane, letter, false)?.sent ?? -1);
        arrows.push({ from, to: lane, letter, sent, arrives: step, isLost: false });
      }
    }
    if (loses !== undefined) {
      const arrow = find(loses.from, loses.to, loses.letter, true);
      if (arrow !== undefined) Object.assign(arrow, { arrives: step, isLost: true });
    }
    const sent = sends.map(({ to, letter, isLost = false }): Arrow => ({
      from: lane!,
      to,
      letter,
      sent: step,
      arrives: null,
      isLost,
    }));
    sentBy.push(sent);
    arrows.push(...sent);
  }
  return arrows;
}
