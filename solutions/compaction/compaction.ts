import type { Slot } from "paxoslab/protocols/multi-paxos";

/** An entry of a node's log, and what the node knows about it. */
export interface Entry {
  readonly slot: Slot;
  /** This node knows that all slots below this one are chosen. */
  readonly chosenBelow: Slot;
  /** The snapshot on this node's disk contains the effects of all slots below this one. 0 if there is no snapshot. */
  readonly snapshotBelow: Slot;
  /** For each other node, the first slot that it is still missing; null if it has been silent for a long time. */
  readonly needs: readonly (Slot | null)[];
}

/**
 * A snapshot contains only chosen commands, so it can replace their entries, both for a new leader and after a restart.
 * `chosenBelow` is not needed, because a chosen command that no snapshot covers exists only as an entry.
 *
 * Entries that another node needs are kept because they are cheaper to send than the snapshot. A silent node may never
 * return, so it holds nothing back.
 */
export function mayForget({ slot, snapshotBelow, needs }: Entry): boolean {
  return slot < snapshotBelow && needs.every((first) => first === null || slot < first);
}
