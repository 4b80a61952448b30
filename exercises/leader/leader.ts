import { isAbove, itemsFrom, type Ballot, type SparseArray } from "paxoslab/core";
import {
  noOp,
  type ClientCommand,
  type Proposal,
  type Slot,
  type SlotProposal,
  type Value,
} from "paxoslab/protocols/multi-paxos";

/** The parts of a node's state that phase 1 is about. */
export interface NodeState<C> {
  /** The highest ballot that the node has promised, for all slots. */
  readonly promised: Ballot | null;
  /** By slot, the node's last vote. `votesIn` turns it into a list. */
  readonly log: SparseArray<Proposal<C>>;
  /** `next` is the node's commit index: the first slot that it has not applied. */
  readonly replica: { readonly next: Slot };
}

/** Phase 1a: the first slot that the node's prepare covers. `C` is the type of the commands. */
export function firstSlotToPrepare<C>(state: NodeState<C>): Slot {
  // TODO: This assumes that every vote of this node is for a chosen value.
  return (votesIn(state).at(-1)?.slot ?? -1) + 1;
}

/** Phase 1b: the votes that an acceptor reports for slot `from` and all later ones. */
export function reports<C>(state: NodeState<C>, _from: Slot): readonly SlotProposal<C>[] {
  // TODO: This reports only the last vote, as if there were a single slot.
  return votesIn(state).slice(-1);
}

/**
 * Phase 2a: the values that a new leader proposes in slot `from` and the following slots.
 *
 * @param promises for each acceptor of the quorum, the votes that it has reported.
 * @param own the commands that the leader's clients are waiting for.
 */
export function valuesToPropose<C>(
  _promises: readonly (readonly SlotProposal<C>[])[],
  _from: Slot,
  own: readonly ClientCommand<C>[],
): readonly Value<C>[] {
  // TODO: This ignores all earlier leaders.
  return own.map(valueOf);
}

// The rest of this file is complete.

/** A node's votes, in ascending order of slot. */
function votesIn<C>({ log }: NodeState<C>): readonly SlotProposal<C>[] {
  return itemsFrom(log).map(({ index: slot, item }) => ({ slot, ...item }));
}

/** The value that puts one command into a slot. */
function valueOf<C>(command: ClientCommand<C>): Value<C> {
  return { kind: "commands", commands: [command] };
}
