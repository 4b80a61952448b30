import type { NodeSet, Ballot, NodeId } from "../core/index.ts";

/** The protocol types of the naive voting schemes of lesson 01, which look plausible but fail. */
export interface NaiveVote<V> {
  readonly state: Poll<V>;
  readonly message: Message<V>;
  readonly request: { readonly kind: "propose"; readonly value: V };
  readonly persisted: never;
  readonly timer: "ask again";
  readonly decision: { readonly value: V };
}

export type Message<V> =
  | { readonly kind: "proposal"; readonly round: number; readonly value: V }
  | { readonly kind: "vote"; readonly round: number; readonly value: V }
  | { readonly kind: "result"; readonly value: V };

export interface Poll<V> {
  /** The last vote that this node has cast. */
  readonly voted: { readonly round: number; readonly value: V } | null;
  /** The poll that this node is running for its own proposal. */
  readonly polling: { readonly round: number; readonly value: V; readonly votes: NodeSet } | null;
  readonly decided: { readonly value: V } | null;
}

/** A vote for a value (`plan`) in one attempt, which is identified by a ballot. */
export interface Vote {
  readonly attempt: Ballot;
  readonly plan: string;
}

export interface RepairedVote {
  readonly state: Voter;
  readonly message:
    | { readonly kind: "ask"; readonly attempt: Ballot }
    | { readonly kind: "report"; readonly attempt: Ballot; readonly vote: Vote | null }
    | { readonly kind: "proposal"; readonly attempt: Ballot; readonly plan: string }
    | { readonly kind: "vote"; readonly attempt: Ballot; readonly plan: string }
    | { readonly kind: "result"; readonly plan: string };
  readonly request: { readonly kind: "propose"; readonly value: string };
  readonly persisted: never;
  readonly timer: "ask again";
  readonly decision: { readonly value: string };
}

export interface Voter {
  /** The voter's last vote. */
  readonly vote: Vote | null;
  /** The highest ballot in which it has responded. */
  readonly answered: Ballot | null;
  /** The voter's own attempt as a proposer, if it has a value to propose. */
  readonly mine: Attempt | null;
  readonly decided: string | null;
}

interface Attempt {
  readonly attempt: Ballot;
  /** The value that its client has requested. */
  readonly own: string;
  readonly reports: readonly { readonly from: NodeId; readonly vote: Vote | null }[];
  /** The value that it has put to the vote, or null while it waits for reports. */
  readonly proposed: string | null;
  readonly votes: NodeSet;
}
