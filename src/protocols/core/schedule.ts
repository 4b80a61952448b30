import type { Duration, Time } from "./time.ts";
import type { Effect, ProtocolTypes } from "./protocol.ts";
import type { NodeId } from "./nodes.ts";

/** An entry of a simulation's schedule: a request or fault, and the time at which it happens. */
export interface Scheduled<V extends ProtocolTypes> {
  readonly at: Time;
  readonly action: Action<V>;
  /**
   * Makes a request wait, so that `at` is only its earliest time. With `node`, the request waits until its node is running
   * instead of being lost. With `reply`, it also waits until the node has made a decision since the previous such request, like a
   * client that waits for its reply. Requests that wait at one node keep their order.
   */
  readonly waitsFor?: "node" | "reply";
}

/** Something that a schedule can make happen: a client request, or a fault of a node or of the network. */
export type Action<V extends ProtocolTypes> =
  | { readonly kind: "request"; readonly node: NodeId; readonly request: V["request"] }
  | NodeFault
  | NetworkFault;

/** Crashes, restarts, pauses or resumes a node. A crash loses volatile state, whereas a pause keeps it. */
export type NodeFault =
  | { readonly kind: "crash"; readonly node: NodeId }
  /** Restarts a crashed node. With `disk: "lost"`, its stable storage is empty. */
  | { readonly kind: "restart"; readonly node: NodeId; readonly disk?: "kept" | "lost" }
  /** Suspends the process while messages queue up, as in a long garbage collection. */
  | { readonly kind: "pause"; readonly node: NodeId }
  | { readonly kind: "resume"; readonly node: NodeId };

/** Partitions the network, cuts links in one direction, or heals the partition or cut with the same label. */
export type NetworkFault =
  /** Nodes of different groups cannot reach each other; nodes in no group are not affected. */
  | { readonly kind: "partition"; readonly label: string; readonly groups: readonly (readonly NodeId[])[] }
  /** Cuts the links from the nodes in `from` to those in `to`, in that direction only. */
  | {
      readonly kind: "cut";
      readonly label: string;
      readonly from: readonly NodeId[];
      readonly to: readonly NodeId[];
    }
  /** Heals the partition or cut with this label. */
  | { readonly kind: "heal"; readonly label: string };

/**
 * A crash in the middle of a step, just before the `nth` matching effect (counted from 1). It exposes bugs in which a
 * message is sent before the state that it relies on has been persisted.
 */
export interface CrashBefore<V extends ProtocolTypes> {
  readonly node: NodeId;
  readonly effect: (effect: Effect<V>) => boolean;
  readonly nth?: number;
}

/** Drops or delays one particular message, regardless of how the network treats the others. */
export interface MessageFault<V extends ProtocolTypes> {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: V["message"];
  /** Selects one of several equal messages on the link, counted from 1. The default is the first. */
  readonly nth?: number;
  /** The extra delay. If it is omitted, the message is dropped. */
  readonly delay?: Duration;
}

/** The action that submits a request, for any protocol. */
type AnyRequest = Extract<Action<ProtocolTypes>, { readonly kind: "request" }>;

/**
 * Creates a schedule entry, with a type that fits the schedule of any protocol.
 *
 * @example
 * const schedule = [at(milliseconds(5), { kind: "crash", node: 2 }), at(seconds(1), { kind: "restart", node: 2 })];
 */
export function at<const A extends NodeFault | NetworkFault | AnyRequest>(
  time: Time,
  action: A,
): { readonly at: Time; readonly action: A };
export function at<V extends ProtocolTypes>(time: Time, action: Action<V>): Scheduled<V>;
export function at<V extends ProtocolTypes>(time: Time, action: Action<V>): Scheduled<V> {
  return { at: time, action };
}
