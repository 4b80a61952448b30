import type { Effect, NodeId, NodeSet, TimerSpan, Transition } from "../core/index.ts";
import type { Decision, LastVote, Message, Propose, Round, Rounds } from "./messages.ts";
import type { FastQuorums } from "./quorums.ts";

/** The protocol types of Fast Paxos for values of type `V`. */
export interface FastPaxos<V = unknown> {
  readonly state: NodeState<V>;
  readonly message: Message<V>;
  readonly request: Propose<V>;
  readonly persisted: PersistentState<V>;
  readonly timer: "retry";
  readonly decision: Decision<V>;
}

/** The state of a node, which has a separate part for each role that it may play. */
export interface NodeState<V = unknown> {
  /** The proposer's state: the value that its client has requested. */
  readonly wish: { readonly value: V } | null;
  readonly acceptor: AcceptorState<V>;
  readonly coordinator: CoordinatorState<V>;
  readonly learner: LearnerState<V>;
}

/** The state of an acceptor, with the variable names of the paper (section 2). */
export interface AcceptorState<V = unknown> extends LastVote<V> {
  /** The highest round in which the acceptor has participated. */
  readonly rnd: Round;
  /** The round for which it has received an *any* message, or 0. It is not persisted. */
  readonly anyIn: Round;
  /** The first proposal that it has received since its last vote. It is not persisted. */
  readonly proposal: { readonly value: V } | null;
  /** The other acceptors' votes in its round, for uncoordinated recovery. They are not persisted. */
  readonly others: readonly Report<V>[];
}

/** The state of the role that begins rounds and recovers from collisions. */
export interface CoordinatorState<V = unknown> {
  /** The highest round that the coordinator has begun. */
  readonly crnd: Round;
  /** The highest round that a nack has reported. */
  readonly highest: Round;
  readonly phase: Phase<V>;
  /** The first proposal that it has received. */
  readonly proposal: { readonly value: V } | null;
}

/** How far the coordinator has got in its current round. */
export type Phase<V = unknown> =
  | { readonly kind: "idle" }
  /** The coordinator is in phase 1 of round `crnd`. */
  | { readonly kind: "asking"; readonly reports: readonly Report<V>[] }
  /** Phase 1 allows any value in the classic round `crnd`, but no proposal has arrived yet. */
  | { readonly kind: "free" }
  /** The coordinator has sent *any*, and has received these votes. */
  | { readonly kind: "open"; readonly reports: readonly Report<V>[] }
  /** The coordinator has sent a phase 2a message with a specific value. */
  | { readonly kind: "fixed" };

/** A vote, with the acceptors that have reported it as their last. Lists of reports are sorted by round, then value. */
export interface Report<V = unknown> extends LastVote<V> {
  readonly nodes: NodeSet;
}

/** The state of the role that counts votes until a value has a quorum. */
export interface LearnerState<V = unknown> {
  /** The votes in all rounds. They are discarded once a value is learned. */
  readonly votes: readonly Report<V>[];
  readonly learned: Decision<V> | null;
}

/** The state that a node keeps in stable storage. */
export interface PersistentState<V = unknown> extends LastVote<V> {
  readonly rnd: Round;
  readonly crnd: Round;
}

/** How the protocol recovers from a collision in a fast round ("Collision Recovery" in the paper). */
export type Recovery =
  /** The coordinator treats the votes of the fast round as phase 1 of a classic round, and proceeds to phase 2. */
  | "coordinated"
  /** The acceptors exchange their votes, and each votes immediately in the next round, which is also fast. */
  | "uncoordinated"
  /** After a timeout, a new round begins with phase 1. */
  | "new round";

/** The rules on which the safety of Fast Paxos depends, as functions that an exercise or a test can replace. */
export interface Rules<V = unknown> {
  /** Phase 2a, the paper's rule for picking a value: which values a quorum's last votes allow in a new round. */
  readonly pick: (
    reports: readonly Report<V>[],
    quorums: FastQuorums,
    isFast: (round: Round) => boolean,
  ) => Pick<V>;
  /** Phase 2a: whether *any* may be sent in a fast round after these reports. */
  readonly mayOpen: (reports: readonly Report<V>[]) => boolean;
  /** Phase 2b: whether an acceptor may vote in this round. */
  readonly mayVote: (acceptor: AcceptorState<V>, round: Round) => boolean;
  /** The value that these votes, all from one round, have chosen, or null. */
  readonly choose: (
    votes: readonly Report<V>[],
    quorums: FastQuorums,
    isFast: boolean,
  ) => { readonly value: V } | null;
}

/** What the reports of phase 1 allow the coordinator to propose. */
export type Pick<V = unknown> =
  /** This is the only value that has been or might yet be chosen in an earlier round. */
  | { readonly kind: "value"; readonly value: V }
  /** No value has been or can be chosen in an earlier round, so any proposed value is safe. */
  | { readonly kind: "free" };

/** The options of `fastPaxos`. */
export interface Configuration<V = unknown> {
  readonly quorums: FastQuorums;
  /** The coordinators, in the order in which they take turns. By default, only the first acceptor. */
  readonly coordinators?: readonly NodeId[];
  /** The nodes to which acceptors send their votes. By default every acceptor. */
  readonly learners?: readonly NodeId[];
  /** By default `coordinated`. */
  readonly recovery?: Recovery;
  /** With `classic` no round is fast, which gives classic Paxos with the same messages. By default `fast`. */
  readonly rounds?: "fast" | "classic";
  /** The timeout after which a node that has not learned the outcome retries. By default 200 to 800 ms. */
  readonly patience?: TimerSpan;
  /** Replacements for some of the rules, such as a student's solution or a planted bug. */
  readonly rules?: Partial<Rules<V>>;
}

export interface Settings<V = unknown> {
  readonly quorums: FastQuorums;
  readonly rounds: Rounds;
  readonly learners: readonly NodeId[];
  readonly recovery: Recovery;
  readonly patience: TimerSpan;
  readonly rules: Rules<V>;
}

/** The settings, together with the id of the node that is taking a step. */
export type NodeSettings = Settings & { readonly self: NodeId };

export type StepResult<V = unknown> = Transition<FastPaxos<V>>;
export type Action<V = unknown> = Effect<FastPaxos<V>>;
