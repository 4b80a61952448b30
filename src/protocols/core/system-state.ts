import type { NodeId } from "./nodes.ts";
import type { ProtocolTypes } from "./protocol.ts";
import type { Time } from "./time.ts";

/**
 * The global state of a run as plain data: the nodes, the messages in flight, and the requests and faults that may
 * still occur.
 */
export interface SystemState<V extends ProtocolTypes> {
  readonly nodes: readonly NodeView<V>[];
  /**
   * The messages in flight, as a multiset. They are sorted by content or, on a FIFO network, by sender, receiver and
   * order of sending.
   */
  readonly inFlight: readonly Envelope<V>[];
  /** The requests that have not been submitted yet, in the order in which the model lists them. */
  readonly requestsLeft: readonly ClientRequest<V>[];
  /** If requests are submitted `one at a time`, the sorted ids of the nodes that still owe a reply. */
  readonly awaited?: readonly NodeId[];
  /** The remaining fault budget. */
  readonly faultsLeft: FaultsLeft;
  /** The memory of each property, in the order in which the model lists them. */
  readonly memories: readonly unknown[];
  /** The crashes during first starts so far. Present only at the beginning of a run, while another one is possible. @internal */
  readonly startCrashes?: readonly { readonly node: NodeId; readonly startEffects: number }[];
  /** Present only if the model has `time`. */
  readonly time?: TimeState<V>;
}

/** The timing part of a global state. All times except `clocks` are real time. */
export interface TimeState<V extends ProtocolTypes> {
  readonly now: Time;
  /** The reading of each node's clock. */
  readonly clocks: readonly Time[];
  /** The rate of each node's clock, in real microseconds per second on that clock. */
  readonly paces: readonly number[];
  /** The interval in which each running timer fires. */
  readonly rings: readonly (Span & { readonly node: NodeId; readonly timer: V["timer"] })[];
  /** The interval in which each message in flight arrives. Equal messages are listed in the order of sending. */
  readonly arrivals: readonly (Span & Envelope<V>)[];
}

/** The interval in which an event may occur. `latest` is null if there is no deadline. */
export interface Span {
  readonly earliest: Time;
  readonly latest: Time | null;
}

/**
 * One node within a {@link SystemState}: whether it is up, its volatile state, its stable storage and its running
 * timers.
 */
export interface NodeView<V extends ProtocolTypes> {
  readonly isUp: boolean;
  /** Null while the node is down. */
  readonly state: V["state"] | null;
  /** The contents of its stable storage, or null if that is empty. */
  readonly disk: V["persisted"] | null;
  /** Its running timers, sorted by name. */
  readonly timers: readonly V["timer"][];
}

/** A message in flight, with its sender and receiver. */
export interface Envelope<V extends ProtocolTypes> {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: V["message"];
}

/** How many more faults of each kind the model allows in this run. */
export interface FaultsLeft {
  readonly crashes: number;
  readonly loss: number;
  readonly duplication: number;
}

/** A request that a client may submit to a node. */
export interface ClientRequest<V extends ProtocolTypes> {
  readonly node: NodeId;
  readonly request: V["request"];
}
