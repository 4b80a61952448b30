import { emptyArray, itemAt, itemsFrom, withItem, type SparseArray } from "../sparse-array.ts";

/**
 * A deterministic state machine, such as a replicated log executes: replicas that apply the same commands in the
 * same order reach the same state (Lamport, *Time, Clocks*, 1978; Schneider, *Implementing Fault-Tolerant Services*,
 * 1990). States, commands and results are plain data, and `apply` must be pure.
 *
 * @example
 * const sum: StateMachine<number, number, number> = {
 *   name: "sum",
 *   initial: 0,
 *   apply: (total, amount) => ({ state: total + amount, result: total + amount }),
 * };
 */
export interface Service<State = unknown, Command = unknown, Result = unknown> {
  readonly name: string;
  readonly initial: State;
  apply(state: State, command: Command): { readonly state: State; readonly result: Result };
}

/**
 * A command, tagged with its client and a sequence number so that replicas can detect duplicates. A client has one
 * command outstanding at a time, and retries it with the same number at any node (Ongaro's thesis, section 6.3;
 * Kirsch and Amir, section 5.4).
 */
export interface ClientCommand<C = unknown> {
  /** Any whole number of its own. */
  readonly client: number;
  readonly sequence: number;
  readonly command: C;
}

/** A client's command together with the result of executing it. */
export interface Executed<C = unknown, R = unknown> extends ClientCommand<C> {
  readonly result: R;
}

/** The last command executed for a client. */
export interface Session<R = unknown> {
  readonly sequence: number;
  readonly result: R;
}

/** By client. */
export type Sessions<R = unknown> = SparseArray<Session<R>>;

/**
 * What the host keeps at each node: the state of the service and the sessions of its clients.
 *
 * Both belong in a snapshot: without the sessions, a command that a client repeats would be executed twice.
 */
export interface ServiceCopy<S = unknown, R = unknown> {
  readonly service: S;
  readonly sessions: Sessions<R>;
}

/** The copy before any command. */
export function initialCopy<S, C, R>({ initial }: Service<S, C, R>): ServiceCopy<S, R> {
  return { service: initial, sessions: emptyArray };
}

/**
 * Executes the commands of one committed log entry.
 *
 * The log may hold a command twice, because a client or its node repeated it: only the first one is executed.
 */
export function executeOnce<S, C, R>(
  before: ServiceCopy<S, R>,
  commands: readonly ClientCommand<C>[],
  machine: Service<S, C, R>,
): ServiceCopy<S, R> & { readonly executed: readonly Executed<C, R>[] } {
  let { service, sessions } = before;
  const executed: Executed<C, R>[] = [];
  for (const { client, sequence, command } of commands) {
    if (sequence <= (itemAt(sessions, client)?.sequence ?? -1)) continue;
    const { state, result } = machine.apply(service, command);
    service = state;
    sessions = withItem(sessions, client, { sequence, result });
    executed.push({ client, sequence, command, result });
  }
  return { service, sessions, executed };
}

/** By client, the sequence number of its last command that the leader has put into its log. */
export type Logged = SparseArray<number>;

/**
 * Of the commands that reach a leader, those that are neither executed nor in its log.
 *
 * It spares the log most duplicates. Those that two leaders log are skipped when they are executed.
 */
export function withoutDuplicates<C>(
  commands: readonly ClientCommand<C>[],
  before: Logged,
  sessions: Sessions,
): { readonly fresh: readonly ClientCommand<C>[]; readonly logged: Logged } {
  let logged = before;
  const fresh: ClientCommand<C>[] = [];
  for (const asked of commands) {
    const { client, sequence } = asked;
    const last = itemAt(logged, client) ?? itemAt(sessions, client)?.sequence ?? -1;
    if (sequence <= last) continue;
    logged = withItem(logged, client, sequence);
    fresh.push(asked);
  }
  return { fresh, logged };
}

/** What a new leader finds in its log: the commands that are executed, and those after them. */
export function loggedIn(sessions: Sessions, rest: readonly ClientCommand[]): Logged {
  let logged: Logged = emptyArray;
  for (const { index: client, item } of itemsFrom(sessions)) logged = withItem(logged, client, item.sequence);
  for (const { client, sequence } of rest) logged = withItem(logged, client, sequence);
  return logged;
}
