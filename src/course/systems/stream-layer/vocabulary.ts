import type { NodeId, StateMachine } from "../../../protocols/core/index.ts";
import type { PersistentState, MultiPaxos, NodeState } from "../../../protocols/multi-paxos/index.ts";
import type { GroupMessage } from "../shared.ts";

export type Managers = MultiPaxos<ManagerState, ManagerCommand, ManagerResult>;

/**
 * Streams of append-only extents. A few managers agree on where the extents are, and many extent nodes store
 * them.
 */
export interface StreamLayer {
  readonly state: ManagerNode | ExtentNode | Writer;
  readonly message:
    | GroupMessage<ManagerState, ManagerCommand, ManagerResult>
    | DataMessage
    | SealMessage
    | CopyMessage;
  /** Submitted to the writer: the string to append to its stream. */
  readonly request: string;
  readonly persisted: PersistentState<ManagerState, ManagerCommand, ManagerResult> | Replicas;
  readonly timer: Managers["timer"] | "patience" | "sealing" | "sync";
  readonly decision: Acknowledged | Sealed;
}

/** The data path, which involves no manager (Calder et al. 2011, section 4.3.1). */
export type DataMessage =
  /** From the writer to the primary. */
  | { readonly kind: "append"; readonly extent: Extent; readonly block: Block }
  /** From the primary to the secondaries. */
  | { readonly kind: "replicate"; readonly extent: number; readonly offset: number; readonly block: Block }
  | { readonly kind: "stored"; readonly extent: number; readonly offset: number }
  /** From the primary to the writer, once every replica has the block on disk. */
  | { readonly kind: "appended"; readonly extent: number; readonly offset: number; readonly id: number };

/** The messages that seal an extent after an append fails (section 4.3.2). */
export type SealMessage =
  /** From the writer to a manager: an append has timed out. */
  | { readonly kind: "failed"; readonly extent: number }
  /** From a manager to a replica: stop accepting appends, and report your length. */
  | { readonly kind: "length?"; readonly extent: number }
  | { readonly kind: "length"; readonly extent: number; readonly length: number }
  /** The managers have agreed on the extent's final length. */
  | { readonly kind: "sealed"; readonly extent: Extent; readonly length: number }
  | { readonly kind: "next"; readonly extent: Extent };

/** The messages with which a replica that missed the sealing catches up. */
export type CopyMessage =
  /**
   * To a manager: the sealed extents that this node holds in full. The manager replies about any that are
   * missing.
   */
  | { readonly kind: "complete"; readonly extents: readonly number[] }
  | { readonly kind: "copy?"; readonly extent: number; readonly from: number }
  | {
      readonly kind: "copy";
      readonly extent: number;
      readonly from: number;
      readonly blocks: readonly Block[];
    };

export interface Block {
  readonly id: number;
  readonly text: string;
}

/** The writer has learned that a block is stored. */
export interface Acknowledged {
  readonly kind: "acknowledged";
  readonly text: string;
  readonly extent: number;
  readonly offset: number;
}

/** A manager has learned where an extent ends and which extent follows it. */
export interface Sealed {
  readonly kind: "sealed";
  readonly extent: number;
  readonly length: number;
  readonly next: Extent;
}

export interface ManagerNode {
  readonly role: "manager";
  readonly group: NodeState<ManagerState, ManagerCommand, ManagerResult>;
  /** The extents that this manager is sealing, by number. */
  readonly sealing: Readonly<Record<number, Sealing>>;
}

export interface Sealing {
  /** The writer that reported the failure. */
  readonly writer: NodeId;
  /** The length that each replica has reported. */
  readonly lengths: Readonly<Record<NodeId, number>>;
}

export interface ExtentNode {
  readonly role: "extent node";
  readonly replicas: Replicas;
  /**
   * For each extent of which this node is the primary: the latest block, and the replicas that have stored
   * it.
   */
  readonly pending: Readonly<Record<number, Pending>>;
  readonly round: number;
}

export interface Pending {
  readonly offset: number;
  readonly writer: NodeId;
  readonly replicas: readonly NodeId[];
  readonly by: readonly NodeId[];
}

/** What an extent node has on disk, by extent. */
export type Replicas = Readonly<Record<number, Replica>>;

export interface Replica {
  readonly blocks: readonly Block[];
  /** The replica has reported its length to a manager and accepts no more appends. */
  readonly isClosed: boolean;
  /** The length that the managers agreed on, or null if this replica has not heard of one. */
  readonly sealedAt: number | null;
}

/** The only client of the stream: in Azure Storage, a server of the partition layer. */
export interface Writer {
  readonly role: "writer";
  readonly extent: Extent;
  /** The unacknowledged blocks, in order. The first is in flight. */
  readonly queue: readonly Block[];
  readonly nextId: number;
  /** The number of times that the writer has asked a manager for a new extent. */
  readonly round: number;
}

export interface StreamConfiguration {
  readonly managers: readonly NodeId[];
  readonly extentNodes: readonly NodeId[];
  readonly writer: NodeId;
  /** Replacement rules, for example with a planted bug. */
  readonly rules?: Partial<StreamRules>;
}

export interface StreamRules {
  /** Whether the primary may tell the writer that a block is stored. */
  readonly isStored: (by: readonly NodeId[], replicas: readonly NodeId[]) => boolean;
  /** The length to seal at, given the lengths of the replicas that replied. */
  readonly sealAt: (lengths: readonly number[]) => number;
}

/** A segment of a stream. Only the stream's last extent accepts appends. */
export interface Extent {
  readonly extent: number;
  /** The replicas, primary first. They do not change while the extent accepts appends (section 4.3.1). */
  readonly replicas: readonly NodeId[];
}

/** The stream manager's replicated state. It tracks extents, but not the blocks in them (section 4.1). */
export interface ManagerState {
  readonly extents: readonly Extent[];
  /** The length of each extent but the last. */
  readonly lengths: readonly number[];
  /** For each node that has failed to reply while an extent was being sealed, the latest such extent. */
  readonly silent: Readonly<Record<NodeId, number>>;
}

/** Seals an extent and allocates the next one. */
export interface ManagerCommand {
  readonly kind: "seal";
  readonly extent: number;
  readonly length: number;
  readonly silent: readonly NodeId[];
}

export interface ManagerResult {
  readonly length: number;
  readonly next: Extent;
}

const replicationFactor = 3;

export function managerService(
  extentNodes: readonly NodeId[],
): StateMachine<ManagerState, ManagerCommand, ManagerResult> {
  return {
    name: "stream manager",
    initial: {
      extents: [{ extent: 0, replicas: extentNodes.slice(0, replicationFactor) }],
      lengths: [],
      silent: {},
    },
    apply(state, { extent, length, silent }) {
      // If another manager has already sealed this extent, return that result, because a sealed length never changes.
      if (extent < state.lengths.length) return { state, result: resultOf(state, extent) };
      const lastSilent = { ...state.silent, ...Object.fromEntries(silent.map((node) => [node, extent])) };
      const next = { extent: extent + 1, replicas: chooseReplicas(extentNodes, lastSilent, extent + 1) };
      const after = {
        extents: [...state.extents, next],
        lengths: [...state.lengths, length],
        silent: lastSilent,
      };
      return { state: after, result: resultOf(after, extent) };
    },
  };
}

function resultOf({ extents, lengths }: ManagerState, extent: number): ManagerResult {
  return { length: lengths[extent]!, next: extents[extent + 1]! };
}

/** Prefers the nodes that failed least recently, and rotates among equals to spread the load. */
function chooseReplicas(
  nodes: readonly NodeId[],
  silent: ManagerState["silent"],
  extent: number,
): readonly NodeId[] {
  const rotated = nodes.map((_, index) => nodes[(index + extent) % nodes.length]!);
  return rotated.toSorted((a, b) => (silent[a] ?? -1) - (silent[b] ?? -1)).slice(0, replicationFactor);
}
