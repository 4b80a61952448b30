/**
 * The types of one protocol: its node state, messages, client requests, persistent state, timer names and decisions.
 * All of them are immutable plain data, so that they can be compared, stored, displayed and sent.
 */
export interface ProtocolTypes {
  /** A node's volatile state, which is lost in a crash. */
  readonly state: unknown;
  /** The messages that nodes exchange. */
  readonly message: unknown;
  /** The requests that clients submit to a node. */
  readonly request: unknown;
  /** A node's stable storage, which survives a crash. */
  readonly persisted: unknown;
  /** The names of a node's timers. */
  readonly timer: string;
  /** An output of a node, such as a value that it has learned or its reply to a client. */
  readonly decision: unknown;
}
