import type { Duration, NodeId, NodeSet, QuorumSystem, Time } from "paxoslab/core";
import type { NodeState, Role } from "paxoslab/protocols/multi-paxos";

/** A node's reply to a heartbeat; the leader also replies to its own. Both times come from the leader's clock. */
export interface Answered {
  readonly node: NodeId;
  readonly sentAt: Time;
  readonly answeredAt: Time;
}

export interface Terms {
  /** The election timeout: for this long after a heartbeat, on its own clock, a follower refuses other candidates. */
  readonly patience: Duration;
  /** The rate of each clock is between 1 - clockDrift and 1 + clockDrift. 0.05 means 5 %. */
  readonly clockDrift: number;
}

/** Until its timeout expires, a follower promises nothing to anybody but its own leader. */
export function isLoyal<C>(role: Role<C>, candidate: NodeId): boolean {
  if (role.kind === "leading") return true;
  return role.kind === "following" && role.isPatient && role.leader?.node !== candidate;
}

/** The follower's timeout started when the heartbeat arrived, and the leader knows only that this was after it was sent. */
export function leaseFrom(sentAt: Time, _answeredAt: Time): Time {
  return sentAt;
}

/**
 * A fast clock counts `patience` in patience / (1 + ε) of real time, of which a slow clock shows 1 − ε. Subtracting 1 allows
 * for clocks and timers that count whole microseconds.
 */
export function leaseLength({ patience, clockDrift }: Terms): Duration {
  return Math.floor((patience * (1 - clockDrift)) / (1 + clockDrift)) - 1;
}

/**
 * A phase-2 quorum intersects every phase-1 quorum, so nobody is elected while all of its members are loyal. The best such
 * quorum consists of the members that answered the latest heartbeats, and the oldest of those heartbeats limits the lease.
 */
export function leaseUntil(answers: readonly Answered[], quorums: QuorumSystem, terms: Terms): Time | null {
  const latestFirst = answers
    .filter(({ node }) => quorums.acceptors.includes(node))
    .map(({ node, sentAt, answeredAt }) => ({ node, since: leaseFrom(sentAt, answeredAt) }))
    .toSorted((one, other) => other.since - one.since);
  let loyal: NodeSet = [];
  for (const { node, since } of latestFirst) {
    if (!loyal.includes(node)) loyal = [...loyal, node].toSorted((one, other) => one - other);
    if (quorums.isPhase2Quorum(loyal)) return since + leaseLength(terms);
  }
  return null;
}

/**
 * During the lease, only this leader gets values chosen. Its phase 1 with the current members has reported whatever was
 * chosen before, and it has applied all of that.
 */
export function mayServe<S, C, R>({ role, replica }: NodeState<S, C, R>, now: Time): boolean {
  if (role.kind !== "leading" || role.lease === null) return false;
  const isPrepared = role.prepared >= replica.tenures[0]!.number;
  return isPrepared && replica.next >= role.lease.servesFrom && now < role.lease.until;
}

/** Your functions as rules of the protocol, for the simulator. You do not need to change this. */
export function leaseRules() {
  return {
    isLoyal,
    leaseFrom,
    leaseLength: (patience: Duration, clockDrift: number) => leaseLength({ patience, clockDrift }),
    mayServe,
  };
}
