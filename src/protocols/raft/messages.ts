import type { Answered, ClientCommand, Execute, Executed, NodeId } from "../core/index.ts";
import type { Content, Entry, Replica } from "./log.ts";

/**
 * The RPCs of the paper (figures 2 and 13) and of the thesis, their responses, and the messages that forward
 * requests to the leader.
 */
export type Message<S = unknown, C = unknown, R = unknown> =
  | RequestVote
  | RequestVoteReply
  | PreVote
  | PreVoteReply
  | AppendEntries<C>
  | AppendEntriesReply
  | InstallSnapshot<S, R>
  | InstallSnapshotReply
  | Confirm
  | ConfirmReply
  | TimeoutNow
  | ReadIndex
  | ReadIndexReply
  | Forward<C>
  | Reconfigure
  | Transfer;

/** The messages that carry a term. A server that sees a higher term than its own becomes a follower (section 5.1). */
export type Rpc<S = unknown, C = unknown, R = unknown> = Exclude<
  Message<S, C, R>,
  PreVote | ReadIndex | ReadIndexReply | Forward<C> | Reconfigure | Transfer
>;

/** A candidate's request for a vote (section 5.2), with the index and term of its last log entry. */
export interface RequestVote {
  readonly kind: "request-vote";
  readonly term: number;
  readonly candidateId: NodeId;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
  /** Set if the leader has asked for this election, so that servers vote even though they still hear from it. */
  readonly isTransfer?: true;
}

/** Grants or denies a candidate the sender's vote for this term. */
export interface RequestVoteReply {
  readonly kind: "request-vote-reply";
  readonly term: number;
  /** The candidate to which this replies. */
  readonly candidateId: NodeId;
  readonly voteGranted: boolean;
}

/** A RequestVote for a term that has not started yet (thesis, section 9.6). */
export interface PreVote {
  readonly kind: "pre-vote";
  readonly nextTerm: number;
  readonly candidateId: NodeId;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

/** The reply to `PreVote`, which does not bind the sender. */
export interface PreVoteReply {
  readonly kind: "pre-vote-reply";
  readonly term: number;
  readonly nextTerm: number;
  /** The pre-candidate to which this replies. */
  readonly candidateId: NodeId;
  /** Whether the sender would vote for it. */
  readonly voteGranted: boolean;
}

/** Replicates the entries that follow `prevLogIndex` in the leader's log. With no entries, it is a heartbeat. */
export interface AppendEntries<C = unknown> {
  readonly kind: "append-entries";
  readonly term: number;
  readonly leaderId: NodeId;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry<C>[];
  readonly leaderCommit: number;
}

/** Tells the leader whether the follower's log matched. */
export interface AppendEntriesReply {
  readonly kind: "append-entries-reply";
  readonly term: number;
  /** The leader to which this replies. */
  readonly leaderId: NodeId;
  readonly outcome: Outcome;
}

/**
 * The result of AppendEntries; the paper's `success` is true for `matched`. Replies may be lost or reordered, so each
 * identifies the entries to which it refers.
 */
export type Outcome =
  /** The follower has persisted the leader's log up to this index. */
  | { readonly kind: "matched"; readonly matchIndex: number }
  | Conflict
  /** The follower is in a later term. */
  | { readonly kind: "stale" };

/** The consistency check has failed at `prevLogIndex`. */
export interface Conflict {
  readonly kind: "conflict";
  readonly prevLogIndex: number;
  /** The term of the follower's entry at that index, or null if its log is too short. */
  readonly conflictTerm: number | null;
  /** The first index of that term, or the index after the end of the log (end of section 5.3). */
  readonly conflictIndex: number;
}

/** Sends a snapshot in place of entries that the leader has compacted. Unlike in the paper, it is not split into chunks. */
export interface InstallSnapshot<S = unknown, R = unknown> {
  readonly kind: "install-snapshot";
  readonly term: number;
  readonly leaderId: NodeId;
  readonly snapshot: Replica<S, R>;
}

/** Tells the leader up to which index the follower's log matches after a snapshot. */
export interface InstallSnapshotReply {
  readonly kind: "install-snapshot-reply";
  readonly term: number;
  readonly matchIndex: number;
}

/** Identifies a read by the server that received it, its client and its sequence number. */
export interface ReadName {
  readonly server: NodeId;
  readonly client: number;
  readonly sequence: number;
}

/** Asks the leader for a read index: the index that the sender must apply before it answers the read. */
export interface ReadIndex extends ReadName {
  readonly kind: "read-index";
}

/** The index that a server must have applied before it answers the read. */
export interface ReadIndexReply extends ReadName {
  readonly kind: "read-index-reply";
  readonly readIndex: number;
}

/** A heartbeat with which the leader confirms that it still leads, before a read is served (thesis, section 6.4). */
export interface Confirm extends ReadName {
  readonly kind: "confirm";
  readonly term: number;
  readonly leaderId: NodeId;
}

/** The reply to `Confirm`, whose term shows whether the leader has been replaced. */
export interface ConfirmReply extends ReadName {
  readonly kind: "confirm-reply";
  readonly term: number;
}

/** Tells the target of a leadership transfer to start an election immediately (thesis, section 3.10). */
export interface TimeoutNow {
  readonly kind: "timeout-now";
  readonly term: number;
  readonly leaderId: NodeId;
}

/** Client commands that a follower forwards to the leader. */
export interface Forward<C = unknown> {
  readonly kind: "forward";
  readonly commands: readonly ClientCommand<C>[];
}

/** A membership change (AddServer or RemoveServer in the thesis). Any server accepts it and forwards it to the leader. */
export interface Reconfigure {
  readonly kind: "reconfigure";
  readonly change: "add" | "remove";
  readonly server: NodeId;
}

/** An administrator's request to transfer leadership to the server `to`. */
export interface Transfer {
  readonly kind: "transfer";
  readonly to: NodeId;
}

/** A read-only command, which needs no log entry. A client numbers its reads and its other commands in one sequence. */
export interface Read<C = unknown> extends ClientCommand<C> {
  readonly kind: "read";
}

/** A request from a client or an administrator, which any server accepts. */
export type Request<C = unknown> = Execute<C> | Read<C> | Reconfigure | Transfer;

/** The outputs of a server. */
export type Decision<S = unknown, C = unknown, R = unknown> =
  /** The server has applied the entry at this index. Entries are applied in order. */
  | {
      readonly kind: "applied";
      readonly index: number;
      readonly term: number;
      readonly content: Content<C>;
      /** Empty if the command is a duplicate. */
      readonly executed: readonly Executed<C, R>[];
    }
  /** The server has restored a snapshot of all entries up to this index, from its disk or from the leader. */
  | { readonly kind: "restored"; readonly index: number; readonly state: S }
  /** The entry that the server has just applied has changed the membership. */
  | { readonly kind: "reconfigured"; readonly index: number; readonly members: readonly NodeId[] }
  | Answered<R>
  /** The reply to a read, from a state machine that has applied the entries up to this index. */
  | {
      readonly kind: "read";
      readonly client: number;
      readonly sequence: number;
      readonly index: number;
      readonly result: R;
    };
