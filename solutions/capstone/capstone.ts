import { itemAt, withItem, withoutItem, type ClientCommand } from "paxoslab/core";
import type { Campaign, Disk, Memory, Recovered } from "paxoslab/protocols/joined-log";
import type { Slot, SlotProposal, Value } from "paxoslab/protocols/multi-paxos";
import type { AcceptorState } from "paxoslab/protocols/single-decree";

/** The function of the leader exercise: given each acceptor's reports, it returns the values for the slots from `from` on. */
export type ValuesToPropose<C> = (
  promises: readonly (readonly SlotProposal<C>[])[],
  from: Slot,
  own: readonly ClientCommand<C>[],
) => readonly Value<C>[];

/** Each slot is an instance of single-decree Paxos, whose acceptor has the shared promise and its own accepted proposal. */
export function acceptorAt<C>({ promised, log }: Memory<C>, slot: Slot): AcceptorState<Value<C>> {
  return { promised, accepted: itemAt(log, slot) };
}

/** A promise made in one slot holds for all of them. That is safe, because it can only raise their promise. */
export function withAcceptor<C>(
  { log }: Memory<C>,
  slot: Slot,
  { promised, accepted }: AcceptorState<Value<C>>,
): Memory<C> {
  return { promised, log: accepted === null ? withoutItem(log, slot) : withItem(log, slot, accepted) };
}

/** The proposer has picked the value of the first slot, so the leader continues with the slot after it. */
export function proposals<C>(
  { slot, promises }: Campaign<C>,
  first: Value<C>,
  own: readonly ClientCommand<C>[],
  valuesToPropose: ValuesToPropose<C>,
): readonly Value<C>[] {
  const reports = promises.map(({ accepted }) => accepted);
  return [first, ...valuesToPropose(reports, slot + 1, own)];
}

/** An accepted value may never be chosen, so the replica replays only the chosen ones, up to the first gap. */
export function recovered<C>({ promised, log, highest, chosen }: Disk<C>): Recovered<C> {
  const replay: Value<C>[] = [];
  for (let value = itemAt(chosen, 0); value !== null; value = itemAt(chosen, replay.length))
    replay.push(value);
  return { promised, log, highest, replay };
}
