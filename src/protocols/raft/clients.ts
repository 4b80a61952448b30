import {
  andThen,
  broadcast,
  itemAt,
  itemsFrom,
  retryTimer,
  submitWaiting,
  unchanged,
  withItem,
  withNode,
  type ClientCommand,
  type LogAccess,
  type NodeId,
} from "../core/index.ts";
import { appendCommands } from "./leader.ts";
import { membersOf, othersOf } from "./members.ts";
import type { ConfirmReply, ReadIndex, ReadName } from "./messages.ts";
import { submitReconfiguration } from "./reconfigure.ts";
import {
  isIdle,
  type Action,
  type Confirming,
  type Leader,
  type NodeSettings,
  type PendingRead,
  type ServerState,
  type StepResult,
} from "./vocabulary.ts";
import { commitIndexOf } from "./log.ts";

/**
 * Gives the shared client handlers access to the Raft log. Clients may contact any server, which forwards their commands to the
 * leader, whereas in the paper it redirects the client (section 8).
 */
export function logAccess(settings: NodeSettings): LogAccess<ServerState, unknown, unknown, Action> {
  return {
    sessionsOf: ({ replica }) => replica.sessions,
    submit: (state, commands) => submit(state, commands, settings),
    isIdle,
    retryTimer: retryTimer(settings.timing.retry),
  };
}

/** Appends the commands if this server is the leader, and otherwise forwards them to the leader if it knows one. */
function submit(state: ServerState, commands: readonly ClientCommand[], settings: NodeSettings): StepResult {
  const { role } = state;
  if (role.kind === "leader") return appendCommands(state, role, commands, settings);
  if (role.kind !== "follower" || role.leader === null) return unchanged(state);
  return { state, effects: [{ kind: "send", to: role.leader, message: { kind: "forward", commands } }] };
}

/** Submits all pending commands, reads and membership changes. */
export function submitAll(state: ServerState, settings: NodeSettings): StepResult {
  const result = andThen(submitWaiting(state, logAccess(settings)), (state) =>
    submitReconfiguration(state, settings),
  );
  return andThen(result, (state) => submitReads(state, settings));
}

/** Asks the leader again about the reads that have no read index yet. */
export function submitReads(state: ServerState, settings: NodeSettings): StepResult {
  return itemsFrom(state.reads)
    .filter(({ item }) => item.readIndex === null)
    .reduce(
      (result: StepResult, { item }) => andThen(result, (state) => submitRead(state, item, settings)),
      unchanged(state),
    );
}

export function submitRead(
  state: ServerState,
  { client, sequence }: PendingRead,
  settings: NodeSettings,
): StepResult {
  const { role } = state;
  const name: ReadName = { server: settings.self, client, sequence };
  if (role.kind === "leader") return onReadIndex(state, { kind: "read-index", ...name }, settings);
  if (role.kind !== "follower" || role.leader === null) return unchanged(state);
  return { state, effects: [{ kind: "send", to: role.leader, message: { kind: "read-index", ...name } }] };
}

/** Handles a request for a read index. A server that does not lead ignores it, and the sender retries. */
export function onReadIndex(
  state: ServerState,
  { server, client, sequence }: ReadIndex,
  settings: NodeSettings,
): StepResult {
  const { role, currentTerm: term } = state;
  if (role.kind !== "leader" || !settings.rules.knowsCommitIndex(state)) return unchanged(state);
  const name: ReadName = { server, client, sequence };
  const known = role.confirming.find((other) => isSame(other, name));
  const read = known ?? { ...name, readIndex: commitIndexOf(state), confirmedBy: [settings.self] };
  const confirming = known === undefined ? [...role.confirming, read] : role.confirming;
  const isConfirmed = settings.rules.isStillLeader(read.confirmedBy, membersOf(state));
  const asked = isConfirmed
    ? []
    : othersOf(state, settings.self).filter((node) => !read.confirmedBy.includes(node));
  const result: StepResult = {
    state: { ...state, role: { ...role, confirming } },
    effects: broadcast(asked, { kind: "confirm" as const, term, leaderId: settings.self, ...name }),
  };
  return andThen(result, (state) => replyIfConfirmed(state, read, settings));
}

export function onConfirmReply(
  state: ServerState,
  from: NodeId,
  message: ConfirmReply,
  settings: NodeSettings,
): StepResult {
  const { role } = state;
  if (role.kind !== "leader" || message.term !== state.currentTerm) return unchanged(state);
  const position = role.confirming.findIndex((read) => isSame(read, message));
  const before = role.confirming[position];
  if (before === undefined) return unchanged(state);
  const read = { ...before, confirmedBy: withNode(before.confirmedBy, from) };
  const confirming = role.confirming.with(position, read);
  return replyIfConfirmed({ ...state, role: { ...role, confirming } }, read, settings);
}

/** Once a majority has confirmed the leadership, sends the read index to the server that received the read. */
function replyIfConfirmed(state: ServerState, read: Confirming, settings: NodeSettings): StepResult {
  const { role } = state;
  if (role.kind !== "leader" || !settings.rules.isStillLeader(read.confirmedBy, membersOf(state)))
    return unchanged(state);
  const { server, client, sequence, readIndex } = read;
  const confirming: Leader["confirming"] = role.confirming.filter((other) => !isSame(other, read));
  const next: ServerState = { ...state, role: { ...role, confirming } };
  if (server === settings.self) return unchanged(withReadIndex(next, read, readIndex));
  const message = { kind: "read-index-reply" as const, server, client, sequence, readIndex };
  return { state: next, effects: [{ kind: "send", to: server, message }] };
}

/** Records the read index that the leader has supplied for a pending read. */
export function withReadIndex(
  state: ServerState,
  { client, sequence }: ReadName,
  readIndex: number,
): ServerState {
  const read = itemAt(state.reads, client);
  if (read === null || read.sequence !== sequence || read.readIndex !== null) return state;
  return { ...state, reads: withItem(state.reads, client, { ...read, readIndex }) };
}

const isSame = (one: ReadName, other: ReadName): boolean =>
  one.server === other.server && one.client === other.client && one.sequence === other.sequence;
