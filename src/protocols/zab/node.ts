import {
  andThen,
  emptyArray,
  initialCopy,
  needsAny,
  nodes,
  onExecute,
  onRetryTimer,
  requireCounts,
  unchanged,
  defaultLeaderTiming,
  withNode,
  type Effect,
  type Input,
  type NodeId,
  type Protocol,
  type StateMachine,
  type Transition,
} from "../core/index.ts";
import { markPure } from "../core/purity.ts";
import { perNode } from "../core/parts.ts";
import { logAccess, onAck, onCommit, onPropose, propose } from "./broadcast.ts";
import { countVote, onHeartbeatTimer, onNotification, onPing, startElection } from "./election.ts";
import { noZxid, type CurrentEpoch, type Message, type Replica } from "./messages.ts";
import { zabPhrases } from "./phrases.ts";
import { onAckEpoch, onCurrentEpoch, onNewEpoch, onNewLeader } from "./recovery.ts";
import { defaultRules } from "./rules.ts";
import type { Configuration, NodeSettings, ProcessState, Settings, StepResult, Zab } from "./vocabulary.ts";

/**
 * Zab, in which a primary broadcasts transactions and all processes deliver them in a single order that preserves the
 * order in which each primary proposed them. Its phases are election, discovery, synchronisation and broadcast.
 *
 * Source: Junqueira, Reed and Serafini, *Zab: High-performance broadcast for primary-backup systems*, DSN 2011. In the
 * paper the primary broadcasts the state change that a command causes. Here it broadcasts the command itself, which is
 * equivalent for a deterministic state machine.
 */
export function zab<S, C, R>(configuration: Configuration<S, C, R>): Protocol<Zab<S, C, R>>;
// Internally the state machine's types are `unknown`, because Zab never inspects its states, commands or results.
export function zab(configuration: Configuration): Protocol<Zab> {
  const common = settingsOf(configuration);
  const settingsFor = perNode(common);
  const replica = blank(common.service);
  const vote = { node: 0, epoch: 0, last: noZxid };
  const initial: ProcessState = {
    accepted: { epoch: 0, leader: null },
    current: 0,
    log: emptyArray,
    logStart: 0,
    length: 0,
    replica,
    snapshot: replica,
    role: { kind: "looking", vote, votes: emptyArray },
    round: 0,
    waiting: emptyArray,
  };
  const protocol: Protocol<Zab> = {
    name: "Zab",
    phrases: zabPhrases,
    initial: () => initial,
    step: (state, input, { self }) => step(state, input, settingsFor(self)),
    needs: () => [needsAny(common.quorum, nodes(common.processes))],
  };
  return markPure(protocol, configuration.service, configuration.rules);
}

/**
 * Fills in the defaults.
 *
 * @throws RangeError for an invalid option.
 */
function settingsOf(configuration: Configuration): Settings {
  const { processes, service, timing, snapshotEvery = 1_000, rules } = configuration;
  if (!Number.isInteger(processes) || processes < 2) {
    throw new RangeError(`processes must be an integer of at least 2; got ${processes}.`);
  }
  requireCounts({ snapshotEvery });
  return {
    processes,
    quorum: Math.floor(processes / 2) + 1,
    service,
    timing: { ...defaultLeaderTiming, ...timing },
    snapshotEvery,
    rules: { ...defaultRules(), ...rules },
  };
}

/** Invariant: the step persists before its other effects, so no message depends on state that a crash could erase. */
function step(before: ProcessState, input: Input<Zab>, settings: NodeSettings): Transition<Zab> {
  if (input.kind === "start") return start(before, input.persisted, settings);
  const { state, effects } = react(before, input, settings);
  const mustPersist =
    state.accepted !== before.accepted ||
    state.current !== before.current ||
    state.log !== before.log ||
    state.snapshot !== before.snapshot;
  return mustPersist ? { state, effects: [persist(state), ...effects] } : { state, effects };
}

function persist({ accepted, current, log, logStart, length, snapshot }: ProcessState): Effect<Zab> {
  return { kind: "persist", value: { accepted, current, log, logStart, length, snapshot } };
}

/** Restarts from the persisted snapshot and history. The next leader reports how much of the history is committed. */
function start(fresh: ProcessState, disk: Zab["persisted"] | null, settings: NodeSettings): StepResult {
  if (disk === null) return startElection(fresh, settings);
  const { delivered, service } = disk.snapshot;
  const restored: StepResult = {
    state: { ...fresh, ...disk, replica: disk.snapshot },
    effects:
      delivered === 0 ? [] : [{ kind: "decide", decision: { kind: "restored", delivered, state: service } }],
  };
  return andThen(restored, (state) => startElection(state, settings));
}

function react(
  state: ProcessState,
  input: Exclude<Input<Zab>, { readonly kind: "start" }>,
  settings: NodeSettings,
): StepResult {
  switch (input.kind) {
    case "request":
      return onExecute(state, input.request, logAccess(settings));
    case "timer":
      return onTimer(state, input.timer, settings);
    case "message":
      return onMessage(recordContact(state, input.from), input.from, input.message, settings);
  }
}

/** Records that the leader has heard from this process, for its quorum check. */
function recordContact(state: ProcessState, from: NodeId): ProcessState {
  const { role } = state;
  if (role.kind !== "leading" || role.heard.includes(from)) return state;
  return { ...state, role: { ...role, heard: withNode(role.heard, from) } };
}

function onTimer(state: ProcessState, timer: Zab["timer"], settings: NodeSettings): StepResult {
  switch (timer) {
    case "election": {
      const isEstablished = state.role.kind === "leading" && state.role.phase === "broadcast";
      return isEstablished ? unchanged(state) : startElection(state, settings);
    }
    case "heartbeat":
      return onHeartbeatTimer(state, settings);
    case "retry":
      return onRetryTimer(state, logAccess(settings));
  }
}

function onMessage(state: ProcessState, from: NodeId, message: Message, settings: NodeSettings): StepResult {
  const { role } = state;
  switch (message.kind) {
    case "notification":
      return onNotification(state, from, message, settings);
    case "cepoch":
      return onCepoch(state, from, message, settings);
    case "newepoch":
      return onNewEpoch(state, from, message, settings);
    case "ack-e":
      return onAckEpoch(state, from, message, settings);
    case "newleader":
      return onNewLeader(state, from, message, settings);
    case "ack-ld":
    case "ack":
      return onAck(state, from, message, settings);
    case "commit-ld":
    case "commit":
      return onCommit(state, from, message, settings);
    case "propose":
      return onPropose(state, from, message, settings);
    case "ping":
      return onPing(state, from, message, settings);
    case "pong":
      return unchanged(state);
    case "request":
      if (role.kind !== "leading" || role.phase !== "broadcast") return unchanged(state); // The sender will retry.
      return propose(state, role, message.commands, settings);
  }
}

/** Handles CEPOCH, which during an election also counts as a vote for the receiver. */
function onCepoch(
  state: ProcessState,
  from: NodeId,
  message: CurrentEpoch,
  settings: NodeSettings,
): StepResult {
  const { role } = state;
  switch (role.kind) {
    case "following":
      return unchanged(state);
    case "looking": {
      const counted = countVote(state, from, settings.self, settings);
      return counted.state.role.kind === "looking"
        ? counted
        : andThen(counted, (state) => onCepoch(state, from, message, settings));
    }
    case "leading":
      return onCurrentEpoch(state, role, from, message, settings) ?? startElection(state, settings);
  }
}

function blank<S, C, R>(service: StateMachine<S, C, R>): Replica<S, R> {
  return { delivered: 0, ...initialCopy(service) };
}
