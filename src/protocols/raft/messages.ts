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

/** The messages with a term. A server that sees a higher term than its own becomes a follower (section 5.1). */
export type Rpc<S = unknown, C = unknown, R = unknown> = Exclude<
  Message<S, C, R>,
  PreVote | ReadIndex | ReadIndexReply | Forward<C> | Reconfigure | Transfer
>;

/** The candidate's log ends with the entry at `lastLogIndex`. */
export interface RequestVote {
  readonly kind: "request-vote";
  readonly term: number;
  readonly candidateId: NodeId;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
  /** The leader itself has asked for this election, so that servers vote although they hear from it. */
  readonly isTransfer?: true;
}

export interface RequestVoteReply {
  readonly kind: "request-vote-reply";
  readonly term: number;
  /** The server that it answers. */
  readonly candidateId: NodeId;
  readonly voteGranted: boolean;
}

/** A RequestVote for a term that has not begun (thesis, section 9.6). */
export interface PreVote {
  readonly kind: "pre-vote";
  readonly nextTerm: number;
  readonly candidateId: NodeId;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

export interface PreVoteReply {
  readonly kind: "pre-vote-reply";
  readonly term: number;
  readonly nextTerm: number;
  /** The server that it answers. */
  readonly candidateId: NodeId;
  /** Whether the sender would vote for it. */
  readonly voteGranted: boolean;
}

/** The entries that follow `prevLogIndex` in the leader's log. Without entries it is a heartbeat. */
export interface AppendEntries<C = unknown> {
  readonly kind: "append-entries";
  readonly term: number;
  readonly leaderId: NodeId;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry<C>[];
  readonly leaderCommit: number;
}

export interface AppendEntriesReply {
  readonly kind: "append-entries-reply";
  readonly term: number;
  /** The server that it answers. */
  readonly leaderId: NodeId;
  readonly outcome: Outcome;
}

/** Replies may get lost or overtake each other, so each one says which entries it is about. */
export type Outcome =
  /** The follower has the leader's log up to this index on disk. */
  | { readonly kind: "matched"; readonly matchIndex: number }
  | Conflict
  /** The follower is in a later term. */
  | { readonly kind: "stale" };

/** The consistency check has failed at `prevLogIndex`. */
export interface Conflict {
  readonly kind: "conflict";
  readonly prevLogIndex: number;
  /** The term of the follower's entry there; null if its log is too short. */
  readonly conflictTerm: number | null;
  /** The first index of that term, or the one after the log's end (end of section 5.3). */
  readonly conflictIndex: number;
}

/** Replaces entries that the leader has cut from its log. The paper sends it in chunks. */
export interface InstallSnapshot<S = unknown, R = unknown> {
  readonly kind: "install-snapshot";
  readonly term: number;
  readonly leaderId: NodeId;
  readonly snapshot: Replica<S, R>;
}

export interface InstallSnapshotReply {
  readonly kind: "install-snapshot-reply";
  readonly term: number;
  readonly matchIndex: number;
}

/** Identifies a read: the server that was asked, and which request of which client it is. */
export interface ReadName {
  readonly server: NodeId;
  readonly client: number;
  readonly sequence: number;
}

/** "Up to which index must I apply my log?" From the server that a client has asked, to the leader. */
export interface ReadIndex extends ReadName {
  readonly kind: "read-index";
}

export interface ReadIndexReply extends ReadName {
  readonly kind: "read-index-reply";
  readonly readIndex: number;
}

/** A heartbeat by which a leader finds out whether it still leads (thesis, section 6.4). */
export interface Confirm extends ReadName {
  readonly kind: "confirm";
  readonly term: number;
  readonly leaderId: NodeId;
}

export interface ConfirmReply extends ReadName {
  readonly kind: "confirm-reply";
  readonly term: number;
}

/** "Begin an election at once." From a leader to its successor (thesis, section 3.10). */
export interface TimeoutNow {
  readonly kind: "timeout-now";
  readonly term: number;
  readonly leaderId: NodeId;
}

/** Commands that clients gave to another server, for the leader to append to its log. */
export interface Forward<C = unknown> {
  readonly kind: "forward";
  readonly commands: readonly ClientCommand<C>[];
}

/** An administrator sends it to any server, and that server to the leader (AddServer and RemoveServer in the thesis). */
export interface Reconfigure {
  readonly kind: "reconfigure";
  readonly change: "add" | "remove";
  readonly server: NodeId;
}

/** An administrator wants this server to lead. */
export interface Transfer {
  readonly kind: "transfer";
  readonly to: NodeId;
}

/**
 * A command that changes nothing, and takes no entry in the log. A client numbers its reads and its other commands in one
 * sequence.
 */
export interface Read<C = unknown> extends ClientCommand<C> {
  readonly kind: "read";
}

/** Any server takes a request, whether it leads or not. */
export type Request<C = unknown> = Execute<C> | Read<C> | Reconfigure | Transfer;

/** What a server reports. */
export type Decision<S = unknown, C = unknown, R = unknown> =
  /** The server has applied the entry at this index. Entries are applied in order. */
  | {
      readonly kind: "applied";
      readonly index: number;
      readonly term: number;
      readonly content: Content<C>;
      /** Empty if the command was executed before. */
      readonly executed: readonly Executed<C, R>[];
    }
  /** The server has restored a snapshot of all entries up to this index, from its disk or from the leader. */
  | { readonly kind: "restored"; readonly index: number; readonly state: S }
  /** The entry that the server has just applied changed the members. */
  | { readonly kind: "reconfigured"; readonly index: number; readonly members: readonly NodeId[] }
  | Answered<R>
  /** The answer to a read, from a replica with the entries up to this index. */
  | {
      readonly kind: "read";
      readonly client: number;
      readonly sequence: number;
      readonly index: number;
      readonly result: R;
    };
