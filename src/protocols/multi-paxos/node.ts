import {
  and,
  andThen,
  emptyArray,
  needsQuorums,
  requireCounts,
  retryTimer,
  unchanged,
  defaultLeaderTiming,
  type Effect,
  type Input,
  type NodeId,
  type Protocol,
  type QuorumSystem,
  type Time,
  type Transition,
} from "../core/index.ts";
import { markPure } from "../core/purity.ts";
import { perNode } from "../core/parts.ts";
import { onAccept, onPrepare } from "./acceptor.ts";
import { isIdle, onExecute, onForwarded, onReconfigure, submitWaiting } from "./clients.ts";
import { onElectionTimer, onNack, onPromise } from "./election.ts";
import { onAlive, onHeartbeat, onHeartbeatTimer } from "./heartbeat.ts";
import { enqueue, onAccepted, onBatchTimer } from "./leader.ts";
import { apply, installSnapshot, learn, onCatchUp, onMissing } from "./learner.ts";
import { pending, quorumsInForce } from "./members.ts";
import type { Message } from "./messages.ts";
import { multiPaxosPhrases } from "./phrases.ts";
import { formatValue, multiPaxosPicture } from "./picture.ts";
import { answerReads, onRead, onReadQuestion, onReadSlot, repeatReads } from "./reads.ts";
import { defaultRules } from "./rules.ts";
import { multiPaxosSheet } from "./sheet.ts";
import { blank, quorumsFrom } from "./values.ts";
import {
  electionTimer,
  type Configuration,
  type PersistentState,
  type MultiPaxos,
  type NodeSettings,
  type NodeState,
  type Settings,
  type StepResult,
} from "./vocabulary.ts";

/**
 * Multi-Paxos, in which nodes agree on a log of commands and apply it to their copies of a state machine. A leader
 * runs phase 1 once for all slots, after which each command takes one round trip between the leader and a quorum.
 *
 * Sources: Lamport, *Paxos Made Simple* (2001), section 3; Chandra, Griesemer and Redstone, *Paxos Made Live*
 * (2007); van Renesse and Altinbuken, *Paxos Made Moderately Complex* (2015).
 *
 * @example
 * const protocol = multiPaxos({ quorums: majority(nodes(3)), service: keyValueStore });
 */
export function multiPaxos<S, C, R>(configuration: Configuration<S, C, R>): Protocol<MultiPaxos<S, C, R>>;

// Internally the state machine's types are `unknown`, because Multi-Paxos never inspects its states, commands or results.
export function multiPaxos(configuration: Configuration): Protocol<MultiPaxos> {
  const common = settingsOf(configuration);
  const settingsFor = perNode(common);
  const replica = blank(common.service);
  const initial: NodeState = {
    promised: null,
    log: emptyArray,
    logStart: 0,
    replica,
    snapshot: replica,
    role: { kind: "following", leader: null, isPatient: true },
    waiting: emptyArray,
    wanted: emptyArray,
    reads: emptyArray,
  };
  const picture = {
    ...multiPaxosPicture((state) => quorumsInForce(state, common)),
    logSheet: multiPaxosSheet(configuration.quorums, formatValue),
  };
  const protocol: Protocol<MultiPaxos> = {
    name: "Multi-Paxos",
    phrases: { ...multiPaxosPhrases, picture },
    initial: () => initial,
    step: (state, input, { self, now }) => step(state, input, now, settingsFor(self)),
    needs: (states) => needsQuorums(quorumsKnownTo(states, common)),
  };
  return markPure(protocol, configuration.service, configuration.rules);
}

/**
 * Fills in the defaults.
 *
 * @throws RangeError for an invalid option.
 */
function settingsOf(configuration: Configuration): Settings {
  const {
    window = 16,
    snapshotEvery = 1_000,
    isSticky = true,
    isThrifty = false,
    sendsFirst = false,
  } = configuration;
  const { quorums, timing, batch, rules, clockDrift = null, without = [] } = configuration;
  const size = batch?.size ?? 64;
  requireCounts({ window, snapshotEvery, "batch.size": size });
  validateLeaseOptions(clockDrift, isSticky);
  return {
    quorums,
    quorumsOf: quorumsFrom(quorums),
    service: configuration.service,
    window,
    without,
    snapshotEvery: without.includes("snapshots") ? Infinity : snapshotEvery,
    isSticky,
    isThrifty,
    sendsFirst,
    clockDrift: without.includes("reads") ? null : clockDrift,
    timing: { ...defaultLeaderTiming, ...timing },
    batch: without.includes("batching") ? { size: 1, delay: 0 } : { size, delay: batch?.delay ?? 0 },
    rules: { ...defaultRules(), ...rules },
  };
}

function validateLeaseOptions(clockDrift: number | null, isSticky: boolean): void {
  if (clockDrift === null) return;
  if (!(clockDrift >= 0 && clockDrift < 1)) {
    throw new RangeError(
      `clockDrift must be at least 0 and less than 1, or null to disable leases; got ${clockDrift}.`,
    );
  }
  if (!isSticky) {
    throw new RangeError("Leases (clockDrift) rely on leader stickiness, so isSticky must not be false.");
  }
}

/** The current quorums according to the node that has applied the most slots. */
function quorumsKnownTo(states: readonly (NodeState | null)[], common: Settings): QuorumSystem {
  const furthest = states.reduce((one, other) =>
    (other?.replica.next ?? -1) > (one?.replica.next ?? -1) ? other : one,
  );
  return furthest === null ? common.quorums : quorumsInForce(furthest, common);
}

/** Invariant: state is persisted before any message that relies on it is sent, so a crash never breaks a promise. */
function step(
  state: NodeState,
  input: Input<MultiPaxos>,
  now: Time,
  settings: NodeSettings,
): Transition<MultiPaxos> {
  if (input.kind === "start") return restart(state, input.persisted, settings);
  const after = answerReads(state, react(state, input, now, settings), now, settings);
  const mustPersist =
    after.state.promised !== state.promised ||
    after.state.log !== state.log ||
    after.state.snapshot !== state.snapshot;
  if (!mustPersist) return after;
  const isFirst = (effect: Effect<MultiPaxos>): boolean => settings.sendsFirst && isProposal(effect);
  const early = after.effects.filter(isFirst);
  const late = early.length === 0 ? after.effects : after.effects.filter((effect) => !isFirst(effect));
  return { state: after.state, effects: [...early, persist(after.state), ...late] };
}

/**
 * Whether the effect sends an accept request. Such a request may be sent before the state is persisted, because a leader that
 * crashes never proposes at the same ballot again.
 */
function isProposal(effect: Effect<MultiPaxos>): boolean {
  return effect.kind === "send" && effect.message.kind === "accept";
}

/** Persists the whole state. A real implementation would write only the entry or ballot that has changed. */
function persist({ promised, log, logStart, snapshot, replica }: NodeState): Effect<MultiPaxos> {
  return { kind: "persist", value: { promised, log, logStart, snapshot, chosenBelow: replica.next } };
}

/**
 * A node restarts from its snapshot and replays the slots that it knew to be chosen. It makes no promises for one
 * election timeout, because it may have been following a leader before the crash.
 */
function restart(fresh: NodeState, disk: PersistentState | null, settings: NodeSettings): StepResult {
  const result = disk === null ? unchanged(fresh) : restored(fresh, disk, settings);
  return and(result, [electionTimer("a sign of the leader", settings)]);
}

function restored(
  fresh: NodeState,
  { chosenBelow, ...kept }: PersistentState,
  settings: NodeSettings,
): StepResult {
  const { snapshot } = kept;
  const { next: slot, service } = snapshot;
  let result: StepResult = {
    state: { ...fresh, ...kept, replica: snapshot },
    effects: slot === 0 ? [] : [{ kind: "decide", decision: { kind: "restored", slot, state: service } }],
  };
  for (let slot = snapshot.next; slot < chosenBelow; slot++) {
    result = andThen(result, (state) => apply(state, slot, settings));
  }
  return result;
}

function react(
  state: NodeState,
  input: Exclude<Input<MultiPaxos>, { readonly kind: "start" }>,
  now: Time,
  settings: NodeSettings,
): StepResult {
  switch (input.kind) {
    case "request":
      return onRequest(state, input.request, now, settings);
    case "timer":
      return onTimer(state, input.timer, now, settings);
    case "message":
      return onMessage(state, input.from, input.message, now, settings);
  }
}

function onRequest(
  state: NodeState,
  request: MultiPaxos["request"],
  now: Time,
  settings: NodeSettings,
): StepResult {
  switch (request.kind) {
    case "execute":
      return onExecute(state, request, settings);
    case "read":
      return onRead(state, request, now, settings);
    case "reconfigure":
      return onReconfigure(state, request, settings);
  }
}

function onTimer(
  state: NodeState,
  timer: MultiPaxos["timer"],
  now: Time,
  settings: NodeSettings,
): StepResult {
  switch (timer) {
    case "election":
      return onElectionTimer(state, now, settings);
    case "heartbeat":
      return onHeartbeatTimer(state, now, settings);
    case "batch":
      return onBatchTimer(state, settings);
    case "retry":
      return onRetryTimer(state, settings);
  }
}

/** Resubmits pending requests, in case a message was lost or the leader has failed. */
function onRetryTimer(state: NodeState, settings: NodeSettings): StepResult {
  const open = state.wanted.root === null ? state : { ...state, wanted: pending(state) };
  if (isIdle(open)) return unchanged(open);
  const result = andThen(submitWaiting(open, settings), (state) => repeatReads(state, settings));
  return and(result, [retryTimer(settings.timing.retry)]);
}

function onMessage(
  state: NodeState,
  from: NodeId,
  message: Message,
  now: Time,
  settings: NodeSettings,
): StepResult {
  switch (message.kind) {
    case "prepare":
      return onPrepare(state, from, message, settings);
    case "promise":
      return onPromise(state, from, message, now, settings);
    case "accept":
      return onAccept(state, from, message, settings);
    case "accepted":
      return onAccepted(state, from, message, settings);
    case "nack":
      return onNack(state, message, settings);
    case "chosen":
      return learn(state, message.ballot, message.chosenBelow, settings);
    case "heartbeat":
      return onHeartbeat(state, from, message, settings);
    case "alive":
      return onAlive(state, from, message, now, settings);
    case "missing":
      return onMissing(state, from, message);
    case "catch-up":
      return onCatchUp(state, from, message, settings);
    case "snapshot":
      // A leader has already learned everything that it needs in phase 1.
      return state.role.kind === "leading" ? unchanged(state) : installSnapshot(state, message.replica);
    case "read":
      return onReadQuestion(state, from, message, now, settings);
    case "read-slot":
      return onReadSlot(state, from, message, settings);
    case "forward":
      if (state.role.kind !== "leading") return unchanged(state); // The sender will retry.
      return enqueue(state, state.role, message.commands, settings);
    case "reconfigure":
      return onForwarded(state, message, settings);
  }
}
