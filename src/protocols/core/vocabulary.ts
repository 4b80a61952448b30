// Apart from protocol.ts, which passes it on: phrasebook.ts needs it too, and protocol.ts needs phrasebook.ts.

/**
 * The types of one protocol: its node state, messages, client requests, persistent state, timer names and decisions.
 * All of them are immutable plain data, so that they can be compared, stored, displayed and sent.
 */
export interface Vocabulary {
  /** What a node knows; lost in a crash. */
  readonly state: unknown;
  /** What nodes send each other. */
  readonly message: unknown;
  /** What a client asks of a node. */
  readonly request: unknown;
  /** What a node keeps on disk; survives a crash. */
  readonly persisted: unknown;
  /** The names of a node's timers. */
  readonly timer: string;
  /** What a node announces once it knows it to be settled. */
  readonly decision: unknown;
}
