import type { Group } from "../byzantine/group.ts";
import type { Authentication } from "../byzantine/signatures.ts";
import type { Duration, NodeId, StateMachine, ServiceCopy, SparseArray } from "../core/index.ts";
import type { ActionOf, PartOfStep } from "../core/parts.ts";
import type { Block, QC, SealedRequest, Tree, View, ViewCertificate } from "./blocks.ts";
import type { Verifier } from "./certificates.ts";
import type { Decision, Generic, Height, Message, NewView, Reply, Request, Vote } from "./messages.ts";
import type { Pool } from "./pool.ts";

/** The protocol types of Chained HotStuff for a state machine with states `S`, commands `C` and results `R`. */
export interface HotStuff<S = unknown, C = unknown, R = unknown> {
  readonly state: NodeState<S, C, R>;
  readonly message: Message<C, R>;
  readonly request: Request<C>;
  readonly persisted: PersistentState<C>;
  readonly timer: "view" | "resend" | "retry";
  readonly decision: Decision<C, R>;
}

/** The whole state of a replica. Only the fields of `PersistentState` survive a crash. */
export interface NodeState<S = unknown, C = unknown, R = unknown> extends PersistentState<C> {
  /** The timeout certificate with which the node entered its view, if the previous view produced no QC. */
  readonly entry: ViewCertificate | null;
  /** The state machine after the committed blocks. */
  readonly replica: Replica<S, R>;
  /**
   * The height below which commits are public: the QCs inside this node's blocks prove to any node that has those blocks that
   * every lower height is committed.
   */
  readonly published: Height;
  /** The last view in which it made a proposal. */
  readonly proposed: View;
  /** The proposal for the current view, while one of its ancestors is missing. */
  readonly pending: Generic<C> | null;
  /** The proposal for which it last voted, so that it can resend its vote or, as leader, the proposal itself. */
  readonly votedFor: Generic<C> | null;
  /** The latest vote from each node, which this node collects as leader. */
  readonly votes: SparseArray<Vote>;
  /** The latest new-view message from each node, for a view that this node leads. */
  readonly newViews: SparseArray<NewView>;
  readonly pacemaker: Pacemaker;
  /** The mempool: the unexecuted requests of all clients, which it proposes when it leads. */
  readonly pool: Pool<C>;
  /** The requests for which it is collecting replies as a proxy, indexed by client. */
  readonly waiting: SparseArray<Waiting<C, R>>;
}

/** The state that a node keeps in stable storage. */
export interface PersistentState<C = unknown> {
  /**
   * The view of the last block for which it voted. This is `vheight` in Algorithm 4, where dummy nodes make heights equal
   * views.
   */
  readonly vheight: View;
  /** The highest quorum certificate (QC) that it knows. */
  readonly genericQC: QC;
  /** The QC of the locked block, which starts the highest two-chain. `safeNode` checks proposals against it. */
  readonly lockedQC: QC;
  /** The uncommitted blocks, each with all its ancestors. */
  readonly tree: Tree<C>;
  /** The committed blocks, indexed by height. */
  readonly log: SparseArray<Block<C>>;
}

/** The state from which a replica computes its view timeout. */
export interface Pacemaker {
  /** The number of timeouts since the node entered its view. */
  readonly timeouts: number;
  /** The number of timeouts since the node last committed a block. */
  readonly backoff: number;
}

/** A node's copy of the state machine, and how much of the chain it has executed. */
export interface Replica<S = unknown, R = unknown> extends ServiceCopy<S, R> {
  /** The height of the block to be executed next. */
  readonly next: Height;
}

/** A client's request for which the node is still collecting replies. */
export interface Waiting<C = unknown, R = unknown> {
  /** The client's signed request. */
  readonly wish: SealedRequest<C>;
  /** At most one per replica, sorted by signer. */
  readonly replies: readonly Reply<R>[];
}

/** The rules on which the safety of HotStuff depends, as functions that an exercise or a test can replace. */
export interface Rules {
  /** Whether a node in the block's view may vote for it, given its last vote. */
  readonly mayVote: (node: Pick<PersistentState, "vheight">, block: Block) => boolean;
  /** The paper's predicate safeNode: whether the node's lock allows a vote for the block. */
  readonly safeNode: (block: Block, lockedQC: QC, tree: Tree) => boolean;
  /** The QC on which this chain locks a node, or null. */
  readonly locks: (chain: Chain) => QC | null;
  /** Whether the result of `locks` takes the place of the node's lock. Default: if it is from a later view. */
  readonly replacesLock?: (qc: QC, lockedQC: QC) => boolean;
  /** The latest block that this chain commits, or null. */
  readonly commits: (chain: Chain) => Block | null;
  /** Whether a quorum has signed the QC. */
  readonly isCertified: (qc: QC, notary: Verifier) => boolean;
  /** Whether a quorum has signed the timeout certificate. */
  readonly isEntered: (entry: ViewCertificate, notary: Verifier) => boolean;
  /** Whether the request has a valid signature from its client. */
  readonly isAsked: (request: SealedRequest, authentication: Authentication) => boolean;
  /** The result that a client may accept, given at most one reply per replica, or null if it must wait for more. */
  readonly believed: <R>(replies: readonly Reply<R>[], group: Group) => { readonly result: R } | null;
}

/**
 * A certified block, its parent and its grandparent, which the paper calls b″, b′ and b. An ancestor is null if it is
 * already committed or is the genesis block.
 */
export interface Chain {
  readonly b2: Block;
  readonly b1: Block | null;
  readonly b0: Block | null;
}

/** The options of `hotStuff`. */
export interface Configuration<S = unknown, C = unknown, R = unknown> {
  /** The replicas 0 to n − 1 and their quorum size; see `byzantineGroup`. */
  readonly group: Group;
  readonly service: StateMachine<S, C, R>;
  readonly timing?: Partial<Timing>;
  /** The maximum number of commands in a block. By default 64. */
  readonly batch?: number;
  /** The number of consecutive views that each leader holds. By default 1. */
  readonly tenure?: number;
  /**
   * The node that collects the votes. By default it is the view's leader, which passes the QC on to the next leader
   * (Algorithm 3). Sending votes straight to the next leader saves one of three message delays, but a commit then needs
   * four consecutive correct leaders, or else a view change. In a group of four with one faulty node, every commit
   * therefore waits for a timeout.
   */
  readonly votesTo?: "leader" | "next leader";
  /** By default simulated signatures. */
  readonly authentication?: Authentication;
  /** Replacements for some of the rules, such as a student's solution or a planted bug. */
  readonly rules?: Partial<Rules>;
}

/** The timeouts, which affect liveness but never safety. */
export interface Timing {
  /**
   * The initial view timeout. From a timeout until its next commit, a replica also resends its messages at intervals of a
   * quarter of this. By default 150 ms.
   */
  readonly timeout: Duration;
  /** The maximum number of times that the timeout doubles, which it does after every f + 1 timeouts without a commit. By default 4. */
  readonly doublings: number;
  /** The interval at which a node resends its clients' requests. By default 300 ms. */
  readonly retry: Duration;
}

/** The options with all defaults filled in, together with the id of the node that is taking a step. */
export type NodeSettings<S = unknown, C = unknown, R = unknown> = Required<
  Omit<Configuration<S, C, R>, "timing" | "rules">
> & {
  readonly timing: Timing;
  readonly rules: Rules;
  readonly self: NodeId;
};

export type StepResult<S = unknown, C = unknown, R = unknown> = PartOfStep<HotStuff<S, C, R>>;
export type Action<S = unknown, C = unknown, R = unknown> = ActionOf<HotStuff<S, C, R>>;

export function send(to: NodeId, message: Message): Action {
  return { kind: "send", to, message };
}
