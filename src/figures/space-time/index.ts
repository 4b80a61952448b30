import { formatDuration, type NodeId } from "../../protocols/core/index.ts";
import type { Trace, TraceEvent } from "../../engine/sim/index.ts";
import type { SpaceTimeFigure } from "../figure.ts";
import { dropLabels, inProtocolOrder } from "../messages.ts";
import { displayable } from "../mime.ts";
import { outcomeOf } from "../words.ts";
import { formatCount } from "../../text/index.ts";
import { findPartitions } from "./draw-partitions.ts";
import { drawFull } from "./full.ts";
import { drawGrouped } from "./grouped.ts";
import { narrowWidth, type Flow } from "./layout.ts";
import { viewOf, type SpaceTimeOptions, type View } from "./view.ts";

/**
 * Draws a run as a Lamport space-time diagram, with a lane for each node and time running from left to right. Each
 * message is an arrow, which ends in a cross if it was lost. For large systems, `groupBy` merges nodes into shared
 * lanes and messages into bands.
 *
 * @throws RangeError if the options refer to a node or period that is not in the trace.
 * @example
 * show(spaceTime(run.trace, { title: "Phase 1", to: milliseconds(10) }));
 */
export function spaceTime(trace: Trace, options: SpaceTimeOptions = {}): SpaceTimeFigure {
  const view = viewOf(trace, options);
  const { groupBy } = options;
  const lanes =
    groupBy === undefined
      ? formatCount(view.nodes.length, "node")
      : `${formatCount(view.nodes.length, "node")} in ${formatCount(new Set(view.nodes.map((node) => groupBy(node))).size, "group")}`;
  const alt = describeView(view, lanes);
  const groupOf = groupBy && foldGroups(view, groupBy, options.lanes ?? 10);
  const draw = (seen: View, flow: Flow): string =>
    groupOf ? drawGrouped(seen, options, alt, groupOf, flow) : drawFull(seen, options, alt, flow);
  const outcome = outcomeOf(trace);
  return displayable(
    {
      kind: "space-time",
      title: view.title,
      alt,
      svg: draw(view, "right"),
      text: formatSequence(view),
      ...(outcome === undefined ? {} : { outcome }),
      // A scripted run has no seed, so it cannot be replayed with edits.
      isChangeable: groupBy === undefined && trace.seed !== null,
    },
    () => draw({ ...view, width: narrowWidth }, "down"),
  );
}

export type { SpaceTimeOptions } from "./view.ts";

/** The diagram's alt text. */
function describeView(view: View, lanes: string): string {
  const { trace, flights, marks, range } = view;
  const kinds = inProtocolOrder(new Set(flights.map(({ kind }) => kind)), view.roles);
  const byKind = kinds.map((kind) => `${flights.filter((flight) => flight.kind === kind).length} ${kind}`);
  const lost = flights.filter(({ end }) => end.kind === "dropped").length;
  const crashed = marks.filter(({ kind }) => kind === "crash").map(({ node }) => trace.names[node]);
  const partitions = findPartitions(trace, range.to).map(({ label }) => label);
  const decisions = marks.filter(({ kind }) => kind === "decide");
  return [
    `Space-time diagram of ${lanes} from ${formatDuration(range.from)} to ${formatDuration(range.to)}:`,
    `${formatCount(flights.length, "message")}${byKind.length > 0 ? ` (${byKind.join(", ")})` : ""}, ${lost} lost.`,
    crashed.length > 0 && `Crashes: ${crashed.join(", ")}.`,
    partitions.length > 0 && `Partitions: ${partitions.join(", ")}.`,
    decisions.length === 0 ? "No node decides." : describeDecisions(view),
    trace.explanation?.text,
  ]
    .filter(Boolean)
    .join(" ");
}

function describeDecisions({ marks, trace, words: { decided } }: View): string {
  const decisions = marks.filter(({ kind, label }) => kind === "decide" && label !== "");
  const words = new Set(decisions.map(({ label }) => label.replace(`${decided ?? "decides"} `, "")));
  const deciders = new Set(decisions.map(({ node }) => node));
  const first = decisions[0];
  if (first === undefined) return "";
  // A label such as “is done” already has a verb, so it cannot follow “decide”.
  if (decided === undefined && decisions.some(({ label }) => !label.startsWith("decides"))) {
    const labels = [...new Set(decisions.map(({ label }) => `“${label}”`))].join(", ");
    const start = `${trace.names[first.node]} at ${formatDuration(first.at)}`;
    return `Outcomes at ${formatCount(deciders.size, "node")}, starting with ${start}: ${labels}.`;
  }
  const what = [...words].join(" and ");
  // For a decision without a value, such as “closes its gate”, the verb phrase is the whole label.
  const who =
    what === decided
      ? `${formatCount(deciders.size, "node", "nodes")}: each ${what}`
      : `${formatCount(deciders.size, `node ${decided ?? "decides"}`, `nodes ${decided ?? "decide"}`)} ${what}`;
  return `${who}, ${trace.names[first.node]} first, at ${formatDuration(first.at)}.`;
}

type GroupOf = (node: NodeId) => string;

/**
 * Limits the number of lanes. The groups most involved in requests, crashes, partitions and lost messages, in that
 * order of priority, keep their own lanes, and the rest are merged into one.
 */
function foldGroups(view: View, groupOf: GroupOf, maxLanes: number): GroupOf {
  const names = [...new Set(view.nodes.map((node) => groupOf(node)))];
  if (names.length <= maxLanes) return groupOf;
  const weights = weightsOf(view, groupOf);
  const byWeight = names.toSorted((a, b) => (weights.get(b) ?? 0) - (weights.get(a) ?? 0));
  const own = new Set(byWeight.slice(0, maxLanes - 1));
  const others = `${names.length - own.size} others`;
  return (node) => (own.has(groupOf(node)) ? groupOf(node) : others);
}

function weightsOf({ trace, marks, flights, range }: View, groupOf: GroupOf): ReadonlyMap<string, number> {
  const weights = new Map<string, number>();
  const add = (node: NodeId, weight: number): void => {
    weights.set(groupOf(node), (weights.get(groupOf(node)) ?? 0) + weight);
  };
  for (const { kind, node } of marks) {
    if (kind === "request") add(node, 1e6);
    else if (kind === "crash" || kind === "pause") add(node, 1e4);
  }
  for (const event of trace.events) {
    if (event.at > range.to) break;
    if (event.kind === "cut") for (const node of [...event.from, ...event.to]) add(node, 1);
    if (event.kind !== "partition") continue;
    const largest = Math.max(...event.groups.map((group) => group.length));
    for (const group of event.groups) if (group.length < largest) for (const node of group) add(node, 1e3);
  }
  for (const { to, end } of flights) if (end.kind !== "delivered") add(to, 1);
  return weights;
}

const maxLines = 60;

/** The run as lines of text, for hosts that cannot draw. */
function formatSequence(view: View): string {
  const events = visibleEvents(view);
  const broadcasts = Map.groupBy(events, broadcastOf);
  const moments = events.flatMap((event) => {
    const description = describeEvent(event, broadcasts.get(broadcastOf(event)) ?? [], view);
    return description === null ? [] : [{ at: formatDuration(event.at), words: description }];
  });
  const shown = moments.slice(0, maxLines);
  const width = Math.max(0, ...shown.map(({ at }) => at.length));
  const rest = moments.length - shown.length;
  return [
    view.title,
    ...shown.map(({ at, words }) => `${at.padStart(width)}  ${words}`),
    ...(rest > 0 ? [`… and ${formatCount(rest, "more line")}`] : []),
    ...(view.trace.explanation === undefined ? [] : [view.trace.explanation.text]),
  ].join("\n");
}

/** The events of the nodes and messages that the diagram shows, in order. */
function visibleEvents({ trace, range, nodes, flights }: View): readonly TraceEvent[] {
  const lanes = new Set(nodes);
  const messages = new Set(flights.map(({ id }) => id));
  return trace.events.filter((event) => {
    if (event.at < range.from || event.at > range.to) return false;
    if ("id" in event) return messages.has(event.id);
    return !("node" in event) || lanes.has(event.node);
  });
}

function describeEvent(event: TraceEvent, broadcast: readonly TraceEvent[], view: View): string | null {
  const { words, trace } = view;
  const name = (node: number): string => trace.names[node] ?? String(node);
  switch (event.kind) {
    case "send":
      // A broadcast is one line, at the first of its messages.
      if (event !== broadcast[0]) return null;
      return `${name(event.node)} → ${receivers(broadcast, name)}: ${words.message(event.message)}`;
    case "deliver":
      if (event.from === event.node) return null;
      return `${name(event.node)} ← ${name(event.from)}: ${words.message(event.message)}`;
    case "drop":
      return `× ${name(event.node)} → ${name(event.to)}: ${words.message(event.message)}, ${dropLabels[event.why]}`;
    case "request":
      return `${name(event.node)} ${words.request(event.request)}`;
    case "decide":
      return `${name(event.node)} ${words.decision(event.decision)}`;
    case "timer":
      return `${name(event.node)}: the ${event.timer} timer fires`;
    case "start":
      return event.at === 0 ? null : `${name(event.node)} restarts`;
    case "crash":
    case "pause":
    case "resume":
      return `${name(event.node)} ${{ crash: "crashes", pause: "pauses", resume: "resumes" }[event.kind]}`;
    case "partition":
    case "cut":
      return `— ${event.label} begins`;
    case "heal":
      return `— ${event.label} ends`;
    case "persist":
    case "set-timer":
    case "cancel-timer":
      return null;
  }
}

/** Equal messages from one node at one moment are one broadcast. */
function broadcastOf(event: TraceEvent): string {
  return event.kind === "send" ? `${event.at} ${event.node} ${JSON.stringify(event.message)}` : "";
}

function receivers(broadcast: readonly TraceEvent[], name: (node: number) => string): string {
  const to = broadcast.flatMap((event) => (event.kind === "send" ? [event.to] : []));
  return to.length > 9 ? formatCount(to.length, "node") : to.map(name).join(", ");
}
