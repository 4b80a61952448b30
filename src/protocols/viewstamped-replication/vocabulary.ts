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
  Application,
  Decision,
  DoViewChange,
  Message,
  OpNumber,
  RecoveryResponse,
  ViewNumber,
} from "./messages.ts";

/** The protocol types of Viewstamped Replication for a state machine with states `S`, commands `C` and results `R`. */
export interface ViewstampedReplication<S = unknown, C = unknown, R = unknown> {
  readonly state: ReplicaState<S, C, R>;
  readonly message: Message<S, C, R>;
  readonly request: Execute<C>;
  readonly persisted: PersistentState;
  readonly timer: "heartbeat" | "view-change" | "retry";
  readonly decision: Decision<S, C, R>;
}

/** The state of a replica (section 4, figure 2). */
export interface ReplicaState<S = unknown, C = unknown, R = unknown> {
  readonly view: ViewNumber;
  readonly status: Status<S, C, R>;
  /** The last view in which the status was normal. */
  readonly normalView: ViewNumber;
  /** The last operation in the log. */
  readonly opNumber: OpNumber;
  /** Indexed by op-number. Operations after the commit-number may still be lost in a view change. */
  readonly log: SparseArray<ClientCommand<C>>;
  /** The first operation that has not been discarded by log compaction. */
  readonly logStart: OpNumber;
  readonly application: Application<S, R>;
  /** The number of restarts after a crash. */
  readonly recoveries: number;
  readonly waiting: Waiting<C>;
}

/** Which of the three sub-protocols a replica is running, with the state that it needs. */
export type Status<S = unknown, C = unknown, R = unknown> =
  | Normal
  | ViewChange<S, C, R>
  | Recovering<S, C, R>;

/** The status of a replica that is processing requests. */
export interface Normal {
  readonly kind: "normal";
  /** Null at a backup. */
  readonly primary: Primary | null;
}

/** The state that only the primary keeps. */
export interface Primary {
  /** The last op-number that each replica has acknowledged. */
  readonly prepared: readonly OpNumber[];
  /** The op-number at the last heartbeat. Unacknowledged operations up to it are retransmitted. */
  readonly sentBefore: OpNumber;
  /** The commands in the log, for deduplication. */
  readonly requested: Logged;
}

/** The status of a replica that is helping to install a new primary. */
export interface ViewChange<S = unknown, C = unknown, R = unknown> {
  readonly kind: "view-change";
  /** The other replicas that have sent StartViewChange for this view. */
  readonly startViewChanges: NodeSet;
  /** Whether this replica has sent DoViewChange. */
  readonly hasVoted: boolean;
  /** At the new primary, the replicas that have sent DoViewChange. */
  readonly doViewChanges: NodeSet;
  /** At the new primary, the DoViewChange with the most recent log so far. */
  readonly best: DoViewChange<S, C, R> | null;
  /** At the new primary, the highest commit-number in any DoViewChange. */
  readonly commitNumber: OpNumber;
}

/** The status of a restarted replica, which must not vote until it has recovered the log. */
export interface Recovering<S = unknown, C = unknown, R = unknown> {
  readonly kind: "recovering";
  readonly nonce: number;
  /** Indexed by replica. */
  readonly responses: SparseArray<RecoveryResponse<S, C, R>>;
}

/** The state that a replica keeps in stable storage, which does not include the log. */
export interface PersistentState {
  readonly recoveries: number;
  readonly view: ViewNumber;
}

/** The rules on which the safety of the protocol depends, as functions that an exercise or a test can replace. */
export interface Rules<S = unknown, C = unknown, R = unknown> {
  /** Whether a replica takes part in the normal operation of this view (section 4.1). */
  readonly takesPart: (state: ReplicaState<S, C, R>, view: ViewNumber) => boolean;
  /** The last operation that the primary may commit, given the last operation of each backup. */
  readonly committed: (backups: readonly OpNumber[], failures: number) => OpNumber;
  /** Whether a replica may send DoViewChange, given how many others have sent StartViewChange (section 4.2, step 2). */
  readonly mayVote: (others: number, failures: number) => boolean;
  /** Whether a new primary prefers the first log to the second (section 4.2, step 3). */
  readonly prefers: (one: DoViewChange<S, C, R>, other: DoViewChange<S, C, R>) => boolean;
  /** The response from which a replica recovers, or null if it needs more responses (section 4.3). */
  readonly recovers: (asked: RecoveryQuestion<S, C, R>) => RecoveryResponse<S, C, R> | null;
  /** Executes the next operation. */
  readonly execute: (
    application: Application<S, R>,
    operation: ClientCommand<C>,
    service: StateMachine<S, C, R>,
  ) => { readonly application: Application<S, R>; readonly executed: readonly Executed<C, R>[] };
}

/** The evidence from which a replica decides whether it may complete its recovery. */
export interface RecoveryQuestion<S = unknown, C = unknown, R = unknown> {
  /** Indexed by replica. */
  readonly responses: SparseArray<RecoveryResponse<S, C, R>>;
  readonly failures: number;
  /** The view-number that the recovering replica has persisted. */
  readonly view: ViewNumber;
}

/** The options of `viewstampedReplication`. */
export interface Configuration<S = unknown, C = unknown, R = unknown> {
  /** The size of the group: 2f + 1. If more than f replicas are down at a time, the log is lost. */
  readonly replicas: number;
  readonly service: StateMachine<S, C, R>;
  readonly timing?: Partial<Timing>;
  /**
   * The number of operations between checkpoints. After a checkpoint, the same number of operations stays in the log for lagging
   * replicas. By default 1,000.
   */
  readonly checkpointEvery?: number;
  /** Replacements for some of the rules, such as a student's solution or a planted bug. */
  readonly rules?: Partial<Rules<S, C, R>>;
}

/** The heartbeat interval and the timeouts. */
export type Timing = LeaderTiming;

/** The options, with all defaults filled in. */
export interface Settings<S = unknown, C = unknown, R = unknown> {
  readonly replicas: number;
  /** The number of replicas that may fail: f. */
  readonly failures: number;
  readonly service: StateMachine<S, C, R>;
  readonly timing: Timing;
  readonly checkpointEvery: number;
  readonly rules: Rules<S, C, R>;
}

/** The settings, together with the id of the replica that is taking a step. */
export type NodeSettings = Settings & { readonly self: NodeId };

export type StepResult<S = unknown, C = unknown, R = unknown> = PartOfStep<ViewstampedReplication<S, C, R>>;
export type Action<S = unknown, C = unknown, R = unknown> = ActionOf<ViewstampedReplication<S, C, R>>;

/** The replicas take turns as primary (section 4). */
export function primaryOf(view: ViewNumber, { replicas }: NodeSettings): NodeId {
  return view % replicas;
}

/** Sends to all other replicas. */
export function sendToOthers(message: Message, settings: NodeSettings): readonly Action[] {
  return broadcast(
    nodes(settings.replicas).filter((replica) => replica !== settings.self),
    message,
  );
}

export function send(to: NodeId, message: Message): Action {
  return { kind: "send", to, message };
}

/** Sets the timer that detects a silent primary or a stalled view change. */
export function viewChangeTimer({ timing: { patience, spread } }: NodeSettings): Action {
  return { kind: "set-timer", timer: "view-change", after: { min: patience, max: patience + spread } };
}

/** Sets the heartbeat timer, which runs at the primary and during a view change or recovery. */
export function heartbeatTimer({ timing: { heartbeat } }: NodeSettings): Action {
  return { kind: "set-timer", timer: "heartbeat", after: { min: heartbeat, max: heartbeat } };
}
