import type { Answered, Ballot, ClientCommand, Execute, Executed, Time } from "../core/index.ts";
import type { Reconfigure, Replica, Slot, SlotProposal, Tenure, Value } from "./values.ts";

/** The messages of Multi-Paxos (*Paxos Made Simple*, section 3). */
export type Message<S = unknown, C = unknown, R = unknown> =
  | Prepare
  | Promise<S, C, R>
  | Accept<C>
  | Accepted
  | Nack
  | Chosen
  | Heartbeat
  | Alive
  | Missing
  | CatchUp<C>
  | SnapshotTransfer<S, R>
  | Forward<C>
  | Reconfigure
  | ReadQuestion
  | ReadSlot;

/** Phase 1a, for all slots at once: "Promise `ballot`, and report what you have accepted from slot `from` onwards." */
export interface Prepare {
  readonly kind: "prepare";
  readonly ballot: Ballot;
  /** The first slot that the candidate has not applied. */
  readonly from: Slot;
}

/** Phase 1b: "I will accept no proposal below `ballot` in any slot. These are the proposals that I have accepted." */
export interface Promise<S = unknown, C = unknown, R = unknown> {
  readonly kind: "promise";
  readonly ballot: Ballot;
  /** The reported proposals below this slot are known to be chosen. */
  readonly chosenBelow: Slot;
  readonly accepted: readonly SlotProposal<C>[];
  /** A snapshot, if the log no longer reaches back to the slot in the prepare request. */
  readonly snapshot: Replica<S, R> | null;
}

/** Phase 2a: "Accept this value in this slot." */
export interface Accept<C = unknown> extends SlotProposal<C> {
  readonly kind: "accept";
  /** Piggybacks {@link Chosen}, so that a busy leader need not send that message. */
  readonly chosenBelow: Slot;
}

/** Phase 2b. It is sent only to the leader, which is the distinguished learner (section 2.3). */
export interface Accepted {
  readonly kind: "accepted";
  readonly ballot: Ballot;
  readonly slot: Slot;
}

/** "I have promised a higher ballot." It rejects a prepare request, an accept request or a heartbeat. */
export interface Nack {
  readonly kind: "nack";
  readonly ballot: Ballot;
  readonly promised: Ballot;
}

/**
 * "All slots below `chosenBelow` are chosen." A node that has accepted a proposal with this ballot in such a slot knows
 * the chosen value, because a leader proposes only one value per slot.
 */
export interface Chosen {
  readonly kind: "chosen";
  readonly ballot: Ballot;
  readonly chosenBelow: Slot;
}

/** The leader's periodic sign of life. */
export interface Heartbeat {
  readonly kind: "heartbeat";
  readonly ballot: Ballot;
  readonly chosenBelow: Slot;
  /** The send time on the leader's clock, or null if leases are disabled. */
  readonly sentAt: Time | null;
}

/** Acknowledges a heartbeat. A leader that receives too few acknowledgements steps down. */
export interface Alive {
  readonly kind: "alive";
  readonly ballot: Ballot;
  /** Echoes the heartbeat's `sentAt`. */
  readonly sentAt: Time | null;
}

/** Asks for the chosen entries from slot `from` onwards. */
export interface Missing {
  readonly kind: "missing";
  readonly from: Slot;
}

/** Some of the entries that a {@link Missing} asked for, in order. */
export interface CatchUp<C = unknown> {
  readonly kind: "catch-up";
  readonly chosen: readonly SlotProposal<C>[];
  /** The sender has applied all slots below this one. */
  readonly chosenBelow: Slot;
}

/** Answers a {@link Missing} if the sender has compacted those slots. */
export interface SnapshotTransfer<S = unknown, R = unknown> {
  readonly kind: "snapshot";
  readonly replica: Replica<S, R>;
}

/** Client commands that a follower forwards to the leader. */
export interface Forward<C = unknown> {
  readonly kind: "forward";
  readonly commands: readonly ClientCommand<C>[];
}

/** The outputs of a node. */
export type Decision<S = unknown, C = unknown, R = unknown> =
  /** The node has applied the value chosen in this slot. Slots are applied in order. */
  | {
      readonly kind: "applied";
      readonly slot: Slot;
      readonly value: Value<C>;
      /** The commands that were executed, which excludes duplicates. */
      readonly executed: readonly Executed<C, R>[];
    }
  /** The node has restored a snapshot of all slots before this one, from its disk or from another node. */
  | { readonly kind: "restored"; readonly slot: Slot; readonly state: S }
  /** The node has applied a reconfiguration, whose members take over from slot `from` onwards. */
  | ({ readonly kind: "reconfigured" } & Tenure)
  | Answered<R>
  | ReadDone<R>;

/** A request from a client or an administrator, which any node accepts. */
export type Request<C = unknown> = Execute<C> | Read<C> | Reconfigure;

/**
 * A read-only command. A client numbers its reads and its other commands in one sequence, and may retry at any node.
 *
 * A read `by: "log"` is executed like any other command, and so is a read that turns out to change the state.
 */
export interface Read<C = unknown> extends ClientCommand<C> {
  readonly kind: "read";
  readonly by: "log" | ReadPath;
}

/** The ways of serving a read without a log entry. */
export type ReadPath =
  /** The leader answers immediately while it holds a lease. This depends on bounded clock drift. */
  | "lease"
  /** Any node answers after consulting a quorum. This does not depend on clocks. */
  | "quorum";

/** Identifies a read, so that a delayed or duplicate response is harmless. */
interface ReadName {
  readonly client: number;
  readonly sequence: number;
  readonly by: ReadPath;
}

/** Asks the leader, or all members, how far the log must be applied before a read can be answered. */
export interface ReadQuestion extends ReadName {
  readonly kind: "read";
}

/** The response to a {@link ReadQuestion}: all slots below `slot` must be applied. */
export interface ReadSlot extends ReadName {
  readonly kind: "read-slot";
  readonly slot: Slot;
}

/** The reply to a read that bypassed the log. */
export interface ReadDone<R = unknown> extends ReadName {
  readonly kind: "read";
  /** The replica had applied all slots before this one. */
  readonly slot: Slot;
  readonly result: R;
}
