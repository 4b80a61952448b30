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
 * The first slot in which a configuration is in force, if it was chosen in slot `chosenIn`. A leader may propose in `window`
 * consecutive slots, starting with the first one that it has not applied.
 */
export function inForceFrom(chosenIn: Slot, _window: number): Slot {
  // TODO: who may already be proposing in the next slot, and with which members?
  return chosenIn + 1;
}

/** The configuration that is in force in this slot. Configurations are sorted by `from`, and the first begins at or before the slot. */
export function configurationAt(configurations: readonly Configuration[], _slot: Slot): Configuration {
  // TODO: the latest configuration may not have begun yet.
  return configurations[configurations.length - 1]!;
}

/** Whether this node's promises and acceptances count in a slot with these quorums. */
export function hasVote(_node: NodeId, _quorums: QuorumSystem): boolean {
  // TODO: is the node a member?
  return true;
}

/** The nodes that get a candidate's prepare for slot `from` and all later slots: each once, in any order. */
export function prepareRecipients(
  configurations: readonly Configuration[],
  _from: Slot,
  quorumsOf: QuorumsOf,
): readonly NodeId[] {
  // TODO: who votes in the later slots?
  return quorumsOf(configurations[0]!.membership).acceptors;
}

/** Whether a leader may propose in this slot, given the nodes that have promised its ballot. */
export function mayPropose(
  _configurations: readonly Configuration[],
  _slot: Slot,
  promises: NodeSet,
  _quorumsOf: QuorumsOf,
): boolean {
  // TODO: whose promises count, and how many are needed?
  return promises.length > 0;
}
