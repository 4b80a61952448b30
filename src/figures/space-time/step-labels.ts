/** The words in the player's diagram. */
import { type Arrow, colourOf, type SteppedRun, type StepLayout } from "./step-layout.ts";
import { element, fitText, group, LabelPlacer, line, text, textWidth } from "./svg.ts";

/** The font size to pass to `textWidth` for labels, adjusted for the player's narrow font. */
const labelSize = 11.8;
/** The label of a longer request would cover too many arrows, so it stays in the tooltip. */
const maxRequestLength = 22;

/** Labels the current step's messages, the marks so far and, after a game, the answer and the moment that mattered. */
export function drawLabels(run: SteppedRun, arrows: readonly Arrow[], layout: StepLayout): readonly string[] {
  const { playback, moves, step, isPlaying } = run;
  const placer = new LabelPlacer({ left: -2, top: 0, right: layout.right + 2, bottom: layout.bottom }, []);
  // Keep clear of the caption that marks the point of no return.
  const tooLate = moves.findIndex(({ isTooLate }) => isTooLate);
  const { x, stride, lanesEnd } = layout;
  const right = x(tooLate) + stride / 2;
  if (tooLate !== -1) placer.block({ left: right - 56, right, top: lanesEnd - 15, bottom: lanesEnd });
  // Message labels would flicker while the run plays, and would distract from its final picture.
  const isQuiet = isPlaying || (layout.isRevealed && step === moves.length);
  return [
    ...drawCaptions(run, layout, placer),
    ...(isQuiet ? [] : drawCurrentLabels(arrows, playback, layout, placer)),
    ...drawMarkLabels(run, layout, placer),
  ];
}

/** Rings the moment that mattered and the learner's answer, and names them above and below the lanes. */
function drawCaptions(
  { playback, moment, answered = -1 }: SteppedRun,
  { x, y, right, bottom, first, end, now, isRevealed }: StepLayout,
  placer: LabelPlacer,
): readonly string[] {
  const caption = (
    className: string,
    at: number,
    lane: number | null,
    words: string,
    isAbove: boolean,
  ): string => {
    if (at < first || at >= end) return "";
    const fitted = fitText(words, labelSize, right);
    const half = textWidth(fitted, labelSize) / 2;
    const [middle, baseline] = [Math.max(half, Math.min(right - half, x(at))), isAbove ? 14 : bottom - 5];
    placer.block({
      left: middle - half,
      right: middle + half,
      top: baseline - labelSize,
      bottom: baseline + 3,
    });
    if (lane !== null)
      placer.block({ left: x(at) - 12, right: x(at) + 12, top: y(lane) - 12, bottom: y(lane) + 12 });
    if (at > now) return "";
    const target = lane === null ? bottom - 22 : y(lane) + (isAbove ? -11 : 11);
    return group(className, [
      line("pointer", x(at), baseline + (isAbove ? 5 : -13), x(at), target),
      lane === null ? "" : element("circle", { cx: x(at), cy: y(lane), r: 11 }),
      text("label", middle, baseline, fitted, { "text-anchor": "middle" }),
    ]);
  };
  return [
    isRevealed ? caption("answer", answered, playback.you, "your answer", false) : "",
    moment ? caption("moment", moment.step, moment.lane, moment.label, true) : "",
  ];
}

/** Labels the marks for which there is room. Decisions come first, then faults, then requests. */
function drawMarkLabels(
  { moves, moment }: SteppedRun,
  { x, y, right, first, end, now }: StepLayout,
  placer: LabelPlacer,
): readonly string[] {
  const marks = moves.slice(first, end).flatMap(({ lane, mark, kind }, index) => {
    const at = first + index;
    if (lane === null || mark === undefined) return [];
    placer.block({ left: x(at) - 5, right: x(at) + 5, top: y(lane) - 5, bottom: y(lane) + 5 });
    if (at === moment?.step && lane === moment.lane) return [];
    const rank = kind === "crash" || kind === "restart" ? 1 : mark.startsWith("asked") ? 2 : 0;
    if (rank === 2 && mark.length > maxRequestLength) return [];
    return [{ at, lane, rank, words: fitText(mark, labelSize, right - 8) }];
  });
  // Future marks reserve their place too, so that no label moves while the run plays.
  return marks
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ at, lane, rank, words }) => {
      const width = textWidth(words, labelSize);
      const centred = Math.max(0, Math.min(right - width - 5, x(at) - width / 2));
      const places = [centred, x(at) - 8, x(at) + 8 - width].flatMap((left) =>
        [-13, 22, -17, 26].map((height) => ({ x: left, y: y(lane) + height })),
      );
      const place = placer.place(words, labelSize, places);
      if (place === null || at > now) return "";
      // The estimated width is generous, so anchor the words at the end that is nearer to their mark.
      const share = Math.round((2 * (x(at) - place.x)) / width) / 2;
      const anchor = { "text-anchor": share <= 0 ? "start" : share >= 1 ? "end" : "middle" };
      return text(
        rank === 0 ? "label decision" : "label minor",
        place.x + width * Math.max(0, Math.min(1, share)),
        place.y,
        words,
        anchor,
      );
    });
}

/** Labels the messages sent or received in the current step. A broadcast gets one label, beside its shortest arrow. */
function drawCurrentLabels(
  arrows: readonly Arrow[],
  { letters: messages, values }: SteppedRun["playback"],
  { x, y, right, now }: StepLayout,
  placer: LabelPlacer,
): readonly string[] {
  const labelled = new Map<number, Arrow>();
  for (const arrow of arrows.filter(({ sent, arrives }) => sent === now || arrives === now)) {
    const known = labelled.get(arrow.letter) ?? arrow;
    labelled.set(
      arrow.letter,
      Math.abs(arrow.to - arrow.from) < Math.abs(known.to - known.from) ? arrow : known,
    );
  }
  return [...labelled].map(([message, { from, to, sent, arrives }]) => {
    const isArriving = arrives === now;
    const at = isArriving ? x(now) - 9 : x(sent) + 11;
    const words = messages[message]!.text;
    const width = textWidth(words, labelSize);
    const isNearEnd = isArriving || at + width > right;
    const endsThere = isNearEnd && at > width;
    const start = endsThere ? at - width : isNearEnd ? 4 : at;
    // Received messages are labelled left of the step and sent ones right of it. Near the right edge, a sent message's
    // label moves to the other side of the lane.
    const heights = (isArriving ? from > to : to > from !== isNearEnd) ? [18, -10, 33] : [-10, 18, -25];
    const places = heights.map((height) => ({ x: start, y: y(isArriving ? to : from) + height }));
    const place = placer.place(words, labelSize, places) ?? places[0]!;
    const anchor = { "text-anchor": endsThere ? "end" : "start" };
    return text(
      `label ${colourOf(messages[message]!, values)}`,
      endsThere ? at : start,
      place.y,
      words,
      anchor,
    );
  });
}
