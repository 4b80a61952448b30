import {
  and,
  andThen,
  hasNoClients,
  itemAt,
  itemsFrom,
  loggedIn,
  retryTimer,
  unchanged,
  waitingCommands,
  withItem,
  withoutDuplicates,
  withoutItem,
  type ClientCommand,
  type LogAccess,
  type NodeId,
} from "../core/index.ts";
import { appended, deliverUpTo, lastZxid, newLeader } from "./history.ts";
import {
  compareZxids,
  noZxid,
  type Ack,
  type AckLeader,
  type CommitLeader,
  type Epoch,
  type Message,
  type Propose,
  type Zxid,
} from "./messages.ts";
import {
  electionTimer,
  send,
  type Action,
  type Following,
  type Leading,
  type NodeSettings,
  type ProcessState,
  type StepResult,
} from "./vocabulary.ts";

/** The maximum number of proposals that are retransmitted to a follower at once. */
const maxRetransmissions = 64;

/** Once a quorum has synchronised, the initial history of the epoch is committed and phase 3 begins. */
export function establish(state: ProcessState, role: Leading, settings: NodeSettings): StepResult {
  const synchronised = role.synced.filter((length) => length !== null).length;
  if (!settings.rules.mayBroadcast(synchronised, settings.quorum)) return unchanged({ ...state, role });
  const { replica, log } = state;
  const undelivered = itemsFrom(log, replica.delivered).map(({ item }) => item.command);
  const requested = loggedIn(replica.sessions, undelivered);
  const next: Leading = { ...role, phase: "broadcast", requested };
  const delivered = deliverUpTo({ ...state, role: next }, zxidBefore(state, role.initial), settings);
  const leads: StepResult = andThen(delivered, (state) => ({
    state,
    effects: [
      { kind: "cancel-timer", timer: "election" },
      ...sendToFollowers(next, settings, {
        kind: "commit-ld",
        epoch: role.epoch,
        zxid: lastDelivered(state),
      }),
    ],
  }));
  return andThen(leads, (state) => propose(state, next, waitingCommands(state.waiting), settings));
}

/** Assigns zxids to the commands in their order of arrival, and proposes them. */
export function propose(
  before: ProcessState,
  role: Leading,
  commands: readonly ClientCommand[],
  settings: NodeSettings,
): StepResult {
  const { fresh, logged: requested } = withoutDuplicates(commands, role.requested, before.replica.sessions);
  if (fresh.length === 0) return unchanged(before);
  let state = before;
  const { epoch, initial } = role;
  const effects: Action[] = [];
  for (const command of fresh) {
    const transaction = { zxid: { epoch, counter: state.length - initial + 1 }, command };
    state = appended(state, transaction);
    effects.push(...sendToFollowers(role, settings, { kind: "propose", epoch, transaction }));
  }
  const synced = role.synced.with(settings.self, state.length);
  return { state: { ...state, role: { ...role, requested, synced } }, effects };
}

/** Sends to all followers that have synchronised with this leader. */
function sendToFollowers({ synced }: Leading, settings: NodeSettings, message: Message): readonly Action[] {
  return synced.flatMap((length, process) =>
    length === null || process === settings.self ? [] : [send(process, message)],
  );
}

/**
 * Phase 3: a follower accepts proposals in zxid order. The paper assumes FIFO channels; here, a proposal that arrives
 * early is buffered until its predecessors have arrived.
 */
export function onPropose(
  state: ProcessState,
  from: NodeId,
  propose: Propose,
  settings: NodeSettings,
): StepResult {
  const { role } = state;
  if (role.kind !== "following" || !settings.rules.takes(state, from, propose)) return unchanged(state);
  const { epoch, transaction } = propose;
  const { counter } = transaction.zxid;
  const isNew = counter >= nextCounter(state, epoch);
  const early = isNew ? withItem(role.early, counter, transaction) : role.early;
  const accepted = acceptInOrder(state, { ...role, early }, epoch);
  const last = lastZxid(accepted);
  const isEarly = isNew && accepted.length === state.length;
  const ack: readonly Action[] = isEarly ? [] : [send(from, { kind: "ack", epoch, zxid: last })];
  const delivered = deliverUpTo(accepted, role.committed, settings);
  return { state: delivered.state, effects: [...ack, ...delivered.effects, electionTimer(settings)] };
}

/** The counter of the next proposal in the epoch. */
function nextCounter(state: ProcessState, epoch: Epoch): number {
  const last = lastZxid(state);
  return last.epoch === epoch ? last.counter + 1 : 1;
}

function acceptInOrder(before: ProcessState, role: Following, epoch: Epoch): ProcessState {
  let state = before;
  let { early } = role;
  for (;;) {
    const counter = nextCounter(state, epoch);
    const next = itemAt(early, counter);
    if (next === null) return { ...state, role: { ...role, early } };
    state = appended(state, next);
    early = withoutItem(early, counter);
  }
}

/** Handles ACK-LD or ACK, with which a follower reports that it has synchronised or has accepted a proposal. */
export function onAck(
  state: ProcessState,
  from: NodeId,
  ack: Ack | AckLeader,
  settings: NodeSettings,
): StepResult {
  const { role } = state;
  if (role.kind !== "leading" || role.phase === "discovery") return unchanged(state);
  if (!settings.rules.counts(ack, role.epoch)) return unchanged(state);
  const before = role.synced[from] ?? null;
  const length = Math.max(before ?? 0, lengthUpTo(ack, role.initial));
  if (length === before) return unchanged(state);
  const next: Leading = { ...role, synced: role.synced.with(from, length) };
  if (next.phase === "synchronisation") return establish(state, next, settings);
  const result = commit({ ...state, role: next }, next, settings);
  return before === null ? and(result, catchUp(result.state, next, from, length)) : result;
}

/** The length of the history that a follower acknowledges, given that the epoch began with `initial` transactions. */
function lengthUpTo({ epoch, zxid }: Ack | AckLeader, initial: number): number {
  return zxid.epoch === epoch ? initial + zxid.counter : initial;
}

/** Delivers the transactions that a quorum has acknowledged, and sends COMMIT to the followers. */
function commit(state: ProcessState, role: Leading, settings: NodeSettings): StepResult {
  const lengths = role.synced.map((length) => length ?? 0).toSorted((a, b) => b - a);
  const committed = lengths[settings.quorum - 1] ?? 0;
  if (committed <= state.replica.delivered) return unchanged(state);
  const zxid = zxidBefore(state, Math.min(committed, state.length));
  return and(
    deliverUpTo(state, zxid, settings),
    sendToFollowers(role, settings, { kind: "commit", epoch: role.epoch, zxid }),
  );
}

/** Handles COMMIT-LD or COMMIT: delivers all transactions up to this zxid. */
export function onCommit(
  state: ProcessState,
  from: NodeId,
  { epoch, zxid }: Pick<CommitLeader, "epoch" | "zxid">,
  settings: NodeSettings,
): StepResult {
  const { role, current } = state;
  const isSynchronised =
    role.kind === "following" && role.leader === from && role.phase === "broadcast" && epoch === current;
  if (!isSynchronised) return unchanged(state);
  const committed = compareZxids(zxid, role.committed) > 0 ? zxid : role.committed;
  const known = { ...state, role: { ...role, committed } };
  return and(deliverUpTo(known, zxid, settings), [electionTimer(settings)]);
}

/** Sends a late follower the last committed zxid, and the proposals that were made while it was synchronising. */
function catchUp(state: ProcessState, { epoch }: Leading, to: NodeId, length: number): readonly Action[] {
  return [
    send(to, { kind: "commit-ld", epoch, zxid: lastDelivered(state) }),
    ...proposals(state, to, length, state.length),
  ];
}

function proposals(state: ProcessState, to: NodeId, from: number, until: number): readonly Action[] {
  const count = from < state.logStart ? 0 : Math.max(0, Math.min(maxRetransmissions, until - from));
  return Array.from({ length: count }, (_, index): Action => {
    const transaction = itemAt(state.log, from + index)!;
    const propose: Propose = { kind: "propose", epoch: transaction.zxid.epoch, transaction };
    return send(to, propose);
  });
}

/**
 * Retransmits the proposals that a responsive follower has not acknowledged since the last heartbeat, or sends the whole
 * history if they have been compacted.
 */
export function unacknowledged(
  state: ProcessState,
  { synced, sentBefore, heard }: Leading,
  settings: NodeSettings,
): readonly Action[] {
  return synced.flatMap((length, process) => {
    if (length === null || process === settings.self || !heard.includes(process)) return [];
    const isCut = length < Math.min(state.logStart, sentBefore);
    return isCut ? [send(process, newLeader(state))] : proposals(state, process, length, sentBefore);
  });
}

const zxidBefore = ({ log }: ProcessState, position: number): Zxid =>
  itemAt(log, position - 1)?.zxid ?? noZxid;

/** The last transaction that this process knows to be committed. */
export const lastDelivered = (state: ProcessState): Zxid => zxidBefore(state, state.replica.delivered);

/** Gives the shared client handlers access to the history. Clients may contact any process, as in ZooKeeper. */
export function logAccess(settings: NodeSettings): LogAccess<ProcessState, unknown, unknown, Action> {
  return {
    sessionsOf: ({ replica }) => replica.sessions,
    submit: (state, commands) => submit(state, commands, settings),
    isIdle: hasNoClients,
    retryTimer: retryTimer(settings.timing.retry),
  };
}

/** Proposes the commands if this process is the primary, and otherwise forwards them to the primary if it knows one. */
function submit(state: ProcessState, commands: readonly ClientCommand[], settings: NodeSettings): StepResult {
  const { role } = state;
  if (role.kind === "looking" || role.phase !== "broadcast") return unchanged(state);
  if (role.kind === "leading") return propose(state, role, commands, settings);
  return { state, effects: [send(role.leader, { kind: "request", commands })] };
}
