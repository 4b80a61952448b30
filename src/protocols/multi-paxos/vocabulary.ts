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
  Service,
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
  readonly persisted: Durable<S, C, R>;
  readonly timer: "election" | "heartbeat" | "batch" | "retry";
  readonly decision: Decision<S, C, R>;
}

/**
 * The complete state of a Multi-Paxos node: its promise and log, its copy of the state machine, its role, and its
 * pending requests.
 */
export interface NodeState<S = unknown, C = unknown, R = unknown> {
  /** In no slot does it accept anything at a lower ballot than this one. */
  readonly promised: Ballot | null;
  /** By slot, the last proposal that it accepted; below `replica.next`, the proposal that was chosen. */
  readonly log: SparseArray<Proposal<C>>;
  /** The first slot of the log: those before it were cut off. */
  readonly logStart: Slot;
  readonly replica: Replica<S, R>;
  /** The replica on disk. */
  readonly snapshot: Replica<S, R>;
  readonly role: Role<C>;
  readonly waiting: Waiting<C>;
  /** By client, the reads that take no slot and are not answered. */
  readonly reads: SparseArray<PendingRead<C>>;
  /** By number, the reconfigurations that this node was asked for and that are not in the log. */
  readonly wanted: SparseArray<Reconfigure>;
}

export type Role<C = unknown> = Following | Campaigning<C> | Leading<C>;

export interface Following {
  readonly kind: "following";
  /** The ballot whose leader has sent something within the last election timeout. */
  readonly leader: Ballot | null;
  /** Whether it still waits for a leader, and promises nothing to other candidates. */
  readonly isPatient: boolean;
}

/** Phase 1. */
export interface Campaigning<C = unknown> {
  readonly kind: "campaigning";
  readonly ballot: Ballot;
  readonly promises: NodeSet;
  /** By slot, the proposal with the highest ballot in the promises. */
  readonly reported: SparseArray<Proposal<C>>;
}

/** Phase 2, in many slots at once. */
export interface Leading<C = unknown> {
  readonly kind: "leading";
  readonly ballot: Ballot;
  /** New members promise while it leads. */
  readonly promises: NodeSet;
  /** The number of the last tenure in whose slots it may propose. */
  readonly prepared: number;
  /** What the promises have reported: to be proposed before anything new. */
  readonly reported: SparseArray<Proposal<C>>;
  /** By slot from `replica.next` on, what it has proposed and not applied; at most the window. */
  readonly inFlight: readonly InFlight<C>[];
  /** The slots below were proposed at least one heartbeat ago: what is unanswered there is sent again. */
  readonly sentBefore: Slot;
  readonly queue: Queue<ClientCommand<C>>;
  /** Whether a queue that is too short for a batch waits for more commands. */
  readonly held: "no" | "until the timer rings" | "long enough";
  /** The commands that have entered the queue under this ballot. */
  readonly seen: Logged;
  /** By number, the reconfigurations to propose. */
  readonly reconfigurations: SparseArray<Reconfigure>;
  /** The nodes that have answered since the last time that a phase-2 quorum had, and the heartbeats since then. */
  readonly heard: NodeSet;
  readonly unheard: number;
  /** The nodes that had answered when a phase-2 quorum last had. */
  readonly responsive: NodeSet;
  /** Null without leases: states then hold no times, and the model checker can explore them. */
  readonly lease: Lease | null;
}

export interface InFlight<C = unknown> {
  readonly value: Value<C>;
  readonly acceptors: NodeSet;
}

/** The state that a Multi-Paxos node keeps in stable storage and recovers after a crash. */
export interface Durable<S = unknown, C = unknown, R = unknown> extends Pick<
  NodeState<S, C, R>,
  "promised" | "log" | "logStart" | "snapshot"
> {
  /** All slots below this one were chosen and known to be so. */
  readonly chosenBelow: Slot;
}

/** A read that this node has not answered yet. */
export interface PendingRead<C = unknown> extends ClientCommand<C> {
  readonly by: ReadPath;
  /** The nodes that have answered, and the slot up to which the log must be applied for them. */
  readonly told: NodeSet;
  readonly upTo: Slot;
}

/** A leader's lease, by its own clock. */
export interface Lease {
  /** The leader must have applied all slots below this one, which its election has reported. */
  readonly servesFrom: Slot;
  /** By node, when the last heartbeat that it answered was sent. */
  readonly loyalSince: SparseArray<Time>;
  /** When the lease ends; 0 before it has begun. */
  readonly until: Time;
}

/** The rules on which the safety of the log depends, as functions that an exercise or a test can replace. */
export interface Rules<S = unknown, C = unknown, R = unknown> extends ReadRules<S, C, R>, MembershipRules {
  /** Phase 1a: the first slot about which a candidate asks. */
  readonly asksFrom: (state: NodeState<S, C, R>) => Slot;
  /** Phase 1b: what an acceptor reports of these slots. */
  readonly reports: (state: NodeState<S, C, R>, from: Slot) => readonly SlotProposal<C>[];
  /** Whether a node follows its leader, or leads, so that it must not promise this candidate anything now. */
  readonly isLoyal: (role: Role<C>, candidate: NodeId) => boolean;
  /**
   * Phase 2a: what a new leader proposes in a slot in which a value may be chosen already; null delays the proposal.
   */
  readonly adopts: (reported: SparseArray<Proposal<C>>, slot: Slot) => Value<C> | null;
  /**
   * Learning: the slot to apply next, now that the leader says that all slots below `chosenBelow` are chosen; null if
   * there is none.
   */
  readonly appliesNext: (state: NodeState<S, C, R>, ballot: Ballot, chosenBelow: Slot) => Slot | null;
  /** Applies what is chosen in the next slot. */
  readonly execute: (
    replica: Replica<S, R>,
    value: Value<C>,
    service: Service<S, C, R>,
  ) => Execution<S, C, R>;
}

/** The rules on which the reads that take no slot depend. */
interface ReadRules<S = unknown, C = unknown, R = unknown> {
  /** The time from which a node that has answered a heartbeat follows the leader, by the leader's clock. */
  readonly leaseFrom: (sentAt: Time, answeredAt: Time) => Time;
  /** How long that node follows it at least, by the leader's clock, if it waits for `patience` by its own. */
  readonly leaseLength: (patience: Duration, clockDrift: number) => Duration;
  /** Whether this leader has applied everything that is chosen. */
  readonly mayServe: (state: NodeState<S, C, R>, now: Time) => boolean;
  /** The slot up to which the log must be applied, given the answers of two nodes. */
  readonly readsUpTo: (one: Slot, other: Slot) => Slot;
  /** Whether the replica is up to date for this read. */
  readonly mayAnswer: (state: NodeState<S, C, R>, read: PendingRead<C>) => boolean;
}

/** The rules on which changes of members depend. */
export interface MembershipRules {
  /** The first slot of a tenure, given the slot in which it was chosen. */
  readonly inForceFrom: (chosenIn: Slot, window: number) => Slot;
  /** The tenure to which a slot belongs. */
  readonly governs: (tenures: readonly Tenure[], slot: Slot) => Tenure;
  /** Whose promises and acceptances count. */
  readonly hasVote: (node: NodeId, quorums: QuorumSystem) => boolean;
  /** Whether a leader may propose in the slots of a tenure, when it has these members' promises. */
  readonly isPrepared: (promises: NodeSet, quorums: QuorumSystem) => boolean;
}

/**
 * The options of Multi-Paxos. Only the quorums and the state machine are required; the rest tune timeouts, batching,
 * snapshots and leases.
 */
export interface Configuration<S = unknown, C = unknown, R = unknown> {
  /** The initial members, each of them acceptor, learner and possible leader, and their quorums. */
  readonly quorums: QuorumSystem;
  readonly service: Service<S, C, R>;
  readonly timing?: Partial<Timing>;
  /**
   * How many slots may be proposed before the first of them is chosen. By default 16. (Lamport's α; WINDOW in *Paxos
   * Made Moderately Complex*.)
   */
  readonly window?: number;
  /** By default a slot takes up to 64 commands, and does not wait for more. */
  readonly batch?: Partial<Batch>;
  /** The number of slots from one snapshot to the next. By default 1,000. */
  readonly snapshotEvery?: number;
  /** Whether nodes that follow a leader refuse to promise others anything. By default they do. */
  readonly isSticky?: boolean;
  /**
   * Whether a leader sends its proposals only to a quorum at first, and to the others if there is no answer until the
   * next heartbeat. By default it sends them to all. (Moraru, Andersen and Kaminsky, *There Is More Consensus in
   * Egalitarian Parliaments*, 2013.)
   */
  readonly isThrifty?: boolean;
  /**
   * Whether a leader sends its proposals before it writes its own acceptance of them, so that its disk works at the same
   * time as those of the others. By default it writes first. (Ongaro's thesis, section 10.2.1.)
   */
  readonly sendsFirst?: boolean;
  /**
   * Leaders have leases, and the rates of clocks differ from 1 by this fraction at most. By default null: no leases,
   * and nothing depends on clocks.
   */
  readonly clockDrift?: number | null;
  /** Other code for some of the rules: a student's, or one with a planted bug. */
  readonly rules?: Partial<Rules<S, C, R>>;
  /**
   * Chapters to leave out: "membership", "reads", "snapshots", "batching". By default none. Without any of them, what runs
   * is the core alone.
   */
  readonly without?: readonly Chapter[];
}

/** What is added to the core of the protocol. */
type Chapter = "membership" | "reads" | "snapshots" | "batching";

export type Timing = LeaderTiming;

export interface Batch {
  /** The most commands in a slot. */
  readonly size: number;
  /** How long a smaller batch may wait for more commands; 0 proposes at once. */
  readonly delay: Duration;
}

/** The configuration with every default filled in. */
export type Settings<S = unknown, C = unknown, R = unknown> = Required<
  Omit<Configuration<S, C, R>, "timing" | "batch" | "rules">
> & {
  readonly timing: Timing;
  readonly batch: Batch;
  readonly quorumsOf: QuorumsOf;
  readonly rules: Rules<S, C, R>;
};

/** The settings, and the node that takes a step. */
export type NodeSettings = Settings & { readonly self: NodeId };

export type StepResult<S = unknown, C = unknown, R = unknown> = PartOfStep<MultiPaxos<S, C, R>>;
export type Action<S = unknown, C = unknown, R = unknown> = ActionOf<MultiPaxos<S, C, R>>;

/** The election timer. It runs at every node that does not lead. */
export function electionTimer(
  waitsFor: /** As long as the other nodes refuse to promise anything to another candidate. */
    | "a sign of the leader"
    /**
     * All nodes that have lost the leader start to wait at the same time: a random wait keeps their campaigns apart.
     */
    | "its turn"
    /** This node or another one campaigns. */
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
