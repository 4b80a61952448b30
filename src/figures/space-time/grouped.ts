import type { Time } from "../../protocols/core/index.ts";
import { outcomeOf } from "../words.ts";
import { bundlesOf, drawBundle, drawLosses, lossesOf, lossBounds, type Bundle } from "./bundles.ts";
import {
  drawAxis,
  drawBreaks,
  drawCaption,
  drawFooters,
  drawGrid,
  drawHeading,
  drawTimeTitle,
  drawNames as drawHeads,
  drawPage,
  drawTimeLabels,
  timeTitleHeight,
  namesHeight,
  type Drawn,
} from "./canvas.ts";
import { findPartitions, drawPartitions, partitionNotes } from "./draw-partitions.ts";
import { drawLabels } from "./draw-labels.ts";
import { drawProgress, progressLegend, progressOf, type NodeGroup } from "./draw-progress.ts";
import { legendOf } from "./full.ts";
import { drawMarks } from "./lines.ts";
import type { Mark } from "./marks.ts";
import { clip, columnWidthOf, drawNote, layOutColumns, type Flow, type DiagramLayout } from "./layout.ts";
import { fitText, group, text, textWidth } from "./svg.ts";
import { scaleOf, type SpaceTimeOptions, type View, withPhaseColours } from "./view.ts";

type GroupOf = (node: number) => string;
type ProgressByGroup = ReturnType<typeof progressOf>;

/**
 * The maximum number of bands, since more would be unreadable and slow to draw. The smallest bands are left out to stay
 * within it, and the caption says so.
 */
const maxBundles = 900;
/** Messages closer than this on the page belong to one band. */
const bundlePixels = 16;

/** Draws the diagram for large clusters, with a lane for each group of nodes and a band for each bundle of messages. */
export function drawGrouped(
  view: View,
  options: SpaceTimeOptions,
  alt: string,
  groupOf: GroupOf,
  flow: Flow = "right",
): string {
  const progress = progressOf(view.trace, groupOf, view.roles);
  const marks = marksForGroups(view, groupOf);
  const groupView = { ...view, marks };
  const legend = [...legendOf({ ...groupView, values: [] }), ...progressLegend(progress)];
  const heading = drawHeading({ title: view.title, subtitle: options.subtitle, legend }, view.width);
  const partitions = findPartitions(view.trace, view.range.to);
  const groups = groupNodes(view, groupOf);
  const { plan: layout, gap } =
    flow === "right"
      ? layOutGroupRows(view, options, groups, heading.bottom + 8 * partitions.length, groupOf)
      : layOutGroupColumns(view, options, groups, heading.bottom);
  const yOf = new Map(groups.map(({ name, nodes }) => [name, layout.laneOf(nodes[0] ?? 0)]));
  const isApart = (earlier: number, later: number): boolean =>
    layout.scale.x(later) - layout.scale.x(earlier) > bundlePixels;
  const [drawn, omitted] = limitBundles(bundlesOf(view.flights, groupOf, isApart));
  const maxCount = Math.max(1, ...drawn.map((bundle) => bundle.count));
  const y = (name: string): number => yOf.get(name) ?? 0;
  const bundleLayout = { x: layout.scale.x, y, right: layout.right, gap, maxCount };
  const losses = lossesOf(drawn, bundleLayout);
  const lossOf = new Map(losses.flatMap((loss) => loss.bundles.map((bundle) => [bundle, loss])));
  const notes = partitionNotes(partitions, layout, view);
  const reached = reachedBy(groups, progress, view.range.to);
  const around =
    flow === "right"
      ? [drawAxis(layout.scale, layout.left, layout.right, layout.bottom), drawNames(groups, reached, layout)]
      : [drawAround(groups, reached, layout, heading.bottom, columnWidthOf(view, groups.length))];
  const caption = drawCaption(
    [outcomeOf(view.trace), captionOf(options.caption, omitted)],
    Math.max(...around.map(({ bottom }) => bottom)),
    view.width,
  );
  const lines = [
    drawGrid(layout.scale, layout.top, layout.bottom),
    drawPartitions(partitions, layout, view, { above: gap * 0.75, below: gap * 0.25, areNodes: false }),
    ...groups.map((nodeGroup) => drawProgress(nodeGroup, progress.get(nodeGroup.name), layout, gap * 0.66)),
    ...drawn.map((bundle) => drawBundle(bundle, bundleLayout, view.roles, lossOf.get(bundle))),
    drawLosses(losses, flow),
    drawBreaks(layout.scale, [...yOf.values()]),
    drawMarks(marks, layout),
  ];
  const rows = flow === "right" ? notes.map((note, row) => drawNote(note, layout, row)) : [];
  const labels = drawLabels(groupView, layout, [], {
    wanted: false,
    taken: [...losses.map((loss) => lossBounds(loss, flow)), ...rows.map(({ box }) => box)],
    notes: flow === "right" ? [] : notes,
  });
  return drawPage({
    title: view.title,
    alt,
    width: view.width,
    height: caption.bottom + 8,
    content: withPhaseColours(view, [
      heading.svg,
      ...around.map(({ svg }) => svg),
      clip(layout, lines, [...rows.map(({ svg }) => svg), labels]),
      caption.svg,
    ]),
  });
}

/** Splits bundles into those that are drawn and, if there are too many, the smallest ones, which are omitted. */
function limitBundles(bundles: readonly Bundle[]): readonly [readonly Bundle[], readonly Bundle[]] {
  const ordered = bundles.length <= maxBundles ? bundles : bundles.toSorted((a, b) => b.count - a.count);
  return [ordered.slice(0, maxBundles), ordered.slice(maxBundles)];
}

function groupNodes(view: View, groupOf: GroupOf): readonly NodeGroup[] {
  const groups = [...Map.groupBy(view.nodes, (node) => groupOf(node))].map(([name, nodes]) => ({
    name,
    nodes,
  }));
  // The catch-all lane, such as "12 others", goes last.
  return groups.toSorted((a, b) => Number(/^\d+ others$/.test(a.name)) - Number(/^\d+ others$/.test(b.name)));
}

/** Keeps only each group's first decision of a value, and drops minor events, which would swamp a large diagram. */
function marksForGroups(view: View, groupOf: GroupOf): readonly Mark[] {
  const decided = new Set<string>();
  return view.marks
    .filter(({ kind, node, label }) => {
      if (kind === "timer" || kind === "resume" || kind === "persist") return false;
      if (kind !== "decide") return true;
      const key = `${groupOf(node)} ${label}`;
      return label !== "" && !decided.has(key) && decided.add(key);
    })
    .map((mark) => (mark.kind === "decide" ? { ...mark, label: "" } : mark));
}

function captionOf(caption: string | undefined, left: readonly Bundle[]): string | undefined {
  if (left.length === 0) return caption;
  const messages = left.reduce((sum, { count }) => sum + count, 0);
  return [caption, `Not drawn: the ${left.length} smallest bands, with ${messages} messages.`]
    .filter(Boolean)
    .join(" ");
}

function layOutGroupRows(
  view: View,
  options: SpaceTimeOptions,
  groups: readonly NodeGroup[],
  below: number,
  groupOf: GroupOf,
): { readonly plan: DiagramLayout; readonly gap: number } {
  const longest = Math.max(...groups.map(({ name }) => textWidth(name, 12)));
  const left = Math.min(180, Math.max(90, longest + 38));
  const right = view.width - 92;
  const gap = Math.min(64, Math.max(30, 720 / groups.length));
  const top = below + 6;
  const rows = new Map(groups.map(({ name }, row) => [name, top + 24 + gap * (row + 0.75)]));
  const layout: DiagramLayout = {
    flow: "right",
    left,
    right,
    top,
    bottom: top + 24 + gap * groups.length + 18,
    scale: scaleOf(view, options, { left: left + 14, right: right - 14 }),
    laneOf: (node) => rows.get(groupOf(node)) ?? top,
  };
  return { plan: layout, gap };
}

function layOutGroupColumns(
  view: View,
  options: SpaceTimeOptions,
  groups: readonly NodeGroup[],
  above: number,
): { readonly plan: DiagramLayout; readonly gap: number } {
  const names = groups.map(({ name }) => name);
  const layout = layOutColumns(view, options, {
    groups: groups.map(({ nodes }) => nodes),
    below: above + timeTitleHeight + namesHeight(names, columnWidthOf(view, groups.length)),
    length: 520,
    // The progress areas extend to the left of their lanes.
    laneAt: 0.8,
  });
  return { plan: layout, gap: Math.min(64, (layout.bottom - layout.top) / groups.length) };
}

/** How many nodes of each group have reached `step` by the end of the diagram. */
interface Reached {
  /** Protocols without an accept phase show how many nodes have decided. */
  readonly step: "accepted" | "decided";
  readonly counts: readonly number[];
}

function reachedBy(groups: readonly NodeGroup[], progress: ProgressByGroup, end: Time): Reached {
  const step = [...progress.values()].some(({ accepted }) => accepted.length > 0) ? "accepted" : "decided";
  const counts = groups.map(({ name }) => progress.get(name)?.[step].filter((at) => at <= end).length ?? 0);
  return { step, counts };
}

function drawNames(
  groups: readonly NodeGroup[],
  { step, counts }: Reached,
  { left, right, top, laneOf }: DiagramLayout,
): Drawn {
  const rows = groups.flatMap(({ name, nodes }, index) => {
    const y = laneOf(nodes[0] ?? 0);
    return [
      text("name", left - 10, y - 10, fitText(name, 12, 150)),
      text("note", left - 10, y + 3, `${nodes.length} nodes`),
      text("note", right + 76, y - 4, `${counts[index]} of ${nodes.length}`),
    ];
  });
  return { svg: group("", [...rows, text("note", right + 76, top + 8, step)]), bottom: 0 };
}

/** Draws the headings, time labels and final counts around vertical lanes. */
function drawAround(
  groups: readonly NodeGroup[],
  { step, counts }: Reached,
  layout: DiagramLayout,
  above: number,
  columnWidth: number,
): Drawn {
  const lanes = groups.map(({ nodes }) => layout.laneOf(nodes[0] ?? 0));
  const names = groups.map(({ name }) => name);
  const reached = groups.map(({ nodes }, index) => `${counts[index]} of ${nodes.length}`);
  const feet = drawFooters(reached, lanes, layout, `nodes that have ${step}`);
  const heads =
    drawTimeTitle(layout, above) +
    drawHeads(names, lanes, layout.left - 6, columnWidth) +
    drawTimeLabels(layout);
  return { svg: heads + feet.svg, bottom: feet.bottom };
}
