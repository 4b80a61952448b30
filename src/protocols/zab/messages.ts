import type { Answered, ClientCommand, Executed, NodeId, ServiceCopy, SparseArray } from "../core/index.ts";

/** The messages of Zab, in the order of its phases (section IV, algorithms 1 to 3). */
export type Message<S = unknown, C = unknown, R = unknown> =
  | Notification
  | CurrentEpoch
  | NewEpoch
  | AckEpoch<S, C, R>
  | NewLeader<S, C, R>
  | AckLeader
  | CommitLeader
  | Propose<C>
  | Ack
  | Commit
  | Ping
  | Pong
  | Request<C>;

/** Phase 0: a vote in the leader election. */
export interface Notification {
  readonly kind: "notification";
  readonly round: number;
  readonly vote: Candidate;
}

/** A candidate, with the epoch and last zxid that show how recent its history is. */
export interface Candidate {
  readonly node: NodeId;
  readonly epoch: Epoch;
  readonly last: Zxid;
}

/** Phase 1, CEPOCH: a prospective follower reports the last epoch that it has accepted. */
export interface CurrentEpoch {
  readonly kind: "cepoch";
  readonly epoch: Epoch;
}

/** Phase 1, NEWEPOCH(e′): the leader proposes an epoch. */
export interface NewEpoch {
  readonly kind: "newepoch";
  readonly epoch: Epoch;
}

/** Phase 1, ACK-E: a follower has accepted `epoch`. `current` is the last epoch whose NEWLEADER it acknowledged. */
export interface AckEpoch<S = unknown, C = unknown, R = unknown> {
  readonly kind: "ack-e";
  readonly epoch: Epoch;
  readonly current: Epoch;
  readonly history: History<S, C, R>;
}

/** Phase 2, NEWLEADER(e′, T): the history with which the epoch begins. */
export interface NewLeader<S = unknown, C = unknown, R = unknown> {
  readonly kind: "newleader";
  readonly epoch: Epoch;
  readonly history: History<S, C, R>;
}

/** Phase 2, ACK-LD: the follower has this history, up to `zxid`. */
export interface AckLeader {
  readonly kind: "ack-ld";
  readonly epoch: Epoch;
  readonly zxid: Zxid;
}

/** Phase 2, COMMIT-LD: a quorum has the history. Followers deliver it up to `zxid`. */
export interface CommitLeader {
  readonly kind: "commit-ld";
  readonly epoch: Epoch;
  readonly zxid: Zxid;
}

/** Phase 3: the leader proposes a transaction. */
export interface Propose<C = unknown> {
  readonly kind: "propose";
  readonly epoch: Epoch;
  readonly transaction: Transaction<C>;
}

/** Phase 3: the follower has all transactions up to `zxid`. */
export interface Ack {
  readonly kind: "ack";
  readonly epoch: Epoch;
  readonly zxid: Zxid;
}

/** Phase 3: a quorum has all transactions up to `zxid`. */
export interface Commit {
  readonly kind: "commit";
  readonly epoch: Epoch;
  readonly zxid: Zxid;
}

/** The heartbeat of a leader, prospective or established. The epoch is 0 until it has one. */
export interface Ping {
  readonly kind: "ping";
  readonly epoch: Epoch;
  /** The last committed transaction. */
  readonly zxid: Zxid;
}

/** Acknowledges a ping while the follower has no history to acknowledge yet. */
export interface Pong {
  readonly kind: "pong";
}

/** Client commands that a follower forwards to the primary. */
export interface Request<C = unknown> {
  readonly kind: "request";
  readonly commands: readonly ClientCommand<C>[];
}

/** A command with the zxid that orders it. */
export interface Transaction<C = unknown> {
  readonly zxid: Zxid;
  readonly command: ClientCommand<C>;
}

/** The transactions that a process has accepted. */
export interface History<S = unknown, C = unknown, R = unknown> {
  /** Indexed by position from 0. */
  readonly log: SparseArray<Transaction<C>>;
  /** The first position in `log`. `replica` covers the transactions before it. */
  readonly from: number;
  /** The length of the history, including its compacted part. */
  readonly length: number;
  /** Null if the log has not been compacted. */
  readonly replica: Replica<S, R> | null;
}

/** The state machine after the delivered transactions. A snapshot is a saved replica. */
export interface Replica<S = unknown, R = unknown> extends ServiceCopy<S, R> {
  /** The number of delivered transactions, which is also the position of the next one. */
  readonly delivered: number;
}

/** The outputs of a process. */
export type Decision<S = unknown, C = unknown, R = unknown> =
  /** The process has delivered this transaction. Transactions are delivered in order. */
  | {
      readonly kind: "delivered";
      readonly place: number;
      readonly transaction: Transaction<C>;
      /** Empty if the command is a duplicate. */
      readonly executed: readonly Executed<C, R>[];
    }
  /** The process has restored a snapshot of this many transactions, from its disk or from another process. */
  | { readonly kind: "restored"; readonly delivered: number; readonly state: S }
  | Answered<R>;

/** Epochs are numbered from 1, and 0 means "none". */
export type Epoch = number;

/** A transaction identifier: the epoch of the primary, and a counter that starts at 1 in each epoch (section III-B). */
export interface Zxid {
  readonly epoch: Epoch;
  readonly counter: number;
}

/** Orders zxids by epoch and then by counter. */
export function compareZxids(a: Zxid, b: Zxid): number {
  return a.epoch === b.epoch ? a.counter - b.counter : a.epoch - b.epoch;
}

/** A zxid that is lower than that of any transaction. */
export const noZxid: Zxid = { epoch: 0, counter: 0 };

/** Formats a zxid: `2.1` is the first transaction of epoch 2. */
export const formatZxid = ({ epoch, counter }: Zxid): string => `${epoch}.${counter}`;
