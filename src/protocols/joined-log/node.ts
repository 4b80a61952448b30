import {
  and,
  andThen,
  emptyArray,
  isAbove,
  needsQuorums,
  retryTimer,
  unchanged,
  waitingCommands,
  type ClientCommand,
  type Input,
  type Protocol,
} from "../core/index.ts";
import { markPure } from "../core/purity.ts";
import { perNode } from "../core/parts.ts";
import { onAccept, onPrepare } from "./acceptor.ts";
import { onCampaignTimer, onNack, onPromise } from "./candidate.ts";
import {
  enqueue,
  becomeFollower,
  onAccepted,
  onCatchUp,
  onChosen,
  onHeartbeat,
  onHeartbeatTimer,
  onMissing,
  replicaOf,
} from "./leader.ts";
import { campaignTimer, settingsOf, type JoinedConfiguration, type NodeSettings } from "./settings.ts";
import type { Disk, JoinedLog, LogNode, LogStepResult, Message } from "./vocabulary.ts";

export type { JoinedConfiguration } from "./settings.ts";

/**
 * A replicated log assembled from the parts that students write in lessons 02 and 05: the acceptor and proposer of
 * single-decree Paxos, a new leader's choice of proposals, and a replica. (Lamport, *Paxos Made Simple*, section 3.)
 */
export function joinedLog<S, C, R>(configuration: JoinedConfiguration<S, C, R>): Protocol<JoinedLog<S, C, R>>;
// Internally the state machine's types are `unknown`, because the log never inspects its states, commands or results.
export function joinedLog(configuration: JoinedConfiguration): Protocol<JoinedLog> {
  const common = settingsOf(configuration);
  const settingsFor = perNode(common);
  const { parts, service } = common;
  const emptyDisk: Disk = { promised: null, log: emptyArray, highest: null, chosen: emptyArray };
  const fresh: LogNode = {
    ...replicaOf(parts.replica.initial(service)),
    promised: null,
    log: emptyArray,
    proposer: parts.proposer.initial,
    disk: emptyDisk,
    history: emptyArray,
    campaign: null,
    leading: null,
    leader: null,
  };
  const protocol: Protocol<JoinedLog> = {
    name: "the joined log",
    initial: () => fresh,
    step(state, input, { self }) {
      const settings = settingsFor(self);
      if (input.kind !== "start") return step(state, input, settings);
      const { persisted } = input;
      const back = persisted === null ? fresh : restarted(fresh, persisted, settings);
      return { state: back, effects: [campaignTimer(settings)] };
    },
    needs: () => needsQuorums(common.quorums),
  };
  return markPure(protocol, configuration.service, configuration.parts, configuration.joints);
}

/** Recovers from a crash by replaying the values that are known to be chosen. */
function restarted(fresh: LogNode, disk: Disk, { joints, parts, service }: NodeSettings): LogNode {
  const { promised, log, highest, replay } = joints.recovered(disk);
  let copy = parts.replica.initial(service);
  for (const [slot, value] of replay.entries()) {
    copy = parts.replica.onChosen(copy, slot, value, service).state;
  }
  const proposer = { ...parts.proposer.initial, highest };
  return { ...fresh, ...replicaOf(copy), promised, log, history: disk.chosen, proposer, disk };
}

function step(
  node: LogNode,
  input: Exclude<Input<JoinedLog>, { readonly kind: "start" }>,
  settings: NodeSettings,
): LogStepResult {
  if (input.kind === "message") return onMessage(node, input.from, input.message, settings);
  if (input.kind === "request") return onRequest(node, input.request, settings);
  switch (input.timer) {
    case "campaign":
      return onCampaignTimer(node, settings);
    case "heartbeat":
      return onHeartbeatTimer(node, settings);
    case "retry":
      return submitWaiting(node, settings);
  }
}

/** Replies at once if the replica already has the result, and otherwise submits the command to the leader. */
function onRequest(
  node: LogNode,
  { client, sequence, command }: JoinedLog["request"],
  settings: NodeSettings,
): LogStepResult {
  const asked = { client, sequence, command };
  const { state, answers } = settings.parts.replica.onAsked(replicaOf(node), asked);
  const after = { ...node, ...replicaOf(state) };
  if (answers.length > 0) {
    const decided = answers.map((answer) => ({
      kind: "decide" as const,
      decision: { kind: "answered" as const, ...answer },
    }));
    return { state: after, effects: decided };
  }
  return and(submit(after, [asked], settings), [retryTimer(settings.timing.retry)]);
}

/** Resubmits pending commands, in case a message was lost or the leader has failed. */
function submitWaiting(node: LogNode, settings: NodeSettings): LogStepResult {
  const commands = waitingCommands(node.waiting);
  if (commands.length === 0) return unchanged(node);
  return and(submit(node, commands, settings), [retryTimer(settings.timing.retry)]);
}

function submit(node: LogNode, commands: readonly ClientCommand[], settings: NodeSettings): LogStepResult {
  if (node.leading !== null) return enqueue(node, commands, settings);
  if (node.leader === null) return unchanged(node);
  return {
    state: node,
    effects: [{ kind: "send", to: node.leader, message: { kind: "forward", commands } }],
  };
}

function onMessage(node: LogNode, from: number, message: Message, settings: NodeSettings): LogStepResult {
  switch (message.kind) {
    case "prepare":
      return stepDownIfDeposed(node, onPrepare(node, from, message, settings), settings);
    case "accept": {
      const result = onAccept(node, from, message, settings);
      const isLate = result.state.promised !== null && isAbove(result.state.promised, message.ballot);
      if (from === settings.self || isLate) return result;
      return andThen(result, (state) => becomeFollower(state, message.ballot, settings));
    }
    case "promise":
      return onPromise(node, from, message, settings);
    case "accepted":
      return onAccepted(node, from, message, settings);
    case "nack":
      return onNack(node, message, settings);
    case "chosen":
      return onChosen(node, message, settings);
    case "heartbeat":
      return onHeartbeat(node, from, message, settings);
    case "missing":
      return onMissing(node, from, message);
    case "catch-up":
      return onCatchUp(node, from, message, settings);
    case "forward":
      return enqueue(node, message.commands, settings);
  }
}

/** A leader steps down when it has promised a higher ballot. */
function stepDownIfDeposed(before: LogNode, result: LogStepResult, settings: NodeSettings): LogStepResult {
  const { leading, promised } = result.state;
  if (leading === null || promised === null || !isAbove(promised, leading.ballot)) return result;
  if (before.leading === null) return result;
  return { state: { ...result.state, leading: null }, effects: [...result.effects, campaignTimer(settings)] };
}
