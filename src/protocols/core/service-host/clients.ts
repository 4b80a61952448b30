import { and, unchanged, type StepResult } from "../protocol.ts";
import { itemAt, itemsFrom, withItem, withoutItem, type SparseArray } from "../sparse-array.ts";
import type { Duration } from "../time.ts";
import type { ClientCommand, Session, Sessions } from "./sessions.ts";

/** A client's request to execute a command, which it may send to any node. */
export interface Execute<C = unknown> extends ClientCommand<C> {
  readonly kind: "execute";
}

/** The result of a client's command. */
export interface Answer<R = unknown> {
  readonly client: number;
  readonly sequence: number;
  readonly result: R;
}

/** The decision with which a node replies to one of its clients. */
export interface Answered<R = unknown> extends Answer<R> {
  readonly kind: "answered";
}

/** The commands that a node has received but not yet answered, indexed by client. They are lost in a crash. */
export type Waiting<C = unknown> = SparseArray<ClientCommand<C>>;

/** The state of a node with clients. */
interface WithClients<C> {
  readonly waiting: Waiting<C>;
}

interface AnswerEffect<R> {
  readonly kind: "decide";
  readonly decision: Answered<R>;
}

/** The interface through which the client handlers in this file use a protocol's replicated log. */
export interface LogAccess<State, C, R, Action> {
  readonly sessionsOf: (state: State) => Sessions<R>;
  /** Appends commands if this node is the leader, and otherwise forwards them. They may be lost, so the node retries. */
  readonly submit: (state: State, commands: readonly ClientCommand<C>[]) => StepResult<State, Action>;
  /** Whether the node has no pending requests. The retry timer runs only while it has some. */
  readonly isIdle: (state: State) => boolean;
  readonly retryTimer: Action;
}

/**
 * Handles a client's command. The node submits it to the log, and resubmits it whenever the retry timer fires, until it
 * has been executed and {@link answerClients} sends the reply.
 */
export function onExecute<State extends WithClients<C>, C, R, Action>(
  state: State,
  { client, sequence, command }: Execute<C>,
  { sessionsOf, submit, isIdle, retryTimer }: LogAccess<State, C, R, Action>,
): StepResult<State, Action | AnswerEffect<R>> {
  const session = itemAt(sessionsOf(state), client);
  if (session?.sequence === sequence) return { state, effects: [answerEffect(client, session)] };
  const known = itemAt(state.waiting, client);
  const latest = Math.max(session?.sequence ?? sequence, known?.sequence ?? sequence);
  if (latest > sequence) return unchanged(state); // A delayed, outdated request.
  const asked = { client, sequence, command };
  const result = submit({ ...state, waiting: withItem(state.waiting, client, asked) }, [asked]);
  return isIdle(state) ? and(result, [retryTimer]) : result;
}

/**
 * Resubmits all pending commands, for example after a leader change. A command that is logged twice is executed only
 * once.
 */
export function submitWaiting<State extends WithClients<C>, C, Action>(
  state: State,
  { submit }: Pick<LogAccess<State, C, unknown, Action>, "submit">,
): StepResult<State, Action> {
  const commands = waitingCommands(state.waiting);
  return commands.length === 0 ? unchanged(state) : submit(state, commands);
}

/**
 * Resubmits all pending commands, in case a message was lost or the leader has failed.
 *
 * @param submitAll - replaces {@link submitWaiting} at a node that has other kinds of pending requests too.
 */
export function onRetryTimer<State extends WithClients<C>, C, R, Action>(
  state: State,
  log: LogAccess<State, C, R, Action>,
  submitAll = (state: State): StepResult<State, Action> => submitWaiting(state, log),
): StepResult<State, Action> {
  const result = submitAll(state);
  return log.isIdle(result.state) ? result : and(result, [log.retryTimer]);
}

/**
 * Replies to the waiting clients whose command has now been executed, as their session shows. Only the clients of the `executed`
 * commands are checked, or all waiting clients if `executed` is null, as it is after a snapshot has been installed.
 */
export function answerClients<State extends WithClients<unknown>, R>(
  state: State,
  sessions: Sessions<R>,
  executed: readonly { readonly client: number }[] | null,
): StepResult<State, AnswerEffect<R>> {
  if (state.waiting.root === null) return unchanged(state);
  let { waiting } = state;
  const effects: AnswerEffect<R>[] = [];
  for (const { client } of executed ?? waitingCommands(waiting)) {
    const asked = itemAt(waiting, client);
    const session = itemAt(sessions, client);
    if (asked === null || session === null || asked.sequence > session.sequence) continue;
    waiting = withoutItem(waiting, client);
    // If the session is ahead of the pending command, the client has had its reply from another node and moved on.
    if (asked.sequence === session.sequence) effects.push(answerEffect(client, session));
  }
  return waiting === state.waiting ? unchanged(state) : { state: { ...state, waiting }, effects };
}

function answerEffect<R>(client: number, { sequence, result }: Session<R>): AnswerEffect<R> {
  return { kind: "decide", decision: { kind: "answered", client, sequence, result } };
}

export function waitingCommands<C>(waiting: Waiting<C>): readonly ClientCommand<C>[] {
  return itemsFrom(waiting).map(({ item }) => item);
}

/** The `isIdle` of a node whose only pending requests are client commands. */
export const hasNoClients = ({ waiting }: WithClients<unknown>): boolean => waiting.root === null;

/** Sets the retry timer, which runs while the node has pending requests. */
export function retryTimer(after: Duration) {
  return { kind: "set-timer", timer: "retry", after: { min: after, max: after } } as const;
}
