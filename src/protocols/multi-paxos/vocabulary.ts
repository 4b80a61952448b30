import type {
  Ballot,
  ClientCommand,
  Duration,
  LeaderTiming,
  Logged,
  NodeId,
  NodeSet,
  Queue,
  QuorumSystem,
  StateMachine,
  SparseArray,
  Time,
  Waiting,
} from "../core/index.ts";
import type { ActionOf, PartOfStep } from "../core/parts.ts";
import type { Decision, Message, ReadPath, Request } from "./messages.ts";
import type {
  Execution,
  Proposal,
  QuorumsOf,
  Reconfigure,
  Replica,
  Slot,
  SlotProposal,
  Tenure,
  Value,
} from "./values.ts";

/** The protocol types of Multi-Paxos for a state machine with states `S`, commands `C` and results `R`. */
export interface MultiPaxos<S = unknown, C = unknown, R = unknown> {
  readonly state: NodeState<S, C, R>;
  readonly message: Message<S, C, R>;
  readonly request: Request<C>;
  readonly persisted: PersistentState<S, C, R>;
  readonly timer: "election" | "heartbeat" | "batch" | "retry";
  readonly decision: Decision<S, C, R>;
}

/**
 * The complete state of a Multi-Paxos node: its promise and log, its copy of the state machine, its role, and its
 * pending requests.
 */
export interface NodeState<S = unknown, C = unknown, R = unknown> {
  /** The highest ballot that the node has promised, which applies to all slots. */
  readonly promised: Ballot | null;
  /** The last proposal accepted in each slot. Below `replica.next`, it is the chosen proposal. */
  readonly log: SparseArray<Proposal<C>>;
  /** The first slot that has not been discarded by log compaction. */
  readonly logStart: Slot;
  readonly replica: Replica<S, R>;
  /** The replica as last saved to stable storage. */
  readonly snapshot: Replica<S, R>;
  readonly role: Role<C>;
  readonly waiting: Waiting<C>;
  /** The unanswered reads that bypass the log, indexed by client. */
  readonly reads: SparseArray<PendingRead<C>>;
  /** The reconfigurations requested at this node that are not in the log yet, indexed by number. */
  readonly wanted: SparseArray<Reconfigure>;
}

/** Whether a node is a follower, a candidate or the leader, with the state of that role. */
export type Role<C = unknown> = Following | Campaigning<C> | Leading<C>;

/** The state of a node that neither leads nor campaigns. */
export interface Following {
  readonly kind: "following";
  /** The ballot of the leader that the node has heard from within the last election timeout. */
  readonly leader: Ballot | null;
  /** Whether the node is still within its election timeout, during which it refuses promises to other candidates. */
  readonly isPatient: boolean;
}

/** A candidate in phase 1. */
export interface Campaigning<C = unknown> {
  readonly kind: "campaigning";
  readonly ballot: Ballot;
  readonly promises: NodeSet;
  /** The highest-numbered proposal that the promises have reported for each slot. */
  readonly reported: SparseArray<Proposal<C>>;
}

/** A leader, which runs phase 2 in many slots at once. */
export interface Leading<C = unknown> {
  readonly kind: "leading";
  readonly ballot: Ballot;
  /** The nodes that have promised. New members are added while the node leads. */
  readonly promises: NodeSet;
  /** The number of the last configuration (tenure) for which it has completed phase 1. */
  readonly prepared: number;
  /** The proposals reported in phase 1, which must be proposed again before anything new. */
  readonly reported: SparseArray<Proposal<C>>;
  /** The proposals that are not applied yet, one per slot from `replica.next` onwards. At most `window` of them. */
  readonly inFlight: readonly InFlight<C>[];
  /** The slots below this one were proposed at least one heartbeat ago, and are retransmitted if unacknowledged. */
  readonly sentBefore: Slot;
  readonly queue: Queue<ClientCommand<C>>;
  /** Whether a partial batch in the queue is being held back to wait for more commands. */
  readonly held: "no" | "until the timer rings" | "long enough";
  /** The commands that have entered the queue under this ballot, for deduplication. */
  readonly seen: Logged;
  /** The reconfigurations to propose, indexed by number. */
  readonly reconfigurations: SparseArray<Reconfigure>;
  /**
   * The nodes that have responded since the last successful quorum check. On each heartbeat, the leader checks whether these
   * nodes form a phase-2 quorum.
   */
  readonly heard: NodeSet;
  /** The number of consecutive heartbeats at which the quorum check has failed. */
  readonly unheard: number;
  /** The value of `heard` at the last successful quorum check. A thrifty leader sends its proposals to these nodes first. */
  readonly responsive: NodeSet;
  /** Null if leases are disabled. States then contain no times, which keeps them finite for the model checker. */
  readonly lease: Lease | null;
}

/** A value that the leader has proposed but not yet applied, and the acceptors that have accepted it. */
export interface InFlight<C = unknown> {
  readonly value: Value<C>;
  readonly acceptors: NodeSet;
}

/** The state that a Multi-Paxos node keeps in stable storage and recovers after a crash. */
export interface PersistentState<S = unknown, C = unknown, R = unknown> extends Pick<
  NodeState<S, C, R>,
  "promised" | "log" | "logStart" | "snapshot"
> {
  /** The node knew that all slots below this one were chosen. */
  readonly chosenBelow: Slot;
}

/** A read that this node has not answered yet. */
export interface PendingRead<C = unknown> extends ClientCommand<C> {
  readonly by: ReadPath;
  /** The nodes that have told this one how far it must apply the log. */
  readonly told: NodeSet;
  /** According to those nodes, all slots below this one must be applied before the read is answered. */
  readonly upTo: Slot;
}

/** A leader's lease. All times are readings of the leader's own clock. */
export interface Lease {
  /**
   * The leader may serve reads only once it has applied all slots below this one, which include every slot reported in phase 1.
   */
  readonly servesFrom: Slot;
  /** For each node, the send time of the last heartbeat that it acknowledged. */
  readonly loyalSince: SparseArray<Time>;
  /** The expiry time, or 0 before the lease has been acquired. */
  readonly until: Time;
}

/** The rules on which the safety of the log depends, as functions that an exercise or a test can replace. */
export interface Rules<S = unknown, C = unknown, R = unknown> extends ReadRules<S, C, R>, MembershipRules {
  /** Phase 1a: the first slot that a candidate's prepare request covers. */
  readonly asksFrom: (state: NodeState<S, C, R>) => Slot;
  /** Phase 1b: the accepted proposals that an acceptor reports, from this slot onwards. */
  readonly reports: (state: NodeState<S, C, R>, from: Slot) => readonly SlotProposal<C>[];
  /** Leader stickiness: whether a node in this role must refuse to promise this candidate. */
  readonly isLoyal: (role: Role<C>, candidate: NodeId) => boolean;
  /** Phase 2a: the value that a new leader proposes in a slot where one may already be chosen. Null delays the proposal. */
  readonly adopts: (reported: SparseArray<Proposal<C>>, slot: Slot) => Value<C> | null;
  /** The next slot to apply, or null, given that the leader reports all slots below `chosenBelow` as chosen. */
  readonly appliesNext: (state: NodeState<S, C, R>, ballot: Ballot, chosenBelow: Slot) => Slot | null;
  /** Applies the value chosen for the next slot to the state machine. */
  readonly execute: (
    replica: Replica<S, R>,
    value: Value<C>,
    service: StateMachine<S, C, R>,
  ) => Execution<S, C, R>;
}

/** The rules for reads that bypass the log. */
interface ReadRules<S = unknown, C = unknown, R = unknown> {
  /** The time, on the leader's clock, from which an acknowledged heartbeat counts towards the lease. */
  readonly leaseFrom: (sentAt: Time, answeredAt: Time) => Time;
  /** The length of the lease on the leader's clock, if followers wait for `patience` on their own clocks. */
  readonly leaseLength: (timeout: Duration, clockDrift: number) => Duration;
  /** Whether this leader can be sure that it has applied every chosen slot. */
  readonly mayServe: (state: NodeState<S, C, R>, now: Time) => boolean;
  /** Combines the responses of two nodes into the slot below which the log must be applied. */
  readonly readsUpTo: (one: Slot, other: Slot) => Slot;
  /** Whether the replica is recent enough to answer this read. */
  readonly mayAnswer: (state: NodeState<S, C, R>, read: PendingRead<C>) => boolean;
}

/** The rules for membership changes. */
export interface MembershipRules {
  /** The first slot that a configuration (tenure) governs, given the slot in which it was chosen. */
  readonly inForceFrom: (chosenIn: Slot, window: number) => Slot;
  /** The configuration that governs a slot. */
  readonly governs: (tenures: readonly Tenure[], slot: Slot) => Tenure;
  /** Whether this node's promises and acceptances count. */
  readonly hasVote: (node: NodeId, quorums: QuorumSystem) => boolean;
  /** Whether these promises from a configuration's members allow a leader to propose in its slots. */
  readonly isPrepared: (promises: NodeSet, quorums: QuorumSystem) => boolean;
}

/**
 * The options of Multi-Paxos. Only the quorums and the state machine are required; the rest tune timeouts, batching,
 * snapshots and leases.
 */
export interface Configuration<S = unknown, C = unknown, R = unknown> {
  /** The initial members and their quorums. Every member is an acceptor, a learner and a potential leader. */
  readonly quorums: QuorumSystem;
  readonly service: StateMachine<S, C, R>;
  readonly timing?: Partial<Timing>;
  /** The maximum number of slots in flight (Lamport's α; WINDOW in *Paxos Made Moderately Complex*). By default 16. */
  readonly window?: number;
  /** By default a slot holds up to 64 commands, and the leader does not wait to fill it. */
  readonly batch?: Partial<Batch>;
  /** The number of slots from one snapshot to the next. By default 1,000. */
  readonly snapshotEvery?: number;
  /** Leader stickiness: whether a node that has a leader refuses promises to other candidates. Enabled by default. */
  readonly isSticky?: boolean;
  /**
   * Whether a leader first sends proposals to a quorum only, and to the others only if they are unacknowledged at the
   * next heartbeat. Disabled by default. (Moraru, Andersen and Kaminsky, *There Is More Consensus in Egalitarian
   * Parliaments*, 2013.)
   */
  readonly isThrifty?: boolean;
  /**
   * Whether a leader sends proposals before it persists its own acceptance, so that its disk write runs in parallel with
   * those of the followers (Ongaro's thesis, section 10.2.1). Disabled by default.
   */
  readonly sendsFirst?: boolean;
  /**
   * Enables leader leases, on the assumption that clock rates differ from 1 by at most this fraction. With the default,
   * null, there are no leases and nothing depends on clocks.
   */
  readonly clockDrift?: number | null;
  /** Replacements for some of the rules, such as a student's solution or a planted bug. */
  readonly rules?: Partial<Rules<S, C, R>>;
  /** Features to disable; by default none. If all four are listed, only the core protocol remains. */
  readonly without?: readonly Chapter[];
}

/** An optional feature on top of the core protocol. */
type Chapter = "membership" | "reads" | "snapshots" | "batching";

/** The heartbeat interval and the timeouts. */
export type Timing = LeaderTiming;

/** How the leader groups commands into slots. */
export interface Batch {
  /** The maximum number of commands in a slot. */
  readonly size: number;
  /** How long a partial batch may wait for more commands. With 0, it is proposed immediately. */
  readonly delay: Duration;
}

/** The options, with all defaults filled in. */
export type Settings<S = unknown, C = unknown, R = unknown> = Required<
  Omit<Configuration<S, C, R>, "timing" | "batch" | "rules">
> & {
  readonly timing: Timing;
  readonly batch: Batch;
  readonly quorumsOf: QuorumsOf;
  readonly rules: Rules<S, C, R>;
};

/** The settings, together with the id of the node that is taking a step. */
export type NodeSettings = Settings & { readonly self: NodeId };

export type StepResult<S = unknown, C = unknown, R = unknown> = PartOfStep<MultiPaxos<S, C, R>>;
export type Action<S = unknown, C = unknown, R = unknown> = ActionOf<MultiPaxos<S, C, R>>;

/** Sets the election timer, which runs at every node but the leader. */
export function electionTimer(
  waitsFor: /** The period during which the other followers also refuse promises to other candidates. */
    | "a sign of the leader"
    /** A random delay. All followers notice a failed leader at about the same time, and should not all campaign at once. */
    | "its turn"
    /** An election is in progress, with this node or another as the candidate. */
    | "an election's end",
  { timing: { patience, spread } }: NodeSettings,
): Action {
  const spans = {
    "a sign of the leader": { min: patience, max: patience },
    "its turn": { min: 0, max: spread },
    "an election's end": { min: patience, max: patience + spread },
  };
  return { kind: "set-timer", timer: "election", after: spans[waitsFor] };
}

export function heartbeatTimer({ timing: { heartbeat } }: NodeSettings): Action {
  return { kind: "set-timer", timer: "heartbeat", after: { min: heartbeat, max: heartbeat } };
}
