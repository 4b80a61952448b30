import {
  formatData,
  formatDuration,
  type NodeId,
  type ProtocolTypes,
  type Time,
} from "../../protocols/core/index.ts";
import { timerName } from "../../engine/sim/tell.ts";
import type { Trace, TraceEvent } from "../../engine/sim/index.ts";

/**
 * Formats a trace with one line for each input, decision and fault.
 *
 * Other effects are omitted. A message gets a line when it is delivered or dropped, or when sending it is the last
 * event, as when that violates a property. If the run made no progress, the last line says why.
 */
export function narrate<V extends ProtocolTypes>(trace: Trace<V>): readonly string[] {
  const crashed = new Set<NodeId>();
  const last = trace.events.at(-1);
  const lines = trace.events.flatMap((event) => {
    if (event.kind === "crash") crashed.add(event.node);
    if (event.kind === "start" && !crashed.has(event.node)) return [];
    const line = lineOf(event, trace.names, event === last);
    return line === null ? [] : [lineAt(event.at, line)];
  });
  return trace.explanation === undefined ? lines : [...lines, lineAt(last?.at ?? 0, trace.explanation.text)];
}

const lineAt = (time: Time, words: string): string => `${formatDuration(time).padStart(8)}  ${words}`;

function lineOf<V extends ProtocolTypes>(
  event: TraceEvent<V>,
  names: readonly string[],
  isLast: boolean,
): string | null {
  const name = (node: NodeId): string => names[node] ?? `node ${node}`;
  const list = (members: readonly NodeId[]): string => members.map(name).join(", ");
  switch (event.kind) {
    case "deliver":
      return `${name(event.from)} → ${name(event.node)}: ${formatData(event.message)}`;
    case "drop":
      return `${name(event.node)} ⇥ ${name(event.to)}: ${formatData(event.message)} (${dropped[event.why]})`;
    case "request":
      return `a client asks ${name(event.node)}: ${formatData(event.request)}`;
    case "decide":
      return `${name(event.node)} decides: ${formatData(event.decision)}`;
    case "timer":
      return `${name(event.node)}: the ${timerName(event.timer)} fires`;
    case "crash":
      return `${name(event.node)} crashes`;
    case "start":
      return `${name(event.node)} restarts ${event.persisted === null ? "with an empty disk" : "and reads its disk"}`;
    case "pause":
      return `${name(event.node)} pauses`;
    case "resume":
      return `${name(event.node)} resumes`;
    case "partition":
      return `${event.label}: ${event.groups.map(list).join(" | ")}`;
    case "cut":
      return `${event.label}: messages from ${list(event.from)} no longer reach ${list(event.to)}`;
    case "heal":
      return `${event.label} heals`;
    case "send":
      return isLast ? `${name(event.node)} sends: ${formatData(event.message)}` : null;
    case "persist":
    case "set-timer":
    case "cancel-timer":
      return null;
  }
}

const dropped = { loss: "lost", partition: "partitioned", crashed: "receiver down" } as const;
