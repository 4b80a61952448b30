import type { Duration, Time } from "./time.ts";
import type { Effect, Vocabulary } from "./protocol.ts";
import type { NodeId } from "./nodes.ts";

/** An entry of a simulation's schedule: a request or fault, and the time at which it happens. */
export interface Scheduled<V extends Vocabulary> {
  readonly at: Time;
  readonly action: Action<V>;
  /**
   * Makes `at` the earliest time of a request. With `node`, the request waits until its node is running instead of being
   * lost. With `reply`, it also waits for the node's first decision after the previous such request. Requests that wait
   * at one node keep their order.
   */
  readonly waitsFor?: "node" | "reply";
}

/** Something that a schedule can make happen: a client request, or a fault of a node or of the network. */
export type Action<V extends Vocabulary> =
  | { readonly kind: "request"; readonly node: NodeId; readonly request: V["request"] }
  | NodeFault
  | NetworkFault;

/** Crashes, restarts, pauses or resumes a node. A crash loses volatile state, whereas a pause keeps it. */
export type NodeFault =
  | { readonly kind: "crash"; readonly node: NodeId }
  /** Start again a node that is down; `disk: "lost"` restarts it with an empty disk. */
  | { readonly kind: "restart"; readonly node: NodeId; readonly disk?: "kept" | "lost" }
  /** The process stops and messages queue up, as in a long garbage collection. */
  | { readonly kind: "pause"; readonly node: NodeId }
  | { readonly kind: "resume"; readonly node: NodeId };

/** Partitions the network, cuts links in one direction, or heals the partition or cut with the same label. */
export type NetworkFault =
  /** Nodes of different groups cannot reach each other; nodes in no group are not affected. */
  | { readonly kind: "partition"; readonly label: string; readonly groups: readonly (readonly NodeId[])[] }
  /** One way only: nothing gets from `from` to `to`. */
  | {
      readonly kind: "cut";
      readonly label: string;
      readonly from: readonly NodeId[];
      readonly to: readonly NodeId[];
    }
  /** Ends the partition or cut of that label. */
  | { readonly kind: "heal"; readonly label: string };

/**
 * A crash in the middle of a step: the node does the effects before the `nth` one that matches (counted from 1), but
 * neither that one nor any later one. This shows bugs in which a message leaves before its reason is on disk.
 */
export interface CrashBefore<V extends Vocabulary> {
  readonly node: NodeId;
  readonly effect: (effect: Effect<V>) => boolean;
  readonly nth?: number;
}

/** A single message that is lost or late, whatever the network does with the others. */
export interface MessageFault<V extends Vocabulary> {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: V["message"];
  /** Which of several equal messages from one node to the other, counted from 1. By default the first. */
  readonly nth?: number;
  /** How much later than usual it arrives. Without it, the message is lost. */
  readonly delay?: Duration;
}

type AnyRequest = Extract<Action<Vocabulary>, { readonly kind: "request" }>;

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
export function at<V extends Vocabulary>(time: Time, action: Action<V>): Scheduled<V>;
export function at<V extends Vocabulary>(time: Time, action: Action<V>): Scheduled<V> {
  return { at: time, action };
}
