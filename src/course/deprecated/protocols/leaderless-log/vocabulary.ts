import type { Duration, QuorumSystem, SparseArray, Time } from "../../../../protocols/core/index.ts";
import type {
  PersistentState,
  Message,
  NodeState as PaxosNode,
  RetryPolicy,
} from "../../../../protocols/single-decree/index.ts";
import type { Command, Batch, Batching } from "../../../../protocols/leaderless-log/index.ts";

export interface Configuration {
  readonly quorums: QuorumSystem;
  readonly size: number;
  readonly delay: Duration;
  readonly window: number;
  /** By default `soundBatching`. */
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
  readonly underWay: SparseArray<Batch>;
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
