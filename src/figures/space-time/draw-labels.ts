import { formatBallot } from "../../protocols/core/index.ts";
import { ballotOf } from "../words.ts";
import type { Arrow } from "./arrows.ts";
import { markClass, type Mark } from "./marks.ts";
import { boxOnPage, pointOnPage, segmentOnPage, type Flow, type Note, type DiagramLayout } from "./layout.ts";
import { type Box, type Point, fitText, group, text, textWidth, LabelPlacer } from "./svg.ts";
import { colourOf, type View } from "./view.ts";

const fontSize = 11;
/** The largest number of arrows that are labelled by default. More labels would be unreadable. */
const maxLabelledArrows = 40;

interface LabelOptions {
  /** Whether arrows have labels. By default they do if there are few enough to read. */
  readonly wanted?: boolean | undefined;
  /** Areas that labels must not cover, in page coordinates. */
  readonly taken?: readonly Box[];
  /** Notes to place among the labels, for layouts that have no separate rows for them. */
  readonly notes?: readonly Note[];
}

/** Places labels greedily: notes first, then marks, then arrows. Whatever does not fit appears only in a tooltip. */
export function drawLabels(
  view: View,
  layout: DiagramLayout,
  arrows: readonly Arrow[],
  { wanted = arrows.length <= maxLabelledArrows, taken = [], notes = [] }: LabelOptions = {},
): string {
  const { flow } = layout;
  const onPage = arrows.map((arrow) => segmentOnPage(flow, arrow));
  const lanes = view.nodes.map((node) => {
    const y = layout.laneOf(node);
    return { x1: layout.left, y1: y, x2: layout.right, y2: y };
  });
  // Vertical lanes are too close together for a label to fit between them, so labels may cross them.
  const placer = new LabelPlacer(boxOnPage(flow, layout), flow === "right" ? [...lanes, ...onPage] : onPage);
  for (const { at, node } of view.marks) {
    const { x, y } = pointOnPage(flow, { x: layout.scale.x(at), y: layout.laneOf(node) });
    placer.block({ left: x - 7, right: x + 7, top: y - 8, bottom: y + 8 });
  }
  for (const box of [...taken, ...loopsIn(arrows).map((loop) => boxOnPage(flow, loop))]) placer.block(box);
  if (flow === "right") {
    // Keep clear of the idle-time labels at the axis breaks.
    for (const { x } of layout.scale.breaks) {
      placer.block({ left: x - 32, right: x + 32, top: layout.bottom - 16, bottom: layout.bottom });
    }
  }
  return group("", [
    ...notes.map((note) => drawNoteLabel(note, layout, placer)),
    ...shortenDecisions(view.marks).map((mark) => drawMarkLabel(mark, layout, placer)),
    ...(wanted
      ? onePerBroadcast(onPage, view).map((arrow) => drawArrowLabel(arrow, view, flow, placer))
      : []),
  ]);
}

/** The bounding boxes of messages from nodes to themselves. */
const loopsIn = (arrows: readonly Arrow[]): readonly Box[] =>
  arrows
    .filter(({ flight }) => flight.from === flight.to)
    .map(({ x1, x2, y1 }) => ({ left: x1, right: x2, top: y1 - 14, bottom: y1 }));

/** Picks the longest arrow of each broadcast to carry its label. */
function onePerBroadcast(arrows: readonly Arrow[], view: View): readonly Arrow[] {
  const broadcasts = Map.groupBy(
    arrows.filter(({ flight }) => flight.from !== flight.to),
    ({ flight }) => `${flight.from} ${flight.sentAt} ${view.words.message(flight.message)}`,
  );
  const length = ({ x1, y1, x2, y2 }: Arrow): number => Math.hypot(x2 - x1, y2 - y1);
  return [...broadcasts.values()].map((all) => all.toSorted((a, b) => length(b) - length(a))[0] as Arrow);
}

/** If all nodes decide the same value, truncates its label on every decision but the first. */
function shortenDecisions(marks: readonly Mark[]): readonly Mark[] {
  const decisions = marks.filter(({ kind, label }) => kind === "decide" && label !== "");
  const [first] = decisions;
  if (first === undefined || decisions.some(({ label }) => label !== first.label)) return marks;
  return marks.map((mark) =>
    mark !== first && decisions.includes(mark)
      ? { ...mark, label: fitText(mark.label, fontSize, 130) }
      : mark,
  );
}

/** Places a note next to the line that marks its time, at the left or the right edge. */
function drawNoteLabel(
  { x: y, words, className }: Note,
  { top, bottom }: DiagramLayout,
  placer: LabelPlacer,
): string {
  const label = fitText(words, fontSize, bottom - top - 8);
  const edges = [top + 4, bottom - 4 - textWidth(label, fontSize)];
  const candidates = [13, -5, 26].flatMap((dy) => edges.map((x) => ({ x, y: y + dy })));
  const position = placer.place(label, fontSize, candidates);
  return position ? text(`label halo ${className}`, position.x, position.y, label) : "";
}

function drawMarkLabel(mark: Mark, { flow, scale, laneOf }: DiagramLayout, placer: LabelPlacer): string {
  if (mark.label === "") return "";
  const words = fitText(mark.label, fontSize, flow === "right" ? 340 : 200);
  const { x, y } = pointOnPage(flow, { x: scale.x(mark.at), y: laneOf(mark.node) });
  const width = textWidth(words, fontSize);
  const candidates: readonly Point[] =
    flow === "right"
      ? [-11, 18, -24, 31].flatMap((dy) =>
          [x + 5, x - width / 2, x - width - 5].map((left) => ({ x: left, y: y + dy })),
        )
      : [4, -8, 17, 30, -21].flatMap((dy) =>
          [x + 10, x - width - 10, x - width / 2].map((left) => ({ x: left, y: y + dy })),
        );
  const position = placer.place(words, fontSize, candidates);
  return position ? text(`label halo ${markClass[mark.kind]}`, position.x, position.y, words) : "";
}

function drawArrowLabel(arrow: Arrow, view: View, flow: Flow, placer: LabelPlacer): string {
  const { flight, x1, y1, x2, y2 } = arrow;
  const full = view.words.message(flight.message);
  const ballot = ballotOf(flight.message);
  // The tooltip has the full text.
  const short = ballot === null ? flight.kind : `${flight.kind} ${formatBallot(ballot)}`;
  const [fits, maxWidth] = flow === "right" ? [130, 170] : [75, 100];
  const words = textWidth(full, fontSize) <= fits ? full : fitText(short, fontSize, maxWidth);
  const width = textWidth(words, fontSize);
  const falls = y2 > y1 === x2 >= x1;
  // A label that starts before its arrow would suggest that the message was sent earlier.
  const isTooEarly = ({ x, y }: Point): boolean => (flow === "right" ? x < x1 - 2 : y < y1);
  // A shallow arrow would touch a label right beside it, so the second choice is a little further away.
  const candidates = [0, 4].flatMap((gap) =>
    [0.5, 0.38, 0.62, 0.27, 0.73, 0.18, 0.82].flatMap((share): Point[] => {
      const [x, y] = [x1 + (x2 - x1) * share, y1 + (y2 - y1) * share];
      const [above, below] = [y - 1 - gap, y + 10 + gap];
      // On the side where the text does not cross its own arrow.
      return [
        { x: x + 5, y: falls ? above : below },
        { x: x - width - 5, y: falls ? below : above },
      ];
    }),
  );
  const position = placer.place(
    words,
    fontSize,
    candidates.filter((candidate) => !isTooEarly(candidate)),
    0,
  );
  return position ? text(`label halo ${colourOf(flight, view)}`, position.x, position.y, words) : "";
}
