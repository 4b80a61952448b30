import type { Answered, ClientCommand, Executed, ServiceCopy, SparseArray } from "../core/index.ts";

/** Views are numbered from 0. */
export type ViewNumber = number;

/** Operations are numbered from 1, in log order. */
export type OpNumber = number;

/** The messages of *Viewstamped Replication Revisited*, in the order of its section 4. */
export type Message<S = unknown, C = unknown, R = unknown> =
  | Request<C>
  | Prepare<C>
  | PrepareOk
  | Commit
  | StartViewChange
  | DoViewChange<S, C, R>
  | StartView<S, C, R>
  | Recovery
  | RecoveryResponse<S, C, R>
  | GetState
  | NewState<S, C, R>;

/** Client commands that a backup forwards to the primary. */
export interface Request<C = unknown> {
  readonly kind: "request";
  readonly commands: readonly ClientCommand<C>[];
}

/** The primary asks the backups to prepare an operation. */
export interface Prepare<C = unknown> {
  readonly kind: "prepare";
  readonly view: ViewNumber;
  readonly operation: ClientCommand<C>;
  readonly opNumber: OpNumber;
  /** The last operation that the primary has committed. */
  readonly commitNumber: OpNumber;
}

/** The backup has all operations of the view up to this one. */
export interface PrepareOk {
  readonly kind: "prepare-ok";
  readonly view: ViewNumber;
  readonly opNumber: OpNumber;
}

/** The last committed operation. It is also the heartbeat of the primary. */
export interface Commit {
  readonly kind: "commit";
  readonly view: ViewNumber;
  readonly commitNumber: OpNumber;
}

/** The sender has started a view change to this view. */
export interface StartViewChange {
  readonly kind: "start-view-change";
  readonly view: ViewNumber;
}

/** The sender's log, for the primary of the new view. */
export interface DoViewChange<S = unknown, C = unknown, R = unknown> {
  readonly kind: "do-view-change";
  readonly view: ViewNumber;
  /** The last view in which the sender's status was normal: v′. */
  readonly normalView: ViewNumber;
  readonly history: History<S, C, R>;
}

/** The log with which the view begins, from its primary. */
export interface StartView<S = unknown, C = unknown, R = unknown> {
  readonly kind: "start-view";
  readonly view: ViewNumber;
  readonly history: History<S, C, R>;
}

/** A restarted replica asks the others for their state. */
export interface Recovery {
  readonly kind: "recovery";
  readonly nonce: number;
  /** The view-number that the sender has persisted. The paper's message has no such field. */
  readonly view: ViewNumber;
}

/** The reply to `Recovery`, with the nonce of that request. */
export interface RecoveryResponse<S = unknown, C = unknown, R = unknown> {
  readonly kind: "recovery-response";
  readonly view: ViewNumber;
  readonly nonce: number;
  /** Null unless the sender is the primary of the view. */
  readonly history: History<S, C, R> | null;
}

/** Asks for the log of the view after this operation. */
export interface GetState {
  readonly kind: "get-state";
  readonly view: ViewNumber;
  readonly opNumber: OpNumber;
}

/** The reply to `GetState`, with which a replica catches up. */
export interface NewState<S = unknown, C = unknown, R = unknown> {
  readonly kind: "new-state";
  readonly view: ViewNumber;
  readonly history: History<S, C, R>;
}

/** A log, or a suffix of one. */
export interface History<S = unknown, C = unknown, R = unknown> {
  /** Indexed by op-number. */
  readonly log: SparseArray<ClientCommand<C>>;
  /** The first operation in the log. */
  readonly from: OpNumber;
  /** The last operation in the log. */
  readonly opNumber: OpNumber;
  readonly commitNumber: OpNumber;
  /** A checkpoint of the state after the committed operations, or null if `log` is sufficient. */
  readonly application: Application<S, R> | null;
}

/** The state machine after the committed operations. Its sessions are the paper's client-table (section 4). */
export interface Application<S = unknown, R = unknown> extends ServiceCopy<S, R> {
  /** The last operation that this replica knows to be committed. It has executed all operations up to this one. */
  readonly commitNumber: OpNumber;
}

/** The outputs of a replica. */
export type Decision<S = unknown, C = unknown, R = unknown> =
  /** The replica has executed this operation. Operations are executed in order. */
  | {
      readonly kind: "executed";
      readonly opNumber: OpNumber;
      readonly operation: ClientCommand<C>;
      /** Empty if the operation is a duplicate. */
      readonly executed: readonly Executed<C, R>[];
    }
  /** The replica has restored a checkpoint of all operations up to this one. */
  | { readonly kind: "restored"; readonly opNumber: OpNumber; readonly state: S }
  | Answered<R>;
