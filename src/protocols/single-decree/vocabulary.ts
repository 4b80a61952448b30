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
  readonly persisted: Durable<V>;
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
export interface Durable<V> {
  readonly proposer: DurableProposer;
  readonly acceptor: AcceptorState<V>;
}

/**
 * The options of single-decree Paxos: its quorums, learners and retry policy, and any replacements for the standard
 * roles.
 */
export interface Configuration<V> {
  /** The acceptors, and which sets of them are enough. */
  readonly quorums: QuorumSystem;
  /** The distinguished learners: every acceptor reports to each of them. By default, every acceptor. */
  readonly learners?: readonly NodeId[];
  /**
   * Nodes that a distinguished learner tells what was chosen. By default, none. A node that proposes should
   * be a learner or in the audience: one that never learns the outcome never stops trying.
   */
  readonly audience?: readonly NodeId[];
  /** How long a proposer waits before it tries a higher ballot. By default {@link randomisedBackoff}. */
  readonly retry?: RetryPolicy;
  /** Other code for a role: a student's, or one with a planted bug. By default, the code of this folder. */
  readonly roles?: Partial<Roles<V>>;
}

/** The code of the three roles. A student may write one of them; the others are those of this folder. */
export interface Roles<V> {
  readonly acceptor: AcceptorRole<V>;
  readonly proposer: ProposerRole<V>;
  readonly learner: LearnerRole<V>;
}
