import type { Duration, NodeId, QuorumSystem, SparseArray, Time } from "../core/index.ts";
import type {
  PersistentState,
  Message,
  NodeState as PaxosNode,
  RetryPolicy,
} from "../single-decree/index.ts";

/** A client's command. A client numbers its commands in increasing order, and sends each once, to a single node. */
export interface Command {
  readonly client: number;
  readonly number: number;
  /** The time at which the node received it. */
  readonly askedAt: Time;
}

/** The value of a slot: a sequence of commands. An empty batch fills a gap. */
export interface Batch {
  /** The node that created the batch. */
  readonly desk: NodeId;
  readonly commands: readonly Command[];
}

/** The information from which a node decides whether to close a batch. */
export interface BatchingInput {
  /** The waiting commands, oldest first. */
  readonly queue: readonly Command[];
  /** The batches in flight, which this node has proposed but not yet applied. */
  readonly inFlight: readonly Batch[];
  readonly now: Time;
  /** The maximum number of commands in a slot. */
  readonly size: number;
  /** How long a command may wait for its batch to fill up. */
  readonly delay: Duration;
  /** The maximum number of batches in flight. */
  readonly window: number;
}

/** A batching policy, which an exercise can replace. */
export interface Batching {
  /**
   * Returns the commands of the next batch, or none if it is too early or the window is full. The node calls it repeatedly until
   * it returns none.
   */
  readonly nextBatch: (input: BatchingInput) => readonly Command[];
  /** Updates the queue once the slot in which this node proposed `mine` has been decided. */
  readonly requeue: (queue: readonly Command[], mine: Batch, chosen: Batch) => readonly Command[];
}

export interface Configuration {
  readonly quorums: QuorumSystem;
  readonly size: number;
  readonly delay: Duration;
  readonly window: number;
  /** By default `defaultBatching`. */
  readonly batching?: Batching;
  readonly retry?: RetryPolicy;
  /** How long a gap may block the log before this node fills it. By default 100 ms. */
  readonly gapAfter?: Duration;
}

export type Slot = number;

/** The protocol types of the leaderless log. */
export interface LeaderlessLog {
  readonly state: NodeState;
  readonly message: Message<Batch> & { readonly slot: Slot };
  readonly request: { readonly kind: "ask"; readonly client: number; readonly number: number };
  readonly persisted: SparseArray<PersistentState<Batch>>;
  readonly timer: "wake" | "gap" | `retry ${Slot}`;
  readonly decision: Decision;
}

export interface NodeState {
  /** The state of this node's instance of single-decree Paxos for each slot. */
  readonly instances: SparseArray<PaxosNode<Batch>>;
  readonly disk: SparseArray<PersistentState<Batch>>;
  /** The batches that are decided but not yet applied, indexed by slot. */
  readonly decided: SparseArray<Batch>;
  /** The next slot to apply. */
  readonly next: Slot;
  readonly queue: readonly Command[];
  /** The batches in flight that this node has proposed, indexed by slot. */
  readonly inFlight: SparseArray<Batch>;
  /** The time at which the "wake" timer fires, or null if it is stopped. */
  readonly wakeAt: Time | null;
  /** Whether the "gap" timer is running. */
  readonly isGapWatched: boolean;
}

/** The outputs of a node. */
export type Decision =
  | { readonly kind: "proposed"; readonly slot: Slot; readonly batch: Batch }
  /** A slot in which this node proposed `mine` has been decided, possibly in favour of another batch. */
  | { readonly kind: "settled"; readonly slot: Slot; readonly mine: Batch; readonly chosen: Batch }
  | { readonly kind: "applied"; readonly slot: Slot; readonly batch: Batch }
  /** The reply to one of this node's clients. */
  | ({ readonly kind: "answered" } & Command);
