/** The player's space-time diagram, whose horizontal axis counts steps instead of time. It is styled by player.css. */
import type { Letter, Move, Playback } from "../playback/data.ts";
import { drawCross, drawHead, element, group, LabelPlacer, line, text, textWidth, tip } from "./svg.ts";

/** The known part of a run, and the reader's position in it. */
export interface SteppedRun {
  readonly playback: Playback;
  readonly moves: readonly Move[];
  /** Whether a question follows the last move. */
  readonly isAsking: boolean;
  /** How many steps have happened. */
  readonly step: number;
  /** The index of the step that the learner chose most recently. */
  readonly answered: number | undefined;
}

/** The minimum distance between steps in pixels, at which about 28 steps fit on a phone without scrolling. */
const minStride = 10;
const maxStride = 76;
/** Below this width in pixels, lanes move closer together to leave room for the learner's choices. */
const phoneWidth = 420;

function layOutSteps({ playback: { lanes, isFog }, moves, isAsking, step }: SteppedRun, width: number) {
  const laneHeight =
    (lanes.length > 5 ? 38 : lanes.length > 3 || isFog ? 52 : 72) * (width < phoneWidth ? 0.8 : 1);
  const places = moves.length + (isAsking ? 2.4 : isFog ? 1.4 : 0.4);
  const stride = Math.min(maxStride, Math.max(minStride, width / Math.max(places, 1)));
  const x = (at: number): number => stride * (at + 0.6);
  const y = (lane: number): number => 30 + laneHeight * lane;
  const [right, bottom] = [Math.max(width, stride * places), y(lanes.length - 1) + 26];
  return { x, y, right, bottom, stride, laneHeight, now: step - 1 };
}

type StepLayout = ReturnType<typeof layOutSteps>;

/**
 * Draws a lane for each node and an arrow for each message, with future steps faded. The node names are a separate SVG
 * because the lanes scroll. `nowAt` is the x position of the current step.
 */
export function drawSteps(run: SteppedRun, width: number) {
  const { playback, moves, isAsking, step, answered = -1 } = run;
  const { lanes, letters: messages, you, isFog = false } = playback;
  const layout = layOutSteps(run, width);
  const { x, y, right, bottom, stride, now } = layout;
  const column = (at: number, width: number) => ({ x: x(at) - stride / 2, y: 4, width, height: bottom - 8 });
  const place = (at: number): string =>
    element("rect", {
      class: at === now ? "place now" : "place",
      ...column(at, stride),
      rx: 4,
      "data-step": at + 1,
    });
  const turn = (at: number): string =>
    step === moves.length && you !== null
      ? element("circle", { class: "turn", cx: x(at), cy: y(you), r: 8 })
      : "";
  const arrows = arrowsIn(moves, isFog);
  const longest = Math.max(...lanes.map((name) => name.length));
  return {
    nowAt: x(now),
    names: element(
      "svg",
      { width: 14 + 7.6 * longest, height: bottom },
      lanes.map((name, lane) => text(lane === you ? "you" : "", 0, y(lane) + 5, name)),
    ),
    lanes: element("svg", { width: right, height: bottom }, [
      ...lanes.map((_, lane) => line("lane", 0, y(lane), right, y(lane))),
      ...moves.map((_, at) => place(at)),
      drawMilestones(moves.slice(0, step), layout),
      ...arrows.map((arrow) => drawMessage(arrow, messages[arrow.letter]!, layout)),
      isFog || answered > 0 ? drawFog(playback, isFog ? right : x(answered) - stride / 2, layout) : "",
      ...moves.map((move, at) => drawMark(move, at, layout)),
      ...drawCurrentLabels(arrows, messages, layout),
      isFog ? turn(now) : "",
      isAsking ? group("open", [element("rect", column(moves.length, right)), turn(moves.length)]) : "",
    ]),
  };
}

/** Hatches the lanes that are hidden from the learner's node, from the left edge up to `width`. */
function drawFog({ lanes, you, isFog }: Playback, width: number, { y, laneHeight }: StepLayout): string {
  const tile = {
    id: "fog",
    width: 8,
    height: 8,
    patternUnits: "userSpaceOnUse",
    patternTransform: "rotate(45)",
  };
  const bands = lanes.map((_, lane) => {
    const band = { y: y(lane) - laneHeight * 0.38, width, height: laneHeight * 0.76 };
    const layers = [
      element("rect", { class: "ground", ...band }),
      element("rect", { fill: "url(#fog)", ...band }),
    ];
    return lane === you ? "" : group(isFog ? "fog" : "lifted fog", layers);
  });
  return element("pattern", tile, line("", 0, 0, 0, 8)) + bands.join("");
}

/** Draws a vertical line at each milestone, and at the point of no return. */
function drawMilestones(past: readonly Move[], { x, stride, bottom }: StepLayout): string {
  const after = (at: number): number => x(at) + stride / 2;
  const across = (at: number): string => line("", after(at), 6, after(at), bottom - 4);
  const tooLate = past.findIndex(({ isTooLate }) => isTooLate);
  const warning = text("", after(tooLate) - 4, bottom - 4, "too late", { "text-anchor": "end" });
  return group("", [
    tooLate === -1 ? "" : group("too-late", [across(tooLate), warning]),
    ...past.map(({ milestone }, at) => (milestone ? group("milestone", [tip(milestone), across(at)]) : "")),
  ]);
}

function drawMessage(
  { from, to, sent, arrives, isLost }: Arrow,
  message: Letter,
  { x, y, now }: StepLayout,
): string {
  const end = arrives ?? sent + 1.2;
  // A message in flight is drawn as far as it has travelled, and a lost one stops about halfway.
  const progress = sent > now ? 1 : Math.max(0.35, Math.min(1, (now - sent) / (end - sent)));
  const part = betweenLanes(isLost || arrives === null ? 0.55 : progress, Math.max(1, Math.abs(to - from)));
  const [x1, y1] = [x(sent), y(from)];
  const [x2, y2] = [x1 + (x(end) - x1) * part, y1 + (y(to) - y1) * part];
  const past = isLost || (arrives !== null && arrives <= now) ? "before" : "under-way";
  const when = sent > now ? "later" : sent === now || arrives === now ? "current" : past;
  return group(`message ${when} ${colourOf(message)}`, [
    tip(message.text),
    line("line", x1, y1, x2, y2),
    isLost && (arrives ?? sent) <= now ? drawCross(x2, y2, 5) : drawHead(x1, y1, x2, y2),
  ]);
}

/** Adjusts the drawn fraction of an arrow so that it does not end on a third node's lane and seem addressed to it. */
function betweenLanes(part: number, lanes: number): number {
  const passed = Math.round(part * lanes);
  const isAtThird = passed > 0 && passed < lanes && Math.abs(part * lanes - passed) < 0.25;
  return isAtThird ? (passed + 0.35) / lanes : part;
}

/** The font size to pass to `textWidth` for labels, adjusted for the player's narrow font. */
const labelSize = 11.8;

/** Labels the messages sent or received in the current step. A broadcast gets one label, beside its shortest arrow. */
function drawCurrentLabels(
  arrows: readonly Arrow[],
  messages: readonly Letter[],
  { x, y, right, now }: StepLayout,
): readonly string[] {
  const labelled = new Map<number, Arrow>();
  for (const arrow of arrows.filter(({ sent, arrives }) => sent === now || arrives === now)) {
    const known = labelled.get(arrow.letter) ?? arrow;
    labelled.set(
      arrow.letter,
      Math.abs(arrow.to - arrow.from) < Math.abs(known.to - known.from) ? arrow : known,
    );
  }
  const placer = new LabelPlacer({ left: -Infinity, top: -Infinity, right: Infinity, bottom: Infinity }, []);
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
    return text(`label ${colourOf(messages[message]!)}`, endsThere ? at : start, place.y, words, anchor);
  });
}

/** Draws the marker for a local event, such as a timeout, a crash or a decision. */
function drawMark({ kind, lane, mark }: Move, at: number, { x, y, now }: StepLayout): string {
  if (lane === null || (mark === undefined && kind !== "timer")) return "";
  const [cx, cy] = [x(at), y(lane)];
  return group(`mark ${kind}${mark === undefined ? "" : " said"}${at > now ? " later" : ""}`, [
    mark === undefined ? "" : tip(mark),
    kind === "crash" ? drawCross(cx, cy, 6) : element("circle", { cx, cy, r: kind === "timer" ? 4 : 6 }),
  ]);
}

/** The CSS class that colours a message. There are six value colours, after which they repeat. */
const colourOf = ({ value, isRefusal }: Letter): string =>
  isRefusal ? "refusal" : value === undefined ? "" : `value-${value % 6}`;

/** A message in the drawing. Steps are counted from 0. */
interface Arrow {
  readonly from: number;
  readonly to: number;
  readonly letter: number;
  /** The step that sent it, or −1 if it was sent before the first step. */
  readonly sent: number;
  /** The step that delivered it, or null if it is still in flight when the run ends. */
  arrives: number | null;
  isLost: boolean;
}

/**
 * Matches each send with its delivery or loss. Identical messages are matched in FIFO order.
 *
 * @param isFog - Whether this is a local view, in which the send times of other nodes' messages are unknown.
 */
function arrowsIn(moves: readonly Move[], isFog: boolean): readonly Arrow[] {
  const arrows: Arrow[] = [];
  const find = (from: number, to: number, message: number, isOpen: boolean): Arrow | undefined =>
    arrows.find(
      (arrow) =>
        arrow.from === from &&
        arrow.to === to &&
        arrow.letter === message &&
        !arrow.isLost &&
        (arrow.arrives === null) === isOpen,
    );
  for (const [step, { lane, hears, loses, sends = [] }] of moves.entries()) {
    if (hears !== undefined && hears.from !== null && lane !== null && hears.from !== lane) {
      const { from, letter: message } = hears;
      const arrow = find(from, lane, message, true);
      if (arrow !== undefined) arrow.arrives = step;
      else {
        // No send matches: it is hidden from the local view, the message is a duplicate, or it was sent on startup.
        const sent = isFog ? step - 0.6 : (find(from, lane, message, false)?.sent ?? -1);
        arrows.push({ from, to: lane, letter: message, sent, arrives: step, isLost: false });
      }
    }
    if (loses !== undefined) {
      const arrow = find(loses.from, loses.to, loses.letter, true);
      if (arrow !== undefined) Object.assign(arrow, { arrives: step, isLost: true });
    }
    if (lane === null) continue;
    for (const { to, letter: message, isLost = false } of sends) {
      arrows.push({ from: lane, to, letter: message, sent: step, arrives: null, isLost });
    }
  }
  return arrows;
}
