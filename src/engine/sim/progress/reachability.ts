import type {
  NodeId,
  Participation,
  ProtocolTypes,
  NetworkFault,
  NodeFault,
} from "../../../protocols/core/index.ts";
import type { Host } from "../host.ts";
import type { Partitions, Transport } from "../transport.ts";

type Fault = NodeFault | NetworkFault;

/** The long-term reachability of nodes and links, ignoring faults that will be repaired. */
export interface Reachability {
  /** The nodes that are permanently crashed or paused. */
  readonly absent: ReadonlyMap<NodeId, "crashed" | "paused">;
  /** Whether a message can get from one node to the other, now or later. */
  readonly connects: (from: NodeId, to: NodeId) => boolean;
  /** Why a message cannot get through: a partition or cut that never heals, or a link that loses everything. */
  readonly obstacle: (from: NodeId, to: NodeId) => Obstacle | null;
  /** Whether conditions will improve, as far as is known: a node restarts, or the network changes. */
  readonly isImproving: boolean;
}

export type Obstacle = { readonly kind: "partition"; readonly label: string } | { readonly kind: "loss" };

/** @param ahead - the faults that are still to come. */
export function computeReachability<V extends ProtocolTypes>(
  hosts: readonly Host<V>[],
  partitions: Partitions,
  transport: Transport,
  ahead: readonly Fault[],
  span: { readonly now: number; readonly until: number },
): Reachability {
  const returning = new Set<NodeId>();
  const changing = new Set<string>();
  for (const fault of ahead) {
    if (fault.kind === "restart" || fault.kind === "resume") returning.add(fault.node);
    else if ("label" in fault) changing.add(fault.label);
  }
  const absent = new Map<NodeId, "crashed" | "paused">();
  for (const { node, isUp, isPaused } of hosts) {
    if (returning.has(node) || (isUp && !isPaused)) continue;
    absent.set(node, isUp ? "paused" : "crashed");
  }
  const lasting = partitions.without(changing);
  /** A cache by pair of nodes: 0 for unknown, 1 for connected and 2 for disconnected. */
  const known = new Uint8Array(hosts.length ** 2);
  const obstacle = (from: NodeId, to: NodeId): Obstacle | null => {
    if (from === to) return null;
    const label = lasting.labelBetween(from, to);
    if (label !== null) return { kind: "partition", label };
    return transport.losesAll(from, to, span) ? { kind: "loss" } : null;
  };
  return {
    absent,
    obstacle,
    connects: (from, to) => {
      const pair = from * hosts.length + to;
      known[pair] ||= obstacle(from, to) === null ? 1 : 2;
      return known[pair] === 1;
    },
    isImproving: returning.size > 0 || changing.size > 0 || transport.willChange(span),
  };
}

/** A required quorum or node that is permanently unavailable. */
export interface Shortage {
  readonly need: Participation;
  /** The remaining nodes: those that are up, or the largest group that can communicate. */
  readonly left: readonly NodeId[];
  readonly because: "absent" | "apart";
}

/**
 * Finds a requirement that can never be met again. Returns null if some node can exchange messages with enough others
 * for every requirement. The same node must reach all of them, because quorums that cannot communicate are useless.
 */
export function findShortage(
  needs: readonly Participation[],
  allNodes: readonly NodeId[],
  reachability: Reachability,
): Shortage | null {
  const present = allNodes.filter((node) => !reachability.absent.has(node));
  for (const need of needs) {
    const left = need.of.filter((node) => present.includes(node));
    if (!need.isEnough(left)) return { need, left, because: "absent" };
  }
  let best: Shortage | null = null;
  for (const centre of present) {
    const inTouch = ({ of }: Participation): readonly NodeId[] =>
      of.filter(
        (node) =>
          !reachability.absent.has(node) &&
          reachability.connects(centre, node) &&
          reachability.connects(node, centre),
      );
    const missing = needs
      .map((need) => ({ need, left: inTouch(need) }))
      .find(({ need, left }) => !need.isEnough(left));
    if (missing === undefined) return null;
    if (best === null || missing.left.length > best.left.length) best = { ...missing, because: "apart" };
  }
  return best;
}
