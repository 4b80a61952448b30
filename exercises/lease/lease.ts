import type { Duration, NodeId, QuorumSystem, Time } from "paxoslab/core";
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

/** Whether a node in this role must refuse a prepare from this candidate. */
export function isLoyal<C>(role: Role<C>, _candidate: NodeId): boolean {
  // TODO: a leader is loyal to itself. And a follower?
  return role.kind === "leading";
}

/** The latest time that is certainly not after the start of the follower's timeout. */
export function leaseFrom(_sentAt: Time, answeredAt: Time): Time {
  // TODO: when might the follower's timeout have started?
  return answeredAt;
}

/** How many whole microseconds the leader's clock is certain to advance while a follower's timeout is running. */
export function leaseLength({ patience }: Terms): Duration {
  // TODO: what if your clock is slow and the other one is fast?
  return patience;
}

/** The time, on the leader's clock, until which nobody else can be elected; null if too few members have replied. */
export function leaseUntil(answers: readonly Answered[], _quorums: QuorumSystem, terms: Terms): Time | null {
  // TODO: is one loyal node enough? Which answers count?
  const last = answers[answers.length - 1];
  return last === undefined ? null : leaseFrom(last.sentAt, last.answeredAt) + leaseLength(terms);
}

/** Whether this node may answer a read from its own replica when its clock shows `now`. */
export function mayServe<S, C, R>({ role }: NodeState<S, C, R>, _now: Time): boolean {
  // TODO: the node believes that it leads. Is this still true? And is its copy up to date?
  return role.kind === "leading";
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
