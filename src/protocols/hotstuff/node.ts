import { digestOf } from "../byzantine/signatures.ts";
import {
  and,
  andThen,
  emptyArray,
  itemAt,
  itemsFrom,
  needsAny,
  nodes,
  retryTimer,
  unchanged,
  withItem,
  withoutItem,
  type Execute,
  type Input,
  type NodeId,
  type Protocol,
  type Transition,
} from "../core/index.ts";
import { markPure } from "../core/purity.ts";
import { perNode } from "../core/parts.ts";
import {
  genesisQC,
  hasBlockOf,
  isAttached,
  newTree,
  type Block,
  type SealedRequest,
  type ViewCertificate,
} from "./blocks.ts";
import { isGenuineReply, sealRequest, signVote } from "./certificates.ts";
import { onPropose, onNewView, onReceiveVote } from "./leader.ts";
import type { Forward, Generic, Message, Reply } from "./messages.ts";
import {
  collectorOf,
  enterView,
  updateViewTimer,
  leaderOf,
  onNextSyncView,
  onResend,
  publishSkippedQC,
  viewOf,
} from "./pacemaker.ts";
import { hotStuffPhrases } from "./phrases.ts";
import { emptyPool, withCommand } from "./pool.ts";
import { settingsOf } from "./settings.ts";
import { askForMissing, attach, update, onBlocks, onCatchUp, onMissing, replay, replyTo } from "./update.ts";
import {
  send,
  type Action,
  type Configuration,
  type PersistentState,
  type HotStuff,
  type NodeSettings,
  type NodeState,
  type StepResult,
} from "./vocabulary.ts";

/**
 * Chained HotStuff, a Byzantine fault-tolerant protocol in which replicas agree on a growing chain of blocks and
 * execute the committed commands. The leader rotates with every view and proposes one block, so a leader change
 * costs the same linear number of messages as any other view. Nodes outside the group are not replicas and only
 * submit their clients' requests.
 *
 * Source: Yin, Malkhi, Reiter, Golan Gueta and Abraham, *HotStuff: BFT Consensus with Linearity and Responsiveness*,
 * PODC 2019 (Algorithms 3 to 5).
 */
export function hotStuff<S, C, R>(configuration: Configuration<S, C, R>): Protocol<HotStuff<S, C, R>>;
// Internally the state machine's types are `unknown`, because HotStuff never inspects its states, commands or results.
export function hotStuff(configuration: Configuration): Protocol<HotStuff> {
  const common = settingsOf(configuration);
  const settingsFor = perNode(common);
  const initial: NodeState = {
    vheight: 0,
    genericQC: genesisQC,
    lockedQC: genesisQC,
    tree: newTree,
    log: emptyArray,
    entry: null,
    replica: { next: 0, service: common.service.initial, sessions: emptyArray },
    published: 0,
    proposed: 0,
    pending: null,
    votedFor: null,
    votes: emptyArray,
    newViews: emptyArray,
    pacemaker: { timeouts: 0, backoff: 0 },
    pool: emptyPool,
    waiting: emptyArray,
  };
  const protocol: Protocol<HotStuff> = {
    name: "HotStuff",
    phrases: hotStuffPhrases,
    initial: () => initial,
    step: (state, input, { self }) => step(state, input, settingsFor(self)),
    needs: () => [needsAny(common.group.quorum, nodes(common.group.nodes))],
  };
  return markPure(protocol, configuration.service, configuration.rules);
}

/** Invariant: state is persisted before any message is sent, so a crash never makes a node forget a vote. */
function step(state: NodeState, input: Input<HotStuff>, settings: NodeSettings): Transition<HotStuff> {
  const result = react(state, input, settings);
  const after = updateViewTimer(state, runToQuiescence(state, result, input, settings), settings);
  if (input.kind === "start" || !mustPersist(state, after.state)) return after;
  const { vheight, genericQC, lockedQC, tree, log } = after.state;
  const value: PersistentState = { vheight, genericQC, lockedQC, tree, log };
  return { state: after.state, effects: [{ kind: "persist", value }, ...after.effects] };
}

function mustPersist(before: PersistentState, after: PersistentState): boolean {
  return (
    after.vheight !== before.vheight ||
    after.genericQC !== before.genericQC ||
    after.lockedQC !== before.lockedQC ||
    after.tree !== before.tree
  );
}

const onTimer = { view: onNextSyncView, resend: onResend, retry: onRetry };

function react(state: NodeState, input: Input<HotStuff>, settings: NodeSettings): StepResult {
  switch (input.kind) {
    case "start":
      return input.persisted === null ? unchanged(state) : replay({ ...state, ...input.persisted }, settings);
    case "request":
      return onExecute(state, input.request, settings);
    case "timer":
      return onTimer[input.timer](state, settings);
    case "message":
      return onMessage(state, input.from, input.message, settings);
  }
}

function onMessage(state: NodeState, from: NodeId, message: Message, settings: NodeSettings): StepResult {
  const isReplica = settings.self < settings.group.nodes;
  if (!isReplica && message.kind !== "reply") return unchanged(state);
  switch (message.kind) {
    case "generic":
      return onReceiveProposal(state, from, message, settings);
    case "vote":
      return onReceiveVote(state, from, message, settings);
    case "new-view":
      return onNewView(state, from, message, settings);
    case "catch-up":
      return onCatchUp(state, message, settings);
    case "missing":
      return onMissing(state, from, message);
    case "blocks":
      return onBlocks(state, message, settings);
    case "forward":
      return onForward(state, message, settings);
    case "reply":
      return onReply(state, message, settings);
  }
}

/**
 * Runs after each input. The node votes for a buffered proposal and, if it is the leader, proposes, until neither changes its
 * state any more. If the input was a message, it then asks the sender for any missing blocks.
 */
function runToQuiescence(
  before: NodeState,
  result: StepResult,
  input: Input<HotStuff>,
  settings: NodeSettings,
): StepResult {
  let next = deliverToSelf(result, settings);
  let last: NodeState;
  do {
    last = next.state;
    next = andThen(next, (state) => voteIfReady(state, settings));
    next = andThen(next, (state) => onPropose(state, settings));
    next = deliverToSelf(next, settings);
  } while (next.state !== last);
  if (input.kind !== "message") return next;
  return andThen(next, (state) => askForMissing(before, state, input.from));
}

/** Handles the messages that the node has sent to itself, within the same step. */
function deliverToSelf(result: StepResult, settings: NodeSettings): StepResult {
  const { self } = settings;
  if (result.effects.length === 0) return result;
  const index = result.effects.findIndex((effect) => effect.kind === "send" && effect.to === self);
  const loopback = result.effects[index];
  if (loopback?.kind !== "send") return result;
  const others = { state: result.state, effects: result.effects.toSpliced(index, 1) };
  const after = andThen(others, (state) => onMessage(state, self, loopback.message, settings));
  return deliverToSelf(after, settings);
}

/** Handles the leader's proposal, whose certificates bring the replica into its view. */
function onReceiveProposal(
  state: NodeState,
  from: NodeId,
  message: Generic,
  settings: NodeSettings,
): StepResult {
  const { block, entry } = message;
  if (from !== leaderOf(block.view, settings) || !isWellFormed(block, entry, settings))
    return unchanged(state);
  const result = update(entry === null ? state : enterView(state, entry), block.justify, settings);
  return andThen(and(result, publishSkippedQC(state, block, settings)), (state) => {
    if (viewOf(state) === block.view) return voteIfReady({ ...state, pending: message }, settings);
    return isWorthStoring(block, state) ? attach(state, block, settings) : unchanged(state);
  });
}

/** Whether the proposal's certificates justify its view, and clients have signed its commands. */
function isWellFormed(
  { view, justify, commands }: Block,
  entry: ViewCertificate | null,
  settings: NodeSettings,
): boolean {
  const { rules } = settings;
  const isNext = justify.view === view - 1;
  // A view certificate is verified even if the block does not need it, because the replica enters its view.
  const isEntered = entry === null ? isNext : entry.view === view && rules.isEntered(entry, settings);
  const isFounded = isEntered && justify.view < view && rules.isCertified(justify, settings);
  return (
    isFounded && commands.every((signedRequest) => rules.isAsked(signedRequest, settings.authentication))
  );
}

/** Whether to store a block that is too late for a vote, because later blocks may descend from it. */
function isWorthStoring({ view, justify }: Block, { tree }: NodeState): boolean {
  return view > tree.root.view && isAttached(tree, justify) && !hasBlockOf(tree, view);
}

/** Votes for the current view's proposal once all its ancestors have arrived, since `safeNode` depends on them. */
function voteIfReady(state: NodeState, settings: NodeSettings): StepResult {
  const { pending, tree } = state;
  if (pending === null) return unchanged(state);
  const { block } = pending;
  const { view, justify } = block;
  if (viewOf(state) !== view) return unchanged({ ...state, pending: null });
  if (!isAttached(tree, justify)) return unchanged(state);
  const considered = { ...state, pending: null };
  const { mayVote, safeNode } = settings.rules;
  if (!mayVote(state, block) || !safeNode(block, state.lockedQC, tree)) {
    return hasBlockOf(tree, view) ? unchanged(considered) : attach(considered, block, settings);
  }
  const result = attach({ ...considered, vheight: view, votedFor: pending }, block, settings);
  const vote = signVote(settings.self, view, digestOf(block), settings);
  return and(result, [send(collectorOf(view, settings), vote)]);
}

/**
 * Each node also acts as a proxy for its clients. It sends their signed requests to all replicas, because the leader
 * changes with every view, and it trusts no single replica, not even its own.
 */
function onExecute(state: NodeState, command: Execute, settings: NodeSettings): StepResult {
  const { waiting } = state;
  const { client, sequence } = command;
  if ((itemAt(waiting, client)?.wish.sequence ?? -1) > sequence) return unchanged(state);
  const request = sealRequest(command, settings.self, settings);
  const timer = waiting.root === null ? [retryTimer(settings.timing.retry)] : [];
  return {
    state: { ...state, waiting: withItem(waiting, client, { wish: request, replies: [] }) },
    effects: [...forwardToAll([request], settings), ...timer],
  };
}

/** Adds the requests to the replica's pool, or replies to them if they have already been executed. */
function onForward(state: NodeState, { commands }: Forward, settings: NodeSettings): StepResult {
  let { pool } = state;
  const genuine = commands.filter((request) => settings.rules.isAsked(request, settings.authentication));
  for (const request of genuine) pool = withCommand(pool, request, state.replica.sessions);
  return {
    state: pool === state.pool ? state : { ...state, pool },
    effects: genuine.flatMap((request) => replyTo(request, request.proxy, state.replica, settings)),
  };
}

/** A client accepts a result once so many replicas have reported it that at least one of them must be correct. */
function onReply(state: NodeState, reply: Reply, settings: NodeSettings): StepResult {
  const { client, sequence, signature } = reply;
  const { rules, group } = settings;
  const waiting = itemAt(state.waiting, client);
  if (waiting?.wish.sequence !== sequence) return unchanged(state);
  const isKnown = waiting.replies.some((other) => other.signature.signer === signature.signer);
  if (isKnown || !isGenuineReply(reply, settings)) return unchanged(state);
  const replies = [...waiting.replies, reply].sort((a, b) => a.signature.signer - b.signature.signer);
  const believed = rules.believed(replies, group);
  if (believed === null) {
    return unchanged({ ...state, waiting: withItem(state.waiting, client, { ...waiting, replies }) });
  }
  return {
    state: { ...state, waiting: withoutItem(state.waiting, client) },
    effects: [{ kind: "decide", decision: { kind: "answered", client, sequence, result: believed.result } }],
  };
}

/** Resends the unanswered requests, in case they were lost. */
function onRetry(state: NodeState, settings: NodeSettings): StepResult {
  const requests = itemsFrom(state.waiting).map(({ item: { wish: signedRequest } }) => signedRequest);
  if (requests.length === 0) return unchanged(state);
  return { state, effects: [...forwardToAll(requests, settings), retryTimer(settings.timing.retry)] };
}

function forwardToAll(commands: readonly SealedRequest[], { group }: NodeSettings): readonly Action[] {
  return nodes(group.nodes).map((node) => send(node, { kind: "forward", commands }));
}
