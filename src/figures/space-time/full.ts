import { inProtocolOrder, roleOf } from "../messages.ts";
import { outcomeOf } from "../words.ts";
import {
  drawAxis,
  drawCaption,
  drawHeading,
  drawTimeTitle,
  drawNames,
  drawPage,
  drawTimeLabels,
  timeTitleHeight,
  namesHeight,
  type Drawn,
  type LegendEntry,
} from "./canvas.ts";
import { drawLabels } from "./draw-labels.ts";
import { visiblePartitions, drawLines, timesOf } from "./lines.ts";
import { drawSymbol, markClass, type MarkKind } from "./marks.ts";
import { clip, columnWidthOf, drawNote, layOutColumns, layOutRows, type Flow } from "./layout.ts";
import { drawCross, drawHead, element, fitText, group, line, text } from "./svg.ts";
import {
  colouredValue,
  colourOf,
  type Colouring,
  type SpaceTimeOptions,
  type View,
  withPhaseColours,
} from "./view.ts";

/** Draws the detailed diagram, with a lane for every node and an arrow for every message. */
export function drawFull(view: View, options: SpaceTimeOptions, alt: string, flow: Flow): string {
  const { title, width } = view;
  const changed = { sample: element("g", { class: "m new" }, line("hit", 8, 0, 26, 0)), words: "changed" };
  const legend = [...legendOf(view), ...(options.before ? [changed] : [])];
  const heading = drawHeading({ title, subtitle: options.subtitle, legend }, width);
  const body = (flow === "right" ? drawRows : drawColumns)(view, options, heading.bottom);
  const caption = drawCaption([outcomeOf(view.trace), options.caption], body.bottom, width);
  const height = caption.bottom + (flow === "right" ? 8 : 10);
  return drawPage({
    title,
    alt,
    width,
    height,
    content: withPhaseColours(view, [heading.svg, body.svg, caption.svg]),
  });
}

function drawRows(view: View, options: SpaceTimeOptions, above: number): Drawn {
  const partitionRows = visiblePartitions(view).length;
  const loopRows = options.loop === undefined ? 0 : 2;
  const rows = partitionRows + loopRows + (options.milestones?.length ?? 0);
  const layout = layOutRows(view, options, above, rows);
  const lines = drawLines(view, options, layout);
  const notes = lines.notes.map((note, row) =>
    drawNote(note, layout, row < partitionRows ? row : row + loopRows),
  );
  const labels = drawLabels(view, layout, lines.arrows, {
    wanted: options.messageLabels,
    taken: notes.map(({ box }) => box),
  });
  const axis = drawAxis(layout.scale, layout.left, layout.right, layout.bottom);
  const inside = clip(layout, lines.svg, [...notes.map(({ svg }) => svg), labels], timesOf(layout));
  const name = (node: number): string =>
    text("name", layout.left - 10, layout.laneOf(node), fitText(view.trace.names[node]!, 12, 150));
  return { svg: group("", view.nodes.map(name)) + inside + axis.svg, bottom: axis.bottom };
}

/** The layout for narrow screens, in which time runs downwards as in a sequence diagram. */
function drawColumns(view: View, options: SpaceTimeOptions, above: number): Drawn {
  const names = view.nodes.map((node) => view.trace.names[node] ?? String(node));
  const columnWidth = columnWidthOf(view, names.length);
  const below = above + timeTitleHeight + namesHeight(names, columnWidth);
  const groups = view.nodes.map((node) => [node]);
  const layout = layOutColumns(view, options, { groups, below, length: lengthOf(view) });
  const lines = drawLines(view, options, layout);
  const labels = drawLabels(view, layout, lines.arrows, {
    wanted: options.messageLabels,
    notes: lines.notes,
  });
  const heads =
    drawTimeTitle(layout, above) + drawNames(names, view.nodes.map(layout.laneOf), below - 6, columnWidth);
  return {
    svg: heads + drawTimeLabels(layout) + clip(layout, lines.svg, [labels], timesOf(layout)),
    bottom: layout.right,
  };
}

/**
 * The length of the vertical lanes: enough for a label per broadcast and mark, clamped to between 320 and 640 pixels.
 */
function lengthOf({ flights, marks }: View): number {
  const broadcasts = new Set(flights.map(({ from, sentAt, kind }) => `${from} ${sentAt} ${kind}`));
  return Math.min(640, Math.max(320, 80 + 26 * (broadcasts.size + marks.length)));
}

const markLabels: Readonly<Record<MarkKind, string>> = {
  request: "request",
  decide: "decision",
  timer: "timer",
  persist: "write to disk",
  crash: "crash",
  restart: "restart",
  pause: "pause",
  resume: "resume",
};

/** Builds a legend of the message kinds and marks that actually occur in the diagram. */
export function legendOf(
  view: Pick<View, "flights" | "marks" | "words"> & Colouring,
): readonly LegendEntry[] {
  const { flights, marks, roles } = view;
  const words = { ...markLabels, decide: view.words.decided ?? markLabels.decide };
  const kinds = inProtocolOrder(new Set(flights.map(({ kind }) => kind)), roles);
  const entries = kinds.flatMap((kind) => messageEntries(kind, view));
  if (flights.some(({ end }) => end.kind === "dropped")) {
    entries.push({ sample: line("lane", 6, 0, 24, 0) + drawCross(24, 0), words: "lost" });
  }
  const markKinds = (Object.keys(markLabels) as MarkKind[]).filter((kind) =>
    marks.some((mark) => mark.kind === kind),
  );
  return [...entries, ...markKinds.map((kind) => ({ sample: markSample(kind), words: words[kind] }))];
}

/** A legend entry for each colour in which this kind of message is drawn. */
function messageEntries(kind: string, view: Pick<View, "flights"> & Colouring): readonly LegendEntry[] {
  const { part, name = kind } = roleOf(kind, view.roles);
  const colours = new Map(
    view.flights
      .filter((flight) => flight.kind === kind)
      .map((flight) => [colourOf(flight, view), colouredValue(flight.message)]),
  );
  return [...colours].map(([colour, value]) => ({
    sample: messageSample(colour, part),
    words: colour.startsWith("value") ? `${name} ${value}` : name,
  }));
}

function messageSample(colour: string, part: "question" | "answer"): string {
  const className = `m ${colour}${part === "answer" ? " answer" : ""}`;
  return element("g", { class: className }, line("line", 2, 0, 32, 0) + drawHead(2, 0, 32, 0));
}

function markSample(kind: MarkKind): string {
  // Centre the symbols that the diagram draws above the lane (requests) or below it (disk writes).
  const y = kind === "request" ? 4 : kind === "persist" ? -7 : 0;
  return element("g", { class: `mark ${markClass[kind]}` }, drawSymbol(kind, 24, y));
}
