import { groupedBy, type Time } from "../../../protocols/core/index.ts";
import { outcomeOf } from "../words.ts";
import { bundlesOf, drawBundle, drawLosses, lossesOf, spaceOf, type Bundle } from "./bundles.ts";
import {
  drawAxis,
  drawBreaks,
  drawCaption,
  drawFeet,
  drawGrid,
  drawHeading,
  drawMeaning,
  drawNames as drawHeads,
  drawPage,
  drawTimes,
  meaningHeight,
  namesHeight,
  type Drawn,
} from "./canvas.ts";
import { barriersOf, drawBarriers, notesOfBarriers } from "./draw-barriers.ts";
import { drawLabels } from "./draw-labels.ts";
import { drawProgress, progressLegend, progressOf, type Ward } from "./draw-progress.ts";
import { legendOf } from "./full.ts";
import { drawMarks } from "./lines.ts";
import type { Mark } from "./marks.ts";
import { clip, columnWidthOf, drawNote, planColumns, type Flow, type Plan } from "./plan.ts";
import { fitText, group, text, textWidth } from "./svg.ts";
import { scaleOf, type SpaceTimeOptions, type View } from "./view.ts";

type GroupOf = (node: number) => string;
type ProgressByGroup = ReturnType<typeof progressOf>;

/**
 * With more bands the drawing would be unreadable and slow; the smallest are left out, and the caption says
 * so.
 */
const mostBundles = 900;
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
  const seen = { ...view, marks };
  const legend = [...legendOf({ ...seen, values: [] }), ...progressLegend(progress)];
  const heading = drawHeading({ title: view.title, subtitle: options.subtitle, legend }, view.width);
  const barriers = barriersOf(view.trace, view.range.to);
  const wards = wardsOf(view, groupOf);
  const { plan, gap } =
    flow === "right"
      ? planGroups(view, options, wards, heading.bottom + 8 * barriers.length, groupOf)
      : planColumnsOfGroups(view, options, wards, heading.bottom);
  const yOf = new Map(wards.map(({ name, nodes }) => [name, plan.laneOf(nodes[0] ?? 0)]));
  const isApart = (earlier: number, later: number): boolean =>
    plan.scale.x(later) - plan.scale.x(earlier) > bundlePixels;
  const bundles = bundlesOf(view.flights, groupOf, isApart);
  const inOrder = bundles.length <= mostBundles ? bundles : bundles.toSorted((a, b) => b.count - a.count);
  const [drawn, left] = [inOrder.slice(0, mostBundles), inOrder.slice(mostBundles)];
  const most = Math.max(1, ...drawn.map((bundle) => bundle.count));
  const place = { x: plan.scale.x, y: (ward: string) => yOf.get(ward) ?? 0, right: plan.right, gap, most };
  const losses = lossesOf(drawn, place);
  const lossOf = new Map(losses.flatMap((loss) => loss.bundles.map((bundle) => [bundle, loss])));
  const notes = notesOfBarriers(barriers, plan, view);
  const reached = reachedBy(wards, progress, view.range.to);
  const around =
    flow === "right"
      ? [drawAxis(plan.scale, plan.left, plan.right, plan.bottom), drawNames(wards, reached, plan)]
      : [drawAround(wards, reached, plan, heading.bottom, columnWidthOf(view, wards.length))];
  const caption = drawCaption(
    [outcomeOf(view.trace), captionOf(options.caption, left)],
    Math.max(...around.map(({ bottom }) => bottom)),
    view.width,
  );
  const lines = [
    drawGrid(plan.scale, plan.top, plan.bottom),
    drawBarriers(barriers, plan, view, { above: gap * 0.75, below: gap * 0.25, areNodes: false }),
    ...wards.map((ward) => drawProgress(ward, progress.get(ward.name), plan, gap * 0.66)),
    ...drawn.map((bundle) => drawBundle(bundle, place, view.roles, lossOf.get(bundle))),
    drawLosses(losses, flow),
    drawBreaks(plan.scale, [...yOf.values()]),
    drawMarks(marks, plan),
  ];
  const rows = flow === "right" ? notes.map((note, row) => drawNote(note, plan, row)) : [];
  const labels = drawLabels(seen, plan, [], {
    wanted: false,
    taken: [...losses.map((loss) => spaceOf(loss, flow)), ...rows.map(({ box }) => box)],
    notes: flow === "right" ? [] : notes,
  });
  return drawPage({
    title: view.title,
    alt,
    width: view.width,
    height: caption.bottom + 8,
    content: [
      heading.svg,
      ...around.map(({ svg }) => svg),
      clip(plan, lines, [...rows.map(({ svg }) => svg), labels]),
      caption.svg,
    ],
  });
}

function wardsOf(view: View, groupOf: GroupOf): readonly Ward[] {
  const wards = [...groupedBy(view.nodes, (node) => groupOf(node))].map(([name, nodes]) => ({ name, nodes }));
  // The catch-all lane, such as "12 others", goes last.
  return wards.toSorted((a, b) => Number(/^\d+ others$/.test(a.name)) - Number(/^\d+ others$/.test(b.name)));
}

/** Keeps only each group's first decision of a value, and drops minor events, which would swamp a large diagram. */
function marksForGroups(view: View, groupOf: GroupOf): readonly Mark[] {
  const decided = new Set<string>();
  return view.marks
    .filter(({ kind, node, label }) => {
      if (kind === "timer" || kind === "resume" || kind === "persist") return false;
      if (kind !== "decide") return true;
      const news = `${groupOf(node)} ${label}`;
      return label !== "" && !decided.has(news) && decided.add(news);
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

function planGroups(
  view: View,
  options: SpaceTimeOptions,
  wards: readonly Ward[],
  below: number,
  groupOf: GroupOf,
): { readonly plan: Plan; readonly gap: number } {
  const longest = Math.max(...wards.map(({ name }) => textWidth(name, 12)));
  const left = Math.min(180, Math.max(90, longest + 38));
  const right = view.width - 92;
  const gap = Math.min(64, Math.max(30, 720 / wards.length));
  const top = below + 6;
  const rows = new Map(wards.map(({ name }, row) => [name, top + 24 + gap * (row + 0.75)]));
  const plan: Plan = {
    flow: "right",
    left,
    right,
    top,
    bottom: top + 24 + gap * wards.length + 18,
    scale: scaleOf(view, options, { left: left + 14, right: right - 14 }),
    laneOf: (node) => rows.get(groupOf(node)) ?? top,
  };
  return { plan, gap };
}

function planColumnsOfGroups(
  view: View,
  options: SpaceTimeOptions,
  wards: readonly Ward[],
  above: number,
): { readonly plan: Plan; readonly gap: number } {
  const names = wards.map(({ name }) => name);
  const plan = planColumns(view, options, {
    groups: wards.map(({ nodes }) => nodes),
    below: above + meaningHeight + namesHeight(names, columnWidthOf(view, wards.length)),
    length: 520,
    // The progress areas extend to the left of their lanes.
    laneAt: 0.8,
  });
  return { plan, gap: Math.min(64, (plan.bottom - plan.top) / wards.length) };
}

/** How many nodes of each group have reached `step` by the end of the diagram. */
interface Reached {
  /** Protocols without an accept phase show how many nodes have decided. */
  readonly step: "accepted" | "decided";
  readonly counts: readonly number[];
}

function reachedBy(wards: readonly Ward[], progress: ProgressByGroup, end: Time): Reached {
  const step = [...progress.values()].some(({ accepted }) => accepted.length > 0) ? "accepted" : "decided";
  const counts = wards.map(({ name }) => progress.get(name)?.[step].filter((at) => at <= end).length ?? 0);
  return { step, counts };
}

function drawNames(
  wards: readonly Ward[],
  { step, counts }: Reached,
  { left, right, top, laneOf }: Plan,
): Drawn {
  const rows = wards.flatMap(({ name, nodes }, nth) => {
    const y = laneOf(nodes[0] ?? 0);
    return [
      text("name", left - 10, y - 10, fitText(name, 12, 150)),
      text("note", left - 10, y + 3, `${nodes.length} nodes`),
      text("note", right + 76, y - 4, `${counts[nth]} of ${nodes.length}`),
    ];
  });
  return { svg: group("", [...rows, text("note", right + 76, top + 8, step)]), bottom: 0 };
}

/** Draws the headings, time labels and final counts around vertical lanes. */
function drawAround(
  wards: readonly Ward[],
  { step, counts }: Reached,
  plan: Plan,
  above: number,
  columnWidth: number,
): Drawn {
  const lanes = wards.map(({ nodes }) => plan.laneOf(nodes[0] ?? 0));
  const names = wards.map(({ name }) => name);
  const reached = wards.map(({ nodes }, nth) => `${counts[nth]} of ${nodes.length}`);
  const feet = drawFeet(reached, lanes, plan, `nodes that have ${step}`);
  const heads =
    drawMeaning(plan, above) + drawHeads(names, lanes, plan.left - 6, columnWidth) + drawTimes(plan);
  return { svg: heads + feet.svg, bottom: feet.bottom };
}
