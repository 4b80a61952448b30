import { formatDuration, type NodeId, type Time } from "../../protocols/core/index.ts";
import type { Trace } from "../../engine/sim/index.ts";
import { abbreviateList } from "../words.ts";
import type { Note, DiagramLayout } from "./layout.ts";
import { element, group, line, tip } from "./svg.ts";
import type { View } from "./view.ts";

const sideMarkerHeight = 20;

interface Lanes {
  /** The extent of a lane above and below its line, in pixels. */
  readonly above: number;
  readonly below: number;
  /** Whether each lane is a single node, in which case its side of the partition can be marked on it. */
  readonly areNodes: boolean;
}

/**
 * Draws each partition as a shaded period and marks the side that each node is on. If a small minority is isolated,
 * only its lanes are shaded.
 */
export function drawPartitions(
  partitions: readonly PartitionSpan[],
  layout: DiagramLayout,
  view: View,
  lanes: Lanes,
): string {
  return group(
    "",
    partitions.map((partition) => drawPartition(partition, layout, view, lanes)),
  );
}

/** Labels each partition where it begins. */
export const partitionNotes = (
  partitions: readonly PartitionSpan[],
  { scale }: DiagramLayout,
  { range }: View,
): readonly Note[] =>
  partitions.map(({ from, label, oneWay }) => ({
    x: scale.x(Math.max(from, range.from)),
    words: oneWay ? `${label} (one way)` : label,
    className: "fault",
    isPeriod: true,
  }));

function drawPartition(partition: PartitionSpan, layout: DiagramLayout, view: View, lanes: Lanes): string {
  const { scale, top, bottom, right } = layout;
  const x1 = scale.x(Math.max(partition.from, view.range.from));
  const x2 = partition.healed ? scale.x(Math.min(partition.to, view.range.to)) : right;
  const width = Math.max(2, x2 - x1);
  const shown = new Set(view.nodes);
  const sideMarkers = (lanes.areNodes ? partition.groups : []).flatMap((members, order) =>
    members
      .filter((node) => shown.has(node))
      .map((node) =>
        element("rect", {
          class: order % 2 === 0 ? "island" : "island odd",
          x: x1,
          y: layout.laneOf(node) - sideMarkerHeight / 2,
          width,
          height: sideMarkerHeight,
          rx: 4,
        }),
      ),
  );
  return element("g", {}, [
    tip(describePartition(partition, view)),
    ...shadedRows(partition, layout, view, lanes).map((row) =>
      element("rect", { class: "band", x: x1, y: row.top, width, height: row.bottom - row.top }),
    ),
    line("edge", x1, top, x1, bottom),
    partition.healed ? line("edge", x2, top, x2, bottom) : "",
    ...sideMarkers,
  ]);
}

/**
 * The vertical ranges to shade for a partition. If some groups are at most half the size of the largest, only their lanes
 * are shaded. Otherwise, and for a one-way partition, the full height is.
 */
function shadedRows(
  { groups, oneWay }: PartitionSpan,
  { top, bottom, laneOf }: DiagramLayout,
  { nodes }: View,
  { above, below }: Lanes,
): readonly { readonly top: number; readonly bottom: number }[] {
  const largest = Math.max(...groups.map((members) => members.length));
  const cutOff = new Set(groups.filter((members) => 2 * members.length <= largest).flat());
  const yOf = (isCutOff: boolean): ReadonlySet<number> =>
    new Set(nodes.filter((node) => cutOff.has(node) === isCutOff).map(laneOf));
  // A lane that is shared by several nodes may be on both sides of the partition.
  const rows = [...yOf(true)].filter((y) => !yOf(false).has(y));
  if (oneWay || rows.length === 0) return [{ top, bottom }];
  return rows.map((y) => ({ top: y - above, bottom: y + below }));
}

function describePartition(
  { label, groups, oneWay, from, to, healed }: PartitionSpan,
  { trace }: View,
): string {
  const named = groups.map((members) =>
    abbreviateList(members.map((node) => trace.names[node] ?? String(node))),
  );
  const until = healed ? `to ${formatDuration(to)}` : "and not healed by the end";
  const who = oneWay ? `messages are dropped from ${named.join(" to ")}` : named.join(" | ");
  return `${label}\n${who}\nfrom ${formatDuration(from)} ${until}`;
}

/** A partition, in one or both directions, with its start and end. */
export interface PartitionSpan {
  readonly label: string;
  /**
   * The sides of the partition. A one-way partition has two: the senders, then the receivers that they cannot reach.
   */
  readonly groups: readonly (readonly NodeId[])[];
  readonly oneWay: boolean;
  readonly from: Time;
  readonly to: Time;
  /** Whether it ended within the trace. */
  readonly healed: boolean;
}

export function findPartitions(trace: Trace, end: Time): readonly PartitionSpan[] {
  const open = new Map<string, PartitionSpan>();
  const healed: PartitionSpan[] = [];
  for (const event of trace.events) {
    if (event.kind !== "partition" && event.kind !== "cut" && event.kind !== "heal") continue;
    const { label, at } = event;
    if (open.has(label)) healed.push({ ...open.get(label)!, to: at, healed: true });
    open.delete(label);
    if (event.kind === "heal") continue;
    const oneWay = event.kind === "cut";
    const groups = oneWay ? [event.from, event.to] : event.groups;
    open.set(label, { label, groups, oneWay, from: at, to: end, healed: false });
  }
  return [...healed, ...open.values()].sort((a, b) => a.from - b.from);
}
