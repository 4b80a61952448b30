import { signatures } from "../byzantine/signatures.ts";
import {
  andThen,
  emptyArray,
  emptyQueue,
  itemAt,
  itemsFrom,
  milliseconds,
  needsAny,
  nodes,
  unchanged,
  withItem,
  withoutItem,
  type Input,
  type NodeId,
  type Protocol,
  type Transition,
} from "../core/index.ts";
import { markPure } from "../core/purity.ts";
import { perNode } from "../core/parts.ts";
import { onPrePrepare, onRequest, onVote, order } from "./agreement.ts";
import { executeReady, onCheckpoint, onCommitted, onStateTransfer } from "./execution.ts";
import { keysOf, type ClientRequest, type Message, type Reply, type Request } from "./messages.ts";
import { pbftPhrases } from "./phrases.ts";
import { pbftPicture } from "./picture.ts";
import { inOrder, primaryOf } from "./replica.ts";
import { soundRules } from "./rules.ts";
import { onStatus, sendStatus, withTimers } from "./status.ts";
import { startViewChange, onNewView, onViewChange } from "./view-change.ts";
import type {
  Action,
  Configuration,
  NodeSettings,
  NodeState,
  Pbft,
  Replica,
  Settings,
  StepResult,
} from "./vocabulary.ts";

/**
 * PBFT, which replicates a state machine on 3f + 1 replicas of which up to f may be Byzantine.
 *
 * Source: Miguel Castro and Barbara Liskov, *Practical Byzantine Fault Tolerance*, OSDI 1999. This is the variant with
 * signatures (BFT-PK in *Practical Byzantine Fault Tolerance and Proactive Recovery*, TOCS 2002). Unlike in the papers,
 * replicas persist their state and recover it after a crash.
 */
export function pbft<S, C, R>(configuration: Configuration<S, C, R>): Protocol<Pbft<S, C, R>>;
// Internally the state machine's types are `unknown`, because PBFT never inspects its states, operations or results.
export function pbft(configuration: Configuration): Protocol<Pbft> {
  const common = settingsOf(configuration);
  const settingsFor = perNode(common);
  const initial = initialState(common);
  const protocol: Protocol<Pbft> = {
    name: "PBFT",
    phrases: { ...pbftPhrases, picture: pbftPicture(common) },
    initial: () => initial,
    step: (state, input, { self }) => step(state, input, settingsFor(self)),
    needs: () => [needsAny(common.group.quorum, nodes(common.group.nodes))],
  };
  return markPure(protocol, configuration.service, configuration.rules);
}

function settingsOf(configuration: Configuration): Settings {
  const { authentication = signatures, timing, rules, checkpointEvery = 100, ...others } = configuration;
  const { logSize = 2 * checkpointEvery, window = 16, batchSize = 64 } = others;
  for (const [name, count] of Object.entries({ checkpointEvery, logSize, window, batchSize })) {
    if (!Number.isInteger(count) || count < 1) {
      throw new RangeError(`${name} must be a positive integer; got ${count}.`);
    }
  }
  if (logSize < checkpointEvery) {
    throw new RangeError(
      `logSize must be at least checkpointEvery, or the log fills up before a checkpoint; got ${logSize} and ${checkpointEvery}.`,
    );
  }
  return {
    ...others,
    checkpointEvery,
    logSize,
    window,
    batchSize,
    timing: {
      patience: milliseconds(200),
      doublings: 5,
      retry: milliseconds(150),
      status: milliseconds(60),
      ...timing,
    },
    keys: keysOf(authentication),
    rules: { ...soundRules(), ...rules },
  };
}

function initialState({ service }: Settings): NodeState {
  const replica: Replica = {
    view: 0,
    isActive: true,
    newView: null,
    viewChanges: [],
    lastOrdered: 0,
    log: emptyArray,
    current: { sequence: 0, state: service.initial, sessions: emptyArray },
    stable: { sequence: 0, proof: [] },
    snapshots: [],
    checkpoints: [],
  };
  return {
    replica,
    pending: emptyArray,
    queue: emptyQueue,
    assigned: emptyArray,
    alarm: null,
    attempts: 0,
    outstanding: emptyArray,
    isCurious: false,
    isRetrying: false,
    watched: null,
  };
}

/** Invariant: the replica's state is persisted before any message is sent. */
function step(before: NodeState, input: Input<Pbft>, settings: NodeSettings): Transition<Pbft> {
  const result = react(before, input, settings);
  if (result.state === before && result.effects.length === 0) return unchanged(before);
  const executed = andThen(result, (state) => executeReady(state, settings));
  const ordered = andThen(executed, (state) => order(state, settings));
  const { state, effects } = withTimers(ordered, settings);
  const isOnDisk =
    state.replica === before.replica || (input.kind === "start" && state.replica === input.persisted);
  return isOnDisk
    ? { state, effects }
    : { state, effects: [{ kind: "persist", value: state.replica }, ...effects] };
}

function react(state: NodeState, input: Input<Pbft>, settings: NodeSettings): StepResult {
  switch (input.kind) {
    case "start":
      return input.persisted === null ? unchanged(state) : restart(state, input.persisted, settings);
    case "request":
      return onClientRequest(state, input.request, settings);
    case "timer":
      return onTimer(state, input.timer, settings);
    case "message":
      return onMessage(state, input.from, input.message, settings);
  }
}

function restart(fresh: NodeState, replica: Replica, settings: NodeSettings): StepResult {
  const { sequence, state: service } = replica.current;
  return inOrder(
    { ...fresh, replica },
    (state) => ({
      state,
      effects: [{ kind: "decide", decision: { kind: "restored", sequence, state: service } }],
    }),
    (state) => sendStatus(state, settings),
  );
}

function onTimer(state: NodeState, timer: Pbft["timer"], settings: NodeSettings): StepResult {
  switch (timer) {
    case "view change": {
      const timedOut = { ...state, alarm: null, attempts: state.attempts + 1 };
      return startViewChange(timedOut, state.replica.view + 1, settings);
    }
    case "retry":
      return { state: { ...state, isRetrying: false }, effects: broadcastOutstanding(state, settings) };
    case "status": {
      const stopped = { ...state, watched: null };
      const { isActive, current } = state.replica;
      const isStuck = state.isCurious || !isActive || state.watched === current.sequence;
      return isStuck ? sendStatus(stopped, settings) : { state: stopped, effects: [] };
    }
  }
}

function onMessage(state: NodeState, from: NodeId, message: Message, settings: NodeSettings): StepResult {
  switch (message.kind) {
    case "request":
      return onRequest(state, message, settings);
    case "pre-prepare":
      return onPrePrepare(state, message, settings);
    case "prepare":
    case "commit":
      return onVote(state, message, settings);
    case "committed":
      return onCommitted(state, message, settings);
    case "checkpoint":
      return onCheckpoint(state, message, settings);
    case "view-change":
      return onViewChange(state, message, settings);
    case "new-view":
      return onNewView(state, message, settings);
    case "reply":
      return onReply(state, message, settings);
    case "status":
      return onStatus(state, from, message, settings);
    case "state":
      return onStateTransfer(state, message, settings);
  }
}

/**
 * Each node also acts as a proxy for its clients. Their requests are signed, so a faulty node cannot fabricate any, and
 * the proxy trusts no single replica, not even its own.
 */
function onClientRequest(
  state: NodeState,
  { client, sequence, command }: ClientRequest,
  { self, keys, group }: NodeSettings,
): StepResult {
  const before = itemAt(state.outstanding, client);
  if (before !== null && before.request.timestamp >= sequence) return unchanged(state);
  const request = keys.sealed<Request>({
    kind: "request",
    operation: command,
    timestamp: sequence,
    client,
    proxy: self,
  });
  return {
    state: { ...state, outstanding: withItem(state.outstanding, client, { request, replies: [] }) },
    effects: [{ kind: "send", to: primaryOf(state.replica.view, group), message: request }],
  };
}

/** Section 4.1: a client accepts a result once f + 1 different replicas have reported it. */
function onReply(state: NodeState, reply: Reply, { keys, rules, group }: NodeSettings): StepResult {
  const { client, timestamp } = reply;
  const waiting = itemAt(state.outstanding, client);
  if (waiting?.request.timestamp !== timestamp || !keys.isGenuine(reply)) return unchanged(state);
  const replies = rules.counted(waiting.replies, reply);
  if (replies === waiting.replies) return unchanged(state);
  const believed = rules.believed(replies, group);
  if (believed === null) {
    const outstanding = withItem(state.outstanding, client, { ...waiting, replies });
    return { state: { ...state, outstanding }, effects: [] };
  }
  return {
    state: { ...state, outstanding: withoutItem(state.outstanding, client) },
    effects: [
      {
        kind: "decide",
        decision: { kind: "answered", client, sequence: timestamp, result: believed.result },
      },
    ],
  };
}

/** Sends each unanswered request to all replicas. */
function broadcastOutstanding({ outstanding }: NodeState, { group }: NodeSettings): readonly Action[] {
  return itemsFrom(outstanding).flatMap(({ item: { request } }) =>
    Array.from({ length: group.nodes }, (_, to): Action => ({ kind: "send", to, message: request })),
  );
}
