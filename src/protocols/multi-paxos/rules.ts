import {
  itemAt,
  itemsFrom,
  sameBallot,
  type Ballot,
  type Duration,
  type NodeId,
  type NodeSet,
  type QuorumSystem,
  type SparseArray,
  type Time,
} from "../core/index.ts";
import {
  execute,
  noOp,
  type Proposal,
  type Slot,
  type SlotProposal,
  type Tenure,
  type Value,
} from "./values.ts";
import type { NodeState, PendingRead, Role, Rules } from "./vocabulary.ts";

/** The correct rules of Multi-Paxos, which apply unless the configuration overrides them. */
export function soundRules<S, C, R>(): Rules<S, C, R>;
export function soundRules(): Rules {
  return {
    asksFrom,
    reports,
    isLoyal,
    adopts,
    appliesNext,
    execute,
    // Changes of members.
    inForceFrom,
    governs,
    hasVote,
    isPrepared,
    // Reads that take no slot.
    leaseFrom,
    leaseLength,
    mayServe,
    readsUpTo,
    mayAnswer,
  };
}

/** The first slot that it has not applied: what it has accepted there may not be chosen. */
function asksFrom({ replica }: NodeState): Slot {
  return replica.next;
}

/** All that it has accepted: each value may be chosen with its vote. */
function reports({ log }: NodeState, from: Slot): readonly SlotProposal[] {
  return itemsFrom(log, from).map(({ index: slot, item }) => ({ slot, ...item }));
}

/**
 * Leader stickiness: no promise to other candidates for as long as the leader may be silent. A node that comes back from a
 * partition then does not disturb a working leader, and leases can rest on it.
 * (Ongaro's thesis, sections 4.2.3 and 6.4.1; Gray and Cheriton, *Leases*, 1989.)
 */
function isLoyal(role: Role, candidate: NodeId): boolean {
  if (role.kind === "leading") return true;
  return role.kind === "following" && role.isPatient && role.leader?.node !== candidate;
}

/**
 * P2c for each slot: the value of the highest-numbered proposal that a quorum has reported. If there is none, nothing
 * is chosen there, and a no-op fills the gap (section 3).
 */
function adopts(reported: SparseArray<Proposal>, slot: Slot): Value | null {
  return itemAt(reported, slot)?.value ?? noOp;
}

/** The next slot, if this node has accepted a proposal of the leader's ballot there: that proposal was chosen. */
function appliesNext({ log, replica: { next } }: NodeState, ballot: Ballot, chosenBelow: Slot): Slot | null {
  if (next >= chosenBelow) return null;
  const accepted = itemAt(log, next);
  return accepted !== null && sameBallot(accepted.ballot, ballot) ? next : null;
}

/** The time at which the heartbeat was sent: how long it took to arrive, the leader cannot know. */
function leaseFrom(sentAt: Time): Time {
  return sentAt;
}

/**
 * Clocks run at rates from 1 − ε to 1 + ε, where ε is `clockDrift`. A node follows the leader until its own clock has
 * gone on by `patience`, which takes at least patience / (1 + ε). A slow leader's clock shows only (1 − ε) · patience /
 * (1 + ε) of it. (Gray and Cheriton, section 3.1, with the drift as a factor.)
 *
 * Clocks and timers count whole microseconds, so it is one less.
 */
function leaseLength(patience: Duration, clockDrift: number): Duration {
  return Math.floor((patience * (1 - clockDrift)) / (1 + clockDrift)) - 1;
}

/**
 * During the lease nobody else is elected, so only this leader gets values chosen. Phase 1 has reported what was chosen
 * before. (*Paxos Made Live*, section 5.2; Ongaro's thesis, section 6.4.)
 *
 * The leader must read the clock after the request came in. A pause between the reading and the answer does no harm:
 * the answer was right when the clock was read.
 */
function mayServe({ role, replica }: NodeState, now: Time): boolean {
  if (role.kind !== "leading" || role.lease === null) return false;
  const isPrepared = role.prepared >= replica.tenures[0]!.number;
  return isPrepared && replica.next >= role.lease.servesFrom && now < role.lease.until;
}

/**
 * A phase-2 quorum had accepted what was chosen before the read, and one of its nodes is among those that answer.
 * (Charapko, Ailijiang and Demirbas, *Linearizable Quorum Reads in Paxos*, 2019, section 3.)
 */
function readsUpTo(one: Slot, other: Slot): Slot {
  return Math.max(one, other);
}

/** Only once it has applied all of these slots, some of which may not be chosen yet. */
function mayAnswer({ replica }: NodeState, { upTo }: PendingRead): boolean {
  return replica.next >= upTo;
}

/**
 * A whole window later. A leader proposes in a slot only after it has applied the log up to a window before it: so
 * every leader knows who decides that slot. A nearer slot may be proposed already, or even chosen, by a quorum that
 * does not meet the new ones. (Lamport's α, in *Reconfiguring a State Machine*, 2010; WINDOW in *Paxos Made Moderately
 * Complex*.)
 */
function inForceFrom(chosenIn: Slot, window: number): Slot {
  return chosenIn + window;
}

function governs(tenures: readonly Tenure[], slot: Slot): Tenure {
  let nth = tenures.length - 1;
  while (nth > 0 && tenures[nth]!.from > slot) nth--;
  return tenures[nth]!;
}

/** Only members: quorums with other nodes need not meet. */
function hasVote(node: NodeId, { acceptors }: QuorumSystem): boolean {
  return acceptors.includes(node);
}

/**
 * Phase 1 needs a quorum of each slot's own members. Promises of earlier members are not enough: an earlier leader may
 * have had values accepted, even chosen, by the new members alone, and it can go on until these promise.
 */
function isPrepared(promises: NodeSet, quorums: QuorumSystem): boolean {
  return quorums.isPhase1Quorum(promises);
}
