// Apart from model.ts, which passes these types on: a model is what goes into a search, and a state is what it finds.
import type { NodeId } from "./nodes.ts";
import type { Vocabulary } from "./protocol.ts";
import type { Time } from "./time.ts";

/**
 * The global state of a run as plain data: the nodes, the messages in flight, and the requests and faults that may
 * still occur.
 */
export interface SystemState<V extends Vocabulary> {
  readonly nodes: readonly NodeView<V>[];
  /**
   * Sorted by their data; on a fifo network, by sender and receiver and then in the order sent.
   * Several equal messages are listed several times.
   */
  readonly inFlight: readonly Envelope<V>[];
  /** In the order of the model. */
  readonly requestsLeft: readonly ClientRequest<V>[];
  /** With requests `one at a time`: the nodes that still have to answer, sorted. */
  readonly awaited?: readonly NodeId[];
  /** How many faults of each kind may still happen. */
  readonly faultsLeft: FaultsLeft;
  /** The memory of each property, in the order of the model. */
  readonly memories: readonly unknown[];
  /** Only in a model with `time`. */
  readonly time?: TimeState<V>;
}

/** What a run knows of time. All times are true ones, except those that clocks show. */
export interface TimeState<V extends Vocabulary> {
  readonly now: Time;
  /** What the clock of each node shows. */
  readonly clocks: readonly Time[];
  /** How many true microseconds the clock of each node takes for a million of its own. */
  readonly paces: readonly number[];
  /** When the running timers ring. */
  readonly rings: readonly (Span & { readonly node: NodeId; readonly timer: V["timer"] })[];
  /** When the messages in flight arrive. Of equal ones, the first to be sent comes first. */
  readonly arrivals: readonly (Span & Envelope<V>)[];
}

/** The first and the last moment at which something may happen; null if there is no last one. */
export interface Span {
  readonly earliest: Time;
  readonly latest: Time | null;
}

/**
 * One node within a {@link SystemState}: whether it is up, its volatile state, its stable storage and its running
 * timers.
 */
export interface NodeView<V extends Vocabulary> {
  readonly isUp: boolean;
  /** Null while it is down. */
  readonly state: V["state"] | null;
  /** The content of its disk; null if empty. */
  readonly disk: V["persisted"] | null;
  /** The timers that run, sorted by name. */
  readonly timers: readonly V["timer"][];
}

/** A message in flight, with its sender and receiver. */
export interface Envelope<V extends Vocabulary> {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: V["message"];
}

export interface FaultsLeft {
  readonly crashes: number;
  readonly loss: number;
  readonly duplication: number;
}

/** A request that a client may submit to a node. */
export interface ClientRequest<V extends Vocabulary> {
  readonly node: NodeId;
  readonly request: V["request"];
}
