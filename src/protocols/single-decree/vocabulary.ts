import type { NodeId, QuorumSystem } from "../core/index.ts";
import type { AcceptorRole, AcceptorState } from "./acceptor.ts";
import type { LearnerRole, LearnerState } from "./learner.ts";
import type { Decision, Message, Propose } from "./messages.ts";
import type { DurableProposer, ProposerRole, ProposerState } from "./proposer.ts";
import type { RetryPolicy } from "./retry.ts";

/** The protocol types of single-decree Paxos for values of type `V`. */
export interface SingleDecree<V> {
  readonly state: NodeState<V>;
  readonly message: Message<V>;
  readonly request: Propose<V>;
  readonly persisted: PersistentState<V>;
  readonly timer: "retry";
  readonly decision: Decision<V>;
}

/** The state of a node's three roles. Each role reads and writes only its own part. */
export interface NodeState<V> {
  readonly proposer: ProposerState<V>;
  readonly acceptor: AcceptorState<V>;
  readonly learner: LearnerState<V>;
}

/**
 * The state that a node keeps in stable storage. A learner persists nothing, because it can always learn the value
 * again.
 */
export interface PersistentState<V> {
  readonly proposer: DurableProposer;
  readonly acceptor: AcceptorState<V>;
}

/**
 * The options of single-decree Paxos: its quorums, learners and retry policy, and any replacements for the standard
 * roles.
 */
export interface Configuration<V> {
  /** The acceptors and their quorums. */
  readonly quorums: QuorumSystem;
  /** The distinguished learners (section 2.3), to which every acceptor reports. By default, all acceptors. */
  readonly learners?: readonly NodeId[];
  /**
   * The other learners, which a distinguished learner informs of the chosen value. By default there are none. Every
   * proposer should be listed here or in `learners`, because it keeps retrying until it learns the outcome.
   */
  readonly audience?: readonly NodeId[];
  /** How long a proposer waits before it tries a higher ballot. By default {@link randomisedBackoff}. */
  readonly retry?: RetryPolicy;
  /** Replacements for the standard roles, such as a student's solution or a role with a planted bug. */
  readonly roles?: Partial<Roles<V>>;
}

/** The implementations of the three roles. */
export interface Roles<V> {
  readonly acceptor: AcceptorRole<V>;
  readonly proposer: ProposerRole<V>;
  readonly learner: LearnerRole<V>;
}
