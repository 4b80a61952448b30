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

/** Whether the node should delete this entry from its disk. */
export function mayForget({ slot, needs }: Entry): boolean {
  // TODO: no node is asking for exactly this slot. Is that enough?
  return !needs.includes(slot);
}
