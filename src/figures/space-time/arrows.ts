import {
  formatBallot,
  formatDuration,
  type Duration,
  type NodeId,
  type Time,
} from "../../protocols/core/index.ts";
import type { Trace } from "../../engine/sim/index.ts";
import { dropLabels, roleOf, type Flight } from "../messages.ts";
import { ballotOf, type Words } from "../words.ts";
import { drawCross, drawHead, element, round, tip } from "./svg.ts";
import { colourOf, type Colouring } from "./view.ts";

/** The position on the page of one message transmission (a flight). */
export interface Arrow {
  readonly flight: Flight;
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
  /** The shape at its end. */
  readonly end: "head" | "cross" | "open";
}

/** Converts times and nodes to positions, with time to the right. */
export interface Placement {
  readonly x: (time: number) => number;
  /** The vertical position of a node's lane. */
  readonly y: (node: number) => number;
  /** The right edge of the drawing. */
  readonly right: number;
  /** The median latency, which sets the slope of messages that were dropped as they were sent. */
  readonly typicalLatency: Duration;
  /** The causal order of zero-latency messages from nodes to themselves. */
  readonly steps: SelfMessageOrder;
}

/** The maximum width, in pixels, given to a zero-latency message from a node to itself. */
const stepWidth = 18;

export function placeArrow(flight: Flight, placement: Placement): Arrow {
  const { x, y, right, typicalLatency, steps } = placement;
  const [y1, yTo] = [y(flight.from), y(flight.to)];
  // Shift a message to the right of the self-message that caused it, or it would hide that message.
  const step = Math.min(stepWidth, (x(flight.sentAt + typicalLatency) - x(flight.sentAt)) / 4);
  const x1 = x(flight.sentAt) + step * (steps.before.get(flight.id) ?? 0);
  const towards = (share: number): number => y1 + (yTo - y1) * share;
  const { end } = flight;
  switch (end.kind) {
    case "delivered":
      if (isInstantSelfMessage(flight))
        return { flight, x1, y1, x2: steps.causes.has(flight.id) ? x1 + step : x1, y2: yTo, end: "head" };
      return {
        flight,
        x1: Math.min(x1, (x(flight.sentAt) + x(end.at)) / 2),
        y1,
        x2: x(end.at),
        y2: yTo,
        end: "head",
      };
    case "under way":
      return { flight, x1, y1, x2: right, y2: towards(0.5), end: "open" };
    case "dropped": {
      const isDroppedOnSend = end.at === flight.sentAt;
      const isToSelf = flight.from === flight.to;
      const nominal = isToSelf ? x1 : (x1 + x(flight.sentAt + typicalLatency)) / 2;
      const x2 = isDroppedOnSend ? nominal : x(end.at);
      const share = isDroppedOnSend ? 0.5 : end.why === "crashed" ? 1 : 0.85;
      return { flight, x1, y1, x2: Math.min(Math.max(x2, x1 + 6), right), y2: towards(share), end: "cross" };
    }
  }
}

/** Whether a node sent the message to itself and received it instantly. */
const isInstantSelfMessage = ({ from, to, sentAt, end }: Flight): boolean =>
  from === to && end.kind === "delivered" && end.at === sentAt;

/** Orders the events that share a timestamp because messages from a node to itself take no time. */
export interface SelfMessageOrder {
  /** For each message id, the length of the chain of self-messages that led to it at the same instant. */
  readonly before: ReadonlyMap<number, number>;
  /** The ids of the self-messages that caused further messages at the same instant. */
  readonly causes: ReadonlySet<number>;
}

export function orderSelfMessages(trace: Trace): SelfMessageOrder {
  const sentAt = new Map<number, Time>();
  const before = new Map<number, number>();
  const causes = new Set<number>();
  const lastSelfDelivery = new Map<
    NodeId,
    { readonly at: Time; readonly step: number; readonly id: number }
  >();
  for (const event of trace.events) {
    if (event.kind === "send") {
      const own = lastSelfDelivery.get(event.node);
      const isNext = own?.at === event.at;
      sentAt.set(event.id, event.at);
      before.set(event.id, isNext ? own.step : 0);
      if (isNext) causes.add(own.id);
    } else if (event.kind === "deliver" && event.from === event.node && sentAt.get(event.id) === event.at) {
      lastSelfDelivery.set(event.node, { at: event.at, step: before.get(event.id)! + 1, id: event.id });
    }
  }
  return { before, causes };
}

/** Draws an arrow: its line, its tip, its tooltip, and a wide invisible line that is easier to hover over. */
export function drawArrow(arrow: Arrow, view: Colouring, tooltip: string, isNew = false): string {
  const { x1, y1, x2, y2 } = arrow;
  const path = arrow.flight.from === arrow.flight.to ? loopPath(arrow) : null;
  const d = path ?? `M${round(x1)} ${round(y1)}L${round(x2)} ${round(y2)}`;
  return element(
    "g",
    { class: arrowClass(arrow, view) + (isNew ? " new" : ""), "data-message": arrow.flight.id },
    [
      tip(tooltip),
      isNew ? element("path", { class: "news", d }) : "",
      element("path", { class: "line", d }),
      path === null || arrow.end === "cross" ? drawEnd(arrow) : drawLoopEnd(arrow),
      element("path", { class: "hit", d }),
    ],
  );
}

function arrowClass({ flight, end }: Arrow, view: Colouring): string {
  const { part } = roleOf(flight.kind, view.roles);
  const duplicate = flight.end.kind === "delivered" && flight.end.duplicate;
  return [
    "m",
    colourOf(flight, view),
    part === "answer" && "answer",
    end === "cross" && "lost",
    duplicate && "duplicate",
  ]
    .filter(Boolean)
    .join(" ");
}

/** The tooltip of a message, with its sender, receiver and timing. */
export function describeFlight(flight: Flight, names: readonly string[], words: Words): string {
  const ballot = ballotOf(flight.message);
  const { end, sentAt } = flight;
  const lines = [
    words.message(flight.message),
    `${names[flight.from]} → ${flight.from === flight.to ? "itself" : names[flight.to]}`,
    ballot && `ballot ${formatBallot(ballot)}: round ${ballot.round} of ${names[ballot.node] ?? ballot.node}`,
    `sent at ${formatDuration(sentAt)}`,
  ];
  if (end.kind === "delivered") {
    lines.push(`delivered at ${formatDuration(end.at)}, after ${formatDuration(end.at - sentAt)}`);
    if (end.duplicate) lines.push("duplicate of a message that was already delivered");
  } else if (end.kind === "dropped") {
    lines.push(`${dropLabels[end.why]} at ${formatDuration(end.at)}`);
  } else {
    lines.push("still in flight at the end of the trace");
  }
  return lines.filter(Boolean).join("\n");
}

const drawEnd = ({ x1, y1, x2, y2, end }: Arrow): string =>
  end === "head" ? drawHead(x1, y1, x2, y2) : end === "cross" ? drawCross(x2, y2) : "";

/** A small arc on the node's lane, for a message to itself. */
function loopPath({ x1, x2, y1 }: Arrow): string {
  const reach = Math.max(5, (x2 - x1) / 2);
  const middle = (x1 + x2) / 2;
  return `M${round(middle - reach)} ${round(y1)}a${round(reach)} ${round(Math.min(reach, 14))} 0 0 1 ${round(2 * reach)} 0`;
}

/** Draws the arc's arrowhead if there is room for one. */
const drawLoopEnd = ({ x1, x2, y2, end }: Arrow): string =>
  end === "head" && x2 - x1 > 12 ? drawHead(x2 - 1, y2 - 6, x2, y2, 6) : "";
