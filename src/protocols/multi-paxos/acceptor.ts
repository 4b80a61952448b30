import {
  andThen,
  highestBallot,
  isAbove,
  sameBallot,
  unchanged,
  withItem,
  type Ballot,
  type NodeId,
} from "../core/index.ts";
import { submitWaiting } from "./clients.ts";
import { snapshotIfCompacted, learn, onMissing } from "./learner.ts";
import { isMember } from "./members.ts";
import type { Accept, Prepare } from "./messages.ts";
import {
  electionTimer,
  type NodeSettings,
  type NodeState,
  type Role,
  type StepResult,
} from "./vocabulary.ts";

/**
 * Phase 1b: makes one promise for all slots, and reports the proposals accepted from the candidate's first slot onwards.
 */
export function onPrepare(
  state: NodeState,
  from: NodeId,
  { ballot, from: slot }: Prepare,
  settings: NodeSettings,
): StepResult {
  const { promised } = state;
  if (promised !== null && isAbove(promised, ballot)) return refuse(state, from, ballot, promised);
  // A duplicate prepare request is answered with the same promise.
  if (!isAbove(ballot, promised)) return promise(state, from, ballot, slot, settings);
  if (settings.isSticky && settings.rules.isLoyal(state.role, from)) {
    // A removed member would keep campaigning, so send it the chosen slots from which it learns of its removal.
    const isRemoved = !isMember(state, from, settings);
    return isRemoved ? onMissing(state, from, { kind: "missing", from: slot }) : unchanged(state);
  }
  return andThen(grant(state, ballot, settings), (state) => promise(state, from, ballot, slot, settings));
}

/**
 * Raises the promise to `ballot`. Unless that is the ballot of the leader that the node already follows, the node is left without
 * a leader and waits for the election to end.
 */
function grant(state: NodeState, ballot: Ballot, settings: NodeSettings): StepResult {
  const granted: NodeState = { ...state, promised: ballot };
  if (isFollowing(state.role, ballot)) return unchanged(granted);
  return {
    state: { ...granted, role: { kind: "following", leader: null, isPatient: false } },
    effects: [electionTimer("an election's end", settings)],
  };
}

function promise(
  state: NodeState,
  to: NodeId,
  ballot: Ballot,
  from: number,
  { rules }: NodeSettings,
): StepResult {
  const chosenBelow = state.replica.next;
  const snapshot = snapshotIfCompacted(state, from);
  const accepted = rules.reports(state, snapshot === null ? from : chosenBelow);
  const message = { kind: "promise" as const, ballot, chosenBelow, accepted, snapshot };
  return { state, effects: [{ kind: "send", to, message }] };
}

/** Phase 2b: accepts the proposal, unless the node has promised a higher ballot. */
export function onAccept(
  state: NodeState,
  from: NodeId,
  { ballot, slot, value, chosenBelow }: Accept,
  settings: NodeSettings,
): StepResult {
  const { promised, replica } = state;
  if (promised !== null && isAbove(promised, ballot)) return refuse(state, from, ballot, promised);
  // A slot below `next` is already known to be chosen, and may have been compacted.
  const log = slot < replica.next ? state.log : withItem(state.log, slot, { ballot, value });
  const accepted: NodeState = { ...state, promised: highestBallot(promised, ballot), log };
  const result: StepResult = {
    state: accepted,
    effects: [{ kind: "send", to: from, message: { kind: "accepted", ballot, slot } }],
  };
  const follows = isFollowing(state.role, ballot)
    ? result
    : andThen(result, (state) => becomeFollower(state, ballot, settings));
  return andThen(follows, (state) => learn(state, ballot, chosenBelow, settings));
}

export function refuse(state: NodeState, to: NodeId, ballot: Ballot, promised: Ballot): StepResult {
  return { state, effects: [{ kind: "send", to, message: { kind: "nack", ballot, promised } }] };
}

export function isFollowing(role: Role, ballot: Ballot): boolean {
  return role.kind === "following" && role.leader !== null && sameBallot(role.leader, ballot);
}

/**
 * Follows the leader of a ballot that is at least as high as this node's promise, and resubmits pending requests to it.
 *
 * If this node was itself a leader, it must step down here. Otherwise its next proposal, made at its own lower ballot, would
 * overwrite what it has accepted at the higher one.
 */
export function becomeFollower(state: NodeState, leader: Ballot, settings: NodeSettings): StepResult {
  const follows: StepResult = {
    state: { ...state, role: { kind: "following", leader, isPatient: true } },
    effects: [electionTimer("a sign of the leader", settings)],
  };
  return andThen(follows, (state) => submitWaiting(state, settings));
}
