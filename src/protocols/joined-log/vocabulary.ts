import type {
  Answered,
  Ballot,
  ClientCommand,
  Effect,
  Execute,
  Logged,
  NodeId,
  NodeSet,
  SparseArray,
  StepResult,
} from "../core/index.ts";
import type { Proposal, Replica, Slot, SlotProposal, Value } from "../multi-paxos/index.ts";
import type { ProposerState } from "../single-decree/index.ts";

/** The protocol types of a replicated log that is assembled from separately written roles. */
export interface JoinedLog<S = unknown, C = unknown, R = unknown> {
  readonly state: LogNode<S, C, R>;
  readonly message: Message<C>;
  readonly request: Execute<C>;
  readonly persisted: Disk<C>;
  /** The "campaign" timer is the election timer, which runs at every node but the leader. */
  readonly timer: "campaign" | "heartbeat" | "retry";
  readonly decision: Answered<R>;
}

/** The state that a node keeps in stable storage. */
export interface Disk<C = unknown> {
  /** The acceptor's promise, which applies to all slots. */
  readonly promised: Ballot | null;
  /** The last proposal that the acceptor has accepted in each slot. */
  readonly log: SparseArray<Proposal<C>>;
  /** The highest ballot that the proposer has used or seen. */
  readonly highest: Ballot | null;
  /** The values that are known to be chosen, indexed by slot. */
  readonly chosen: SparseArray<Value<C>>;
}

/** The state of a node's replica. */
export interface ReplicaState<S = unknown, C = unknown, R = unknown> {
  readonly replica: Replica<S, R>;
  /** The chosen values that cannot be applied yet, indexed by slot. */
  readonly chosen: SparseArray<Value<C>>;
  /** The commands that this node has received but not yet answered, indexed by client. */
  readonly waiting: SparseArray<ClientCommand<C>>;
}

export interface LogNode<S = unknown, C = unknown, R = unknown> extends ReplicaState<S, C, R> {
  readonly promised: Ballot | null;
  readonly log: SparseArray<Proposal<C>>;
  readonly proposer: ProposerState<Value<C>>;
  /** A copy of the node's stable storage. */
  readonly disk: Disk<C>;
  /** Every value that is known to be chosen, indexed by slot. It is persisted, and used to help lagging nodes catch up. */
  readonly history: SparseArray<Value<C>>;
  readonly campaign: Campaign<C> | null;
  readonly leading: Leading<C> | null;
  /** The last leader that this node has heard from. */
  readonly leader: NodeId | null;
}

/** Phase 1. The proposer runs it for the first open slot, but the promises also cover all later slots. */
export interface Campaign<C = unknown> {
  readonly slot: Slot;
  readonly promises: readonly Report<C>[];
}

/** The accepted proposals that a node has reported in its promise. */
export interface Report<C = unknown> {
  readonly node: NodeId;
  readonly accepted: readonly SlotProposal<C>[];
}

/** The state of a leader, which runs phase 2 in many slots at once. */
export interface Leading<C = unknown> {
  readonly ballot: Ballot;
  /** The first slot without a proposal. */
  readonly next: Slot;
  /** For each slot in flight, the proposed value and the acceptors that have accepted it. */
  readonly votes: SparseArray<{ readonly value: Value<C>; readonly acceptors: NodeSet }>;
  readonly queue: readonly ClientCommand<C>[];
  /** The commands that have been proposed or queued, for deduplication. */
  readonly logged: Logged;
  /** Unacknowledged proposals below this slot are retransmitted. */
  readonly sentBefore: Slot;
}

export type Message<C = unknown> =
  /** "Promise `ballot` for `slot` and all later slots." */
  | { readonly kind: "prepare"; readonly ballot: Ballot; readonly slot: Slot }
  | {
      readonly kind: "promise";
      readonly ballot: Ballot;
      readonly slot: Slot;
      /** The proposal that the acceptor has accepted in `slot`. */
      readonly accepted: Proposal<C> | null;
      /** The proposals that it has accepted from `slot` onwards. */
      readonly reports: readonly SlotProposal<C>[];
    }
  | { readonly kind: "accept"; readonly ballot: Ballot; readonly slot: Slot; readonly value: Value<C> }
  | { readonly kind: "accepted"; readonly ballot: Ballot; readonly slot: Slot }
  | { readonly kind: "nack"; readonly ballot: Ballot; readonly promised: Ballot }
  /** "What I proposed in this slot at this ballot is chosen." */
  | { readonly kind: "chosen"; readonly ballot: Ballot; readonly slot: Slot }
  /** "I lead, and all slots below this one are chosen." */
  | { readonly kind: "heartbeat"; readonly ballot: Ballot; readonly chosenBelow: Slot }
  | { readonly kind: "missing"; readonly from: Slot }
  | {
      readonly kind: "catch-up";
      readonly from: Slot;
      readonly values: readonly Value<C>[];
      readonly chosenBelow: Slot;
    }
  | { readonly kind: "forward"; readonly commands: readonly ClientCommand<C>[] };

export type LogStepResult<S = unknown, C = unknown, R = unknown> = StepResult<
  LogNode<S, C, R>,
  Effect<JoinedLog<S, C, R>>
>;
