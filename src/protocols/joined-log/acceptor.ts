import type { NodeId } from "../core/index.ts";
import type { NodeState, Slot, SlotProposal, Value } from "../multi-paxos/index.ts";
import type { AcceptorTransition } from "../single-decree/index.ts";
import type { Memory } from "./parts.ts";
import type { MessageOf, NodeSettings } from "./settings.ts";
import type { Disk, LogNode, LogStepResult } from "./vocabulary.ts";

/** Phase 1b: the acceptor responds for the candidate's slot, and its promise also covers all later slots. */
export function onPrepare(
  node: LogNode,
  from: NodeId,
  { ballot, slot }: MessageOf<"prepare">,
  settings: NodeSettings,
): LogStepResult {
  const { parts, joints } = settings;
  const before = joints.acceptorAt(node, slot);
  const step = parts.acceptor.onPrepare(before, from, { kind: "prepare", ballot });
  return inSlot(node, slot, step, parts.leader.reports(asNodeState(node), slot), settings);
}

/** Phase 2b, in one slot. */
export function onAccept(
  node: LogNode,
  from: NodeId,
  { ballot, slot, value }: MessageOf<"accept">,
  settings: NodeSettings,
): LogStepResult {
  const { parts, joints } = settings;
  const before = joints.acceptorAt(node, slot);
  const step = parts.acceptor.onAccept(before, from, { kind: "accept", ballot, value }, [from]);
  return inSlot(node, slot, step, [], settings);
}

/** Lifts a step of the single-decree acceptor in one slot to a step of the node, preserving the order of its effects. */
function inSlot(
  node: LogNode,
  slot: Slot,
  { state, effects }: AcceptorTransition<Value>,
  reports: readonly SlotProposal[],
  { joints }: NodeSettings,
): LogStepResult {
  let { disk } = node;
  const done: LogStepResult["effects"][number][] = [];
  for (const effect of effects) {
    if (effect.kind === "persist") {
      disk = written(disk, joints.withAcceptor(disk, slot, effect.value), node);
      done.push({ kind: "persist", value: disk });
    }
    if (effect.kind !== "send") continue;
    const { to, message } = effect;
    if (message.kind === "promise") done.push({ kind: "send", to, message: { ...message, slot, reports } });
    if (message.kind === "accepted") {
      done.push({ kind: "send", to, message: { kind: "accepted", ballot: message.ballot, slot } });
    }
    if (message.kind === "nack") done.push({ kind: "send", to, message });
  }
  return { state: { ...node, ...joints.withAcceptor(node, slot, state), disk }, effects: done };
}

/** Merges the acceptor's state into the stable storage, and saves the known chosen values with the same write. */
function written(disk: Disk, memory: Memory, { history }: LogNode): Disk {
  return { ...disk, ...memory, chosen: history };
}

/**
 * Casts a node to the Multi-Paxos state. This is safe because the leader's functions read only `log` and `replica.next`.
 */
export function asNodeState(node: LogNode): NodeState<never, unknown, never> {
  return node as object as NodeState<never, unknown, never>;
}
