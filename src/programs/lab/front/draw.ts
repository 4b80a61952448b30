import type { Ballot, NodeId, Time } from "../../../protocols/core/index.ts";
import { milliseconds } from "../../../protocols/core/index.ts";
import { element } from "../../../course/figures/index.ts";
import { plans, wards, type Meeting, type MeetingEvent, type Plan } from "./meeting.ts";

/**
 * Lane positions in pixels. Horizontal positions are percentages, so the drawing stretches without scaling its text.
 */
const laneGap = 44;
const firstLane = 26;
export const drawingHeight = firstLane + laneGap * (wards.length - 1) + 26;

/** The length of the visible time window. */
const windowSpan = milliseconds(7_600);
/** The rightmost position of the current time, as a fraction of the width. */
const maxNowPosition = 0.86;
const characterWidth = 7;
/** How far a message that the network drops travels before it disappears, as a fraction of the distance. */
const lostAfter = 0.55;

/** Draws the demo up to `now`, as the content of an SVG that is about `width` pixels wide. */
export function drawMeeting({ trace, interventions }: Meeting, now: Time, width = 560): string {
  const from = Math.max(0, now - windowSpan * maxNowPosition);
  const x = (at: Time): number => ((at - from) / windowSpan) * 100;
  const past = trace.events.filter(({ at }) => at <= now);
  const cuts = interventions.flatMap(({ at, intervention }) =>
    intervention.kind === "cut" && at <= now && at > from ? [drawCut(x(at), intervention.wards)] : [],
  );
  const recent = past.filter(({ at }) => at > from - windowSpan);
  const labels = recent.flatMap((event) => labelsOf(event, past, x));
  // Where two labels overlap, the later one wins.
  const isCovered = ({ left, y, words }: Label, index: number): boolean =>
    labels
      .slice(index + 1)
      .some((later) => later.y === y && (later.left - left) * width < words.length * characterWidth * 100);
  return [
    ...wards.map((_, node) => drawLane(past, node, x)),
    ...cuts,
    ...flightsIn(trace.events, now)
      .filter((flight) => flight.arrivesAt > from)
      .map((flight) => drawMessage(flight, now, x)),
    ...recent
      .filter((event) => event.kind === "decide")
      .map(({ decision, at, node }) =>
        element("circle", { class: colourOf(decision.value), cx: percent(x(at)), cy: laneOf(node), r: 6.5 }),
      ),
    ...labels
      .filter((label, index) => !isCovered(label, index))
      .map(({ left, y, words, className }) =>
        element("text", { class: `words ${className}`, x: percent(left), y }, words),
      ),
  ].join("");
}

type Scale = (at: Time) => number;

const laneOf = (node: NodeId): number => firstLane + laneGap * node;

const percent = (share: number): string => `${share.toFixed(2)}%`;

const line = (className: string, x1: number, y1: number, x2: number, y2: number): string =>
  element("line", { class: className, x1: percent(x1), y1, x2: percent(x2), y2 });

/** Draws a node's lifeline, which is dotted while the node is down. */
function drawLane(past: readonly MeetingEvent[], node: NodeId, x: Scale): string {
  const y = laneOf(node);
  const transitions = past.filter(
    (event) => (event.kind === "crash" || event.kind === "start") && event.node === node,
  );
  return transitions
    .map((transition, index) => {
      const next = transitions[index + 1];
      const [begin, end] = [Math.max(0, x(transition.at)), next ? x(next.at) : 100];
      if (end < 0) return "";
      const isDown = transition.kind === "crash";
      return (
        line(isDown ? "lane down" : "lane", begin, y, end, y) + (isDown ? drawCross(x(transition.at), y) : "")
      );
    })
    .join("");
}

function drawCut(x: number, [a, b]: readonly [NodeId, NodeId]): string {
  return line("cut", x, laneOf(a), x, laneOf(b)) + drawCross(x, (laneOf(a) + laneOf(b)) / 2);
}

const drawCross = (x: number, y: number): string =>
  element("text", { class: "cross", x: percent(x), y: y + 5 }, "×");

/** A message between two different nodes. */
interface Flight {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly sentAt: Time;
  readonly arrivesAt: Time;
  readonly isLost: boolean;
  /** Whether the network dropped the message in transit, rather than at a crashed receiver or a cut link. */
  readonly isLostEarly: boolean;
  readonly value: Plan;
}

function flightsIn(events: readonly MeetingEvent[], now: Time): readonly Flight[] {
  const ends = new Map<number, MeetingEvent>();
  for (const event of events)
    if (event.kind === "deliver" || event.kind === "drop") ends.set(event.id, event);
  const wanted = new Map<NodeId, Plan>();
  return events.flatMap((event) => {
    if (event.kind === "request") wanted.set(event.node, event.request.value);
    if (event.kind !== "send" || event.node === event.to || event.at > now) return [];
    const end = ends.get(event.id);
    const { message, node: from, to, at: sentAt } = event;
    const isLost = end?.kind === "drop";
    const isLostEarly = isLost && end.why === "loss";
    const arrivesAt = isLostEarly ? sentAt + milliseconds(350) : (end?.at ?? Infinity);
    const value = valueOf(message) ?? wanted.get(message.ballot.node) ?? plans[0];
    return [{ from, to, sentAt, arrivesAt, isLost, isLostEarly, value }];
  });
}

type Message = Extract<MeetingEvent, { readonly kind: "send" }>["message"];

function valueOf(message: Message): Plan | null {
  if (message.kind === "promise") return message.accepted?.value ?? null;
  return "value" in message ? message.value : null;
}

function drawMessage(flight: Flight, now: Time, x: Scale): string {
  const { from, to, sentAt, arrivesAt, isLost, isLostEarly, value } = flight;
  const [y1, y2] = [laneOf(from), laneOf(to)];
  const whole = isLostEarly ? lostAfter : 1;
  const done = Math.min(1, (now - sentAt) / Math.max(1, arrivesAt - sentAt)) * whole;
  const endX = x(Math.min(now, arrivesAt));
  const endY = y1 + (y2 - y1) * done;
  const hasEnded = now >= arrivesAt;
  const sign = !hasEnded
    ? element("circle", { class: "call", cx: percent(endX), cy: endY, r: 2.5 })
    : isLost
      ? drawCross(endX, endY)
      : element("circle", { cx: percent(endX), cy: endY, r: 3.5 });
  return element("g", { class: `${colourOf(value)}${isLost && hasEnded ? " lost" : ""}` }, [
    line("call", x(sentAt), y1, endX, endY),
    sign,
  ]);
}

const colourOf = (value: Plan): string => `plan-${plans.indexOf(value)}`;

/** The vertical offsets of labels from their lane, in pixels. */
const [aboveLane, belowLane] = [-9, 19];

interface Label {
  /** A percentage of the width. */
  readonly left: number;
  readonly y: number;
  readonly words: string;
  readonly className: string;
}

/** The label for an event, if it has one. Labels are kept very short so that they can be read in motion. */
function labelsOf(event: MeetingEvent, past: readonly MeetingEvent[], x: Scale): readonly Label[] {
  const label = (
    node: NodeId,
    words: string,
    value: Plan,
    offset = aboveLane,
    more = "",
  ): readonly Label[] => [
    { left: x(event.at), y: laneOf(node) + offset, words, className: colourOf(value) + more },
  ];
  if (event.kind === "decide")
    return label(event.node, `chosen: ${event.decision.value}`, event.decision.value);
  if (event.kind !== "send" || !isFirst(event, past)) return [];
  const { message, node } = event;
  switch (message.kind) {
    case "prepare": {
      const wanted = past.findLast(
        (other) => other.kind === "request" && other.node === node && other.at <= event.at,
      );
      const value = wanted?.kind === "request" ? wanted.request.value : plans[0];
      return label(node, `${value}?`, value);
    }
    case "accept":
      return label(node, `${message.value}!`, message.value, belowLane);
    case "promise":
      return message.accepted === null || node === event.to
        ? []
        : label(node, `I accepted ${message.accepted.value}`, message.accepted.value, aboveLane, " aside");
    default:
      return [];
  }
}

/** Whether this is the first message of its kind and ballot. Only that one is labelled. */
function isFirst(event: Extract<MeetingEvent, { kind: "send" }>, past: readonly MeetingEvent[]): boolean {
  const { kind, ballot } = event.message;
  const first = past.find(
    (other) =>
      other.kind === "send" &&
      other.message.kind === kind &&
      isSame(other.message.ballot, ballot) &&
      (kind !== "promise" || other.node !== other.to),
  );
  return first === event;
}

const isSame = (a: Ballot, b: Ballot): boolean => a.round === b.round && a.node === b.node;
