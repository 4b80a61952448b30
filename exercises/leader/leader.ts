import { endOf, itemsFrom, type Ballot, type SparseArray } from "paxoslab/core";
import type { ClientCommand, Proposal, Slot, SlotProposal, Value } from "paxoslab/protocols/multi-paxos";

/** The parts of a node's state that phase 1 is about. */
export interface NodeState<C> {
  /** The highest ballot that the node has promised, for all slots. */
  readonly promised: Ballot | null;
  /** By slot, the last proposal that the node has accepted. */
  readonly log: SparseArray<Proposal<C>>;
  /** `next` is the first slot that the node has not applied. */
  readonly replica: { readonly next: Slot };
}

/**
 * Phase 2a: the values that a new leader proposes in slot `from` and the following slots.
 *
 * @param promises for each acceptor of the quorum, the proposals that it has accepted, in any order.
 * @param own the commands that the leader's clients are waiting for. Each gets a slot of its own.
 */
export function valuesToPropose<C>(
  _promises: readonly (readonly SlotProposal<C>[])[],
  _from: Slot,
  own: readonly ClientCommand<C>[],
): readonly Value<C>[] {
  // TODO: this ignores all earlier leaders. Which slots may already be decided, and what goes into a gap?
  return own.map((command): Value<C> => ({ kind: "commands", commands: [command] }));
}

/** Phase 1a: the first slot that the candidate's prepare covers. */
export function firstSlotToPrepare<C>({ log }: NodeState<C>): Slot {
  // TODO: is every proposal in the log chosen? `replica.next` is the first slot that is not applied.
  return endOf(log);
}

/** Phase 1b: the proposals that an acceptor reports for slot `from` and all later ones. */
export function reports<C>({ log }: NodeState<C>, from: Slot): readonly SlotProposal<C>[] {
  // TODO: is the last proposal enough?
  return itemsFrom(log, from)
    .map(({ index: slot, item }) => ({ slot, ...item }))
    .slice(-1);
}
