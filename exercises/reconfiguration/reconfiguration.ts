import type { NodeId, NodeSet, QuorumSystem } from "paxoslab/core";
import type { Membership, Slot, Tenure } from "paxoslab/protocols/multi-paxos";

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

/** The tenure that is in force in this slot. Tenures are sorted by `from`, and the first begins at or before the slot. */
export function governs(tenures: readonly Tenure[], _slot: Slot): Tenure {
  // TODO: the latest tenure may not have begun yet.
  return tenures[tenures.length - 1]!;
}

/** Whether this node's promises and acceptances count in a slot with these quorums. */
export function hasVote(_node: NodeId, _quorums: QuorumSystem): boolean {
  // TODO: is the node a member?
  return true;
}

/** The nodes that get a candidate's prepare for slot `from` and all later slots: each once, in any order. */
export function asksWhom(tenures: readonly Tenure[], _from: Slot, quorumsOf: QuorumsOf): readonly NodeId[] {
  // TODO: who votes in the later slots?
  return quorumsOf(tenures[0]!.membership).acceptors;
}

/** Whether a leader may propose in this slot, given the nodes that have promised its ballot. */
export function mayPropose(
  _tenures: readonly Tenure[],
  _slot: Slot,
  promises: NodeSet,
  _quorumsOf: QuorumsOf,
): boolean {
  // TODO: whose promises count, and how many are needed?
  return promises.length > 0;
}

/** Your functions as rules of the protocol, for the simulator and the model checker. You do not need to change this. */
export function reconfigurationRules() {
  const membership: Membership = { kind: "initial" };
  const isPrepared = (promises: NodeSet, quorums: QuorumSystem): boolean =>
    mayPropose([{ number: 0, from: 0, membership }], 0, promises, () => quorums);
  return { inForceFrom, governs, hasVote, isPrepared };
}
