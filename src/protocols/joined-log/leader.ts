import {
  and,
  andThen,
  broadcast,
  isAbove,
  itemAt,
  itemsFrom,
  sameBallot,
  unchanged,
  withItem,
  withNode,
  withoutDuplicates,
  withoutItem,
  type Ballot,
  type ClientCommand,
  type NodeId,
} from "../core/index.ts";
import type { Slot, Value } from "../multi-paxos/index.ts";
import { campaignTimer, timerAfter, type MessageOf, type NodeSettings, type Settings } from "./settings.ts";
import type { Leading, LogNode, LogStepResult, ReplicaState } from "./vocabulary.ts";

/** The maximum number of slots in one catch-up message. */
const maxCatchUpSlots = 256;

/** Passes the values chosen from this slot onwards to the replica, which applies what it can and replies to its clients. */
function learn(node: LogNode, from: Slot, values: readonly Value[], settings: NodeSettings): LogStepResult {
  let result: LogStepResult = unchanged(node);
  for (const [index, value] of values.entries()) {
    result = andThen(result, (state) => learnSlot(state, from + index, value, settings));
  }
  return stopProposer(result, settings.parts);
}

function learnSlot(node: LogNode, slot: Slot, value: Value, { parts, service }: NodeSettings): LogStepResult {
  const { state, answers } = parts.replica.onChosen(replicaOf(node), slot, value, service);
  return {
    state: { ...node, ...replicaOf(state), history: withItem(node.history, slot, value) },
    effects: answers.map((answer) => ({ kind: "decide", decision: { kind: "answered", ...answer } })),
  };
}

/** Extracts the replica's part of a node's state. */
export function replicaOf({ replica, chosen, waiting }: ReplicaState): ReplicaState {
  return { replica, chosen, waiting };
}

/** Stops the proposer once the leader has learned a value, because its only purpose was to win phase 1. */
function stopProposer({ state, effects }: LogStepResult, { proposer }: Settings["parts"]): LogStepResult {
  if (state.leading === null || state.proposer.task === null) return { state, effects };
  const step = proposer.onLearned(state.proposer);
  return {
    state: { ...state, proposer: step.state },
    effects: [...effects, { kind: "cancel-timer", timer: "campaign" }],
  };
}

/**
 * Learns that the leader's proposal in this slot is chosen. A node that has not accepted that proposal does not know the value,
 * and asks for it when the next heartbeat arrives.
 */
export function onChosen(
  node: LogNode,
  { ballot, slot }: MessageOf<"chosen">,
  settings: NodeSettings,
): LogStepResult {
  const accepted = itemAt(node.log, slot);
  if (accepted === null || !sameBallot(accepted.ballot, ballot)) return unchanged(node);
  return learn(node, slot, [accepted.value], settings);
}

/** Handles the leader's heartbeat: resets the election timer, and asks for any slots that this node has missed. */
export function onHeartbeat(
  node: LogNode,
  from: NodeId,
  { ballot, chosenBelow }: MessageOf<"heartbeat">,
  settings: NodeSettings,
): LogStepResult {
  const { promised, replica } = node;
  if (promised !== null && isAbove(promised, ballot)) {
    return {
      state: node,
      effects: [{ kind: "send", to: from, message: { kind: "nack", ballot, promised } }],
    };
  }
  const result = becomeFollower(node, ballot, settings);
  if (replica.next >= chosenBelow) return result;
  return and(result, [{ kind: "send", to: from, message: { kind: "missing", from: replica.next } }]);
}

/** Follows the leader of this ballot. */
export function becomeFollower(node: LogNode, ballot: Ballot, settings: NodeSettings): LogStepResult {
  const proposer = settings.parts.proposer.onLearned(node.proposer).state;
  return {
    state: { ...node, proposer, leader: ballot.node, leading: null, campaign: null },
    effects: [campaignTimer(settings)],
  };
}

export function onMissing(node: LogNode, to: NodeId, { from }: MessageOf<"missing">): LogStepResult {
  const values: Value[] = [];
  for (let slot = from; values.length < maxCatchUpSlots; slot++) {
    const value = itemAt(node.history, slot);
    if (value === null) break;
    values.push(value);
  }
  if (values.length === 0) return unchanged(node);
  const message = { kind: "catch-up" as const, from, values, chosenBelow: node.replica.next };
  return { state: node, effects: [{ kind: "send", to, message }] };
}

export function onCatchUp(
  node: LogNode,
  sender: NodeId,
  { from, values, chosenBelow }: MessageOf<"catch-up">,
  settings: NodeSettings,
): LogStepResult {
  const result = learn(node, from, values, settings);
  const { next } = result.state.replica;
  // A duplicate or delayed response brings no progress, so do not ask again.
  if (next === node.replica.next || next >= chosenBelow) return result;
  return and(result, [{ kind: "send", to: sender, message: { kind: "missing", from: next } }]);
}

/** The maximum number of slots in flight. */
const window = 8;
/** The maximum number of commands in a slot. */
const batch = 64;

/** Phase 2a: proposes each value in the next free slot. */
export function proposeInSlots(
  node: LogNode,
  before: Leading,
  values: readonly Value[],
  { quorums }: NodeSettings,
): LogStepResult {
  let { votes, next } = before;
  const effects: LogStepResult["effects"][number][] = [];
  for (const value of values) {
    votes = withItem(votes, next, { value, acceptors: [] });
    effects.push(
      ...broadcast(quorums.acceptors, { kind: "accept" as const, ballot: before.ballot, slot: next, value }),
    );
    next++;
  }
  return { state: { ...node, leading: { ...before, votes, next } }, effects };
}

/** Queues client commands at the leader. While the window is full, they accumulate and share the next free slot. */
export function enqueue(
  node: LogNode,
  commands: readonly ClientCommand[],
  settings: NodeSettings,
): LogStepResult {
  const { leading, replica } = node;
  if (leading === null) return unchanged(node);
  const { fresh, logged } = withoutDuplicates(commands, leading.logged, replica.sessions);
  if (fresh.length === 0) return unchanged(node);
  return proposeQueue(
    { ...node, leading: { ...leading, logged, queue: [...leading.queue, ...fresh] } },
    settings,
  );
}

function proposeQueue(node: LogNode, settings: NodeSettings): LogStepResult {
  const { leading, replica } = node;
  if (leading === null || leading.queue.length === 0 || leading.next - replica.next >= window) {
    return unchanged(node);
  }
  const commands = leading.queue.slice(0, batch);
  const after = { ...leading, queue: leading.queue.slice(batch) };
  return proposeInSlots(node, after, [{ kind: "commands", commands }], settings);
}

/** Counts an acceptance at the leader, which is the distinguished learner. A phase-2 quorum chooses the slot's value. */
export function onAccepted(
  node: LogNode,
  from: NodeId,
  { ballot, slot }: MessageOf<"accepted">,
  settings: NodeSettings,
): LogStepResult {
  const { leading } = node;
  const vote = leading === null ? null : itemAt(leading.votes, slot);
  if (leading === null || vote === null || !sameBallot(leading.ballot, ballot)) return unchanged(node);
  const acceptors = withNode(vote.acceptors, from);
  if (!settings.quorums.isPhase2Quorum(acceptors)) {
    const votes = withItem(leading.votes, slot, { ...vote, acceptors });
    return { state: { ...node, leading: { ...leading, votes } }, effects: [] };
  }
  const votes = withoutItem(leading.votes, slot);
  const learned = learn({ ...node, leading: { ...leading, votes } }, slot, [vote.value], settings);
  const others = settings.quorums.acceptors.filter((node) => node !== settings.self);
  const announced = and(learned, broadcast(others, { kind: "chosen" as const, ballot, slot }));
  return andThen(announced, (state) => proposeQueue(state, settings));
}

/** Sends heartbeats, and retransmits the proposals that have gone unacknowledged since the previous heartbeat. */
export function onHeartbeatTimer(node: LogNode, { quorums, timing, self }: NodeSettings): LogStepResult {
  const { leading, replica } = node;
  if (leading === null) return unchanged(node);
  const { ballot, votes, sentBefore, next } = leading;
  const others = quorums.acceptors.filter((node) => node !== self);
  const late = itemsFrom(votes)
    .filter(({ index }) => index < sentBefore)
    .slice(0, batch);
  return {
    state: { ...node, leading: { ...leading, sentBefore: next } },
    effects: [
      ...broadcast(others, { kind: "heartbeat" as const, ballot, chosenBelow: replica.next }),
      ...late.flatMap(({ index: slot, item: { value, acceptors } }) =>
        broadcast(
          quorums.acceptors.filter((node) => !acceptors.includes(node)),
          { kind: "accept" as const, ballot, slot, value },
        ),
      ),
      timerAfter("heartbeat", timing.heartbeat),
    ],
  };
}
