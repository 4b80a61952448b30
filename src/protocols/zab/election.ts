import {
  and,
  andThen,
  emptyArray,
  itemsFrom,
  nodes,
  unchanged,
  withItem,
  type NodeId,
  type SparseArray,
} from "../core/index.ts";
import { lastDelivered, onCommit, unacknowledged } from "./broadcast.ts";
import { lastZxid } from "./history.ts";
import { compareZxids, noZxid, type Candidate, type Notification, type Ping } from "./messages.ts";
import { discover } from "./recovery.ts";
import {
  electionTimer,
  heartbeatTimer,
  send,
  sendToOthers,
  type Following,
  type Leading,
  type Looking,
  type NodeSettings,
  type ProcessState,
  type StepResult,
} from "./vocabulary.ts";

/**
 * Phase 0. The paper only assumes an oracle that eventually names the same live leader to a quorum, and safety does not
 * depend on it. This election resembles ZooKeeper's fast leader election: each process first votes for itself, and then
 * for the candidate with the most recent history that it has seen.
 */
export function startElection(state: ProcessState, settings: NodeSettings): StepResult {
  return campaign(state, state.round + 1, candidate(state, settings.self), settings);
}

function candidate(state: ProcessState, node: NodeId): Candidate {
  return { node, epoch: state.current, last: lastZxid(state) };
}

function campaign(state: ProcessState, round: number, vote: Candidate, settings: NodeSettings): StepResult {
  const votes: SparseArray<NodeId> = withItem<NodeId>(emptyArray, settings.self, vote.node);
  const next: ProcessState = { ...state, round, role: { kind: "looking", vote, votes } };
  return {
    state: next,
    effects: [
      ...sendToOthers({ kind: "notification", round, vote }, settings),
      heartbeatTimer(settings),
      electionTimer(settings),
    ],
  };
}

/**
 * Handles a vote from a process that is electing a leader. A leader need not respond, because its pings reach that
 * process.
 */
export function onNotification(
  state: ProcessState,
  from: NodeId,
  { round, vote }: Notification,
  settings: NodeSettings,
): StepResult {
  const { role } = state;
  if (role.kind !== "looking") return unchanged(state);
  if (round < state.round) {
    const mine = { kind: "notification" as const, round: state.round, vote: role.vote };
    return { state, effects: [send(from, mine)] };
  }
  const own = round > state.round ? candidate(state, settings.self) : role.vote;
  const best = isBetter(vote, own) ? vote : own;
  const hasChanged = round > state.round || best !== role.vote;
  const result = hasChanged ? revote(state, role, round, best, settings) : unchanged(state);
  return andThen(result, (state) => countVote(state, from, vote.node, settings));
}

/** Joins a later round, or announces a better candidate in the current round. */
function revote(
  state: ProcessState,
  role: Looking,
  round: number,
  vote: Candidate,
  settings: NodeSettings,
): StepResult {
  if (round > state.round) return campaign(state, round, vote, settings);
  const votes = withItem(role.votes, settings.self, vote.node);
  return {
    state: { ...state, role: { ...role, vote, votes } },
    effects: sendToOthers({ kind: "notification", round, vote }, settings),
  };
}

function isBetter(one: Candidate, other: Candidate): boolean {
  if (one.epoch !== other.epoch) return one.epoch > other.epoch;
  return (compareZxids(one.last, other.last) || one.node - other.node) > 0;
}

/**
 * Counts a vote, and leads or follows once a quorum supports this process's candidate. A CEPOCH message counts as a vote for its
 * receiver.
 */
export function countVote(
  state: ProcessState,
  voter: NodeId,
  votedFor: NodeId,
  settings: NodeSettings,
): StepResult {
  const { role } = state;
  if (role.kind !== "looking") return unchanged(state);
  const votes = withItem(role.votes, voter, votedFor);
  const { node } = role.vote;
  const supporters = itemsFrom(votes).filter(({ item }) => item === node).length;
  const next = { ...state, role: { ...role, votes } };
  if (supporters < settings.quorum) return unchanged(next);
  return node === settings.self ? becomeLeader(next, settings) : becomeFollower(next, node, settings);
}

function becomeFollower(state: ProcessState, leader: NodeId, settings: NodeSettings): StepResult {
  const role: Following = {
    kind: "following",
    leader,
    phase: "discovery",
    early: emptyArray,
    committed: noZxid,
  };
  return {
    state: { ...state, role },
    effects: [
      send(leader, { kind: "cepoch", epoch: state.accepted.epoch }),
      heartbeatTimer(settings),
      electionTimer(settings),
    ],
  };
}

/** The elected process is a prospective leader until a quorum has synchronised with it. */
function becomeLeader(state: ProcessState, settings: NodeSettings): StepResult {
  const role: Leading = {
    kind: "leading",
    phase: "discovery",
    epoch: 0,
    epochs: withItem(emptyArray as SparseArray<number>, settings.self, state.accepted.epoch),
    acknowledged: [],
    best: null,
    initial: 0,
    synced: nodes(settings.processes).map(() => null),
    sentBefore: 0,
    requested: emptyArray,
    heard: [settings.self],
    unheard: 0,
  };
  const elected: StepResult = {
    state: { ...state, role },
    effects: [
      ...sendToOthers({ kind: "ping", epoch: 0, zxid: noZxid }, settings),
      heartbeatTimer(settings),
      electionTimer(settings),
    ],
  };
  return andThen(elected, (state) => discover(state, settings));
}

/** Retransmits the process's vote. */
function onLookingHeartbeat(state: ProcessState, { vote }: Looking, settings: NodeSettings): StepResult {
  const { round } = state;
  const votes = sendToOthers({ kind: "notification", round, vote }, settings);
  return { state, effects: [...votes, heartbeatTimer(settings)] };
}

/** Retransmits the messages of the current phase, in case they were lost. */
export function onHeartbeatTimer(state: ProcessState, settings: NodeSettings): StepResult {
  const { role, accepted } = state;
  switch (role.kind) {
    case "looking":
      return onLookingHeartbeat(state, role, settings);
    case "following": {
      const waits: StepResult = { state, effects: [heartbeatTimer(settings)] };
      if (role.phase === "broadcast") return waits;
      return and(waits, [send(role.leader, { kind: "cepoch", epoch: accepted.epoch })]);
    }
    case "leading":
      return onLeaderHeartbeat(state, role, settings);
  }
}

/** Sends pings. A leader steps down if no quorum has responded for a timeout, since the others may have a new leader. */
function onLeaderHeartbeat(state: ProcessState, role: Leading, settings: NodeSettings): StepResult {
  const { patience, heartbeat } = settings.timing;
  const hasQuorum = role.heard.length >= settings.quorum;
  const unheard = hasQuorum ? 0 : role.unheard + 1;
  if (unheard > Math.ceil(patience / heartbeat)) return startElection(state, settings);
  const heard = hasQuorum ? [settings.self] : role.heard;
  const pings: StepResult = {
    state: { ...state, role: { ...role, heard, unheard, sentBefore: state.length } },
    effects: sendToOthers({ kind: "ping", epoch: role.epoch, zxid: lastDelivered(state) }, settings),
  };
  const repeated = role.phase === "broadcast" ? unacknowledged(state, role, settings) : [];
  return and(pings, [...repeated, heartbeatTimer(settings)]);
}

/** Handles a leader's ping. A process that has no leader, or is in a different epoch, asks to follow it. */
export function onPing(state: ProcessState, from: NodeId, ping: Ping, settings: NodeSettings): StepResult {
  const { role, current } = state;
  const { epoch } = ping;
  switch (role.kind) {
    case "looking":
      return becomeFollower(state, from, settings);
    case "leading":
      return epoch > role.epoch ? becomeFollower(state, from, settings) : unchanged(state);
    case "following": {
      if (role.leader !== from) return unchanged(state);
      if (role.phase === "discovery") return { state, effects: [send(from, { kind: "pong" })] };
      if (epoch !== current) return becomeFollower(state, from, settings);
      const zxid = lastZxid(state);
      return and(onCommit(state, from, ping, settings), [send(from, { kind: "ack", epoch, zxid })]);
    }
  }
}
