import { endOf, itemAt, itemsFrom, withItem, withoutItem, type ClientCommand } from "paxoslab/core";
import type { Campaign, Disk, Memory, Recovered } from "paxoslab/protocols/joined-log";
import type { Slot, SlotProposal, Value } from "paxoslab/protocols/multi-paxos";
import type { AcceptorState } from "paxoslab/protocols/single-decree";

/** The function of the leader exercise: given each acceptor's reports, it returns the values for the slots from `from` on. */
export type ValuesToPropose<C> = (
  promises: readonly (readonly SlotProposal<C>[])[],
  from: Slot,
  own: readonly ClientCommand<C>[],
) => readonly Value<C>[];

/** The state that your acceptor is given before it handles a request for this slot. */
export function acceptorAt<C>({ promised, log }: Memory<C>, _slot: Slot): AcceptorState<Value<C>> {
  // TODO: this is the proposal of the last slot. Which slot is the request about?
  return { promised, accepted: itemAt(log, endOf(log) - 1) };
}

/** The node's memory after its acceptor has handled a request for this slot and is in this state. */
export function withAcceptor<C>(
  { promised, log }: Memory<C>,
  slot: Slot,
  { accepted }: AcceptorState<Value<C>>,
): Memory<C> {
  // TODO: the acceptor may also have made a new promise.
  return { promised, log: accepted === null ? log : withItem(log, slot, accepted) };
}

/**
 * The values that a new leader proposes, one for each slot from `campaign.slot` on.
 *
 * @param campaign the slot for which the proposer ran phase 1, and what each promise has reported from that slot on.
 * @param first the value that the proposer has picked for that slot.
 * @param own the commands that this node's clients are waiting for.
 */
export function proposals<C>(
  campaign: Campaign<C>,
  first: Value<C>,
  own: readonly ClientCommand<C>[],
  valuesToPropose: ValuesToPropose<C>,
): readonly Value<C>[] {
  // TODO: what do the promises report, and from which slot on does the leader pick the values?
  return [first, ...valuesToPropose([], campaign.slot, own)];
}

/** What the node restores from its disk after a crash. */
export function recovered<C>({ promised, log }: Disk<C>): Recovered<C> {
  // TODO: is everything in the log chosen? And which ballots has your proposer used?
  return { promised, log, highest: null, replay: itemsFrom(log).map(({ item }) => item.value) };
}
