import type { NodeSet } from "../core/index.ts";

/**
 * The protocol types of two-phase commit (Jim Gray, "Notes on Data Base Operating Systems", 1978). A coordinator asks all
 * participants to prepare, and commits only if every one of them votes yes.
 *
 * Unlike the *prepare* of Paxos, this one carries the value, and a participant that votes yes gives up its right to
 * abort.
 */
export interface TwoPhaseCommit<V> {
  readonly state: NodeState<V>;
  readonly message: Message<V>;
  readonly request: { readonly kind: "propose"; readonly value: V };
  readonly persisted: PersistentState<V>;
  readonly timer: "inquire" | "vote timeout";
  readonly decision: { readonly outcome: "commit" | "abort"; readonly value: V };
}

/** The messages of two-phase commit. */
export type Message<V> =
  | { readonly kind: "prepare"; readonly value: V }
  | { readonly kind: "vote-yes" }
  | { readonly kind: "commit"; readonly value: V }
  | { readonly kind: "abort"; readonly value: V }
  /** A prepared participant asks for the outcome. */
  | { readonly kind: "inquire" };

/** The state of both roles that a node can have. */
export interface NodeState<V> {
  readonly participant: Participant<V>;
  readonly coordinator: Coordinator<V>;
}

/** The state of the role that votes on the transaction. */
export type Participant<V> =
  | { readonly kind: "working" }
  /** The participant has voted yes and is blocked until it knows the outcome. */
  | { readonly kind: "prepared"; readonly value: V }
  | { readonly kind: "ended"; readonly outcome: "commit" | "abort" };

/** The state of the role that collects the votes and decides the outcome. */
export type Coordinator<V> =
  | { readonly kind: "idle" }
  | { readonly kind: "collecting"; readonly value: V; readonly votes: NodeSet }
  | { readonly kind: "ended"; readonly outcome: "commit" | "abort"; readonly value: V };

/** What a node recovers from stable storage after a crash. */
export interface PersistentState<V> {
  readonly participant: Participant<V>;
  readonly coordinator: Coordinator<V>;
}
