import type { Duration, NodeId, Time } from "../../protocols/core/index.ts";
import type { Trace } from "../../engine/sim/index.ts";
import { flightsOf, type Flight } from "../messages.ts";
import { drawArrow, placeArrow, orderSelfMessages, describeFlight, type Arrow } from "./arrows.ts";
import { drawBreaks, drawGrid } from "./canvas.ts";
import { findPartitions, drawPartitions, partitionNotes } from "./draw-partitions.ts";
import { drawSymbol, markClass, type Mark } from "./marks.ts";
import { uprightText, type Note, type DiagramLayout } from "./layout.ts";
import { element, group, line, round, tip, type Attributes } from "./svg.ts";
import type { Milestone, SpaceTimeOptions, View } from "./view.ts";

/** Draws each node's lifeline, showing when it was down or paused, with a hit area that the lab makes clickable. */
function drawLanes(view: View, { scale, laneOf, left, right }: DiagramLayout): string {
  const classes = { up: "lane", down: "down", paused: "paused" } as const;
  return group(
    "",
    view.nodes.flatMap((node) => {
      const y = laneOf(node);
      const spans = lifelineOf(view.trace, node, view.range.to);
      const name = view.trace.names[node] ?? String(node);
      const target = element(
        "g",
        { class: "ward", "data-node": node, "data-tip": name },
        line("hit", left, y, right, y),
      );
      const lines = spans.map(({ condition, from, to }, index) => {
        const start = index === 0 ? left : scale.x(from);
        const end = index === spans.length - 1 ? right : scale.x(to);
        return line(classes[condition], start, y, end, y);
      });
      return [...lines, target];
    }),
  );
}

/** A period in which a node is up, down or paused. */
interface LifeSpan {
  readonly condition: "up" | "down" | "paused";
  readonly from: Time;
  readonly to: Time;
}

/** Splits the time up to `end` into consecutive periods in which the node was up, down or paused. */
function lifelineOf(trace: Trace, node: NodeId, end: Time): readonly LifeSpan[] {
  const spans: LifeSpan[] = [];
  let condition: LifeSpan["condition"] | null = null;
  let since: Time = 0;
  const become = (next: LifeSpan["condition"], at: Time): void => {
    if (condition !== null && at > since) spans.push({ condition, from: since, to: at });
    condition = next;
    since = at;
  };
  for (const event of trace.events) {
    if (!("node" in event) || event.node !== node) continue;
    const next = conditionAfter[event.kind];
    // A trace may omit the start event, so a node is assumed to be up until an event says otherwise.
    if (next !== undefined) become(next, event.at);
    else if (condition === null) become("up", 0);
  }
  if (condition === null) become("up", 0);
  become("up", end);
  return spans;
}

const conditionAfter: Readonly<Record<string, LifeSpan["condition"] | undefined>> = {
  start: "up",
  resume: "up",
  crash: "down",
  pause: "paused",
};

export function drawLines(
  view: View,
  { before, loop, milestones = [] }: SpaceTimeOptions,
  layout: DiagramLayout,
) {
  const { right, top, bottom, scale, laneOf } = layout;
  const placement = {
    x: scale.x,
    y: laneOf,
    right,
    typicalLatency: view.typicalLatency,
    steps: orderSelfMessages(view.trace),
  };
  const arrows = view.flights.map((flight) => placeArrow(flight, placement));
  const changedFlights = before && changedSince(before, view.flights);
  const drawMessage = (arrow: Arrow): string =>
    drawArrow(
      arrow,
      view,
      describeFlight(arrow.flight, view.trace.names, view.words),
      changedFlights?.has(arrow.flight),
    );
  const partitions = visiblePartitions(view);
  return {
    arrows,
    notes: [
      ...partitionNotes(partitions, layout, view),
      ...milestones.map((milestone) => noteOf(milestone, layout)),
    ],
    svg: [
      drawGrid(scale, top, bottom),
      drawPartitions(partitions, layout, view, { above: 24, below: 24, areNodes: true }),
      loop === undefined ? "" : drawLoop(loop, layout),
      drawLanes(view, layout),
      group("", arrows.map(drawMessage)),
      drawBreaks(scale, view.nodes.map(laneOf)),
      drawMilestones(milestones, layout),
      drawMarks(view.marks, layout),
    ],
  };
}

/** The partitions during the period that is drawn. */
export const visiblePartitions = ({ trace, range }: View): ReturnType<typeof findPartitions> =>
  findPartitions(trace, range.to).filter(({ from, to }) => to >= range.from && from <= range.to);

/** Encodes the time scale in an attribute, so that the lab can convert a click position to a time. */
export function timesOf({ scale }: DiagramLayout): Attributes {
  return { "data-times": scale.points.map(({ x, time }) => `${Math.round(x)}:${time}`).join(" ") };
}

export function drawMarks(marks: readonly Mark[], { scale, laneOf }: DiagramLayout): string {
  return group(
    "",
    marks.map((mark) =>
      element("g", { class: `mark ${markClass[mark.kind]}` }, [
        tip(mark.tip),
        drawSymbol(mark.kind, scale.x(mark.at), laneOf(mark.node)),
      ]),
    ),
  );
}

/** Draws the cycle of a non-terminating run, with an arrow from its end back to its start. */
function drawLoop(
  loop: NonNullable<SpaceTimeOptions["loop"]>,
  { flow, scale, top, bottom, right }: DiagramLayout,
): string {
  const x1 = scale.x(loop.from);
  const x2 = Math.min(scale.x(loop.to), right - 2);
  const y = top + 14;
  const back = `M${round(x2)} ${round(y + 14)}V${round(y + 6)}Q${round(x2)} ${round(y)} ${round(x2 - 6)} ${round(y)}H${round(x1 + 6)}Q${round(x1)} ${round(y)} ${round(x1)} ${round(y + 6)}V${round(y + 12)}`;
  const head = `M${round(x1 - 4)} ${round(y + 7)}L${round(x1)} ${round(y + 14)}L${round(x1 + 4)} ${round(y + 7)}`;
  return group("loop", [
    tip("This part of the run repeats forever."),
    element("rect", { class: "round", x: x1, y: top, width: x2 - x1, height: bottom - top }),
    line("turn", x1, y + 14, x1, bottom),
    line("turn", x2, y + 14, x2, bottom),
    element("path", { class: "back", d: back }),
    element("path", { class: "back", d: head }),
    uprightText(flow, "label halo", { x: (x1 + x2) / 2 - 42, y }, [0, 4], "repeats forever"),
  ]);
}

/** Draws a line across all lanes at each milestone. */
const drawMilestones = (milestones: readonly Milestone[], { scale, top, bottom }: DiagramLayout): string =>
  group(
    "milestones",
    milestones.map(({ at }) => line("back", scale.x(at), top + 4, scale.x(at), bottom)),
  );

const noteOf = ({ at, words }: Milestone, { scale }: DiagramLayout): Note => ({
  x: scale.x(at),
  words,
  className: "decision",
  isPeriod: false,
});

/** The messages that are new compared with the run before an edit, or that now have a different fate. */
function changedSince(before: Trace, flights: readonly Flight[]): ReadonlySet<Flight> {
  const known = Map.groupBy(flightsOf(before), fateOf);
  return new Set(
    flights.filter((flight) => {
      const original = known.get(fateOf(flight))?.shift();
      // An edit perturbs all random latencies, so only a much longer one counts as a change.
      return original === undefined || latencyOf(flight) > 4 * latencyOf(original);
    }),
  );
}

const fateOf = ({ from, to, message, end }: Flight): string =>
  `${from} ${to} ${end.kind} ${JSON.stringify(message)}`;

const latencyOf = ({ sentAt, end }: Flight): Duration => (end.kind === "delivered" ? end.at - sentAt : 0);
