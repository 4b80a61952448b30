/** Heartbeats, which hold off elections, renew the leader's lease and drive retransmission. */
import {
  and,
  andThen,
  isAbove,
  sameBallot,
  unchanged,
  withNode,
  type NodeId,
  type Time,
} from "../core/index.ts";
import { becomeFollower, isFollowing, refuse } from "./acceptor.ts";
import { heartbeats } from "./leader.ts";
import { learn } from "./learner.ts";
import { renewed } from "./lease.ts";
import { latestTenure, prepareRequests, quorumsAt, quorumsInForce, stepDown, voters } from "./members.ts";
import type { Alive, Heartbeat } from "./messages.ts";
import {
  electionTimer,
  heartbeatTimer,
  type Action,
  type Leading,
  type NodeSettings,
  type NodeState,
  type StepResult,
} from "./vocabulary.ts";

/**
 * A leader sends heartbeats and retransmits unacknowledged proposals, and a candidate retransmits its prepare request.
 *
 * A leader steps down if no quorum responds, because one that can send but not receive would otherwise prevent the others
 * from electing a working leader.
 */
export function onHeartbeatTimer(state: NodeState, now: Time, settings: NodeSettings): StepResult {
  const { role, replica } = state;
  if (role.kind === "following") return unchanged(state);
  if (role.kind === "campaigning") {
    return { state, effects: [...prepareRequests(state, role, settings), heartbeatTimer(settings)] };
  }
  const { patience, heartbeat } = settings.timing;
  const quorums = quorumsInForce(state, settings);
  const hasQuorum = quorums.isPhase2Quorum(voters(role.heard, quorums, settings));
  const unheard = hasQuorum ? 0 : role.unheard + 1;
  if (unheard > Math.ceil(patience / heartbeat)) return stepDown(state, settings);
  const heard = hasQuorum ? [role.ballot.node] : role.heard;
  const responsive = hasQuorum ? role.heard : role.responsive;
  const lease = role.lease && renewed(role.lease, settings.self, now, quorums, settings);
  const isPrepared = role.prepared === latestTenure(replica).number;
  return {
    state: {
      ...state,
      role: { ...role, heard, unheard, responsive, lease, sentBefore: replica.next + role.inFlight.length },
    },
    effects: [
      ...heartbeats(state, role, now, settings),
      ...(isPrepared ? [] : prepareRequests(state, role, settings)),
      ...retransmitAccepts(state, role, settings),
      heartbeatTimer(settings),
    ],
  };
}

function retransmitAccepts(
  { replica }: NodeState,
  { ballot, inFlight, sentBefore }: Leading,
  settings: NodeSettings,
): readonly Action[] {
  const { next } = replica;
  return inFlight.slice(0, Math.max(0, sentBefore - next)).flatMap(({ value, acceptors }, offset) => {
    const slot = next + offset;
    const quorums = quorumsAt(replica, slot, settings);
    if (quorums.isPhase2Quorum(acceptors)) return [];
    return quorums.acceptors
      .filter((node) => !acceptors.includes(node))
      .map((to): Action => {
        return { kind: "send", to, message: { kind: "accept", ballot, slot, value, chosenBelow: next } };
      });
  });
}

/** Handles the leader's heartbeat. A node that has missed some chosen slots asks for them. */
export function onHeartbeat(
  state: NodeState,
  from: NodeId,
  { ballot, chosenBelow, sentAt }: Heartbeat,
  settings: NodeSettings,
): StepResult {
  const { promised, role } = state;
  if (promised !== null && isAbove(promised, ballot)) return refuse(state, from, ballot, promised);
  const follows: StepResult = isFollowing(role, ballot)
    ? { state, effects: [electionTimer("a sign of the leader", settings)] }
    : becomeFollower(state, ballot, settings);
  const replies = and(follows, [{ kind: "send", to: from, message: { kind: "alive", ballot, sentAt } }]);
  const learned = andThen(replies, (state) => learn(state, ballot, chosenBelow, settings));
  const { next } = learned.state.replica;
  if (next >= chosenBelow) return learned;
  return and(learned, [{ kind: "send", to: from, message: { kind: "missing", from: next } }]);
}

export function onAlive(
  state: NodeState,
  from: NodeId,
  { ballot, sentAt }: Alive,
  now: Time,
  settings: NodeSettings,
): StepResult {
  const { role } = state;
  if (role.kind !== "leading" || !sameBallot(role.ballot, ballot)) return unchanged(state);
  const heard = withNode(role.heard, from);
  const lease =
    role.lease === null || sentAt === null
      ? role.lease
      : renewed(
          role.lease,
          from,
          settings.rules.leaseFrom(sentAt, now),
          quorumsInForce(state, settings),
          settings,
        );
  return heard === role.heard && lease === role.lease
    ? unchanged(state)
    : { state: { ...state, role: { ...role, heard, lease } }, effects: [] };
}
