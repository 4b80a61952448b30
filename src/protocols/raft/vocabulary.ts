import type {
  ClientCommand,
  Duration,
  Logged,
  NodeId,
  NodeSet,
  StateMachine,
  SparseArray,
  TimerSpan,
  Waiting,
} from "../core/index.ts";
import type { ActionOf, PartOfStep } from "../core/parts.ts";
import type { Entry, Execution, Log, Position, Replica } from "./log.ts";
import type { Decision, Message, ReadName, Reconfigure, Request } from "./messages.ts";

/** The protocol types of Raft for a state machine with states `S`, commands `C` and results `R`. */
export interface Raft<S = unknown, C = unknown, R = unknown> {
  readonly state: ServerState<S, C, R>;
  readonly message: Message<S, C, R>;
  readonly request: Request<C>;
  readonly persisted: PersistentState<S, C, R>;
  readonly timer: "election" | "heartbeat" | "retry";
  readonly decision: Decision<S, C, R>;
}

/** The state that a server keeps in stable storage: the paper's "persistent state", and the snapshot of section 7. */
export interface PersistentState<S = unknown, C = unknown, R = unknown> {
  /** The latest term that the server has seen. */
  readonly currentTerm: number;
  /** The candidate that received its vote in the current term. */
  readonly votedFor: NodeId | null;
  readonly log: Log<C>;
  readonly snapshot: Replica<S, R>;
}

/**
 * The complete state of a Raft server: its persistent state, its copy of the state machine, its role, and its
 * pending requests.
 */
export interface ServerState<S = unknown, C = unknown, R = unknown> extends PersistentState<S, C, R> {
  readonly replica: Replica<S, R>;
  /** The uncommitted configurations in the log. The last one is in effect. */
  readonly pending: readonly Configured[];
  readonly role: Role;
  readonly waiting: Waiting<C>;
  /** The reads that this server has not answered yet, indexed by client. */
  readonly reads: SparseArray<PendingRead<C>>;
  /** The membership change that an administrator has requested, until it is committed. */
  readonly wanted: Reconfigure | null;
}

/** A configuration entry: the members of the cluster from this log index onwards. */
export interface Configured {
  readonly index: number;
  readonly members: readonly NodeId[];
}

/** A server's role, with the volatile state of that role. */
export type Role = Follower | PreCandidate | Candidate | Leader;

/** The state of a server that neither leads nor campaigns. */
export interface Follower {
  readonly kind: "follower";
  /** The leader, if the server has heard from it within the minimum election timeout. */
  readonly leader: NodeId | null;
}

/** A server in the pre-vote phase, which exists only with {@link Configuration.preVote}. */
export interface PreCandidate {
  readonly kind: "pre-candidate";
  readonly votes: NodeSet;
}

/** The state of a server that is collecting votes for its term. */
export interface Candidate {
  readonly kind: "candidate";
  readonly votes: NodeSet;
}

/** The state that a leader builds afresh after each election. */
export interface Leader {
  readonly kind: "leader";
  /** The replication progress of every other member. */
  readonly followers: readonly Progress[];
  /** The commands that it has appended in this term, for deduplication. */
  readonly seen: Logged;
  /**
   * The servers that have responded since the last successful quorum check. On each heartbeat, the leader checks whether these
   * servers form a majority.
   */
  readonly heard: NodeSet;
  /** The number of consecutive heartbeats at which the quorum check has failed. */
  readonly unheard: number;
  /** The reads for which it is confirming its leadership. */
  readonly confirming: readonly Confirming[];
  /** The target of a leadership transfer, during which the leader accepts no commands. */
  readonly successor: Successor | null;
}

/** What a leader knows of a follower's log. */
export interface Progress {
  readonly node: NodeId;
  /** The index of the next entry to send. */
  readonly nextIndex: number;
  /** The index of the highest entry known to be replicated on the follower. */
  readonly matchIndex: number;
  /**
   * In `probing` mode the leader does not know whether the logs match before `nextIndex`, and sends one AppendEntries at
   * a time. In `replicating` mode they match, and it pipelines several.
   */
  readonly mode: "probing" | "replicating";
  /** The last index of each unacknowledged AppendEntries or InstallSnapshot. */
  readonly inFlight: readonly number[];
  /** The highest commitIndex announced to the follower. Invariant: at most `matchIndex`. */
  readonly told: number;
  /** The first element of `inFlight` at the last heartbeat. If it is still first at the next one, it is presumed lost. */
  readonly oldest: number | null;
}

/** The target of a leadership transfer that is in progress. */
export interface Successor {
  readonly node: NodeId;
  /** The number of heartbeats since the transfer began. */
  readonly heartbeats: number;
  /** Whether TimeoutNow has been sent to it. */
  readonly isTold: boolean;
}

/** A read that this server has not answered yet. */
export interface PendingRead<C = unknown> extends ClientCommand<C> {
  /** The index that the server must apply before it answers, or null until the leader has supplied it. */
  readonly readIndex: number | null;
}

/** A read for which the leader is confirming that it still leads. */
export interface Confirming extends ReadName {
  /** The commitIndex at the time when the leader received the read. */
  readonly readIndex: number;
  readonly confirmedBy: NodeSet;
}

/** The rules on which Raft's safety depends, as functions that an exercise or a test can replace. */
export interface Rules<S = unknown, C = unknown, R = unknown> {
  /** Whether a server may vote for the candidate, given its vote in the current term. */
  readonly mayVoteFor: (votedFor: NodeId | null, candidate: NodeId) => boolean;
  /** Whether the candidate's log is at least as up to date as the voter's, judging by their last entries. */
  readonly isUpToDate: (candidate: Position, voter: Position) => boolean;
  /** The consistency check of AppendEntries: whether the log contains the entry that precedes the new ones. */
  readonly hasPrevious: (log: Log<C>, previous: Position) => boolean;
  /** Merges the leader's entries, which follow `prevLogIndex`, into a follower's log. */
  readonly merged: (log: Log<C>, prevLogIndex: number, entries: readonly Entry<C>[]) => Log<C>;
  /**
   * The highest index that a majority of the members has stored (N in figure 2).
   *
   * @param matched - the `matchIndex` of each member, including the leader if it is one.
   */
  readonly agreedIndex: (matched: readonly Matched[], leader: NodeId) => number;
  /** Whether a leader may commit up to this index, which a majority has stored. */
  readonly mayCommit: (log: Log<C>, currentTerm: number, index: number) => boolean;
  /** A follower's new commitIndex, given that its log matches the leader's up to index `known`. */
  readonly committedFor: (leaderCommit: number, known: number, log: Log<C>) => number;
  /** Whether a leader may append another configuration to its log now. */
  readonly mayReconfigure: (state: ServerState<S, C, R>) => boolean;
  /** Whether the leader's commitIndex is known to cover every committed entry, so that it can serve reads. */
  readonly knowsCommitIndex: (state: ServerState<S, C, R>) => boolean;
  /** Whether confirmations from these servers prove that the leader still led when it received a read. */
  readonly isStillLeader: (confirmedBy: NodeSet, members: readonly NodeId[]) => boolean;
  /** Whether the state machine is recent enough to answer a read with this read index. */
  readonly mayAnswer: (replica: Replica<S, R>, readIndex: number) => boolean;
  /** Applies the next entry to the state machine. */
  readonly execute: (
    replica: Replica<S, R>,
    entry: Entry<C>,
    service: StateMachine<S, C, R>,
  ) => Execution<S, C, R>;
}

/** The highest index that is known to be replicated on a server. */
export interface Matched {
  readonly node: NodeId;
  readonly matchIndex: number;
}

/**
 * The options of Raft. Only the initial members and the state machine are required; the rest tune timeouts,
 * batching, snapshots and extensions such as pre-vote.
 */
export interface Configuration<S = unknown, C = unknown, R = unknown> {
  /** The initial members. Other servers may be running, waiting to be added. */
  readonly members: readonly NodeId[];
  readonly service: StateMachine<S, C, R>;
  readonly timing?: Partial<Timing>;
  /** The maximum number of entries in one AppendEntries. By default 64. */
  readonly batchSize?: number;
  /** The maximum number of AppendEntries in flight to a follower (pipelining: thesis, section 10.2.1). By default 16. */
  readonly window?: number;
  /** The number of entries between two snapshots. By default 1,000. */
  readonly snapshotEvery?: number;
  /**
   * Leader stickiness: servers ignore RequestVote while they hear from a leader, so that a removed server
   * cannot depose it (thesis, section 4.2.3). Enabled by default.
   */
  readonly isSticky?: boolean;
  /**
   * Whether a server checks that it could win before it starts a new term (thesis, section 9.6). Disabled by default, in
   * which case a partitioned server returns with a higher term and deposes the leader.
   */
  readonly preVote?: boolean;
  /**
   * Whether a leader steps down when no majority answers its heartbeats (thesis, section 6.2). Enabled by default, since
   * otherwise a leader that can send but not receive prevents the others from electing a new one.
   */
  readonly checkQuorum?: boolean;
  /**
   * Whether a leader begins its term with a no-op. Enabled by default; without it, entries from earlier terms are
   * committed only along with the next command.
   */
  readonly hasNoOp?: boolean;
  /**
   * Whether a leader announces a new commitIndex immediately. Enabled by default; without it, followers learn the index
   * from the next entries or heartbeat.
   */
  readonly tellsCommit?: boolean;
  /**
   * Whether a new server joins as a learner, which receives the log but has no vote until it has caught up (thesis,
   * section 4.2.1). Disabled by default.
   */
  readonly learnsFirst?: boolean;
  /** Replacements for some of the rules, such as a student's solution or a planted bug. */
  readonly rules?: Partial<Rules<S, C, R>>;
}

/** The heartbeat interval and the timeouts. */
export interface Timing {
  /** The time between two heartbeats of a leader. By default 50 ms. */
  readonly heartbeat: Duration;
  /** The range from which a server draws each election timeout. By default 200 to 400 ms. */
  readonly electionTimeout: TimerSpan;
  /** The interval at which a server resubmits unanswered requests. By default 300 ms. */
  readonly retry: Duration;
}

/** The options, with all defaults filled in. */
export type Settings<S = unknown, C = unknown, R = unknown> = Required<
  Omit<Configuration<S, C, R>, "timing" | "rules">
> & {
  readonly timing: Timing;
  readonly rules: Rules<S, C, R>;
};

/** The settings, together with the id of the server that is taking a step. */
export type NodeSettings<S = unknown, C = unknown, R = unknown> = Settings<S, C, R> & {
  readonly self: NodeId;
};

export type StepResult<S = unknown, C = unknown, R = unknown> = PartOfStep<Raft<S, C, R>>;
export type Action<S = unknown, C = unknown, R = unknown> = ActionOf<Raft<S, C, R>>;

/**
 * Sets the election timer, which runs at every server but the leader.
 *
 * With leader stickiness a follower waits in two stages: first for the minimum timeout, after which it may vote for
 * another candidate, and then for the random remainder.
 */
export function electionTimer(
  waitsFor: "heartbeat" | "random delay" | "election",
  { isSticky, timing: { electionTimeout } }: Settings,
): Action {
  const { min, max } = electionTimeout;
  const spans = {
    heartbeat: isSticky ? { min, max: min } : electionTimeout,
    "random delay": { min: 0, max: max - min },
    election: electionTimeout,
  };
  return { kind: "set-timer", timer: "election", after: spans[waitsFor] };
}

export function heartbeatTimer({ timing: { heartbeat } }: Settings): Action {
  return { kind: "set-timer", timer: "heartbeat", after: { min: heartbeat, max: heartbeat } };
}

/** Whether the server has no pending requests, in which case its retry timer is stopped. */
export function isIdle({ waiting, wanted, reads }: ServerState): boolean {
  return waiting.root === null && wanted === null && reads.root === null;
}
