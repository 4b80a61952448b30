import type { NodeId } from "../core/index.ts";

/** The messages of Fast Paxos (Lamport, *Fast Paxos*, 2005, sections 2 and 3: phases 1a to 2b). */
export type Message<V = unknown> =
  | Proposal<V>
  | Phase1a
  | Phase1b<V>
  | Phase2a<V>
  | Phase2b<V>
  | Nack
  | Chosen<V>;

/** A proposer's value, which it sends to the coordinators and directly to the acceptors. */
export interface Proposal<V = unknown> {
  readonly kind: "proposal";
  readonly value: V;
}

/** "Join `round`, and report your last vote." */
export interface Phase1a {
  readonly kind: "1a";
  readonly round: Round;
}

/** "I will not vote below `round`. My last vote was for `vval` in round `vrnd`", which is 0 if it has never voted. */
export interface Phase1b<V = unknown> extends LastVote<V> {
  readonly kind: "1b";
  readonly round: Round;
}

/** The highest round in which an acceptor has voted, and the value for which it voted. */
export interface LastVote<V = unknown> {
  readonly vrnd: Round;
  /** Null if `vrnd` is 0. */
  readonly vval: V | null;
}

/** "Vote for this value in `round`." An *any* message lets each acceptor vote for the first proposal that reaches it. */
export interface Phase2a<V = unknown> {
  readonly kind: "2a";
  readonly round: Round;
  readonly ask: { readonly kind: "value"; readonly value: V } | { readonly kind: "any" };
}

/** "I have voted for this value in `round`." It is sent to the learners and to the nodes that recover from collisions. */
export interface Phase2b<V = unknown> {
  readonly kind: "2b";
  readonly round: Round;
  readonly value: V;
}

/** "I have already joined round `rnd`." It is not needed for safety, but spares the coordinator a timeout. */
export interface Nack {
  readonly kind: "nack";
  readonly rnd: Round;
}

/** A learner's response to a node that is still trying to get a value chosen. */
export interface Chosen<V = unknown> {
  readonly kind: "chosen";
  readonly round: Round;
  readonly value: V;
}

/** A client's request to a proposer. */
export interface Propose<V = unknown> {
  readonly kind: "propose";
  readonly value: V;
}

/** The decision of a learner: a quorum has voted for `value` in `round`. */
export interface Decision<V = unknown> {
  readonly value: V;
  readonly round: Round;
}

/** Rounds are numbered from 1, and 0 means "none", as in section 2 of the paper. */
export type Round = number;

export const noRound: Round = 0;

export type RoundKind = "fast" | "classic";

/** Assigns a coordinator and a kind to every round. Like the quorums, it must be the same at all nodes. */
export interface Rounds {
  readonly coordinators: readonly NodeId[];
  /** The kinds of the consecutive rounds that a coordinator owns before the next coordinator's turn. */
  readonly turn: readonly RoundKind[];
}

export function isFast({ turn }: Rounds, round: Round): boolean {
  return turn[(round - 1) % turn.length] === "fast";
}

export function coordinatorOf({ coordinators, turn }: Rounds, round: Round): NodeId {
  return coordinators[Math.floor((round - 1) / turn.length) % coordinators.length]!;
}

/** The first round of this coordinator's next turn after `above`. */
export function nextRoundOf(rounds: Rounds, coordinator: NodeId, above: Round): Round {
  const { coordinators, turn } = rounds;
  const begun = Math.ceil(above / turn.length);
  const index = coordinators.indexOf(coordinator);
  const wait = (index - (begun % coordinators.length) + coordinators.length) % coordinators.length;
  return (begun + wait) * turn.length + 1;
}

/**
 * The round that can use the votes of `round` as its phase 1 ("Collision Recovery" in the paper). That is the next round,
 * provided that it belongs to the same coordinator's turn; otherwise the result is null.
 */
export function recoveryOf({ turn }: Rounds, round: Round): Round | null {
  return round % turn.length === 0 ? null : round + 1;
}
