import type { Ballot, Effect } from "../core/index.ts";

/**
 * The messages of single-decree Paxos (Lamport, *Paxos Made Simple*, 2001, section 2.2).
 *
 * `V` is the type of the values agreed on; any plain data will do.
 */
export type Message<V> = Prepare | Promise<V> | Accept<V> | Accepted<V> | Chosen<V> | Nack;

/** A client's request to a proposer: "Try to get this value chosen." */
export interface Propose<V> {
  readonly kind: "propose";
  readonly value: V;
}

/** Phase 1a, the prepare request: "Promise to accept no proposal below `ballot`, and report what you have accepted." */
export interface Prepare {
  readonly kind: "prepare";
  readonly ballot: Ballot;
}

/** Phase 1b: "I will accept no proposal below `ballot`. This is the highest-numbered one that I have accepted." */
export interface Promise<V> {
  readonly kind: "promise";
  readonly ballot: Ballot;
  readonly accepted: AcceptedProposal<V> | null;
}

/** A proposal that an acceptor has accepted: a value and its ballot. */
export interface AcceptedProposal<V> {
  readonly ballot: Ballot;
  readonly value: V;
}

/** Phase 2a, the accept request: "Accept this value at this ballot." */
export interface Accept<V> {
  readonly kind: "accept";
  readonly ballot: Ballot;
  readonly value: V;
}

/** Phase 2b: "I have accepted this proposal." It is sent to every distinguished learner. */
export interface Accepted<V> {
  readonly kind: "accepted";
  readonly ballot: Ballot;
  readonly value: V;
}

/** The decision of a learner: a quorum has accepted `value` at `ballot`. */
export interface Decision<V> {
  readonly value: V;
  readonly ballot: Ballot;
}

/**
 * "This value has been chosen." A distinguished learner sends it to the other learners (section 2.3), which avoids a
 * message from every acceptor to every learner.
 */
export interface Chosen<V> {
  readonly kind: "chosen";
  readonly ballot: Ballot;
  readonly value: V;
}

/**
 * "I have promised a higher ballot." It is not needed for safety, but spares the proposer a timeout (end of section 2.2).
 */
export interface Nack {
  readonly kind: "nack";
  /** The ballot that was refused. */
  readonly ballot: Ballot;
  readonly promised: Ballot;
}

/** The result of a step of one role. A `persist` effect contains only that role's part of the stable storage. */
export interface RoleTransition<State, Persisted, V> {
  readonly state: State;
  readonly effects: readonly RoleEffect<Persisted, V>[];
}

/** An effect of one role, which persists only its own part of the node's state. */
export type RoleEffect<Persisted, V> = Effect<{
  readonly state: unknown;
  readonly message: Message<V>;
  readonly request: Propose<V>;
  readonly persisted: Persisted;
  readonly timer: "retry";
  readonly decision: Decision<V>;
}>;
