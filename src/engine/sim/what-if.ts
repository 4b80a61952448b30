import {
  sameData,
  type Duration,
  type NodeId,
  type Time,
  type ProtocolTypes,
  type MessageFault,
  type NodeFault,
} from "../../protocols/core/index.ts";
import type { Sent } from "./event-queue.ts";
import { originOf } from "./run.ts";
import type { Setup } from "./setup.ts";
import { simulate } from "./simulate.ts";
import type { Trace } from "./trace.ts";

/** A user's edit to a run. */
export type Change =
  /** Cycles a message through three states: lost, delayed, and delivered normally. */
  | { readonly kind: "message"; readonly id: number }
  /** Crashes a node, or restarts it if it is down. */
  | { readonly kind: "node"; readonly node: NodeId; readonly at: Time };

/** The fault that an edit injected or removed. */
export type Changed<V extends ProtocolTypes> =
  | {
      readonly kind: "lost" | "late" | "as it was";
      readonly from: NodeId;
      readonly to: NodeId;
      readonly message: V["message"];
      /** The 1-based index among identical messages on this link. */
      readonly nth: number;
    }
  | { readonly kind: "crash" | "restart"; readonly node: NodeId; readonly at: Time };

export interface WhatIf<V extends ProtocolTypes> {
  readonly trace: Trace<V>;
  readonly changed: readonly Changed<V>[];
}

/**
 * Reruns a simulation with edits, each of which refers to the run that the earlier edits produced. Returns null if the
 * run cannot be repeated.
 */
export function whatIf<V extends ProtocolTypes>(
  trace: Trace<V>,
  changes: readonly Change[],
): WhatIf<V> | null {
  const origin = originOf(trace);
  if (!origin?.setup) return null;
  let setup: Setup<V> = origin.setup;
  let result: WhatIf<V> = { trace, changed: [] };
  for (const change of changes) {
    const step =
      change.kind === "node"
        ? changeNode(setup, result.trace, change)
        : changeMessage(setup, result.trace, change.id);
    if (step === null) continue;
    setup = step.setup;
    result = { trace: simulate(setup).trace, changed: [...result.changed, step.changed] };
  }
  return result;
}

interface Step<V extends ProtocolTypes> {
  readonly setup: Setup<V>;
  readonly changed: Changed<V>;
}

function changeNode<V extends ProtocolTypes>(
  setup: Setup<V>,
  trace: Trace<V>,
  { node, at }: Extract<Change, { kind: "node" }>,
): Step<V> {
  const latest = trace.events.findLast(
    (event) =>
      event.at <= at &&
      "node" in event &&
      event.node === node &&
      (event.kind === "crash" || event.kind === "start"),
  );
  const action: NodeFault = { kind: latest?.kind === "crash" ? "restart" : "crash", node };
  return {
    setup: { ...setup, schedule: [...(setup.schedule ?? []), { at, action }] },
    changed: { kind: action.kind === "crash" ? "crash" : "restart", node, at },
  };
}

function changeMessage<V extends ProtocolTypes>(
  setup: Setup<V>,
  trace: Trace<V>,
  id: number,
): Step<V> | null {
  const sends = trace.events.filter((event): event is Sent<V> => event.kind === "send");
  const sent = sends.find((event) => event.id === id);
  if (sent === undefined) return null;
  const { node: from, to, message } = sent;
  const isAlike = (event: Sent<V>): boolean =>
    event.node === from && event.to === to && sameData(event.message, message);
  const nth = sends.filter((event) => event.id <= id && isAlike(event)).length;
  const faults = setup.messageFaults ?? [];
  const known = faults.find(
    (fault) =>
      fault.from === from && fault.to === to && fault.nth === nth && sameData(fault.message, message),
  );
  const others = faults.filter((fault) => fault !== known);
  const fault: MessageFault<V> = { from, to, message, nth };
  const about = { from, to, message, nth };
  if (known === undefined) {
    return { setup: { ...setup, messageFaults: [...others, fault] }, changed: { kind: "lost", ...about } };
  }
  if (known.delay !== undefined) {
    return { setup: { ...setup, messageFaults: others }, changed: { kind: "as it was", ...about } };
  }
  const late = { ...fault, delay: 5 * slowestIn(trace) };
  return { setup: { ...setup, messageFaults: [...others, late] }, changed: { kind: "late", ...about } };
}

/** The highest message latency in a trace. */
function slowestIn(trace: Trace): Duration {
  const sentAt = new Map<number, Time>();
  let slowest = 1;
  for (const event of trace.events) {
    if (event.kind === "send") sentAt.set(event.id, event.at);
    else if (event.kind === "deliver")
      slowest = Math.max(slowest, event.at - (sentAt.get(event.id) ?? event.at));
  }
  return slowest;
}
