import { groupedBy, type Duration, type NodeId, type Time } from "../../../protocols/core/index.ts";
import type { Trace } from "../../../engine/sim/index.ts";
import { flightsOf, type Flight } from "../messages.ts";
import { drawArrow, placeArrow, stepsOf, tellFlight, type Arrow } from "./arrows.ts";
import { drawBreaks, drawGrid } from "./canvas.ts";
import { barriersOf, drawBarriers, notesOfBarriers } from "./draw-barriers.ts";
import { drawSign, markClass, type Mark } from "./marks.ts";
import { flowingText, type Note, type Plan } from "./plan.ts";
import { element, group, line, round, tip, type Attributes } from "./svg.ts";
import type { Milestone, SpaceTimeOptions, View } from "./view.ts";

/** Draws each node's lifeline, showing when it was down or paused, with a hit area that the lab makes clickable. */
function drawLanes(view: View, { scale, laneOf, left, right }: Plan): string {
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

export function drawLines(view: View, { before, loop, milestones = [] }: SpaceTimeOptions, plan: Plan) {
  const { right, top, bottom, scale, laneOf } = plan;
  const placement = {
    x: scale.x,
    y: laneOf,
    right,
    usualLatency: view.usualLatency,
    steps: stepsOf(view.trace),
  };
  const arrows = view.flights.map((flight) => placeArrow(flight, placement));
  const news = before && newsSince(before, view.flights);
  const drawMessage = (arrow: Arrow): string =>
    drawArrow(arrow, view, tellFlight(arrow.flight, view.trace.names, view.words), news?.has(arrow.flight));
  const barriers = barriersIn(view);
  return {
    arrows,
    notes: [...notesOfBarriers(barriers, plan, view), ...milestones.map((one) => noteOf(one, plan))],
    svg: [
      drawGrid(scale, top, bottom),
      drawBarriers(barriers, plan, view, { above: 24, below: 24, areNodes: true }),
      loop === undefined ? "" : drawLoop(loop, plan),
      drawLanes(view, plan),
      group("", arrows.map(drawMessage)),
      drawBreaks(scale, view.nodes.map(laneOf)),
      drawMilestones(milestones, plan),
      drawMarks(view.marks, plan),
    ],
  };
}

/** The partitions during the period that is drawn. */
export const barriersIn = ({ trace, range }: View): ReturnType<typeof barriersOf> =>
  barriersOf(trace, range.to).filter(({ from, to }) => to >= range.from && from <= range.to);

/** Encodes the time scale in an attribute, so that the lab can convert a click position to a time. */
export function timesOf({ scale }: Plan): Attributes {
  return { "data-times": scale.points.map(({ x, time }) => `${Math.round(x)}:${time}`).join(" ") };
}

export function drawMarks(marks: readonly Mark[], { scale, laneOf }: Plan): string {
  return group(
    "",
    marks.map((mark) =>
      element("g", { class: `mark ${markClass[mark.kind]}` }, [
        tip(mark.tip),
        drawSign(mark.kind, scale.x(mark.at), laneOf(mark.node)),
      ]),
    ),
  );
}

/** Draws the cycle of a non-terminating run, with an arrow from its end back to its start. */
function drawLoop(
  loop: NonNullable<SpaceTimeOptions["loop"]>,
  { flow, scale, top, bottom, right }: Plan,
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
    flowingText(flow, "label halo", { x: (x1 + x2) / 2 - 42, y }, [0, 4], "repeats forever"),
  ]);
}

/** Draws a line across all lanes at each milestone. */
const drawMilestones = (milestones: readonly Milestone[], { scale, top, bottom }: Plan): string =>
  group(
    "milestones",
    milestones.map(({ at }) => line("back", scale.x(at), top + 4, scale.x(at), bottom)),
  );

const noteOf = ({ at, words }: Milestone, { scale }: Plan): Note => ({
  x: scale.x(at),
  words,
  className: "decision",
  isPeriod: false,
});

/** The messages that are new compared with the run before an edit, or that now have a different fate. */
function newsSince(before: Trace, flights: readonly Flight[]): ReadonlySet<Flight> {
  const known = groupedBy(flightsOf(before), fateOf);
  return new Set(
    flights.filter((flight) => {
      const usual = known.get(fateOf(flight))?.shift();
      // An edit perturbs all random latencies, so only a much longer one counts as a change.
      return usual === undefined || latencyOf(flight) > 4 * latencyOf(usual);
    }),
  );
}

const fateOf = ({ from, to, message, end }: Flight): string =>
  `${from} ${to} ${end.kind} ${JSON.stringify(message)}`;

const latencyOf = ({ sentAt, end }: Flight): Duration => (end.kind === "delivered" ? end.at - sentAt : 0);
