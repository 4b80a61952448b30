import {
  and,
  andThen,
  emptyArray,
  unchanged,
  waitingCommands,
  withNode,
  withoutDuplicates,
  type ClientCommand,
  type NodeId,
} from "../core/index.ts";
import { commitIndexOf, appended, lastIndex, type Content } from "./log.ts";
import { isMajority, membersOf, othersOf } from "./members.ts";
import type { AppendEntriesReply, InstallSnapshotReply } from "./messages.ts";
import {
  applyUpTo,
  assertProgress,
  emptyAppendEntries,
  probedFrom,
  progressAfter,
  replicate,
  unknownProgress,
} from "./replication.ts";
import {
  electionTimer,
  heartbeatTimer,
  type Leader,
  type NodeSettings,
  type Progress,
  type ServerState,
  type StepResult,
  type Successor,
} from "./vocabulary.ts";

/** Converts to leader after a won election, and sends the initial heartbeats (section 5.2). */
export function becomeLeader(state: ServerState, settings: NodeSettings): StepResult {
  const { self, hasNoOp } = settings;
  const nextIndex = lastIndex(state.log) + 1;
  const role: Leader = {
    kind: "leader",
    followers: othersOf(state, self).map((node) => unknownProgress(node, nextIndex)),
    seen: emptyArray,
    heard: [self],
    unheard: 0,
    confirming: [],
    successor: null,
  };
  const opened = hasNoOp ? appendEntry({ ...state, role }, { kind: "no-op" }) : { ...state, role };
  const elected: StepResult = {
    state: withCommands(opened, role, waitingCommands(state.waiting)),
    effects: [{ kind: "cancel-timer", timer: "election" }, heartbeatTimer(settings)],
  };
  const advanced = andThen(elected, (state) => advance(state, settings));
  const next = advanced.state.role;
  return next.kind === "leader" ? withHeartbeats(next.followers, advanced, settings) : advanced;
}

/** Appends an entry of the current term. */
export function appendEntry(state: ServerState, content: Content): ServerState {
  return { ...state, log: appended(state.log, { term: state.currentTerm, content }) };
}

/** Appends and replicates commands from this server's clients, or those that another server has forwarded. */
export function appendCommands(
  state: ServerState,
  role: Leader,
  commands: readonly ClientCommand[],
  settings: NodeSettings,
): StepResult {
  if (role.successor !== null) return unchanged(state); // The sender retries with the next leader.
  const next = withCommands(state, role, commands);
  return next === state ? unchanged(state) : advance(next, settings);
}

/** Appends the commands that have been neither executed nor already appended in this term. */
function withCommands(state: ServerState, role: Leader, commands: readonly ClientCommand[]): ServerState {
  const { fresh, logged: seen } = withoutDuplicates(commands, role.seen, state.replica.sessions);
  if (fresh.length === 0) return state;
  const next = fresh.reduce((next, command) => appendEntry(next, { kind: "command", ...command }), state);
  return { ...next, role: { ...role, seen } };
}

/** Handles a follower's reply, which may allow the leader to commit and to send more entries. */
export function onAppendReply(
  state: ServerState,
  from: NodeId,
  reply: AppendEntriesReply | InstallSnapshotReply,
  settings: NodeSettings,
): StepResult {
  const { role } = state;
  if (role.kind !== "leader" || reply.term !== state.currentTerm) return unchanged(state);
  const position = role.followers.findIndex(({ node }) => node === from);
  const before = role.followers[position];
  if (before === undefined) return unchanged(state);
  const heard = withNode(role.heard, from);
  const progress = progressAfter(before, reply, state.log);
  if (progress !== before) assertProgress(before, progress);
  if (progress === before && heard === role.heard) return unchanged(state);
  const followers = progress === before ? role.followers : role.followers.with(position, progress);
  return advance({ ...state, role: { ...role, heard, followers } }, settings);
}

/** Commits and replicates as far as possible, and then completes a pending leadership transfer or removal of the leader. */
export function advance(state: ServerState, settings: NodeSettings): StepResult {
  const result = andThen(advanceCommitIndex(state, settings), (state) => replicate(state, settings));
  const announced = settings.tellsCommit ? announceCommitIndex(result, settings) : result;
  const handed = andThen(announced, (state) => sendTimeoutNow(state, settings));
  return andThen(handed, (state) => stepDownIfRemoved(state, settings));
}

/** Advances commitIndex to the highest index that a majority has stored (figure 2, "Rules for Servers"). */
function advanceCommitIndex(state: ServerState, settings: NodeSettings): StepResult {
  const { role, log, currentTerm } = state;
  const { rules, self } = settings;
  if (role.kind !== "leader") return unchanged(state);
  const matched = membersOf(state).map((node) => ({
    node,
    matchIndex:
      node === self
        ? lastIndex(log)
        : (role.followers.find((progress) => progress.node === node)?.matchIndex ?? 0),
  }));
  const commitIndex = rules.agreedIndex(matched, self);
  const isHigher = commitIndex > commitIndexOf(state) && rules.mayCommit(log, currentTerm, commitIndex);
  return isHigher ? applyUpTo(state, commitIndex, settings) : unchanged(state);
}

/** Announces commitIndex to the followers that hold committed entries but have not yet been told that those are committed. */
function announceCommitIndex(result: StepResult, settings: NodeSettings): StepResult {
  const { role } = result.state;
  if (role.kind !== "leader") return result;
  const followers = role.followers.map((progress) => {
    const announced = Math.min(commitIndexOf(result.state), progress.matchIndex);
    return progress.mode === "replicating" && announced > progress.told
      ? { ...progress, told: announced }
      : progress;
  });
  const uninformed = followers.filter((progress, position) => progress !== role.followers[position]);
  if (uninformed.length === 0) return result;
  const state: ServerState = { ...result.state, role: { ...role, followers } };
  return withHeartbeats(uninformed, { ...result, state }, settings);
}

/** Sends an empty AppendEntries to each of these followers that gets no other message in this step. */
function withHeartbeats(
  followers: readonly Progress[],
  result: StepResult,
  settings: NodeSettings,
): StepResult {
  const sent = new Set(result.effects.flatMap((effect) => (effect.kind === "send" ? [effect.to] : [])));
  const others = followers.filter(({ node }) => !sent.has(node));
  return and(
    result,
    others.map((progress) => emptyAppendEntries(result.state, progress, settings)),
  );
}

/** A removed leader steps down once the configuration without it has been committed (thesis, section 4.2.2). */
function stepDownIfRemoved(state: ServerState, settings: NodeSettings): StepResult {
  const isOver = state.pending.length === 0 && !state.replica.members.includes(settings.self);
  return isOver && state.role.kind === "leader" ? stepDown(state, settings) : unchanged(state);
}

function stepDown(state: ServerState, settings: NodeSettings): StepResult {
  return {
    state: { ...state, role: { kind: "follower", leader: null } },
    effects: [electionTimer("election", settings)],
  };
}

/** Sends TimeoutNow to the target of a leadership transfer, as soon as it has the whole log. */
export function sendTimeoutNow(state: ServerState, settings: NodeSettings): StepResult {
  const { role, currentTerm: term, log } = state;
  if (role.kind !== "leader" || role.successor === null || role.successor.isTold) return unchanged(state);
  const { successor, followers } = role;
  const matched = followers.find(({ node }) => node === successor.node)?.matchIndex ?? 0;
  if (matched < lastIndex(log)) return unchanged(state);
  const message = { kind: "timeout-now" as const, term, leaderId: settings.self };
  return {
    state: { ...state, role: { ...role, successor: { ...successor, isTold: true } } },
    effects: [{ kind: "send", to: successor.node, message }],
  };
}

/**
 * Sends heartbeats, and retransmits whatever has gone unacknowledged since the previous heartbeat. With `checkQuorum`,
 * the leader steps down if no majority has responded for an election timeout.
 */
export function onHeartbeatTimer(state: ServerState, settings: NodeSettings): StepResult {
  const { role } = state;
  if (role.kind !== "leader") return unchanged(state);
  const { heartbeat, electionTimeout } = settings.timing;
  const hasQuorum = isMajority(role.heard, membersOf(state));
  const unheard = hasQuorum ? 0 : role.unheard + 1;
  if (settings.checkQuorum && unheard > Math.ceil(electionTimeout.min / heartbeat))
    return stepDown(state, settings);
  const next: Leader = {
    ...role,
    successor: tickTransfer(role.successor, Math.ceil(electionTimeout.min / heartbeat)),
    unheard,
    heard: hasQuorum ? [settings.self] : role.heard,
    followers: role.followers.map(detectLoss),
  };
  const repeated = replicate({ ...state, role: next }, settings);
  const heartbeats = next.followers.map((progress) => emptyAppendEntries(state, progress, settings));
  return { state: repeated.state, effects: [...heartbeats, ...repeated.effects, heartbeatTimer(settings)] };
}

/** Aborts a leadership transfer that takes longer than an election timeout (thesis, section 3.10). */
function tickTransfer(successor: Successor | null, maxHeartbeats: number): Successor | null {
  if (successor === null || successor.heartbeats >= maxHeartbeats) return null;
  return { ...successor, heartbeats: successor.heartbeats + 1 };
}

/** Presumes that a message is lost if it has been in flight since the previous heartbeat, and goes back to probing. */
function detectLoss(progress: Progress): Progress {
  const { inFlight, oldest, mode, nextIndex, matchIndex } = progress;
  const first = inFlight[0] ?? null;
  if (first === null || first !== oldest) return oldest === first ? progress : { ...progress, oldest: first };
  return probedFrom(progress, mode === "probing" ? nextIndex : matchIndex + 1);
}
