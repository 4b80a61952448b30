import TinyQueue from "tinyqueue";
import {
  normalised,
  type Input,
  type NodeId,
  type Time,
  type ProtocolTypes,
  type NetworkFault,
  type NodeFault,
  type Scheduled,
} from "../../protocols/core/index.ts";
import type { EffectEvent } from "./trace.ts";

/** An event in the simulator's queue. */
export type Pending<V extends ProtocolTypes> = PendingInput<V> | WorkDone | PendingFault;

/** An event that makes a node take a step. */
export type PendingInput<V extends ProtocolTypes> = Arrival<V> | TimerExpiry<V> | ClientRequest<V>;

/** A message reaches its receiver. */
export interface Arrival<V extends ProtocolTypes> extends Due {
  readonly kind: "arrival";
  readonly sent: Sent<V>;
}

/** The `send` event of the message. */
export type Sent<V extends ProtocolTypes> = Extract<EffectEvent<V>, { kind: "send" }>;

/**
 * A timer expires. `ticket` is the timer's generation number: the event is ignored if the timer has since been cancelled, or has
 * been reset and so has a new ticket.
 */
interface TimerExpiry<V extends ProtocolTypes> extends Due {
  readonly kind: "timer";
  readonly node: NodeId;
  readonly timer: V["timer"];
  readonly ticket: number;
}

/** A client sends a request to a node. */
export interface ClientRequest<V extends ProtocolTypes> extends Due {
  readonly kind: "request";
  readonly node: NodeId;
  readonly request: V["request"];
  readonly waitsFor?: Scheduled<V>["waitsFor"];
}

/** A message, timer expiry or request, without its scheduling fields. */
export type Incoming<V extends ProtocolTypes> =
  | Pick<Arrival<V>, "kind" | "sent">
  | Pick<TimerExpiry<V>, "kind" | "timer">
  | Pick<ClientRequest<V>, "kind" | "request">;

/** Any input except `start`: a message, a timer expiry or a request. */
export type Handled<V extends ProtocolTypes> = Exclude<Input<V>, { readonly kind: "start" }>;

/** Converts an incoming event to the input of the protocol's `step`. */
export function inputOf<V extends ProtocolTypes>(incoming: Incoming<V>): Handled<V> & Input<V> {
  switch (incoming.kind) {
    case "arrival":
      return { kind: "message", from: incoming.sent.node, message: incoming.sent.message };
    case "timer":
      return { kind: "timer", timer: incoming.timer };
    case "request":
      return { kind: "request", request: normalised(incoming.request) };
  }
}

/** A node finishes the work on a step. The event is ignored if the node has crashed or been paused in the meantime. */
export interface WorkDone extends Due {
  readonly kind: "done";
  readonly node: NodeId;
}

interface PendingFault extends Due {
  readonly kind: "fault";
  readonly fault: NodeFault | NetworkFault;
}

/** Something due at a moment of virtual time. */
export interface Due {
  readonly at: Time;
  /** Breaks ties: of two events at the same time, the one scheduled first happens first. */
  readonly order: number;
}

/** A queue of pending events; `pop` removes the earliest one. */
export interface Queue<T extends Due> {
  push(item: T): void;
  pop(): T | undefined;
  /** The events in the queue, in any order. */
  readonly data?: readonly T[];
}

/**
 * A binary heap of pending events, earliest first.
 *
 * Time and order are compared in full. Packing both into one number is faster and wrong: ties are
 * silently reordered once the number outgrows 53 bits.
 */
export class EventQueue<T extends Due> extends TinyQueue<T> implements Queue<T> {
  constructor() {
    super([], earliestFirst);
  }
}

/** The events in the queue, in any order. Leaves the queue unchanged. */
export function allOf<T extends Due>(queue: Queue<T>): readonly T[] {
  if (queue.data !== undefined) return queue.data;
  const items: T[] = [];
  for (let item = queue.pop(); item !== undefined; item = queue.pop()) items.push(item);
  for (const item of items) queue.push(item);
  return items;
}

const earliestFirst = (a: Due, b: Due): number => a.at - b.at || a.order - b.order;
