import type { Duration, NodeId, StartCrash } from "../../protocols/core/index.ts";

/**
 * Plain JSON that determines one run completely. It refers to messages and timers only by their position, never by their
 * contents, so it can be run against any protocol, including an edited version of the one that it was found for.
 */
export interface Schedule {
  readonly version: 1;
  readonly servers: number;
  readonly clients: number;
  /** The setting that a project's `server` function receives. */
  readonly snapshotEvery: number;
  /** The seed for latencies, losses, timeouts and the results of `choose`. */
  readonly seed: number;
  /** The servers that crash during their first start. They stay down until a round restarts them. */
  readonly startCrashes?: readonly StartCrash[];
  readonly rounds: readonly Round[];
}

/** A round that is impossible, such as the expiry of a timer when none is running, does nothing. */
export type Round = AdversaryRound | Period | SingleStep;

/** One stimulus at one server, after which messages flow within a group of servers. All other messages stay in flight. */
export type AdversaryRound = Stimulus & Flow;

export type Stimulus =
  /**
   * The server's timers fire until another server of the group writes to its disk, which is how an election looks from outside.
   * `hops` counts from that write.
   */
  | {
      readonly kind: "election";
      /** Also ends when responses make the server send again, for servers that vote without a disk write. That is hop 1. */
      readonly endsOnResponse?: boolean;
    }
  /** One timer fires. `index` counts the running timers, starting with the one that is due first. */
  | { readonly kind: "timer"; readonly index: number }
  /** A client calls the server. In a system without clients, the server itself gets the operation as a request. */
  | {
      readonly kind: "call";
      /** The name of an operation of the system's workload. */
      readonly operation: string;
      /** The first client to consider, counted from 0. */
      readonly client: number;
      /** Prefers a client that repeats its open call to one that makes a new call. */
      readonly isRetry?: boolean;
      /** Fires the server's next timer if the call makes it send nothing, for servers that collect calls into batches. */
      readonly flushes?: boolean;
    }
  /** Old messages reach the server: `count` of them, leaving out the newest `skip`. */
  | {
      readonly kind: "late";
      /** By default, any sender. */
      readonly from?: NodeId;
      readonly count: number;
      readonly skip: number;
      /** Takes messages that have been delivered before, instead of those in flight. */
      readonly isDuplicate?: boolean;
    }
  /** The messages of the server's latest step that are still in flight set off, so that the next phase reaches another group. */
  | { readonly kind: "resume" }
  /** The server crashes and restarts. */
  | { readonly kind: "reboot" };

export interface Flow {
  /** The server that receives the stimulus. */
  readonly node: NodeId;
  /** The servers whose messages to each other are delivered. */
  readonly group: readonly NodeId[];
  /** How far messages travel: with 1, the server's messages arrive, but the responses to them stay in flight. */
  readonly hops: number;
  /** A server whose earlier messages to `node` arrive just after the stimulus, where they may be mistaken for responses to it. */
  readonly echo?: NodeId;
  /** Replies to clients stay in flight. */
  readonly holdsReplies?: boolean;
  /** The messages of `node` to itself stay in flight, instead of arriving at once. */
  readonly holdsOwn?: boolean;
  /** Every message between servers arrives twice. */
  readonly duplicates?: boolean;
  /** The messages of each hop arrive in reverse order. */
  readonly reverses?: boolean;
  /** A server that crashes just before a disk write, after completing `writes` others in this round, and then restarts. */
  readonly crash?: { readonly node: NodeId; readonly writes: number };
}

/** A stretch of virtual time in which timers fire when they are due, and clients retry on their own. */
export interface Period {
  readonly kind: "period";
  /** Servers that crash at the start, unless they are down already. All others are restarted if necessary. */
  readonly down?: readonly NodeId[];
  /** Servers on the other side of a partition. They can reach each other and the clients. */
  readonly cutOff?: readonly NodeId[];
  /** The names of the operations to perform. Each goes to the next client that has no open call. */
  readonly calls: readonly string[];
  /** How many clients make these calls; by default one. */
  readonly concurrency?: number;
  /** The server that gets the first attempt of each call. By default it is the one that last replied to the client. */
  readonly via?: NodeId;
  /** The time within which each call must be answered. With a deadline, the period lasts until all calls are answered. */
  readonly deadline?: Duration;
  /** With a deadline, the idle time after the last reply. Without one, the period ends after this time or with its last reply. */
  readonly duration?: Duration;
  /** By default 1 to 5 ms. */
  readonly latency?: { readonly min: Duration; readonly max: Duration };
  /** The probabilities that a message is lost or duplicated; 0 by default. */
  readonly loss?: number;
  readonly duplication?: number;
  /** Replies reach only the clients that make this period's calls. The others keep retrying, and the period does not wait for them. */
  readonly losesOtherReplies?: boolean;
  /** Delivers the messages that earlier rounds have left in flight. */
  readonly releases?: boolean;
  /** Shortens longer timeouts to this, so that a back-off which the adversary has inflated does not count against the servers. */
  readonly maxTimeout?: Duration;
  /** `baseline` records the peak size of a server's state and disk, and `bounded` compares their size at the end with it. */
  readonly storage?: "baseline" | "bounded";
}

/** Exactly one action, as in a counterexample of the model checker. Replies reach their clients at once. */
export type SingleStep = {
  readonly kind: "step";
  readonly node: NodeId;
  /** The server crashes after this many effects. */
  readonly crashAfter?: number;
} & (
  | { readonly action: "crash" | "restart" }
  /** `index` counts the running timers as in a `timer` round, or the messages in flight to the server from the oldest. */
  | { readonly action: "timer" | "deliver"; readonly index: number }
  /** The client sends its call, which stays in flight. */
  | { readonly action: "call"; readonly client: number; readonly operation: string }
);

/** What servers may do. A run that exceeds one of these limits fails. */
export const serverLimits = {
  /** Leaves room for a new leader that proposes a log of several hundred entries again in a single step. */
  effectsPerStep: 10_000,
  /** The steps of all servers together in one second of virtual time. */
  stepsPerSecond: 20_000,
  /** The factor by which a server's state and disk may exceed the baseline of a storage test. */
  storageGrowth: 1.5,
} as const;

export const messageStorm =
  `The servers took more than ${serverLimits.stepsPerSecond} steps within one second. ` +
  "Look for messages that trigger each other without end, or for a timer that is far too short: durations are in microseconds.";

/** The flow of a round in which only one server takes steps, and whatever it sends to others stays in flight. */
export const alone = (node: NodeId): Flow => ({ node, group: [node], hops: 0 });
