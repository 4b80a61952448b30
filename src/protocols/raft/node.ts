import {
  and,
  andThen,
  emptyArray,
  milliseconds,
  needsMajority,
  onExecute,
  onRetryTimer,
  requireCounts,
  unchanged,
  type Effect,
  type Input,
  type NodeId,
  type Protocol,
  type Transition,
} from "../core/index.ts";
import { markPure } from "../core/purity.ts";
import { perNode } from "../core/parts.ts";
import { logAccess, onConfirmReply, onReadIndex, submitAll, withReadIndex } from "./clients.ts";
import {
  beginTransfer,
  becomeFollower,
  onElectionTimer,
  onPreVote,
  onPreVoteReply,
  onRequestVote,
  onTimeoutNow,
  onTransfer,
  onRequestVoteReply,
} from "./election.ts";
import { onAppendEntries, onInstallSnapshot } from "./follower.ts";
import { appendCommands, onHeartbeatTimer, onAppendReply } from "./leader.ts";
import { appended, blank, emptyLog, lastIndex } from "./log.ts";
import { latestMembers, pendingIn } from "./members.ts";
import type { Message, Request, RequestVote, Rpc } from "./messages.ts";
import { raftPhrases } from "./phrases.ts";
import { raftPicture } from "./picture.ts";
import { onConfirm, onRead, serveReads } from "./reads.ts";
import { changeMembers, onReconfigure } from "./reconfigure.ts";
import { defaultRules } from "./rules.ts";
import {
  electionTimer,
  type Configuration,
  type PersistentState,
  type NodeSettings,
  type Raft,
  type ServerState,
  type Settings,
  type StepResult,
} from "./vocabulary.ts";

/**
 * Raft, in which servers elect a leader that replicates its log of commands to the others.
 *
 * Sources: Ongaro and Ousterhout, *In Search of an Understandable Consensus Algorithm* (extended version, 2014),
 * cited as "the paper"; Ongaro, *Consensus: Bridging Theory and Practice* (2014), cited as "the thesis".
 *
 * @example
 * const protocol = raft({ members: nodes(3), service: keyValueStore, preVote: true });
 */
export function raft<S, C, R>(configuration: Configuration<S, C, R>): Protocol<Raft<S, C, R>>;
// Internally the state machine's types are `unknown`, because Raft never inspects its states, commands or results.
export function raft(configuration: Configuration): Protocol<Raft> {
  const common = settingsOf(configuration);
  const settingsFor = perNode(common);
  const replica = blank(common.service, common.members);
  const initial: ServerState = {
    currentTerm: 0,
    votedFor: null,
    log: emptyLog,
    snapshot: replica,
    replica,
    pending: [],
    role: { kind: "follower", leader: null },
    waiting: emptyArray,
    reads: emptyArray,
    wanted: null,
  };
  const protocol: Protocol<Raft> = {
    name: "Raft",
    phrases: { ...raftPhrases, picture: raftPicture(common) },
    initial: () => initial,
    step: (state, input, { self }) => step(state, input, settingsFor(self)),
    needs: (states) => [needsMajority(latestMembers(states) ?? common.members)],
  };
  return markPure(protocol, configuration.service, configuration.rules);
}

/**
 * Fills in the defaults.
 *
 * @throws RangeError for an invalid option.
 */
function settingsOf(configuration: Configuration): Settings {
  const { batchSize = 64, window = 16, snapshotEvery = 1_000, timing, rules } = configuration;
  requireCounts({ batchSize, window, snapshotEvery });
  if (configuration.members.length === 0) throw new RangeError("members must list at least one server.");
  return {
    isSticky: true,
    preVote: false,
    checkQuorum: true,
    hasNoOp: true,
    tellsCommit: true,
    learnsFirst: false,
    ...configuration,
    members: configuration.members.toSorted((a, b) => a - b),
    batchSize,
    window,
    snapshotEvery,
    timing: {
      heartbeat: milliseconds(50),
      electionTimeout: { min: milliseconds(200), max: milliseconds(400) },
      retry: milliseconds(300),
      ...timing,
    },
    rules: { ...defaultRules(), ...rules },
  };
}

/**
 * Invariant: the step persists before its other effects, so no message depends on a vote or entry that a crash could
 * erase.
 */
function step(state: ServerState, input: Input<Raft>, settings: NodeSettings): Transition<Raft> {
  if (input.kind === "start") return restart(state, input.persisted, settings);
  const reaction = react(state, input, settings);
  const hasReads = reaction.state.reads.root !== null;
  const after = hasReads ? andThen(reaction, (next) => serveReads(state, next, settings)) : reaction;
  const mustPersist =
    after.state.currentTerm !== state.currentTerm ||
    after.state.votedFor !== state.votedFor ||
    after.state.log !== state.log ||
    after.state.snapshot !== state.snapshot;
  return mustPersist ? { state: after.state, effects: [persist(after.state), ...after.effects] } : after;
}

/** Persists the whole state. A real implementation would write only the entry, term or vote that has changed. */
function persist(state: ServerState): Effect<Raft> {
  const { currentTerm, votedFor, log, snapshot } = state;
  return { kind: "persist", value: { currentTerm, votedFor, log, snapshot } };
}

function react(
  state: ServerState,
  input: Exclude<Input<Raft>, { readonly kind: "start" }>,
  settings: NodeSettings,
): StepResult {
  switch (input.kind) {
    case "request":
      return onRequest(state, input.request, settings);
    case "timer":
      return onTimer(state, input.timer, settings);
    case "message":
      return onMessage(state, input.from, input.message, settings);
  }
}

function onRequest(state: ServerState, request: Request, settings: NodeSettings): StepResult {
  switch (request.kind) {
    case "execute":
      return onExecute(state, request, logAccess(settings));
    case "read":
      return onRead(state, request, settings);
    case "reconfigure":
      return onReconfigure(state, request, settings);
    case "transfer":
      return onTransfer(state, request, settings);
  }
}

function onTimer(state: ServerState, timer: Raft["timer"], settings: NodeSettings): StepResult {
  switch (timer) {
    case "election":
      return onElectionTimer(state, settings);
    case "heartbeat":
      return onHeartbeatTimer(state, settings);
    case "retry":
      return onRetryTimer(state, logAccess(settings), (state) => submitAll(state, settings));
  }
}

function onMessage(state: ServerState, from: NodeId, message: Message, settings: NodeSettings): StepResult {
  switch (message.kind) {
    case "forward":
      if (state.role.kind !== "leader") return unchanged(state); // The sender will retry.
      return appendCommands(state, state.role, message.commands, settings);
    case "reconfigure":
      return changeMembers(state, message, settings);
    case "transfer":
      return beginTransfer(state, message, settings);
    case "read-index":
      return onReadIndex(state, message, settings);
    case "read-index-reply":
      return unchanged(withReadIndex(state, message, message.readIndex));
    case "pre-vote":
      return onPreVote(state, message, hasLeader(state), settings);
    default:
      if (message.kind === "request-vote" && isIgnored(state, message, settings)) return unchanged(state);
      return message.term > state.currentTerm
        ? andThen(becomeFollower(state, message.term, settings), (state) =>
            onRpc(state, from, message, settings),
          )
        : onRpc(state, from, message, settings);
  }
}

function isIgnored(state: ServerState, { isTransfer }: RequestVote, { isSticky }: NodeSettings): boolean {
  return isSticky && isTransfer !== true && hasLeader(state);
}

/** Whether the server leads, or has heard from a leader within the minimum election timeout (thesis, section 4.2.3). */
function hasLeader({ role }: ServerState): boolean {
  return role.kind === "leader" || (role.kind === "follower" && role.leader !== null);
}

function onRpc(state: ServerState, from: NodeId, message: Rpc, settings: NodeSettings): StepResult {
  switch (message.kind) {
    case "request-vote":
      return onRequestVote(state, message, settings);
    case "request-vote-reply":
      return onRequestVoteReply(state, from, message, settings);
    case "pre-vote-reply":
      return onPreVoteReply(state, from, message, settings);
    case "append-entries":
      return onAppendEntries(state, message, settings);
    case "append-entries-reply":
    case "install-snapshot-reply":
      return onAppendReply(state, from, message, settings);
    case "install-snapshot":
      return onInstallSnapshot(state, message, settings);
    case "confirm":
      return onConfirm(state, message, settings);
    case "confirm-reply":
      return onConfirmReply(state, from, message, settings);
    case "timeout-now":
      return onTimeoutNow(state, message, settings);
  }
}

/**
 * A server restarts from its snapshot. Because commitIndex is volatile (figure 2), it applies the later entries in its log only
 * once a leader tells it that they are committed.
 */
function restart(fresh: ServerState, disk: PersistentState | null, settings: NodeSettings): StepResult {
  const result = disk === null ? unchanged(fresh) : restored(fresh, disk);
  return and(result, [electionTimer("election", settings)]);
}

function restored(fresh: ServerState, disk: PersistentState): StepResult {
  const { snapshot, log } = disk;
  const { lastApplied: lastIncludedIndex, service } = snapshot;
  const pending = pendingIn(log, [], { from: lastIncludedIndex + 1, to: lastIndex(log) });
  return {
    state: { ...fresh, ...disk, replica: snapshot, pending },
    effects:
      lastIncludedIndex === 0
        ? []
        : [{ kind: "decide", decision: { kind: "restored", index: lastIncludedIndex, state: service } }],
  };
}

/**
 * Appends a new configuration to a stopped server's log, bypassing consensus.
 *
 * This is the last resort when a majority has been lost permanently. Entries that only the lost servers had are gone, and
 * the cluster is unsafe if one of those servers ever returns.
 */
export function withForcedMembers<S, C, R>(
  disk: PersistentState<S, C, R>,
  members: readonly NodeId[],
): PersistentState<S, C, R> {
  const content = { kind: "configuration", members } as const;
  return { ...disk, log: appended(disk.log, { term: disk.currentTerm, content }) };
}
