/**
 * An algorithm specified as Lamport does in TLA+: processes with local state, and a single set of all messages ever sent,
 * which only grows and which every process can read.
 *
 * It is more abstract than a {@link Model}, since there is no network, messages have no receivers, and leaders need no
 * process of their own. States and messages are plain data.
 */
export interface MessageSetSpec<Process, Message> {
  readonly name: string;
  /** The initial state of each process. */
  readonly processes: readonly Process[];
  /** The step that a process takes in response to a message in the set, or null if none is enabled. */
  react(process: Process, message: Message, index: number): Reaction<Process, Message> | null;
  /** The messages that may be sent spontaneously, given the current set. Sending one is a step. */
  say(messages: readonly Message[]): readonly Message[];
  /** Invariants of the message set. Each returns a one-sentence description of a violation, or null. */
  readonly properties: readonly {
    readonly name: string;
    violation(messages: readonly Message[]): string | null;
  }[];
}

export interface Reaction<Process, Message> {
  readonly process: Process;
  readonly send: readonly Message[];
}
