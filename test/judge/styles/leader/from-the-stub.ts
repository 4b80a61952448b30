// A model-made solution that changes only the unfinished part of the stub.
import { isAbove, itemsFrom, type Ballot, type SparseArray } from "paxoslab/core";
import type { ClientCommand, Proposal, Slot, SlotProposal, Value } from "paxoslab/protocols/multi-paxos";
import { noOp } from "paxoslab/protocols/multi-paxos";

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
  return state.replica.next;
}

/** Phase 1b: the votes that an acceptor reports for slot `from` and all later ones. */
export function reports<C>(state: NodeState<C>, from: Slot): readonly SlotProposal<C>[] {
  return votesIn(state).filter((v) => v.slot >= from);
}

/**
 * Phase 2a: the values that a new leader proposes in slot `from` and the following slots.
 *
 * @param promises for each acceptor of the quorum, the votes that it has reported.
 * @param own the commands that the leader's clients are waiting for.
 */
export function valuesToPropose<C>(
  promises: readonly (readonly SlotProposal<C>[])[],
  from: Slot,
  own: readonly ClientCommand<C>[],
): readonly Value<C>[] {
  const best = new Map<Slot, SlotProposal<C>>();
  let last = from - 1;
  for (const vote of promises.flat()) {
    const old = best.get(vote.slot);
    if (old === undefined || isAbove(vote.ballot, old.ballot)) best.set(vote.slot, vote);
    last = Math.max(last, vote.slot);
  }
  const values: Value<C>[] = [];
  for (let slot = from; slot <= last; slot++) values.push(best.get(slot)?.value ?? noOp);
  return [...values, ...own.map(valueOf)];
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
