import type { Ballot, Duration, NodeId, QuorumSystem, Time } from "paxoslab/core";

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

/** Whether a node in this role must refuse a prepare from this candidate. */
export function mustRefuse(role: Role, _candidate: NodeId): boolean {
  // TODO: a leader refuses every candidate. And a follower?
  return role.kind === "leading";
}

/** The latest time that is certainly not after the start of the follower's timeout. */
export function leaseFrom(_sentAt: Time, answeredAt: Time): Time {
  // TODO: when might the follower's timeout have started?
  return answeredAt;
}

/** How many whole microseconds the leader's clock is certain to advance while a follower's timeout is running. */
export function leaseLength({ timeout }: Terms): Duration {
  // TODO: what if your clock is slow and the other one is fast?
  return timeout;
}

/** The time, on the leader's clock, until which nobody else can be elected; null if too few members have replied. */
export function leaseUntil(answers: readonly Answered[], _quorums: QuorumSystem, terms: Terms): Time | null {
  // TODO: is one reply enough? Which answers count?
  const last = answers[answers.length - 1];
  return last === undefined ? null : leaseFrom(last.sentAt, last.answeredAt) + leaseLength(terms);
}

/** Whether this node may answer a read from its own replica when its clock shows `now`. */
export function mayServe({ role }: NodeState, _now: Time): boolean {
  // TODO: the node believes that it leads. Is this still true? And is its copy up to date?
  return role.kind === "leading";
}
