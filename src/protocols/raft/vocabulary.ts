import type {
  ClientCommand,
  Duration,
  Logged,
  NodeId,
  NodeSet,
  Service,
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
  readonly persisted: Durable<S, C, R>;
  readonly timer: "election" | "heartbeat" | "retry";
  readonly decision: Decision<S, C, R>;
}

/** The state that a server keeps in stable storage: the paper's "persistent state", and the snapshot of section 7. */
export interface Durable<S = unknown, C = unknown, R = unknown> {
  /** The latest term that the server has seen. */
  readonly currentTerm: number;
  /** The candidate that got its vote in this term. */
  readonly votedFor: NodeId | null;
  readonly log: Log<C>;
  readonly snapshot: Replica<S, R>;
}

/**
 * The complete state of a Raft server: its persistent state, its copy of the state machine, its role, and its
 * pending requests.
 */
export interface ServerState<S = unknown, C = unknown, R = unknown> extends Durable<S, C, R> {
  readonly replica: Replica<S, R>;
  /** The configurations in the log that are not known to be committed. The last one is in force. */
  readonly pending: readonly Configured[];
  readonly role: Role;
  readonly waiting: Waiting<C>;
  /** The reads that clients have asked of this server, by client. */
  readonly reads: SparseArray<PendingRead<C>>;
  /** The requested change of members, until it is committed. */
  readonly wanted: Reconfigure | null;
}

export interface Configured {
  readonly index: number;
  readonly members: readonly NodeId[];
}

export type Role = Follower | PreCandidate | Candidate | Leader;

export interface Follower {
  readonly kind: "follower";
  /** The leader, if the server has heard from it within the minimum election timeout. */
  readonly leader: NodeId | null;
}

/** Asks whether it would be elected. Only with {@link Configuration.preVote}. */
export interface PreCandidate {
  readonly kind: "pre-candidate";
  readonly votes: NodeSet;
}

export interface Candidate {
  readonly kind: "candidate";
  readonly votes: NodeSet;
}

export interface Leader {
  readonly kind: "leader";
  /** All other members, and what is known of their logs. */
  readonly followers: readonly Progress[];
  /** The commands that it has put into its log. */
  readonly seen: Logged;
  /** The servers that have answered since a majority last had, and the heartbeats since then. */
  readonly heard: NodeSet;
  readonly unheard: number;
  /** The reads for which it makes sure that it still leads. */
  readonly confirming: readonly Confirming[];
  /** The server that shall lead next. Until then the leader takes no commands. */
  readonly successor: Successor | null;
}

/** What a leader knows of a follower's log. */
export interface Progress {
  readonly node: NodeId;
  /** The entry to be sent next. */
  readonly nextIndex: number;
  /** The follower is known to have the leader's log up to here. */
  readonly matchIndex: number;
  /**
   * `probing`: the leader does not know whether the logs agree before `nextIndex`. It sends one appendEntries at a time.
   * `replicating`: the logs agree. The leader sends several appendEntries without waiting for answers.
   */
  readonly mode: "probing" | "replicating";
  /** The index of the last entry of each unanswered appendEntries or snapshot. */
  readonly inFlight: readonly number[];
  /** The commitIndex that the follower has been told. */
  readonly told: number;
  /** The first of `inFlight` at the last heartbeat. If it is still the first at the next one, it counts as lost. */
  readonly oldest: number | null;
}

export interface Successor {
  readonly node: NodeId;
  /** The heartbeats since the transfer began. */
  readonly heartbeats: number;
  /** Whether it was told to begin an election. */
  readonly isTold: boolean;
}

/** A read that a client has asked of this server. */
export interface PendingRead<C = unknown> extends ClientCommand<C> {
  /** The server must apply its log up to here before it answers; null until a leader has said it. */
  readonly readIndex: number | null;
}

/** A read for which a leader makes sure that it still leads. */
export interface Confirming extends ReadName {
  /** The commitIndex when the leader was asked. */
  readonly readIndex: number;
  readonly confirmedBy: NodeSet;
}

/** The rules on which Raft's safety depends, as functions that an exercise or a test can replace. */
export interface Rules<S = unknown, C = unknown, R = unknown> {
  /** Whether a server with this vote in this term may vote for the candidate. */
  readonly mayVoteFor: (votedFor: NodeId | null, candidate: NodeId) => boolean;
  /** Whether the candidate's log is at least as up to date as the voter's, by their last entries. */
  readonly isUpToDate: (candidate: Position, voter: Position) => boolean;
  /** The consistency check of appendEntries: whether the log contains the entry before the new ones. */
  readonly hasPrevious: (log: Log<C>, previous: Position) => boolean;
  /** The log with the leader's entries after that index. */
  readonly merged: (log: Log<C>, prevLogIndex: number, entries: readonly Entry<C>[]) => Log<C>;
  /**
   * The highest index that a majority of the members has on disk.
   *
   * @param matched - by member, the index up to which it has the leader's log. Contains the leader if it is a member.
   */
  readonly agreedIndex: (matched: readonly Matched[], leader: NodeId) => number;
  /** Whether a leader may commit up to this index, which a majority has. */
  readonly mayCommit: (log: Log<C>, currentTerm: number, index: number) => boolean;
  /** The index up to which a follower may apply its log. Its entries up to `known` are the leader's. */
  readonly committedFor: (leaderCommit: number, known: number, log: Log<C>) => number;
  /** Whether a leader may append another configuration to its log now. */
  readonly mayReconfigure: (state: ServerState<S, C, R>) => boolean;
  /** Whether the leader's commitIndex covers everything that was committed before a read. */
  readonly knowsCommitIndex: (state: ServerState<S, C, R>) => boolean;
  /** Whether a leader that these servers have confirmed still led when it was asked. */
  readonly isStillLeader: (confirmedBy: NodeSet, members: readonly NodeId[]) => boolean;
  /** Whether a replica may answer a read with this index. */
  readonly mayAnswer: (replica: Replica<S, R>, readIndex: number) => boolean;
  /** Applies the next entry to a replica. */
  readonly execute: (
    replica: Replica<S, R>,
    entry: Entry<C>,
    service: Service<S, C, R>,
  ) => Execution<S, C, R>;
}

export interface Matched {
  readonly node: NodeId;
  readonly matchIndex: number;
}

/**
 * The options of Raft. Only the initial members and the state machine are required; the rest tune timeouts,
 * batching, snapshots and extensions such as pre-vote.
 */
export interface Configuration<S = unknown, C = unknown, R = unknown> {
  /** The first members. Other servers may run and wait to be added. */
  readonly members: readonly NodeId[];
  readonly service: Service<S, C, R>;
  readonly timing?: Partial<Timing>;
  /** The maximum number of entries in one appendEntries. By default 64. */
  readonly batchSize?: number;
  /** The maximum number of unanswered appendEntries to one follower. By default 16. (Pipelining: thesis, section 10.2.1.) */
  readonly window?: number;
  /** The number of entries between two snapshots. By default 1,000. */
  readonly snapshotEvery?: number;
  /**
   * Whether servers ignore requestVotes while they hear from a leader, so that a removed or disconnected server cannot
   * depose it (thesis, section 4.2.3). By default they do.
   */
  readonly isSticky?: boolean;
  /**
   * Whether a server asks if it would be elected, before it begins a term (thesis, section 9.6). By default it does not. Then
   * a server that was cut off comes back with a higher term and deposes the leader.
   */
  readonly preVote?: boolean;
  /**
   * Whether a leader steps down if no majority answers its heartbeats (thesis, section 6.2). By default it does. Otherwise a
   * leader that can send but not receive keeps the others from electing a new one.
   */
  readonly checkQuorum?: boolean;
  /**
   * Whether a leader begins its term with a no-op. By default it does. Otherwise it commits entries of earlier terms only
   * with the next command.
   */
  readonly hasNoOp?: boolean;
  /**
   * Whether a leader sends a new commitIndex at once. By default it does. Otherwise followers learn it with the next entries
   * or heartbeat.
   */
  readonly tellsCommit?: boolean;
  /**
   * Whether a new server is a learner first: it gets the log, but has no vote until it has caught up (thesis, section
   * 4.2.1). By default it has a vote at once.
   */
  readonly learnsFirst?: boolean;
  /** Replaces some of the rules, by the code of a student or with a planted bug. */
  readonly rules?: Partial<Rules<S, C, R>>;
}

export interface Timing {
  /** The time between two heartbeats of a leader. By default 50 ms. */
  readonly heartbeat: Duration;
  /** A server draws a random timeout from this span each time. By default 200 to 400 ms. */
  readonly electionTimeout: TimerSpan;
  /** The time after which a server submits unanswered requests again. By default 300 ms. */
  readonly retry: Duration;
}

/** The configuration with all defaults. */
export type Settings<S = unknown, C = unknown, R = unknown> = Required<
  Omit<Configuration<S, C, R>, "timing" | "rules">
> & {
  readonly timing: Timing;
  readonly rules: Rules<S, C, R>;
};

/** The settings, and the server that takes a step. */
export type NodeSettings<S = unknown, C = unknown, R = unknown> = Settings<S, C, R> & {
  readonly self: NodeId;
};

export type StepResult<S = unknown, C = unknown, R = unknown> = PartOfStep<Raft<S, C, R>>;
export type Action<S = unknown, C = unknown, R = unknown> = ActionOf<Raft<S, C, R>>;

/**
 * Runs at every server that does not lead. Its length depends on what the server waits for.
 *
 * A sticky follower waits in two parts: first the minimum timeout, after which it may vote for another candidate, then the
 * random part.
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

/** Whether the server waits for nothing. Then its retry timer does not run. */
export function isIdle({ waiting, wanted, reads }: ServerState): boolean {
  return waiting.root === null && wanted === null && reads.root === null;
}
