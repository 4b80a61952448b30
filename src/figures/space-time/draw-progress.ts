import type { NodeId, Time } from "../../protocols/core/index.ts";
import type { Trace } from "../../engine/sim/index.ts";
import { roleOf, type MessageRole, type MessageRoles } from "../messages.ts";
import { kindOf } from "../words.ts";
import type { LegendEntry } from "./canvas.ts";
import type { DiagramLayout } from "./layout.ts";
import { element, group, line, round } from "./svg.ts";

/** A group of nodes that share a lane. */
export interface NodeGroup {
  readonly name: string;
  readonly nodes: readonly number[];
}

/**
 * How many nodes of a group have promised, accepted and learned the decision, as areas that grow with time.
 */
export function drawProgress(
  nodeGroup: NodeGroup,
  progress: Progress | undefined,
  layout: DiagramLayout,
  height: number,
): string {
  const base = layout.laneOf(nodeGroup.nodes[0] ?? 0);
  const curve = (className: string, times: readonly Time[], filled: boolean): string => {
    const d = stairs(times, nodeGroup.nodes.length, base, height, layout);
    if (d === "") return "";
    const outline = `${d}V${round(base)}Z`;
    // An opaque background, so that the colours of overlapping areas do not mix.
    const area = filled
      ? [element("path", { class: "paper", d: outline }), element("path", { class: "area", d: outline })]
      : [];
    return element("g", { class: className }, [...area, element("path", { class: "rim", d })]);
  };
  return group("", [
    line("lane", layout.left, base, layout.right, base),
    curve("phase1", progress?.promised ?? [], true),
    curve("phase2", progress?.accepted ?? [], true),
    curve("decision", progress?.decided ?? [], false),
  ]);
}

/** A line that rises by one step at each of the times; steps within a pixel are merged. */
function stairs(
  times: readonly Time[],
  total: number,
  base: number,
  height: number,
  { scale, right }: DiagramLayout,
): string {
  if (times.length === 0) return "";
  let [d, at] = ["", NaN];
  times.forEach((time, index) => {
    const x = Math.round(scale.x(time));
    const y = round(base - (height * (index + 1)) / total);
    if (d === "") d = `M${x} ${round(base)}V${y}`;
    else if (x === at) d = d.slice(0, d.lastIndexOf("V")) + `V${y}`;
    else d += `H${x}V${y}`;
    at = x;
  });
  return `${d}H${round(right)}`;
}

const swatch = (className: string): string =>
  element("g", { class: className }, [
    element("path", { class: "area", d: "M2 6V-2H18V-6H32V6Z" }),
    element("path", { class: "rim", d: "M2 -2H18V-6H32" }),
  ]);

/** The legend entries for the progress areas, omitting any that the diagram does not contain. */
export function progressLegend(progress: ReadonlyMap<string, Progress>): readonly LegendEntry[] {
  const rim = group("decision", [element("path", { class: "rim", d: "M2 6H12V-2H22V-6H32" })]);
  const entries = [
    { step: "promised", sample: swatch("phase1"), words: "share that promised" },
    { step: "accepted", sample: swatch("phase2"), words: "share that accepted" },
    { step: "decided", sample: rim, words: "share that learned the decision" },
  ] as const;
  return entries.filter(({ step }) => [...progress.values()].some((group) => group[step].length > 0));
}

/** When each node of a group first promised, first accepted and first learned a decision; sorted. */
type Progress = Readonly<Record<"promised" | "accepted" | "decided", Time[]>>;

/** The progress of each group. A node counts as having promised or accepted when it first sends that response. */
export function progressOf(
  trace: Trace,
  groupOf: (node: NodeId) => string,
  roles: MessageRoles,
): ReadonlyMap<string, Progress> {
  const groups = new Map(
    trace.names.map((_, node): [string, Progress] => [
      groupOf(node),
      { promised: [], accepted: [], decided: [] },
    ]),
  );
  const done = new Set<string>();
  for (const event of trace.events) {
    if (event.kind !== "send" && event.kind !== "decide") continue;
    const step = event.kind === "decide" ? "decided" : stepOf(roleOf(kindOf(event.message), roles));
    if (step === null || done.has(`${event.node} ${step}`)) continue;
    done.add(`${event.node} ${step}`);
    groups.get(groupOf(event.node))![step].push(event.at);
  }
  return groups;
}

function stepOf({ phase, part }: MessageRole): keyof Progress | null {
  if (part !== "answer") return null;
  return phase === "phase1" ? "promised" : phase === "phase2" ? "accepted" : null;
}
