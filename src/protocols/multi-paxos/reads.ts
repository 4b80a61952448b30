import {
  and,
  andThen,
  broadcast,
  endOf,
  itemAt,
  itemsFrom,
  retryTimer,
  unchanged,
  withItem,
  withNode,
  withoutItem,
  type NodeId,
  type Time,
} from "../core/index.ts";
import { isIdle, onExecute } from "./clients.ts";
import { otherMembers, quorumsInForce, voters } from "./members.ts";
import type { Read, ReadPath, ReadQuestion, ReadSlot } from "./messages.ts";
import type { Slot } from "./values.ts";
import type { Action, NodeSettings, NodeState, PendingRead, StepResult } from "./vocabulary.ts";

/**
 * Serves a read without a log entry. The node asks either the leader that holds the lease, or a quorum that intersects
 * every phase-2 quorum, how far it must apply the log. Once it has applied that far, it answers from its own replica.
 *
 * @throws RangeError if the kind of read is disabled.
 */
export function onRead(
  state: NodeState,
  { client, sequence, command, by }: Read,
  now: Time,
  settings: NodeSettings,
): StepResult {
  if (by !== "log" && settings.without.includes("reads")) {
    throw new RangeError(
      `Client ${client} requested a ${by} read, but "reads" is listed in the \`without\` option. Use by: "log".`,
    );
  }
  if (by === "lease" && settings.clockDrift === null) {
    throw new RangeError(
      `Client ${client} requested a lease read, but leases are disabled. Set clockDrift to enable them.`,
    );
  }
  const session = itemAt(state.replica.sessions, client);
  if (by === "log" || (session !== null && session.sequence >= sequence)) {
    return onExecute(state, { kind: "execute", client, sequence, command }, settings);
  }
  const asked = itemAt(state.reads, client);
  if (asked !== null && asked.sequence >= sequence) return unchanged(state);
  const read = withOwnResponse(state, { client, sequence, command, by, told: [], upTo: 0 }, now, settings);
  if (isReady(state, read, settings)) return answer(state, read, settings);
  const next: NodeState = { ...state, reads: withItem(state.reads, client, read) };
  const result: StepResult = { state: next, effects: readRequests(next, read, settings) };
  return isIdle(state) ? and(result, [retryTimer(settings.timing.retry)]) : result;
}

export function onReadSlot(
  state: NodeState,
  from: NodeId,
  { client, sequence, by, slot }: ReadSlot,
  settings: NodeSettings,
): StepResult {
  const asked = itemAt(state.reads, client);
  if (asked === null || asked.sequence !== sequence || asked.by !== by) return unchanged(state);
  const read = withResponse(asked, from, slot, settings);
  if (read === asked) return unchanged(state);
  if (isReady(state, read, settings)) return answer(state, read, settings);
  return { state: { ...state, reads: withItem(state.reads, client, read) }, effects: [] };
}

/** Answers the reads that have become ready because this step applied slots or renewed the lease. */
export function answerReads(
  before: NodeState,
  result: StepResult,
  now: Time,
  settings: NodeSettings,
): StepResult {
  const { reads, replica, role } = result.state;
  if (reads.root === null || (replica === before.replica && role === before.role)) return result;
  return itemsFrom(reads).reduce(
    (result, { item }) =>
      andThen(result, (state) => {
        const read = withOwnResponse(state, item, now, settings);
        return isReady(state, read, settings) ? answer(state, read, settings) : unchanged(state);
      }),
    result,
  );
}

/**
 * Retries the pending reads. A quorum read that has all its responses may be waiting for a slot that an earlier leader left
 * unfinished. That slot may not be chosen until another command arrives, so the read is submitted as a command itself.
 */
export function repeatReads(state: NodeState, settings: NodeSettings): StepResult {
  return itemsFrom(state.reads).reduce(
    (result: StepResult, { item: read }) =>
      andThen(result, (state) =>
        read.by === "quorum" && hasReadIndex(state, read, settings)
          ? putInLog(state, read, settings)
          : { state, effects: readRequests(state, read, settings) },
      ),
    unchanged(state),
  );
}

function answer(state: NodeState, read: PendingRead, settings: NodeSettings): StepResult {
  const { client, sequence, command, by } = read;
  const { next, service } = state.replica;
  const { state: after, result } = settings.service.apply(service, command);
  if (after !== service) return putInLog(state, read, settings);
  return {
    state: withoutRead(state, client),
    effects: [{ kind: "decide", decision: { kind: "read", client, sequence, by, slot: next, result } }],
  };
}

/** Submits the read as an ordinary command, with the same sequence number. */
function putInLog(
  state: NodeState,
  { client, sequence, command }: PendingRead,
  settings: NodeSettings,
): StepResult {
  return onExecute(withoutRead(state, client), { kind: "execute", client, sequence, command }, settings);
}

function withoutRead(state: NodeState, client: number): NodeState {
  const reads = withoutItem(state.reads, client);
  return reads === state.reads ? state : { ...state, reads };
}

function readRequests(state: NodeState, read: PendingRead, settings: NodeSettings): readonly Action[] {
  const { role } = state;
  const { client, sequence, by, told } = read;
  const leader = role.kind === "following" && role.leader !== null ? [role.leader.node] : [];
  const sources = by === "lease" ? leader : otherMembers(state, settings);
  const asked = sources.filter((node) => node !== settings.self && !told.includes(node));
  return broadcast(asked, { kind: "read" as const, client, sequence, by });
}

/**
 * The read index that this node reports: the slot below which a reader must apply the log. Returns null for a lease read if this
 * node may not serve reads from a lease.
 */
function readIndexOf(state: NodeState, by: ReadPath, now: Time, { rules }: NodeSettings): Slot | null {
  switch (by) {
    case "lease":
      return rules.mayServe(state, now) ? state.replica.next : null;
    case "quorum":
      return Math.max(state.replica.next, endOf(state.log));
  }
}

/** Adds this node's own response to a pending read. */
function withOwnResponse(
  state: NodeState,
  read: PendingRead,
  now: Time,
  settings: NodeSettings,
): PendingRead {
  if (hasReadIndex(state, read, settings)) return read;
  const slot = readIndexOf(state, read.by, now, settings);
  return slot === null ? read : withResponse(read, settings.self, slot, settings);
}

function withResponse(read: PendingRead, node: NodeId, slot: Slot, { rules }: NodeSettings): PendingRead {
  const told = withNode(read.told, node);
  if (told === read.told) return read;
  return { ...read, told, upTo: read.told.length === 0 ? slot : rules.readsUpTo(read.upTo, slot) };
}

/**
 * Whether the node has enough responses to know how far it must apply the log. A quorum read needs responses from a phase-1
 * quorum of the current members. This is recomputed each time, because the membership may change while the read waits.
 */
function hasReadIndex(state: NodeState, { by, told }: PendingRead, settings: NodeSettings): boolean {
  const quorums = quorumsInForce(state, settings);
  switch (by) {
    case "lease":
      return told.length > 0;
    case "quorum":
      return quorums.isPhase1Quorum(voters(told, quorums, settings));
  }
}

function isReady(state: NodeState, read: PendingRead, settings: NodeSettings): boolean {
  return hasReadIndex(state, read, settings) && settings.rules.mayAnswer(state, read);
}

/** Tells another node how far it must apply the log before it answers a read. */
export function onReadQuestion(
  state: NodeState,
  from: NodeId,
  { by, client, sequence }: ReadQuestion,
  now: Time,
  settings: NodeSettings,
): StepResult {
  const slot = readIndexOf(state, by, now, settings);
  if (slot === null) return unchanged(state); // It holds no valid lease. The sender will retry.
  return {
    state,
    effects: [{ kind: "send", to: from, message: { kind: "read-slot", client, sequence, by, slot } }],
  };
}
