import {
  emptyArray,
  endOf,
  itemAt,
  itemsFrom,
  withItem,
  withNode,
  type NodeId,
  type NodeSet,
  type QuorumSystem,
  type SparseArray,
  type Time,
} from "../core/index.ts";
import type { Slot } from "./values.ts";
import type { NodeSettings, Lease } from "./vocabulary.ts";

/**
 * Creates a new leader's lease. As long as a phase-2 quorum refuses promises to other candidates, no other leader can be
 * elected, so the leader can serve reads from its own replica.
 *
 * Each heartbeat carries its send time, which the acknowledgement echoes. The lease is part of the leader's role, so it
 * ends when the leader steps down or restarts. (Gray and Cheriton, *Leases*, 1989; *Paxos Made Live*, section 5.2;
 * Ongaro's thesis, section 6.4.1.)
 */
export function leaseOfElected(
  next: Slot,
  reported: SparseArray<unknown>,
  now: Time,
  quorums: QuorumSystem,
  settings: NodeSettings,
): Lease | null {
  if (settings.clockDrift === null) return null;
  const lease = withReported({ servesFrom: next, loyalSince: emptyArray, until: 0 }, reported);
  return renewed(lease, settings.self, now, quorums, settings);
}

/** Reported proposals may have been chosen, so the leader must apply their slots before it serves reads. */
export function withReported(lease: Lease, reported: SparseArray<unknown>): Lease {
  return { ...lease, servesFrom: Math.max(lease.servesFrom, endOf(reported)) };
}

/** Renews the lease after a node has acknowledged the heartbeat that was sent at `since`. */
export function renewed(
  lease: Lease,
  node: NodeId,
  since: Time,
  quorums: QuorumSystem,
  settings: NodeSettings,
): Lease {
  // Ignore the acknowledgement if this node has already acknowledged the same heartbeat or a later one.
  if (since <= (itemAt(lease.loyalSince, node) ?? -1)) return lease;
  return leaseUnder({ ...lease, loyalSince: withItem(lease.loyalSince, node, since) }, quorums, settings);
}

/** Recomputes the expiry time for the current quorums. */
export function leaseUnder(
  lease: Lease,
  quorums: QuorumSystem,
  { rules, timing: { patience }, clockDrift }: NodeSettings,
): Lease {
  const from = quorumSince(lease.loyalSince, quorums);
  if (from === null || clockDrift === null) return { ...lease, until: 0 };
  return { ...lease, until: from + rules.leaseLength(patience, clockDrift) };
}

/**
 * The latest send time that a whole phase-2 quorum has acknowledged. Such a quorum intersects every phase-1 quorum, so no
 * other leader can be elected without one of its members.
 */
function quorumSince(loyalSince: SparseArray<Time>, quorums: QuorumSystem): Time | null {
  const latestFirst = itemsFrom(loyalSince).toSorted((one, other) => other.item - one.item);
  let loyal: NodeSet = [];
  for (const { index: node, item: since } of latestFirst) {
    if (!quorums.acceptors.includes(node)) continue;
    loyal = withNode(loyal, node);
    if (quorums.isPhase2Quorum(loyal)) return since;
  }
  return null;
}
