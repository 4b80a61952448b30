import type { NodeId, NodeSet, QuorumSystem } from "paxoslab/core";
import type { Membership, Slot, Tenure } from "paxoslab/protocols/multi-paxos";

/** The quorum system of a configuration, whose `acceptors` are its members. */
export type QuorumsOf = (membership: Membership) => QuorumSystem;

/**
 * To propose in slot s + window, a leader must have applied slot s. Every leader that proposes there therefore knows the
 * configuration, and the slot is an ordinary instance of Paxos with that configuration's quorums.
 */
export function inForceFrom(chosenIn: Slot, window: number): Slot {
  return chosenIn + window;
}

/** The last tenure that has begun by this slot. */
export function governs(tenures: readonly Tenure[], slot: Slot): Tenure {
  return tenures.findLast(({ from }) => from <= slot)!;
}

/** Quorums are guaranteed to intersect only if they consist of members. */
export function hasVote(node: NodeId, { acceptors }: QuorumSystem): boolean {
  return acceptors.includes(node);
}

/** One phase 1 covers all slots from `from` on, so it goes to the present members and to all future ones. */
export function asksWhom(tenures: readonly Tenure[], from: Slot, quorumsOf: QuorumsOf): readonly NodeId[] {
  const first = governs(tenures, from).number;
  const members = tenures
    .filter(({ number }) => number >= first)
    .flatMap(({ membership }) => quorumsOf(membership).acceptors);
  return [...new Set(members)];
}

/**
 * Promises from former members are not enough, because an earlier leader may have had a value chosen in this slot by the
 * new members alone.
 */
export function mayPropose(
  tenures: readonly Tenure[],
  slot: Slot,
  promises: NodeSet,
  quorumsOf: QuorumsOf,
): boolean {
  const quorums = quorumsOf(governs(tenures, slot).membership);
  return quorums.isPhase1Quorum(promises.filter((node) => hasVote(node, quorums)));
}

/** Your functions as rules of the protocol, for the simulator and the model checker. You do not need to change this. */
export function reconfigurationRules() {
  const membership: Membership = { kind: "initial" };
  const isPrepared = (promises: NodeSet, quorums: QuorumSystem): boolean =>
    mayPropose([{ number: 0, from: 0, membership }], 0, promises, () => quorums);
  return { inForceFrom, governs, hasVote, isPrepared };
}
