import type { Ballot, QuorumSystem, Time, ProtocolTypes } from "../../protocols/core/index.ts";
import type { Served } from "../sim/index.ts";

/**
 * Maps a protocol's requests, messages and decisions to the concepts that monitoring needs, such as proposals and
 * elections. Each function interprets one value, and returns null if it is irrelevant. Terms, views and epochs are
 * reported as ballots, and a leaderless protocol reports no leaders.
 */
export interface MonitoringLens<V extends ProtocolTypes> {
  /** The quorum system, which is used to log progress towards a quorum and to evaluate alarm rules. */
  readonly quorums: QuorumSystem;
  /** The proposal that a client makes by sending this request to this node. */
  readonly asked: (request: V["request"], node: number) => Proposal | null;
  /** The proposal that this decision of this node completes. */
  readonly settled: (decision: V["decision"], node: number) => Proposal | null;
  readonly kind: (message: V["message"]) => string;
  /** Classifies a message as a request (`question`) or a reply (`answer`). Missing replies reveal unresponsive nodes. */
  readonly part: (message: V["message"]) => "question" | "answer" | null;
  /** The ballot for which the sender of this message is running phase 1. */
  readonly campaign: (message: V["message"]) => Ballot | null;
  /** The ballot that the sender of this message leads. */
  readonly leads: (message: V["message"]) => Ballot | null;
  /** Whether setting this timer shows that a node is not the leader. */
  readonly isFollowersTimer: (timer: V["timer"]) => boolean;
  /** Whether a message that is sent when this timer fires is a retransmission. */
  readonly isRepeat: (message: V["message"], timer: V["timer"]) => boolean;
  readonly vote: (message: V["message"]) => Vote | null;
  /** Whether a node votes for its own ballots without a message. */
  readonly votesSilently: boolean;
  readonly refusal: (message: V["message"]) => Refusal | null;
}

/**
 * A client's proposal. A session has one proposal in flight at a time, with increasing sequence numbers. Repeating a
 * number is a retry, and using a higher one abandons the previous proposal.
 */
export interface Proposal {
  readonly session: number;
  readonly sequence: number;
  /** The proposed value, if proposals compete. The proposal fails if another value is chosen. */
  readonly value?: unknown;
}

/** One vote towards a quorum of phase 1 or 2, counted by its receiver. */
export interface Vote {
  readonly phase: 1 | 2;
  readonly ballot: Ballot;
  /** The log index; null if the vote is not for a particular slot. */
  readonly slot: number | null;
}

/** An acceptor's rejection of a ballot. */
export interface Refusal {
  readonly ballot: Ballot;
  /** The higher ballot that the acceptor has promised. */
  readonly promised: Ballot;
}

/** The time at which an input reached its node, before any queueing and processing. */
export function reachedAt({ at, work = 0, waited = 0 }: { readonly at: Time } & Partial<Served>): Time {
  return at - work - waited;
}
