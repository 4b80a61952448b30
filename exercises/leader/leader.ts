import { endOf, itemsFrom, type SparseArray } from "paxoslab/core";
import type {
  ClientCommand,
  NodeState,
  Proposal,
  Slot,
  SlotProposal,
  Value,
} from "paxoslab/protocols/multi-paxos";

/**
 * Phase 2a: the values that a new leader proposes in slot `from` and the following slots.
 *
 * @param promises for each acceptor of the quorum, the proposals that it has accepted, in any order.
 * @param own the commands that the leader's clients are waiting for. Each gets a slot of its own.
 */
export function agenda<C>(
  _promises: readonly (readonly SlotProposal<C>[])[],
  _from: Slot,
  own: readonly ClientCommand<C>[],
): readonly Value<C>[] {
  // TODO: this ignores all earlier leaders. Which slots may already be decided, and what goes into a gap?
  return own.map((command): Value<C> => ({ kind: "commands", commands: [command] }));
}

/** Phase 1a: the first slot that the candidate's prepare covers. */
export function asksFrom<S, C, R>({ log }: NodeState<S, C, R>): Slot {
  // TODO: is every proposal in the log chosen? `replica.next` is the first slot that is not applied.
  return endOf(log);
}

/** Phase 1b: the proposals that an acceptor reports for slot `from` and all later ones. */
export function reports<S, C, R>({ log }: NodeState<S, C, R>, from: Slot): readonly SlotProposal<C>[] {
  // TODO: is the last proposal enough?
  return itemsFrom(log, from)
    .map(({ index: slot, item }) => ({ slot, ...item }))
    .slice(-1);
}

/** Plugs your three functions into the protocol. This function is complete. */
export function leaderRules() {
  return { asksFrom, reports, adopts };
}

/** The value that your agenda proposes in one slot, given the highest report of each slot. This function is complete. */
function adopts<C>(reported: SparseArray<Proposal<C>>, slot: Slot): Value<C> | null {
  const promise = itemsFrom(reported).map(({ index, item }) => ({ slot: index, ...item }));
  return agenda([promise], slot, [])[0] ?? null;
}
