import type { Ballot, Duration, NodeId, NodeSet, QuorumSystem, Time } from "paxoslab/core";

/** What a node is doing, with the parts of that state on which a lease depends. */
export type Role =
  | {
      readonly kind: "following";
      /** The ballot of its leader; null after a restart. */
      readonly leader: Ballot | null;
      /** Whether its election timeout has not expired yet. */
      readonly isTimerRunning: boolean;
    }
  | { readonly kind: "campaigning" }
  | {
      readonly kind: "leading";
      /** The number of the last configuration for which it has completed phase 1. */
      readonly prepared: number;
      readonly lease: { readonly until: Time; readonly servesFrom: number } | null;
    };

export interface NodeState {
  readonly role: Role;
  readonly replica: {
    /** The first slot that the node has not applied. */
    readonly next: number;
    /** The configuration in force, followed by those that begin at a later slot. */
    readonly configurations: readonly { readonly number: number; readonly from: number }[];
  };
}

/** A node's reply to a heartbeat; the leader also replies to its own. Both times come from the leader's clock. */
export interface Answered {
  readonly node: NodeId;
  readonly sentAt: Time;
  readonly answeredAt: Time;
}

export interface Terms {
  /** The election timeout: for this long after a heartbeat, on its own clock, a follower refuses other candidates. */
  readonly timeout: Duration;
  /** The rate of each clock is between 1 - clockDrift and 1 + clockDrift. 0.05 means 5 %. */
  readonly clockDrift: number;
}

/** Until its timeout expires, a follower promises nothing to anybody but its own leader. */
export function mustRefuse(role: Role, candidate: NodeId): boolean {
  if (role.kind === "leading") return true;
  return role.kind === "following" && role.isTimerRunning && role.leader?.node !== candidate;
}

/** The follower's timeout started when the heartbeat arrived, and the leader knows only that this was after it was sent. */
export function leaseFrom(sentAt: Time, _answeredAt: Time): Time {
  return sentAt;
}

/**
 * A fast clock counts `timeout` in timeout / (1 + ε) of real time, of which a slow clock shows 1 − ε. Subtracting 1 allows
 * for clocks and timers that count whole microseconds.
 */
export function leaseLength({ timeout, clockDrift }: Terms): Duration {
  return Math.floor((timeout * (1 - clockDrift)) / (1 + clockDrift)) - 1;
}

/**
 * A phase-2 quorum intersects every phase-1 quorum, so nobody is elected while all of its members refuse other candidates. The
 * best such quorum consists of the members that answered the latest heartbeats, and the oldest of those limits the lease.
 */
export function leaseUntil(answers: readonly Answered[], quorums: QuorumSystem, terms: Terms): Time | null {
  const latestFirst = answers
    .filter(({ node }) => quorums.acceptors.includes(node))
    .map(({ node, sentAt, answeredAt }) => ({ node, since: leaseFrom(sentAt, answeredAt) }))
    .toSorted((one, other) => other.since - one.since);
  let refusing: NodeSet = [];
  for (const { node, since } of latestFirst) {
    if (!refusing.includes(node)) refusing = [...refusing, node].toSorted((one, other) => one - other);
    if (quorums.isPhase2Quorum(refusing)) return since + leaseLength(terms);
  }
  return null;
}

/**
 * During the lease, only this leader gets values chosen. Its phase 1 with the current members has reported whatever was
 * chosen before, and it has applied all of that.
 */
export function mayServe({ role, replica }: NodeState, now: Time): boolean {
  if (role.kind !== "leading" || role.lease === null) return false;
  const isPrepared = role.prepared >= replica.configurations[0]!.number;
  return isPrepared && replica.next >= role.lease.servesFrom && now < role.lease.until;
}
