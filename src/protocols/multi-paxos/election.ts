import {
  and,
  andThen,
  broadcast,
  highestBallot,
  isAbove,
  itemAt,
  itemsFrom,
  nextBallot,
  sameBallot,
  unchanged,
  waitingCommands,
  withItem,
  withNode,
  type NodeId,
  type NodeSet,
  type SparseArray,
  type Time,
} from "../core/index.ts";
import { drive, becomeLeader } from "./leader.ts";
import { installSnapshot, learnChosen } from "./learner.ts";
import { withReported } from "./lease.ts";
import {
  isMember,
  latestTenure,
  otherMembers,
  pending,
  preparedFor,
  prepareRequests,
  quorumsInForce,
  stepDown,
  voters,
} from "./members.ts";
import type { Nack, Promise } from "./messages.ts";
import type { Proposal, SlotProposal } from "./values.ts";
import {
  electionTimer,
  heartbeatTimer,
  type Campaigning,
  type Leading,
  type NodeSettings,
  type NodeState,
  type StepResult,
} from "./vocabulary.ts";

/**
 * Handles an election timeout. A follower first waits a random time, in which another node may campaign, and then
 * campaigns.
 */
export function onElectionTimer(state: NodeState, now: Time, settings: NodeSettings): StepResult {
  const { role } = state;
  if (role.kind === "leading") return unchanged(state);
  if (!isMember(state, settings.self, settings)) return askMembers(state, settings);
  if (role.kind === "following" && role.isPatient) {
    return {
      state: { ...state, role: { kind: "following", leader: null, isPatient: false } },
      effects: [electionTimer("its turn", settings)],
    };
  }
  return campaign(state, now, settings);
}

/** Phase 1a. The node persists its own promise before it sends the ballot, so that it never uses a ballot twice. */
function campaign(state: NodeState, now: Time, settings: NodeSettings): StepResult {
  const ballot = nextBallot(settings.self, state.promised);
  const role: Campaigning = { kind: "campaigning", ballot, promises: [settings.self], reported: state.log };
  const candidate: NodeState = { ...state, promised: ballot, role };
  const result: StepResult = {
    state: candidate,
    effects: [
      ...prepareRequests(candidate, role, settings),
      heartbeatTimer(settings),
      electionTimer("an election's end", settings),
    ],
  };
  return isElected(candidate, role.promises, settings)
    ? andThen(result, (state) => becomeLeader(state, role, now, settings))
    : result;
}

/** Whether a phase-1 quorum of the current members has promised. */
function isElected(state: NodeState, promises: NodeSet, settings: NodeSettings): boolean {
  const quorums = quorumsInForce(state, settings);
  return quorums.isPhase1Quorum(voters(promises, quorums, settings));
}

/** Counts a promise, applies the slots that it reports as chosen, and becomes the leader once a quorum has promised. */
export function onPromise(
  state: NodeState,
  from: NodeId,
  promise: Promise,
  now: Time,
  settings: NodeSettings,
): StepResult {
  const { role } = state;
  const { ballot, chosenBelow, accepted, snapshot } = promise;
  if (role.kind === "following" || !sameBallot(role.ballot, ballot)) return unchanged(state);
  if (role.kind === "leading") return onLatePromise(state, role, from, promise, settings);
  const promises = withNode(role.promises, from);
  if (promises === role.promises) return unchanged(state);
  const open = accepted.filter(({ slot }) => slot >= chosenBelow);
  const next: Campaigning = { ...role, promises, reported: mergeReports(role.reported, open) };
  const candidate: NodeState = { ...state, role: next };
  const restored: StepResult =
    snapshot === null ? unchanged(candidate) : installSnapshot(candidate, snapshot);
  const chosen = accepted.filter(({ slot }) => slot < chosenBelow);
  const result = andThen(restored, (state) => learnChosen(state, chosen, settings));
  if (!isMember(result.state, ballot.node, settings)) {
    return andThen(result, (state) => stepDown(state, settings));
  }
  if (!isElected(result.state, promises, settings)) return result;
  return andThen(result, (state) => becomeLeader(state, next, now, settings));
}

/**
 * Steps down because an acceptor has promised a higher ballot. The node raises its own promise to that ballot, so that its next
 * campaign uses a still higher one in case that ballot never gets a leader.
 *
 * A former leader waits only for the random backoff before it campaigns again, because the other nodes may still be following it
 * rather than holding an election.
 */
export function onNack(state: NodeState, { ballot, promised }: Nack, settings: NodeSettings): StepResult {
  const { role } = state;
  if (role.kind === "following" || !sameBallot(role.ballot, ballot)) return unchanged(state);
  const stepsDown: NodeState = {
    ...state,
    promised: highestBallot(state.promised, promised),
    role: { kind: "following", leader: null, isPatient: false },
  };
  const waitsFor = role.kind === "leading" ? "its turn" : "an election's end";
  return { state: stepsDown, effects: [electionTimer(waitsFor, settings)] };
}

/**
 * Handles an election timeout at a non-member, which must not campaign. Instead it asks the members for the slots that it has
 * missed, since one of those slots may hold the reconfiguration that adds it. It does not know the leader, so it forwards its
 * pending requests to all members.
 */
function askMembers(state: NodeState, settings: NodeSettings): StepResult {
  const members = otherMembers(state, settings);
  const commands = waitingCommands(state.waiting);
  const reconfigurations = itemsFrom(pending(state));
  return and(stepDown(state, settings), [
    ...broadcast(members, { kind: "missing" as const, from: state.replica.next }),
    ...(commands.length === 0 ? [] : broadcast(members, { kind: "forward" as const, commands })),
    ...reconfigurations.flatMap(({ item }) => broadcast(members, item)),
  ]);
}

/**
 * Handles a promise that arrives after the election, while the leader still needs promises from the members of a later
 * configuration. The proposals that the promise reports are merged with those reported before the election, but only for the
 * slots in which the leader has not proposed yet.
 */
function onLatePromise(
  state: NodeState,
  role: Leading,
  from: NodeId,
  { accepted, snapshot }: Promise,
  settings: NodeSettings,
): StepResult {
  const { replica } = state;
  if (role.prepared === latestTenure(replica).number || role.promises.includes(from)) return unchanged(state);
  // The sender has applied slots that this leader has not, so another leader may have got them chosen.
  if (snapshot !== null && snapshot.next > replica.next) {
    return andThen(stepDown(state, settings), (state) => installSnapshot(state, snapshot));
  }
  const promises = withNode(role.promises, from);
  const open = replica.next + role.inFlight.length;
  const reported = mergeReports(
    role.reported,
    accepted.filter(({ slot }) => slot >= open),
  );
  const prepared = preparedFor(state, promises, settings);
  const lease = role.lease && withReported(role.lease, reported);
  return drive({ ...state, role: { ...role, promises, reported, prepared, lease } }, settings);
}

/** Merges two reports, keeping the highest-numbered proposal for each slot. */
function mergeReports(reported: SparseArray<Proposal>, more: readonly SlotProposal[]): SparseArray<Proposal> {
  let highest = reported;
  for (const { slot, ballot, value } of more) {
    if (isAbove(ballot, itemAt(highest, slot)?.ballot ?? null))
      highest = withItem(highest, slot, { ballot, value });
  }
  return highest;
}
