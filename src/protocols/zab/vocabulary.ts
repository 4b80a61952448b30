import {
  broadcast,
  nodes,
  type ClientCommand,
  type Execute,
  type Executed,
  type LeaderTiming,
  type Logged,
  type NodeId,
  type NodeSet,
  type StateMachine,
  type SparseArray,
  type Waiting,
} from "../core/index.ts";
import type { ActionOf, PartOfStep } from "../core/parts.ts";
import type {
  Ack,
  AckEpoch,
  AckLeader,
  Candidate,
  Decision,
  Epoch,
  History,
  Message,
  Propose,
  Replica,
  Transaction,
  Zxid,
} from "./messages.ts";

/** The protocol types of Zab for a state machine with states `S`, commands `C` and results `R`. */
export interface Zab<S = unknown, C = unknown, R = unknown> {
  readonly state: ProcessState<S, C, R>;
  readonly message: Message<S, C, R>;
  readonly request: Execute<C>;
  readonly persisted: PersistentState<S, C, R>;
  readonly timer: "election" | "heartbeat" | "retry";
  readonly decision: Decision<S, C, R>;
}

/** The whole state of a process, both persistent and volatile. */
export interface ProcessState<S = unknown, C = unknown, R = unknown> {
  /** The last epoch for which it has acknowledged a NEWEPOCH (f.p in the paper), and the leader of that epoch. */
  readonly accepted: AcceptedEpoch;
  /** The last epoch for which it has acknowledged a NEWLEADER (f.a). */
  readonly current: Epoch;
  /** The history (h in the paper), indexed by position from 0. */
  readonly log: SparseArray<Transaction<C>>;
  /** The first position that has not been discarded by log compaction. */
  readonly logStart: number;
  /** The length of the history, including its compacted part. */
  readonly length: number;
  readonly replica: Replica<S, R>;
  /** The replica as last saved to stable storage. */
  readonly snapshot: Replica<S, R>;
  readonly role: Role<S, C, R>;
  /** The number of the election round. */
  readonly round: number;
  readonly waiting: Waiting<C>;
}

/** An epoch that a process has promised, and the leader that proposed it. */
export interface AcceptedEpoch {
  readonly epoch: Epoch;
  readonly leader: NodeId | null;
}

/** Whether a process is electing a leader, following one or leading, with the state of that role. */
export type Role<S = unknown, C = unknown, R = unknown> = Looking | Following<C> | Leading<S, C, R>;

/** Phase 0: the process is electing a leader. */
export interface Looking {
  readonly kind: "looking";
  readonly vote: Candidate;
  /** The vote of each process. */
  readonly votes: SparseArray<NodeId>;
}

/** The state of a process that has elected another as its leader. */
export interface Following<C = unknown> {
  readonly kind: "following";
  readonly leader: NodeId;
  readonly phase: "discovery" | "broadcast";
  /** Proposals that have arrived before their predecessors, indexed by counter. */
  readonly early: SparseArray<Transaction<C>>;
  /** The last transaction that the leader has committed. */
  readonly committed: Zxid;
}

/** The state of a prospective or established leader. */
export interface Leading<S = unknown, C = unknown, R = unknown> {
  readonly kind: "leading";
  readonly phase: "discovery" | "synchronisation" | "broadcast";
  /** The new epoch, or 0 until a quorum has sent CEPOCH. */
  readonly epoch: Epoch;
  /** The accepted epoch that each process has reported. */
  readonly epochs: SparseArray<Epoch>;
  /** The processes that have sent ACK-E. */
  readonly acknowledged: NodeSet;
  /** The ACK-E with the most recent history so far. */
  readonly best: AckEpoch<S, C, R> | null;
  /** The length of the history with which the epoch began. */
  readonly initial: number;
  /** The length of the history that each process has acknowledged, or null if it has not synchronised. */
  readonly synced: readonly (number | null)[];
  /** The length of the history at the last heartbeat. Unacknowledged proposals before it are retransmitted. */
  readonly sentBefore: number;
  /** The commands in the history, for deduplication. */
  readonly requested: Logged;
  /**
   * The processes that have responded since the last successful quorum check. On each heartbeat, the leader checks whether these
   * processes form a quorum.
   */
  readonly heard: NodeSet;
  /** The number of consecutive heartbeats at which the quorum check has failed. */
  readonly unheard: number;
}

/** The state that a process keeps in stable storage. */
export type PersistentState<S = unknown, C = unknown, R = unknown> = Pick<
  ProcessState<S, C, R>,
  "accepted" | "current" | "log" | "logStart" | "length" | "snapshot"
>;

/** The rules on which the safety of Zab depends, as functions that an exercise or a test can replace. */
export interface Rules<S = unknown, C = unknown, R = unknown> {
  /** Phase 1: the epoch that a leader proposes, given the epochs that a quorum has accepted. */
  readonly nextEpoch: (accepted: readonly Epoch[]) => Epoch;
  /** Phase 1: whether a follower may acknowledge this epoch to this leader. */
  readonly mayAccept: (accepted: AcceptedEpoch, epoch: Epoch, leader: NodeId) => boolean;
  /** Phase 1: whether the first history is more recent than the second. */
  readonly prefers: (one: AckEpoch<S, C, R>, other: AckEpoch<S, C, R>) => boolean;
  /** Phase 2: the history that a follower adopts from this NEWLEADER, or null if it keeps its own. */
  readonly synchronised: (
    state: ProcessState<S, C, R>,
    epoch: Epoch,
    history: History<S, C, R>,
  ) => History<S, C, R> | null;
  /** Phase 2: whether a leader may begin to broadcast, given how many processes have synchronised with it. */
  readonly mayBroadcast: (synchronised: number, quorum: number) => boolean;
  /** Phase 3: whether a follower accepts a proposal, either now or once its predecessors have arrived. */
  readonly takes: (state: ProcessState<S, C, R>, from: NodeId, propose: Propose<C>) => boolean;
  /** Phase 3: whether an acknowledgement counts in this epoch. */
  readonly counts: (ack: Ack | AckLeader, epoch: Epoch) => boolean;
  /** Phase 3: the position of the next transaction to deliver, given the last committed zxid, or null. */
  readonly deliversNext: (state: ProcessState<S, C, R>, committed: Zxid) => number | null;
  /** Executes the next transaction. */
  readonly execute: (
    replica: Replica<S, R>,
    command: ClientCommand<C>,
    service: StateMachine<S, C, R>,
  ) => { readonly replica: Replica<S, R>; readonly executed: readonly Executed<C, R>[] };
}

/** The options of `zab`. */
export interface Configuration<S = unknown, C = unknown, R = unknown> {
  /** The number of processes. Any majority of them is a quorum. */
  readonly processes: number;
  readonly service: StateMachine<S, C, R>;
  readonly timing?: Partial<Timing>;
  /** The number of transactions between two snapshots. By default 1,000. */
  readonly snapshotEvery?: number;
  /** Replacements for some of the rules, such as a student's solution or a planted bug. */
  readonly rules?: Partial<Rules<S, C, R>>;
}

/** The heartbeat interval and the timeouts. */
export type Timing = LeaderTiming;

/** The options, with all defaults filled in. */
export interface Settings<S = unknown, C = unknown, R = unknown> {
  readonly processes: number;
  /** The size of a quorum. */
  readonly quorum: number;
  readonly service: StateMachine<S, C, R>;
  readonly timing: Timing;
  readonly snapshotEvery: number;
  readonly rules: Rules<S, C, R>;
}

/** The settings, together with the id of the process that is taking a step. */
export type NodeSettings = Settings & { readonly self: NodeId };

export type StepResult<S = unknown, C = unknown, R = unknown> = PartOfStep<Zab<S, C, R>>;
export type Action<S = unknown, C = unknown, R = unknown> = ActionOf<Zab<S, C, R>>;

/** Sends to all other processes. */
export function sendToOthers(message: Message, settings: NodeSettings): readonly Action[] {
  return broadcast(
    nodes(settings.processes).filter((process) => process !== settings.self),
    message,
  );
}

export function send(to: NodeId, message: Message): Action {
  return { kind: "send", to, message };
}

/** Sets the election timer, which runs at every process except an established leader. */
export function electionTimer({ timing: { patience, spread } }: NodeSettings): Action {
  return { kind: "set-timer", timer: "election", after: { min: patience, max: patience + spread } };
}

/** Sets the heartbeat timer, which runs at every process. */
export function heartbeatTimer({ timing: { heartbeat } }: NodeSettings): Action {
  return { kind: "set-timer", timer: "heartbeat", after: { min: heartbeat, max: heartbeat } };
}
