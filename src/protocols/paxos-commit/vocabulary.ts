import type { Ballot, Duration, Effect, NodeId, NodeSet, Transition } from "../core/index.ts";

/**
 * The protocol types of Paxos Commit (Gray and Lamport, *Consensus on Transaction Commit*, 2006). A separate instance of
 * Paxos chooses the vote of each resource manager (RM), so that no single coordinator has to stay up.
 */
export interface PaxosCommit<V> {
  readonly state: NodeState<V>;
  readonly message: Message<V>;
  readonly request: { readonly kind: "propose"; readonly value: V };
  readonly persisted: PersistentState<V>;
  readonly timer: "inquire" | "take over";
  readonly decision: { readonly outcome: Outcome; readonly value: V };
}

/** The fate of the transaction, on which all resource managers must agree. */
export type Outcome = "commit" | "abort";

/** The vote of one resource manager. */
export type Verdict = "prepared" | "aborted";

/** The messages of Paxos Commit. */
export type Message<V> =
  /** From the leader to the resource managers: "Prepare to commit this transaction." */
  | { readonly kind: "prepare"; readonly value: V }
  /**
   * "Accept these votes." Each RM proposes its own in the null ballot (the paper's ballot 0), and a leader proposes for
   * all RMs in higher ballots.
   */
  | {
      readonly kind: "2a";
      readonly ballot: Ballot | null;
      readonly value: V;
      readonly verdicts: readonly RmVerdict[];
    }
  /** "I have accepted these votes." It is sent to every leader. */
  | {
      readonly kind: "2b";
      readonly ballot: Ballot | null;
      readonly value: V;
      readonly verdicts: readonly RmVerdict[];
    }
  /** A new leader's prepare request, which covers all instances. */
  | { readonly kind: "1a"; readonly ballot: Ballot }
  | { readonly kind: "1b"; readonly ballot: Ballot; readonly accepted: readonly Accepted[] }
  /** A resource manager asks for the outcome. */
  | { readonly kind: "inquire"; readonly value: V }
  | { readonly kind: Outcome; readonly value: V };

/** A value for the instance of one resource manager. */
export interface RmVerdict {
  readonly rm: NodeId;
  readonly verdict: Verdict;
}

/** The last vote that an acceptor has accepted for a resource manager. The null ballot is the lowest. */
export interface Accepted extends RmVerdict {
  readonly ballot: Ballot | null;
}

/** The state of each role that a node can have. */
export interface NodeState<V> {
  readonly rm: ResourceManager<V>;
  readonly acceptor: Acceptor;
  readonly leader: Leader<V>;
}

/** The state of a resource manager. Once it is prepared, it may no longer abort on its own. */
export type ResourceManager<V> =
  | { readonly kind: "working" }
  | { readonly kind: "prepared"; readonly value: V }
  | { readonly kind: "ended"; readonly outcome: Outcome };

/** The state of an acceptor, which takes part in one instance of Paxos for each resource manager. */
export interface Acceptor {
  /** The highest ballot that the acceptor has promised. Null is the resource managers' own ballot. */
  readonly mbal: Ballot | null;
  /** One element per instance, sorted by resource manager. */
  readonly accepted: readonly Accepted[];
}

/** The state of the role that collects the votes and announces the outcome. */
export interface Leader<V> {
  /** The transaction to commit, or null if the leader has not heard of it. */
  readonly value: V | null;
  /** The highest ballot that it has used or seen. */
  readonly highest: Ballot | null;
  readonly phase:
    | { readonly kind: "listening" }
    | {
        readonly kind: "asking";
        readonly ballot: Ballot;
        readonly promises: NodeSet;
        /** For each resource manager, the reported vote with the highest ballot. */
        readonly reported: readonly Accepted[];
      };
  /** The acceptors that have accepted each vote. They are discarded once the outcome is known. */
  readonly tallies: readonly Tally[];
  readonly outcome: Outcome | null;
}

/** A proposal in one instance, and the acceptors that have accepted it. */
export interface Tally extends Accepted {
  readonly acceptors: NodeSet;
}

/** The state that a node keeps in stable storage. */
export interface PersistentState<V> {
  readonly rm: ResourceManager<V>;
  readonly acceptor: Acceptor;
  readonly highest: Ballot | null;
  readonly outcome: { readonly outcome: Outcome; readonly value: V } | null;
}

/** The options of `paxosCommit`. A node may have several roles. */
export interface PaxosCommitOptions {
  readonly resourceManagers: readonly NodeId[];
  /** 2F + 1 acceptors tolerate F crashes. With a single acceptor, the protocol is two-phase commit (section 5). */
  readonly acceptors: readonly NodeId[];
  /** The initial leader, followed by the others in the order in which they take over. */
  readonly leaders: readonly NodeId[];
  /** Resource managers that vote to abort. By default none. */
  readonly unwilling?: readonly NodeId[];
  /** The timeout after which a resource manager asks for the outcome. A leader takes over after a multiple of it. */
  readonly patience: Duration;
  /**
   * Saves messages in the failure-free case: resource managers send their votes to only F + 1 acceptors, each of which
   * bundles all votes into one message to the first leader. Disabled by default.
   */
  readonly bundled?: boolean;
}

export type StepResult<V> = Transition<PaxosCommit<V>>;
export type Act<V> = Effect<PaxosCommit<V>>;

/** Persists everything that must survive a crash, in a single write. */
export function persist<V>({ rm, acceptor, leader }: NodeState<V>): Act<V> {
  const { highest, outcome, value } = leader;
  const kept: PersistentState<V> = {
    rm,
    acceptor,
    highest,
    outcome: outcome === null || value === null ? null : { outcome, value },
  };
  return { kind: "persist", value: kept };
}
