import { and, andThen, broadcast, unchanged, withNode, type NodeId } from "../core/index.ts";
import { becomeLeader, sendTimeoutNow } from "./leader.ts";
import { lastOf } from "./log.ts";
import { isMajority, mayLead, membersOf, othersOf } from "./members.ts";
import type {
  PreVote,
  PreVoteReply,
  RequestVote,
  RequestVoteReply,
  TimeoutNow,
  Transfer,
} from "./messages.ts";
import { electionTimer, type NodeSettings, type ServerState, type StepResult } from "./vocabulary.ts";

/** Handles an election timeout: the leader has been silent, or the election had no winner (section 5.2). */
export function onElectionTimer(state: ServerState, settings: NodeSettings): StepResult {
  const { role } = state;
  if (role.kind === "leader") return unchanged(state);
  const leaderless: ServerState = { ...state, role: { kind: "follower", leader: null } };
  if (role.kind === "follower" && role.leader !== null && settings.isSticky) {
    return { state: leaderless, effects: [electionTimer("random delay", settings)] };
  }
  if (!mayLead(state, settings.self)) {
    return { state: leaderless, effects: [electionTimer("election", settings)] };
  }
  return settings.preVote ? becomePreCandidate(state, settings) : becomeCandidate(state, settings);
}

/**
 * Pre-vote (thesis, section 9.6): before a server starts a new term, it asks whether a majority would vote for it. A
 * partitioned server therefore returns with its term unchanged, and does not depose the leader.
 */
function becomePreCandidate(state: ServerState, settings: NodeSettings): StepResult {
  const { self } = settings;
  const votes = [self];
  if (isMajority(votes, membersOf(state))) return becomeCandidate(state, settings);
  const { index: lastLogIndex, term: lastLogTerm } = lastOf(state.log);
  const nextTerm = state.currentTerm + 1;
  const request = { kind: "pre-vote" as const, nextTerm, candidateId: self, lastLogIndex, lastLogTerm };
  return {
    state: { ...state, role: { kind: "pre-candidate", votes } },
    effects: [...broadcast(othersOf(state, self), request), electionTimer("election", settings)],
  };
}

/** Answers a pre-vote request without changing any state. A server that hears from a leader refuses. */
export function onPreVote(
  state: ServerState,
  { nextTerm, candidateId, lastLogIndex, lastLogTerm }: PreVote,
  hearsFromLeader: boolean,
  { rules }: NodeSettings,
): StepResult {
  const voteGranted =
    nextTerm > state.currentTerm &&
    !hearsFromLeader &&
    rules.isUpToDate({ index: lastLogIndex, term: lastLogTerm }, lastOf(state.log));
  const message = {
    kind: "pre-vote-reply" as const,
    term: state.currentTerm,
    nextTerm,
    candidateId,
    voteGranted,
  };
  return { state, effects: [{ kind: "send", to: candidateId, message }] };
}

/** Counts a pre-vote. With a majority, the server starts a real election. */
export function onPreVoteReply(
  state: ServerState,
  from: NodeId,
  { nextTerm, voteGranted }: PreVoteReply,
  settings: NodeSettings,
): StepResult {
  const { role } = state;
  if (role.kind !== "pre-candidate" || !voteGranted || nextTerm !== state.currentTerm + 1)
    return unchanged(state);
  const votes = withNode(role.votes, from);
  return isMajority(votes, membersOf(state))
    ? becomeCandidate(state, settings)
    : unchanged({ ...state, role: { kind: "pre-candidate", votes } });
}

/** Starts an election: increments the term and votes for itself. Both are persisted before the requests are sent. */
function becomeCandidate(
  state: ServerState,
  settings: NodeSettings,
  cause: "timeout" | "transfer" = "timeout",
): StepResult {
  const { self } = settings;
  const term = state.currentTerm + 1;
  const votes = [self];
  const candidate: ServerState = {
    ...state,
    currentTerm: term,
    votedFor: self,
    role: { kind: "candidate", votes },
  };
  const { index: lastLogIndex, term: lastLogTerm } = lastOf(state.log);
  const request: RequestVote = {
    kind: "request-vote",
    term,
    candidateId: self,
    lastLogIndex,
    lastLogTerm,
    ...(cause === "transfer" ? { isTransfer: true } : {}),
  };
  const result: StepResult = {
    state: candidate,
    effects: [...broadcast(othersOf(state, self), request), electionTimer("election", settings)],
  };
  return isMajority(votes, membersOf(state))
    ? andThen(result, (state) => becomeLeader(state, settings))
    : result;
}

/** The RequestVote RPC handler ("Receiver implementation" in figure 2). */
export function onRequestVote(
  state: ServerState,
  { term, candidateId, lastLogIndex, lastLogTerm }: RequestVote,
  settings: NodeSettings,
): StepResult {
  const { rules } = settings;
  const voteGranted =
    term === state.currentTerm &&
    (state.role.kind === "follower" || state.role.kind === "pre-candidate") &&
    rules.mayVoteFor(state.votedFor, candidateId) &&
    rules.isUpToDate({ index: lastLogIndex, term: lastLogTerm }, lastOf(state.log));
  const result: StepResult = voteGranted
    ? { state: { ...state, votedFor: candidateId }, effects: [electionTimer("election", settings)] }
    : unchanged(state);
  const message = {
    kind: "request-vote-reply" as const,
    term: state.currentTerm,
    candidateId,
    voteGranted,
  };
  return and(result, [{ kind: "send", to: candidateId, message }]);
}

/** Counts a vote. With votes from a majority, the candidate becomes the leader. */
export function onRequestVoteReply(
  state: ServerState,
  from: NodeId,
  { term, voteGranted }: RequestVoteReply,
  settings: NodeSettings,
): StepResult {
  const { role } = state;
  if (role.kind !== "candidate" || !voteGranted || term !== state.currentTerm) return unchanged(state);
  const votes = withNode(role.votes, from);
  if (votes === role.votes) return unchanged(state);
  const counted: ServerState = { ...state, role: { kind: "candidate", votes } };
  return isMajority(votes, membersOf(state)) ? becomeLeader(counted, settings) : unchanged(counted);
}

/** Adopts a higher term that the server has seen, and converts to follower (section 5.1). */
export function becomeFollower(state: ServerState, term: number, settings: NodeSettings): StepResult {
  const next: ServerState = {
    ...state,
    currentTerm: term,
    votedFor: null,
    role: { kind: "follower", leader: null },
  };
  // Followers and candidates already have an election timer running.
  return state.role.kind === "leader"
    ? { state: next, effects: [electionTimer("election", settings)] }
    : unchanged(next);
}

/**
 * Leadership transfer (thesis, section 3.10). The leader stops accepting commands, brings its successor's log up to date,
 * and then tells the successor to start an election immediately.
 *
 * If it still leads after an election timeout, it aborts the transfer, and the administrator may try again.
 */
export function onTransfer(state: ServerState, request: Transfer, settings: NodeSettings): StepResult {
  const { role } = state;
  if (role.kind === "follower" && role.leader !== null)
    return { state, effects: [{ kind: "send", to: role.leader, message: request }] };
  return beginTransfer(state, request, settings);
}

/** Starts a leadership transfer, if this server is the leader and the target is another member. */
export function beginTransfer(state: ServerState, { to }: Transfer, settings: NodeSettings): StepResult {
  const { role } = state;
  const isPossible = to !== settings.self && membersOf(state).includes(to);
  if (role.kind !== "leader" || !isPossible || role.successor?.node === to) return unchanged(state);
  const successor = { node: to, heartbeats: 0, isTold: false };
  return sendTimeoutNow({ ...state, role: { ...role, successor } }, settings);
}

/**
 * Handles the leader's order to take over: the successor starts an election at once. The other servers vote in that election even
 * though they still hear from the leader.
 */
export function onTimeoutNow(state: ServerState, { term }: TimeoutNow, settings: NodeSettings): StepResult {
  const mayCampaign =
    term === state.currentTerm && state.role.kind !== "leader" && mayLead(state, settings.self);
  return mayCampaign ? becomeCandidate(state, settings, "transfer") : unchanged(state);
}
