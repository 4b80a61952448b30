/** The player's space-time diagram, whose horizontal axis counts steps instead of time. It is styled by player.css. */
import type { Move, Playback } from "../playback/data.ts";
import { drawLabels } from "./step-labels.ts";
import {
  type Arrow,
  arrowsIn,
  colourOf,
  layOutSteps,
  type SteppedRun,
  type StepLayout,
} from "./step-layout.ts";
import { drawCross, drawHead, element, group, line, round, text, tip } from "./svg.ts";

/**
 * Draws a lane for each node and an arrow for each message. Future steps are faded, or hidden while the run plays. The
 * node names are a separate SVG because the lanes scroll. `nowAt` is the x position of the current step, and `parts` are
 * the contents of the lanes' SVG.
 */
export function drawSteps(run: SteppedRun, width: number) {
  const { playback, moves, isAsking, step, answered = -1, isPlaying = false } = run;
  const { lanes, you, isFog = false } = playback;
  const layout = layOutSteps(run, width);
  const { x, y, right, bottom, stride, now, first, end } = layout;
  const column = (at: number, width: number) => ({ x: x(at) - stride / 2, y: 4, width, height: bottom - 8 });
  const hasCursor = !isPlaying && !(layout.isRevealed && step === moves.length);
  const place = (at: number): string =>
    element("rect", {
      class: at === now && hasCursor ? "place now" : "place",
      ...column(at, stride),
      rx: 4,
      "data-step": at + 1,
    });
  const turn = (at: number): string =>
    step === moves.length && you !== null
      ? element("circle", { class: "turn", cx: x(at), cy: y(you), r: 8 })
      : "";
  const last = isPlaying ? now : end - 1;
  const arrows = arrowsIn(run).filter(({ sent, arrives }) => sent <= last && (arrives ?? sent + 1) >= first);
  const shown = moves.slice(first, end);
  const longest = Math.max(...lanes.map((name) => name.length));
  const size = { width: right, height: bottom };
  const parts = [
    ...lanes.map((_, lane) => drawLane(run, lane, layout)),
    ...shown.map((_, index) => place(first + index)),
    drawMilestones(moves.slice(0, step), layout),
    ...arrows.map((arrow) => drawMessage(arrow, playback, layout, isPlaying)),
    isFog || answered > 0 ? drawFog(playback, isFog ? right : x(answered) - stride / 2, layout) : "",
    ...shown.map((move, index) => (first + index <= last ? drawMark(move, first + index, layout) : "")),
    ...shown.map((move, index) =>
      first + index <= last ? drawLoop(move, first + index, playback, layout) : "",
    ),
    ...drawLabels(run, arrows, layout),
    isFog ? turn(now) : "",
    isAsking ? group("open", [element("rect", column(moves.length, right)), turn(moves.length)]) : "",
  ];
  return {
    nowAt: x(now),
    names: element(
      "svg",
      { width: 14 + 7.6 * longest, height: bottom },
      lanes.map((name, lane) => text(lane === you ? "you" : "", 0, y(lane) + 5, name)),
    ),
    size,
    parts,
  };
}

/** In a run to debug, a lane is dashed while its node is down, because the crash itself may be far out of view. */
function drawLane(
  { playback, moves }: SteppedRun,
  lane: number,
  { x, y, right, first, end }: StepLayout,
): string {
  const stretches = [{ from: 0, isUp: true }];
  for (const [at, move] of (playback.debug ? moves.slice(0, end) : []).entries()) {
    if (move.lane !== lane || move.cards === undefined) continue;
    const { isUp } = playback.cards[move.cards[0]![1]]!;
    if (at < first) stretches[0] = { from: 0, isUp };
    else stretches.push({ from: x(at), isUp });
  }
  return stretches
    .map(({ from, isUp }, at) =>
      line(isUp ? "lane" : "lane down", from, y(lane), stretches[at + 1]?.from ?? right, y(lane)),
    )
    .join("");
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
function drawMilestones(past: readonly Move[], { x, y, stride, lanesEnd }: StepLayout): string {
  const after = (at: number): number => x(at) + stride / 2;
  const across = (at: number): string => line("", after(at), y(0) - 24, after(at), lanesEnd - 4);
  const tooLate = past.findIndex(({ isTooLate }) => isTooLate);
  const warning = text("", after(tooLate) - 4, lanesEnd - 4, "too late", { "text-anchor": "end" });
  return group("", [
    tooLate === -1 ? "" : group("too-late", [across(tooLate), warning]),
    ...past.map(({ milestone }, at) => (milestone ? group("milestone", [tip(milestone), across(at)]) : "")),
  ]);
}

function drawMessage(
  { from, to, sent, arrives, isLost, letter }: Arrow,
  { letters, values }: Playback,
  { x, y, now }: StepLayout,
  isPlaying: boolean,
): string {
  const message = letters[letter]!;
  const end = arrives ?? sent + 1.2;
  const lanes = Math.max(1, Math.abs(to - from));
  // A message in flight is drawn as far as it has travelled, and a lost one stops about halfway.
  const reach = isLost || arrives === null ? betweenLanes(0.55, lanes) : 1;
  const progress = sent > now ? 1 : Math.min(1, (now - sent) / (end - sent));
  const isMoving = isPlaying && progress < 1;
  const part = isMoving
    ? progress * reach
    : reach < 1
      ? reach
      : betweenLanes(Math.max(0.35, progress), lanes);
  const [x1, y1] = [x(sent), y(from)];
  const [x2, y2] = [x1 + (x(end) - x1) * part, y1 + (y(to) - y1) * part];
  const past = isLost || (arrives !== null && arrives <= now) ? "before" : "under-way";
  const when = sent > now ? "later" : isMoving || sent === now || arrives === now ? "current" : past;
  const head = isLost && (arrives ?? sent) <= now ? drawCross(x2, y2, 5) : drawHead(x1, y1, x2, y2);
  return group(`message ${when} ${colourOf(message, values)}`, [
    tip(message.text),
    line("line", x1, y1, x2, y2),
    isMoving ? element("circle", { class: "head", cx: x2, cy: y2, r: 4.5 }) : head,
  ]);
}

/** Draws a node's message to itself as a loop below its lane, and marks a duplicate where it arrives. */
function drawLoop(
  { lane, hears, isDuplicate }: Move,
  at: number,
  { letters, values }: Playback,
  { x, y, now }: StepLayout,
): string {
  if (lane === null || hears === undefined || (hears.from !== lane && !isDuplicate)) return "";
  const message = letters[hears.letter]!;
  const loop = element("path", {
    class: "line",
    d: `M${round(x(at) - 12)} ${round(y(lane))}c-3 18 15 18 12 0`,
  });
  return group(
    `message ${at > now ? "later" : at === now ? "current" : "before"} ${colourOf(message, values)}`,
    [
      tip(message.text),
      hears.from === lane ? loop + drawHead(x(at), y(lane) + 9, x(at), y(lane), 7) : "",
      isDuplicate ? text("label", x(at) + 4, y(lane) + 16, "×2") : "",
    ],
  );
}

/** Adjusts the drawn fraction of an arrow so that it does not end on a third node's lane and seem addressed to it. */
function betweenLanes(part: number, lanes: number): number {
  const passed = Math.round(part * lanes);
  const isAtThird = passed > 0 && passed < lanes && Math.abs(part * lanes - passed) < 0.25;
  return isAtThird ? (passed + 0.35) / lanes : part;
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
