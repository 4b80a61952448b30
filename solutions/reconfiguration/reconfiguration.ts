import type { NodeId, NodeSet, QuorumSystem } from "paxoslab/core";
import type { Membership, Slot } from "paxoslab/protocols/multi-paxos";

/** The members that decide the slots from `from` on, until the next configuration begins. */
export interface Configuration {
  /** Configurations are numbered consecutively, in the order in which they were chosen. */
  readonly number: number;
  readonly from: Slot;
  readonly membership: Membership;
}

/** The quorum system of a configuration, whose `acceptors` are its members. */
export type QuorumsOf = (membership: Membership) => QuorumSystem;

/**
 * To propose in slot s + window, a leader must have applied slot s. Every leader that proposes there therefore knows the
 * configuration, and the slot is an ordinary instance of Paxos with that configuration's quorums.
 */
export function inForceFrom(chosenIn: Slot, window: number): Slot {
  return chosenIn + window;
}

/** The last configuration that has begun by this slot. */
export function configurationAt(configurations: readonly Configuration[], slot: Slot): Configuration {
  return configurations.findLast(({ from }) => from <= slot)!;
}

/** Quorums are guaranteed to intersect only if they consist of members. */
export function hasVote(node: NodeId, { acceptors }: QuorumSystem): boolean {
  return acceptors.includes(node);
}

/** One phase 1 covers all slots from `from` on, so it goes to the present members and to all future ones. */
export function prepareRecipients(
  configurations: readonly Configuration[],
  from: Slot,
  quorumsOf: QuorumsOf,
): readonly NodeId[] {
  const first = configurationAt(configurations, from).number;
  const members = configurations
    .filter(({ number }) => number >= first)
    .flatMap(({ membership }) => quorumsOf(membership).acceptors);
  return [...new Set(members)];
}

/**
 * Promises from former members are not enough, because an earlier leader may have had a value chosen in this slot by the
 * new members alone.
 */
export function mayPropose(
  configurations: readonly Configuration[],
  slot: Slot,
  promises: NodeSet,
  quorumsOf: QuorumsOf,
): boolean {
  const quorums = quorumsOf(configurationAt(configurations, slot).membership);
  return quorums.isPhase1Quorum(promises.filter((node) => hasVote(node, quorums)));
}
