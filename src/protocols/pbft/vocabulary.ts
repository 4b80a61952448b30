import type { Group } from "../byzantine/group.ts";
import type { Authentication } from "../byzantine/signatures.ts";
import type { Duration, NodeId, Queue, StateMachine, SparseArray } from "../core/index.ts";
import type { ActionOf, PartOfStep } from "../core/parts.ts";
import type {
  Checkpoint,
  ClientRequest,
  Commit,
  Committed,
  Decision,
  Keys,
  Message,
  NewView,
  Ordered,
  Prepare,
  Prepared,
  PrePrepare,
  Reply,
  Request,
  SequenceNumber,
  Snapshot,
  StateTransfer,
  View,
  ViewChange,
} from "./messages.ts";

/** The protocol types of PBFT for a state machine with states `S`, operations `C` and results `R`. */
export interface Pbft<S = unknown, C = unknown, R = unknown> {
  readonly state: NodeState<S, C, R>;
  readonly message: Message<S, C, R>;
  readonly request: ClientRequest<C>;
  readonly persisted: Replica<S, C, R>;
  readonly timer: "view change" | "retry" | "status";
  readonly decision: Decision<S, C, R>;
}

/** The state of a node, which is both a replica and a proxy for the clients that contact it. */
export interface NodeState<S = unknown, C = unknown, R = unknown> {
  /** The replica's state, which is persisted before any message is sent. */
  readonly replica: Replica<S, C, R>;
  /** The latest unexecuted request of each client. */
  readonly pending: SparseArray<Request<C>>;
  /** At the primary, the requests that await a sequence number. */
  readonly queue: Queue<Request<C>>;
  /** At the primary, the timestamp of each client's last request that has been given a sequence number. */
  readonly assigned: SparseArray<number>;
  /** The reason why the view-change timer is running, or null if it is stopped. */
  readonly alarm: Alarm | null;
  /** The number of view-change timeouts since the last execution. Each one doubles the timeout. */
  readonly attempts: number;
  /** The requests for which the proxy is collecting replies, indexed by client. */
  readonly outstanding: SparseArray<Outstanding<C, R>>;
  /** Whether a message has shown that this replica is lagging, so that it should send its status. */
  readonly isCurious: boolean;
  readonly isRetrying: boolean;
  /** The last executed sequence number when the status timer was set, or null while that timer is stopped. */
  readonly watched: SequenceNumber | null;
}

/** The state that a replica keeps in stable storage. */
export interface Replica<S = unknown, C = unknown, R = unknown> {
  readonly view: View;
  /** False from the time it sends a view-change message until the new view begins. */
  readonly isActive: boolean;
  /** The new-view message of the current view, or null in view 0. */
  readonly newView: NewView<C> | null;
  /** Each replica's latest view-change message for a later view, or for this view while it is not active. */
  readonly viewChanges: readonly ViewChange<C>[];
  /** At the primary, the last sequence number that it has assigned in this view. */
  readonly lastOrdered: SequenceNumber;
  /** The entries above the last stable checkpoint, indexed by sequence number. */
  readonly log: SparseArray<Entry<C>>;
  /** The state machine after the last executed batch. */
  readonly current: Snapshot<S, R>;
  /** The last stable checkpoint, which is the low water mark h, and the quorum of checkpoint messages that proves it. */
  readonly stable: { readonly sequence: SequenceNumber; readonly proof: readonly Checkpoint[] };
  /** The replica's own checkpoints, from the last stable one onwards. */
  readonly snapshots: readonly Snapshot<S, R>[];
  /** The checkpoint messages of all replicas above the stable one. */
  readonly checkpoints: readonly Checkpoint[];
}

/** The messages logged for one sequence number. They belong to the current view unless stated otherwise. */
export interface Entry<C = unknown> {
  readonly prePrepare: PrePrepare<C> | null;
  /** At most one per sender, whatever its digest, sorted by sender. */
  readonly prepares: readonly Prepare[];
  readonly commits: readonly Commit[];
  /** The prepared certificate from the latest view in which this sequence number prepared at this replica. */
  readonly prepared: Prepared<C> | null;
  /** The committed certificate, from any view. */
  readonly committed: Committed<C> | null;
}

/** What the view-change timer is waiting for. */
export type Alarm =
  /** The backup is waiting for this request to be executed in this view. */
  | { readonly kind: "request"; readonly view: View; readonly client: number; readonly timestamp: number }
  /** The replica is waiting for the primary's new-view message. */
  | { readonly kind: "new view"; readonly view: View };

/** A client's request for which its proxy is still collecting replies. */
export interface Outstanding<C = unknown, R = unknown> {
  readonly request: Request<C>;
  readonly replies: readonly Reply<R>[];
}

/** The rules on which the safety of PBFT depends, as functions that an exercise or a test can replace. */
export interface Rules<C = unknown> {
  /** Whether a backup may accept this pre-prepare, given what it has accepted for the same sequence number. */
  readonly mayAccept: (entry: Entry<C>, message: PrePrepare<C>) => boolean;
  /** Adds a vote to a list of votes. */
  readonly counted: <Vote extends AnyVote>(votes: readonly Vote[], vote: Vote) => readonly Vote[];
  /** The paper's prepared(m, v, n, i), applied to this replica's log or to another replica's certificate. */
  readonly isPrepared: (shown: Evidence<C, "prepares">, group: Group) => boolean;
  /** Whether a quorum has sent matching commits, in this replica's log or in another replica's certificate. */
  readonly isCommitted: (shown: Evidence<C, "commits">, group: Group) => boolean;
  /** The paper's committed-local(m, v, n, i): whether the batch may be executed once its predecessors have been. */
  readonly mayExecute: (shown: Evidence<C>, group: Group) => boolean;
  /** The paper's set O: the batches that a new view must order, given these view-change messages. */
  readonly chosenBatches: (viewChanges: readonly ViewChange<C>[]) => readonly Ordered<C>[];
  /** Whether a new-view message follows from the view-change messages that it contains. */
  readonly isJustified: (newView: NewView<C>, verifier: Verifier<C>) => boolean;
  /** Whether a view-change message is correctly signed and its proofs are valid. */
  readonly isSoundViewChange: (message: ViewChange<C>, verifier: Verifier<C>) => boolean;
  /** Whether a quorum of checkpoint messages proves the transferred state. */
  readonly isSoundState: (message: StateTransfer, verifier: Verifier<C>) => boolean;
  /** The result that a client may accept, given the replies to its request, or null if it must wait for more. */
  readonly believed: <R>(replies: readonly Reply<R>[], group: Group) => { readonly result: R } | null;
  /** Whether a sequence number lies between the low and high water marks. */
  readonly isInWindow: (sequence: SequenceNumber, low: SequenceNumber, logSize: number) => boolean;
}

/**
 * A candidate certificate: a pre-prepare and the votes for its sequence number, at most one per sender, whatever their
 * digest.
 */
export type Evidence<C = unknown, Votes extends "prepares" | "commits" = "prepares" | "commits"> = {
  readonly prePrepare: PrePrepare<C>;
} & Pick<Entry<C>, Votes>;

/** A message that counts as a vote, of which each replica has one. */
export type AnyVote = Prepare | Commit | Reply;

/** Everything that is needed to verify another replica's messages and certificates. */
export interface Verifier<C = unknown> {
  readonly group: Group;
  readonly keys: Keys;
  readonly logSize: number;
  readonly rules: Rules<C>;
}

/** The options of `pbft`. */
export interface Configuration<S = unknown, C = unknown, R = unknown> {
  /** The replicas are the nodes 0, 1, … of the group. */
  readonly group: Group;
  readonly service: StateMachine<S, C, R>;
  readonly timing?: Partial<Timing>;
  /** The checkpoint period K, in sequence numbers. By default 100. */
  readonly checkpointEvery?: number;
  /** The distance L between the low and high water marks. By default 2K. */
  readonly logSize?: number;
  /** The maximum number of batches in flight. By default 16. */
  readonly window?: number;
  /** The maximum number of requests in a batch. By default 64. */
  readonly batchSize?: number;
  /** By default messages are signed. */
  readonly authentication?: Authentication;
  /** Replacements for some of the rules, such as a student's solution or a planted bug. */
  readonly rules?: Partial<Rules<C>>;
}

/** The timeouts, which affect liveness but never safety. */
export interface Timing {
  /** The view-change timeout: how long a backup waits for a request to execute or a view to begin. By default 200 ms. */
  readonly patience: Duration;
  /** The maximum number of times that the timeout doubles, once per view without progress. By default 5. */
  readonly doublings: number;
  /** How long a proxy waits for replies before it sends the request to all replicas. By default 150 ms. */
  readonly retry: Duration;
  /** The interval at which a stalled replica sends its status. By default 60 ms. */
  readonly status: Duration;
}

/** The options, with all defaults filled in. */
export type Settings<S = unknown, C = unknown, R = unknown> = Required<
  Omit<Configuration<S, C, R>, "timing" | "authentication" | "rules">
> & {
  readonly timing: Timing;
  readonly keys: Keys;
  readonly rules: Rules<C>;
};

/** The settings, together with the id of the node that is taking a step. */
export interface NodeSettings<S = unknown, C = unknown, R = unknown> extends Settings<S, C, R> {
  readonly self: NodeId;
}

export type StepResult<S = unknown, C = unknown, R = unknown> = PartOfStep<Pbft<S, C, R>>;
export type Action<S = unknown, C = unknown, R = unknown> = ActionOf<Pbft<S, C, R>>;
