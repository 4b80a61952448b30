import { emptyArray, itemAt, itemsFrom, withItem, type SparseArray } from "../sparse-array.ts";

/**
 * A deterministic state machine, which executes the commands of a replicated log. Replicas that apply the same commands in the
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
export interface StateMachine<State = unknown, Command = unknown, Result = unknown> {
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
  /** A non-negative integer that identifies the client. */
  readonly client: number;
  readonly sequence: number;
  readonly command: C;
}

/** A client's command together with the result of executing it. */
export interface Executed<C = unknown, R = unknown> extends ClientCommand<C> {
  readonly result: R;
}

/** The sequence number and result of a client's last executed command. */
export interface Session<R = unknown> {
  readonly sequence: number;
  readonly result: R;
}

/** The session table, indexed by client. */
export type Sessions<R = unknown> = SparseArray<Session<R>>;

/**
 * A node's copy of the state machine, together with the session table.
 *
 * A snapshot must contain both, because without the sessions a retried command would be executed twice.
 */
export interface ServiceCopy<S = unknown, R = unknown> {
  readonly service: S;
  readonly sessions: Sessions<R>;
}

/** The state before any command has been executed. */
export function initialCopy<S, C, R>({ initial }: StateMachine<S, C, R>): ServiceCopy<S, R> {
  return { service: initial, sessions: emptyArray };
}

/**
 * Executes the commands of one committed log entry. Retries can put a command into the log twice, so the session table is
 * used to deduplicate them.
 */
export function executeOnce<S, C, R>(
  before: ServiceCopy<S, R>,
  commands: readonly ClientCommand<C>[],
  machine: StateMachine<S, C, R>,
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

/** The sequence number of the last command that the leader has logged, indexed by client. */
export type Logged = SparseArray<number>;

/**
 * Filters out the commands that have already been executed or logged by this leader.
 *
 * This is only an optimisation: duplicates that two different leaders log are skipped on execution.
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

/** Builds a new leader's {@link Logged} table from the sessions and from the unexecuted commands in its log. */
export function loggedIn(sessions: Sessions, rest: readonly ClientCommand[]): Logged {
  let logged: Logged = emptyArray;
  for (const { index: client, item } of itemsFrom(sessions)) logged = withItem(logged, client, item.sequence);
  for (const { client, sequence } of rest) logged = withItem(logged, client, sequence);
  return logged;
}
