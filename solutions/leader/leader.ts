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
  /** By slot, the last proposal that the node has accepted. */
  readonly log: SparseArray<Proposal<C>>;
  /** `next` is the first slot that the node has not applied. */
  readonly replica: { readonly next: Slot };
}

/**
 * Each slot is an instance of single-decree Paxos. If a value was chosen there at a lower ballot, the quorum that accepted it
 * intersects the quorum that promised, and the highest report carries that value. In a slot without reports nothing can
 * be chosen at a lower ballot, so the leader is free, and proposes a no-op so that replicas can execute the later slots.
 */
export function valuesToPropose<C>(
  promises: readonly (readonly SlotProposal<C>[])[],
  from: Slot,
  own: readonly ClientCommand<C>[],
): readonly Value<C>[] {
  const highest = new Map<Slot, Proposal<C>>();
  for (const { slot, ballot, value } of promises.flat()) {
    if (isAbove(ballot, ballotOf(highest.get(slot)))) highest.set(slot, { ballot, value });
  }
  const end = Math.max(from, ...[...highest.keys()].map((slot) => slot + 1));
  const reported = Array.from(
    { length: end - from },
    (_, nth): Value<C> => highest.get(from + nth)?.value ?? noOp,
  );
  return [...reported, ...own.map(valueOf)];
}

const valueOf = <C>(command: ClientCommand<C>): Value<C> => ({ kind: "commands", commands: [command] });

const ballotOf = <C>(proposal: Proposal<C> | undefined): Ballot | null => proposal?.ballot ?? null;

/** From this slot on, the node's own log says only what it has accepted, not what is chosen. */
export function firstSlotToPrepare<C>({ replica }: NodeState<C>): Slot {
  return replica.next;
}

/** Any of these proposals may have been chosen without this acceptor's knowledge. */
export function reports<C>({ log }: NodeState<C>, from: Slot): readonly SlotProposal<C>[] {
  return itemsFrom(log, from).map(({ index: slot, item }) => ({ slot, ...item }));
}
