import {
  and,
  emptyArray,
  loggedIn,
  sameBallot,
  waitingCommands,
  type Ballot,
  type NodeId,
} from "../core/index.ts";
import { commandsIn, noOp, type Value } from "../multi-paxos/index.ts";
import type { ProposerTransition } from "../single-decree/index.ts";
import { asNodeState } from "./acceptor.ts";
import { proposeInSlots } from "./leader.ts";
import { campaignTimer, contextOf, timerAfter, type MessageOf, type NodeSettings } from "./settings.ts";
import type { LogNode, LogStepResult } from "./vocabulary.ts";

/** Handles an election timeout: the proposer starts phase 1 for the first open slot and all later ones. */
export function onCampaignTimer(node: LogNode, settings: NodeSettings): LogStepResult {
  const { proposer, leader } = settings.parts;
  const context = contextOf(settings);
  const step =
    node.proposer.task === null
      ? proposer.onPropose(node.proposer, noOp, context)
      : proposer.onRetry(node.proposer, context);
  const campaign = { slot: leader.firstSlotToPrepare(asNodeState(node)), promises: [] };
  return liftProposerStep({ ...node, campaign, leading: null, leader: null }, step, settings);
}

export function onPromise(
  node: LogNode,
  from: NodeId,
  { ballot, slot, accepted, reports }: MessageOf<"promise">,
  settings: NodeSettings,
): LogStepResult {
  const { campaign, proposer } = node;
  if (campaign === null || campaign.slot !== slot) return { state: node, effects: [] };
  const isFor = proposer.phase.kind === "preparing" && sameBallot(proposer.phase.ballot, ballot);
  const others = campaign.promises.filter((promise) => promise.node !== from);
  const promises = isFor ? [...others, { node: from, accepted: reports }] : campaign.promises;
  const step = settings.parts.proposer.onPromise(
    proposer,
    from,
    { kind: "promise", ballot, accepted },
    contextOf(settings),
  );
  return liftProposerStep({ ...node, campaign: { slot, promises } }, step, settings);
}

export function onNack(node: LogNode, message: MessageOf<"nack">, settings: NodeSettings): LogStepResult {
  const step = settings.parts.proposer.onNack(node.proposer, message, contextOf(settings));
  const result = liftProposerStep(node, step, settings);
  const isDeposed = node.leading !== null && sameBallot(node.leading.ballot, message.ballot);
  if (!isDeposed) return result;
  return { state: { ...result.state, leading: null }, effects: [...result.effects, campaignTimer(settings)] };
}

/** Lifts a step of the single-decree proposer to a step of the node, which becomes the leader once phase 1 succeeds. */
function liftProposerStep(
  node: LogNode,
  { state: proposer, effects }: ProposerTransition<Value>,
  settings: NodeSettings,
): LogStepResult {
  let state: LogNode = { ...node, proposer };
  const done: LogStepResult["effects"][number][] = [];
  for (const effect of effects) {
    if (effect.kind === "persist") {
      state = withHighest(state, effect.value.highest);
      done.push({ kind: "persist", value: state.disk });
    } else if (effect.kind === "set-timer" || effect.kind === "cancel-timer") {
      done.push({ ...effect, timer: "campaign" });
    } else if (effect.kind === "send" && effect.message.kind === "prepare" && state.campaign !== null) {
      done.push({ kind: "send", to: effect.to, message: { ...effect.message, slot: state.campaign.slot } });
    } else if (effect.kind === "send" && effect.message.kind === "accept" && state.campaign !== null) {
      // The proposer's accept request signals that phase 1 is complete. The leader then sends its own for all slots.
      const { ballot, value } = effect.message;
      const result = becomeLeader(state, ballot, value, settings);
      state = result.state;
      done.push(...result.effects);
    }
  }
  return { state, effects: done };
}

function withHighest(node: LogNode, highest: Ballot | null): LogNode {
  return { ...node, disk: { ...node.disk, highest, chosen: node.history } };
}

function becomeLeader(node: LogNode, ballot: Ballot, first: Value, settings: NodeSettings): LogStepResult {
  const { campaign, replica, waiting } = node;
  if (campaign === null) return { state: node, effects: [] };
  const own = waitingCommands(waiting);
  const values = settings.joints.proposals(campaign, first, own, settings.parts.leader.valuesToPropose);
  const leading = {
    ballot,
    next: campaign.slot,
    votes: emptyArray,
    queue: [],
    logged: loggedIn(replica.sessions, values.flatMap(commandsIn)),
    sentBefore: campaign.slot,
  };
  const result = proposeInSlots(
    { ...node, campaign: null, leading, leader: ballot.node },
    leading,
    values,
    settings,
  );
  return and(result, [timerAfter("heartbeat", settings.timing.heartbeat)]);
}
