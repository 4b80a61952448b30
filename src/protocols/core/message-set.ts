/**
 * An algorithm as Lamport specifies one in TLA+: processes with a little memory, and one set of all messages ever sent,
 * from which nothing is removed. Every process can read the whole set.
 *
 * More abstract than a {@link Model}: no network, no receivers, and leaders need no processes. All of it is plain data.
 */
export interface MessageSetSpec<Process, Message> {
  readonly name: string;
  /** The initial memory of each process. */
  readonly processes: readonly Process[];
  /** The step of a process on a message of the set; null if there is none. */
  react(process: Process, message: Message, index: number): Reaction<Process, Message> | null;
  /** The messages that any process may send, given the set; each is a step. */
  say(messages: readonly Message[]): readonly Message[];
  /** Must hold for every reachable set. Returns the problem in one sentence, or null. */
  readonly properties: readonly {
    readonly name: string;
    violation(messages: readonly Message[]): string | null;
  }[];
}

export interface Reaction<Process, Message> {
  readonly process: Process;
  readonly send: readonly Message[];
}
