/** Phases 1 and 2, discovery and synchronisation, in which a new leader recovers the history. */
import {
  and,
  andThen,
  emptyArray,
  itemsFrom,
  submitWaiting,
  unchanged,
  withItem,
  withNode,
  type NodeId,
} from "../core/index.ts";
import { establish, logAccess } from "./broadcast.ts";
import { adopt, historyOf, lastZxid, newLeader } from "./history.ts";
import type { AckEpoch, CurrentEpoch, NewEpoch, NewLeader } from "./messages.ts";
import {
  electionTimer,
  send,
  type Following,
  type Leading,
  type NodeSettings,
  type ProcessState,
  type StepResult,
} from "./vocabulary.ts";

/**
 * Phase 1 at the leader: handles a prospective follower's CEPOCH. Returns null if the follower has accepted a later epoch
 * than the leader's, in which case a new election is needed.
 *
 * A process that joins after the epoch has begun receives NEWEPOCH and NEWLEADER together (algorithm 3, last part).
 */
export function onCurrentEpoch(
  state: ProcessState,
  role: Leading,
  from: NodeId,
  { epoch }: CurrentEpoch,
  settings: NodeSettings,
): StepResult | null {
  if (role.epoch === 0) {
    const epochs = withItem(role.epochs, from, epoch);
    return discover({ ...state, role: { ...role, epochs } }, settings);
  }
  if (epoch > role.epoch) return null;
  const begins: StepResult = { state, effects: [send(from, { kind: "newepoch", epoch: role.epoch })] };
  return role.phase === "discovery" ? begins : and(begins, [send(from, newLeader(state))]);
}

/** Proposes a new epoch once a quorum has sent CEPOCH. The leader accepts that epoch first. */
export function discover(state: ProcessState, settings: NodeSettings): StepResult {
  const { role } = state;
  if (role.kind !== "leading") return unchanged(state);
  const reports = itemsFrom(role.epochs);
  if (reports.length < settings.quorum) return unchanged(state);
  const epoch = settings.rules.nextEpoch(reports.map(({ item }) => item));
  const accepted = { ...state, accepted: { epoch, leader: settings.self }, role: { ...role, epoch } };
  const proposes: StepResult = {
    state: accepted,
    effects: reports
      .filter(({ index }) => index !== settings.self)
      .map(({ index }) => send(index, { kind: "newepoch", epoch })),
  };
  return andThen(proposes, (state) => onAckEpoch(state, settings.self, ackEpoch(state), settings));
}

/** A follower acknowledges the epoch, and no longer takes part in earlier ones. */
export function onNewEpoch(
  state: ProcessState,
  from: NodeId,
  { epoch }: NewEpoch,
  settings: NodeSettings,
): StepResult {
  const { role, accepted } = state;
  if (role.kind !== "following" || role.leader !== from || role.phase === "broadcast")
    return unchanged(state);
  if (!settings.rules.mayAccept(accepted, epoch, from)) return unchanged(state);
  const accepts = { ...state, accepted: { epoch, leader: from } };
  return { state: accepts, effects: [send(from, ackEpoch(accepts)), electionTimer(settings)] };
}

function ackEpoch(state: ProcessState): AckEpoch {
  const { accepted, current } = state;
  return { kind: "ack-e", epoch: accepted.epoch, current, history: historyOf(state) };
}

/** Handles ACK-E. Once a quorum has acknowledged the epoch, the leader selects the most recent of their histories. */
export function onAckEpoch(
  state: ProcessState,
  from: NodeId,
  message: AckEpoch,
  settings: NodeSettings,
): StepResult {
  const { role } = state;
  if (role.kind !== "leading" || role.phase !== "discovery" || role.epoch !== message.epoch)
    return unchanged(state);
  const acknowledged = withNode(role.acknowledged, from);
  const isBetter = role.best === null || settings.rules.prefers(message, role.best);
  const best = isBetter ? message : role.best;
  const next: Leading = { ...role, acknowledged, best };
  return acknowledged.length < settings.quorum
    ? unchanged({ ...state, role: next })
    : synchronise(state, next, settings);
}

/** Phase 2: the leader adopts the most recent history and sends it to its followers (NEWLEADER). */
function synchronise(state: ProcessState, role: Leading, settings: NodeSettings): StepResult {
  const adopted = role.best === null ? unchanged(state) : adopt(state, role.best.history);
  return andThen(adopted, (state) => {
    const { length } = state;
    const leading: Leading = {
      ...role,
      phase: "synchronisation",
      best: null,
      initial: length,
      synced: role.synced.with(settings.self, length),
      sentBefore: length,
    };
    const next = { ...state, current: role.epoch, role: leading };
    const followers = role.acknowledged.filter((process) => process !== settings.self);
    const begins: StepResult = {
      state: next,
      effects: followers.map((process) => send(process, newLeader(next))),
    };
    return andThen(begins, (state) => establish(state, leading, settings));
  });
}

/** A follower adopts the leader's history, and writes it to disk together with the epoch (ACK-LD). */
export function onNewLeader(
  before: ProcessState,
  from: NodeId,
  { epoch, history }: NewLeader,
  settings: NodeSettings,
): StepResult {
  const { role, accepted } = before;
  if (role.kind !== "following" || role.leader !== from || epoch < accepted.epoch) return unchanged(before);
  const theirs = settings.rules.synchronised(before, epoch, history);
  const adopted = theirs === null ? unchanged(before) : adopt(before, theirs);
  const isFirst = role.phase === "discovery";
  return andThen(adopted, (state) => {
    const early = epoch === before.current ? role.early : emptyArray;
    const next: Following = { ...role, phase: "broadcast", early };
    const synchronised = { ...state, accepted: { epoch, leader: from }, current: epoch, role: next };
    const acknowledges: StepResult = {
      state: synchronised,
      effects: [send(from, { kind: "ack-ld", epoch, zxid: lastZxid(synchronised) }), electionTimer(settings)],
    };
    return isFirst
      ? andThen(acknowledges, (state) => submitWaiting(state, logAccess(settings)))
      : acknowledges;
  });
}
