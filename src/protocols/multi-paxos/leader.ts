// Phase 2 at the leader. Every handler ends in `drive`, which applies the chosen slots and refills the window.
//
// Invariant: `inFlight[i]` is the proposal for slot `replica.next + i`, and a slot gets one value per ballot.
// Invariant: the slots reported in phase 1 are proposed first. If the promises report A in slot 3 and B in slot 5, a
// leader that has applied slots 0 to 2 proposes A, a no-op and B, and only then new commands.

import {
  and,
  andThen,
  broadcast,
  dequeued,
  emptyArray,
  emptyQueue,
  endOf,
  enqueued,
  fromIndex,
  itemAt,
  lengthOf,
  sameBallot,
  unchanged,
  waitingCommands,
  withItem,
  withNode,
  withoutDuplicates,
  type ClientCommand,
  type NodeId,
  type Time,
} from "../core/index.ts";
import { apply } from "./learner.ts";
import { leaseOfElected, leaseUnder } from "./lease.ts";
import {
  acceptRequests,
  isMember,
  latestTenure,
  otherMembers,
  pending,
  preparedFor,
  prepareRequests,
  quorumsAt,
  quorumsInForce,
  stepDown,
} from "./members.ts";
import type { Accepted } from "./messages.ts";
import { noOp, type Replica, type Slot, type SlotProposal, type Value } from "./values.ts";
import {
  heartbeatTimer,
  type Action,
  type Campaigning,
  type Leading,
  type NodeSettings,
  type NodeState,
  type StepResult,
} from "./vocabulary.ts";

/** Becomes the leader. From now on each slot needs only phase 2, until another node is elected. */
export function becomeLeader(
  state: NodeState,
  { ballot, promises, reported }: Campaigning,
  now: Time,
  settings: NodeSettings,
): StepResult {
  const { next } = state.replica;
  const open = fromIndex(reported, next);
  const role: Leading = {
    kind: "leading",
    ballot,
    promises,
    prepared: preparedFor(state, promises, settings),
    reported: open,
    inFlight: [],
    sentBefore: next,
    queue: emptyQueue,
    held: "no",
    seen: emptyArray,
    reconfigurations: pending(state),
    heard: [ballot.node],
    unheard: 0,
    responsive: promises,
    lease: leaseOfElected(next, open, now, quorumsInForce(state, settings), settings),
  };
  const elected: StepResult = {
    state: admitCommands({ ...state, role }, role, waitingCommands(state.waiting)),
    effects: [
      { kind: "cancel-timer", timer: "election" },
      ...heartbeats(state, role, now, settings),
      heartbeatTimer(settings),
    ],
  };
  return andThen(elected, (state) => drive(state, settings));
}

export function heartbeats(
  state: NodeState,
  { ballot, lease }: Leading,
  now: Time,
  settings: NodeSettings,
): StepResult["effects"] {
  const sentAt = lease && now;
  return broadcast(otherMembers(state, settings), {
    kind: "heartbeat" as const,
    ballot,
    chosenBelow: state.replica.next,
    sentAt,
  });
}

/** Queues commands from this node's clients, or those that another node has forwarded. */
export function enqueue(
  state: NodeState,
  role: Leading,
  commands: readonly ClientCommand[],
  settings: NodeSettings,
): StepResult {
  const next = admitCommands(state, role, commands);
  return next === state ? unchanged(state) : drive(next, settings);
}

/** Adds the commands to the leader's queue, except for duplicates. */
function admitCommands(state: NodeState, role: Leading, commands: readonly ClientCommand[]): NodeState {
  const { fresh, logged: seen } = withoutDuplicates(commands, role.seen, state.replica.sessions);
  if (fresh.length === 0) return state;
  const queue = fresh.reduce(enqueued<ClientCommand>, role.queue);
  return { ...state, role: { ...role, queue, seen } };
}

/** Counts an acceptance (phase 2b), after which the slot may be chosen. */
export function onAccepted(
  state: NodeState,
  from: NodeId,
  { ballot, slot }: Accepted,
  settings: NodeSettings,
): StepResult {
  const { role, replica } = state;
  const { rules } = settings;
  if (role.kind !== "leading" || !sameBallot(role.ballot, ballot)) return unchanged(state);
  const offset = slot - replica.next;
  const proposed = role.inFlight[offset];
  if (proposed === undefined) return unchanged(state);
  if (!rules.hasVote(from, quorumsAt(replica, slot, settings))) return unchanged(state);
  const acceptors = withNode(proposed.acceptors, from);
  if (acceptors === proposed.acceptors) return unchanged(state);
  const inFlight = role.inFlight.with(offset, { ...proposed, acceptors });
  return drive({ ...state, role: { ...role, inFlight } }, settings);
}

/** Applies the chosen slots, proposes in the slots that this frees in the window, and informs the other nodes. */
export function drive(state: NodeState, settings: NodeSettings): StepResult {
  let result = andThen(commit(state, settings), (state) => propose(state, settings));
  // With a quorum of one, a proposal is chosen as soon as it is made.
  while (isFirstChosen(result.state, settings)) {
    result = andThen(result, (state) => commit(state, settings));
    result = andThen(result, (state) => propose(state, settings));
  }
  const announced = sendsAccepts(result) ? result : announceChosen(state, result, settings);
  return completeReconfiguration(state, announced, settings);
}

/**
 * Whether the step sends an accept request, which carries `chosenBelow` and so makes a separate announcement unnecessary.
 */
function sendsAccepts({ effects }: StepResult): boolean {
  return effects.some((effect) => effect.kind === "send" && effect.message.kind === "accept");
}

/** Announces the slots that were chosen in this step, if there are any. */
function announceChosen(before: NodeState, result: StepResult, settings: NodeSettings): StepResult {
  const { role, replica } = result.state;
  if (role.kind !== "leading" || replica.next === before.replica.next) return result;
  const message = { kind: "chosen" as const, ballot: role.ballot, chosenBelow: replica.next };
  return and(result, broadcast(otherMembers(before, settings), message));
}

/** Applies the chosen slots in log order, although they may have been chosen in any order. */
function commit(state: NodeState, settings: NodeSettings): StepResult {
  let result: StepResult = unchanged(state);
  while (isFirstChosen(result.state, settings)) {
    result = andThen(result, (state) => apply(state, state.replica.next, settings));
    const { role } = result.state;
    if (role.kind !== "leading") return result;
    result = { ...result, state: { ...result.state, role: { ...role, inFlight: role.inFlight.slice(1) } } };
  }
  return andThen(result, (after) => onApplied(state, after, settings));
}

function isFirstChosen(state: NodeState, settings: NodeSettings): boolean {
  const { role } = state;
  const first = role.kind === "leading" ? role.inFlight[0] : undefined;
  return first !== undefined && quorumsInForce(state, settings).isPhase2Quorum(first.acceptors);
}

/** Phase 2a, in as many slots as the window allows. The leader accepts each proposal itself first. */
function propose(state: NodeState, settings: NodeSettings): StepResult {
  if (state.role.kind !== "leading") return unchanged(state);
  const { replica } = state;
  const { ballot } = state.role;
  let { role, log } = state;
  const proposals: SlotProposal[] = [];
  while (role.inFlight.length < settings.window) {
    const slot = replica.next + role.inFlight.length;
    if (settings.rules.governs(replica.tenures, slot).number > role.prepared) break;
    const choice = chooseValue(role, slot, replica, settings);
    if (choice === null) break;
    const { value } = choice;
    log = withItem(log, slot, { ballot, value });
    role = { ...choice.role, inFlight: [...role.inFlight, { value, acceptors: [ballot.node] }] };
    proposals.push({ slot, ballot, value });
  }
  const held = holdPartialBatch(role, settings);
  if (proposals.length === 0 && held.role === role) return unchanged(state);
  return {
    state: { ...state, log, role: held.role },
    effects: [...acceptRequests(proposals, state, role, settings), ...held.effects],
  };
}

/** Picks the value for a slot and removes it from the leader's queue. Returns null if there is nothing to propose. */
function chooseValue(
  role: Leading,
  slot: Slot,
  replica: Replica,
  settings: NodeSettings,
): { readonly value: Value; readonly role: Leading } | null {
  const { rules } = settings;
  if (slot < endOf(role.reported)) {
    const value = rules.adopts(role.reported, slot);
    return value && { value, role };
  }
  const isChanging = role.inFlight.some(({ value }) => value.kind === "reconfigure");
  const reconfiguration = itemAt(role.reconfigurations, latestTenure(replica).number + 1);
  if (reconfiguration !== null && !isChanging) return { value: reconfiguration, role };
  // A configuration that is chosen but not yet in force takes effect at a later slot. Fill the slots up to that one, with no-ops
  // if need be, so that it takes effect promptly.
  const isUrgent = slot < latestTenure(replica).from;
  const batch = nextBatch(role, isUrgent, settings);
  if (batch === null) return isUrgent ? { value: noOp, role } : null;
  const { taken: commands, rest: queue } = batch;
  return { value: { kind: "commands", commands }, role: { ...role, queue, reported: emptyArray } };
}

/** The commands for the next slot, or null if there are none or the batch should wait for more. */
function nextBatch({ queue, held }: Leading, isUrgent: boolean, { batch }: NodeSettings) {
  const length = lengthOf(queue);
  if (length === 0) return null;
  const isEnough = isUrgent || length >= batch.size || batch.delay === 0 || held === "long enough";
  return isEnough ? dequeued(queue, batch.size) : null;
}

/** Starts the batch timer when a partial batch begins to wait, and resets `held` when the queue is empty. */
function holdPartialBatch(
  role: Leading,
  { batch: { delay } }: NodeSettings,
): { readonly role: Leading; readonly effects: readonly Action[] } {
  const isEmpty = lengthOf(role.queue) === 0;
  if (isEmpty && role.held !== "no") return { role: { ...role, held: "no" }, effects: [] };
  if (isEmpty || delay === 0 || role.held !== "no") return { role, effects: [] };
  return {
    role: { ...role, held: "until the timer rings" },
    effects: [{ kind: "set-timer", timer: "batch", after: { min: delay, max: delay } }],
  };
}

export function onBatchTimer(state: NodeState, settings: NodeSettings): StepResult {
  const { role } = state;
  if (role.kind !== "leading" || role.held !== "until the timer rings") return unchanged(state);
  return drive({ ...state, role: { ...role, held: "long enough" } }, settings);
}

/**
 * Updates the leader after slots have been applied, if they added a configuration or ended one. The members of an added
 * configuration are asked for their promises.
 */
function onApplied(before: NodeState, state: NodeState, settings: NodeSettings): StepResult {
  const { role, replica } = state;
  if (role.kind !== "leading" || replica.tenures === before.replica.tenures) return unchanged(state);
  const prepared = preparedFor(state, role.promises, settings);
  // Only the current members count towards the lease.
  const lease = role.lease && leaseUnder(role.lease, quorumsInForce(state, settings), settings);
  const reconfigurations = fromIndex(role.reconfigurations, latestTenure(replica).number + 1);
  const next: NodeState = { ...state, role: { ...role, prepared, lease, reconfigurations } };
  const hasNewConfiguration = latestTenure(replica) !== latestTenure(before.replica);
  return { state: next, effects: hasNewConfiguration ? prepareRequests(next, role, settings) : [] };
}

/**
 * After a membership change, the leader announces the chosen slots to the old members, which may not receive its accept
 * requests. It then steps down if it is no longer a member.
 */
function completeReconfiguration(before: NodeState, result: StepResult, settings: NodeSettings): StepResult {
  const { role, replica } = result.state;
  if (role.kind !== "leading" || replica.tenures === before.replica.tenures) return result;
  const announced = sendsAccepts(result) ? announceChosen(before, result, settings) : result;
  return isMember(result.state, role.ballot.node, settings)
    ? announced
    : andThen(announced, (state) => stepDown(state, settings));
}
