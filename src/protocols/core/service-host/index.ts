import { unchanged } from "../protocol.ts";
import { itemAt } from "../sparse-array.ts";
import {
  answerClients,
  onExecute,
  waitingCommands,
  type Answer,
  type Answered,
  type Waiting,
} from "./clients.ts";
import type { ClientCommand, Sessions } from "./sessions.ts";

export {
  type Execute,
  type Answer,
  type Answered,
  type Waiting,
  type LogAccess,
  onExecute,
  submitWaiting,
  onRetryTimer,
  answerClients,
  waitingCommands,
  hasNoClients,
  retryTimer,
} from "./clients.ts";
export {
  type StateMachine,
  type ClientCommand,
  type Executed,
  type Session,
  type Sessions,
  type ServiceCopy,
  initialCopy,
  executeOnce,
  type Logged,
  withoutDuplicates,
  loggedIn,
} from "./sessions.ts";

/** @deprecated Use {@link onExecute}, which acts on each of these cases itself. */
export type Welcome<C, R> =
  | { readonly kind: "answered"; readonly answer: Answer<R> }
  | { readonly kind: "left" }
  | { readonly kind: "waits"; readonly wish: ClientCommand<C>; readonly waiting: Waiting<C> };

/** @deprecated Use {@link onExecute}. */
export function welcome<C, R>(
  asked: ClientCommand<C>,
  before: Waiting<C>,
  sessions: Sessions<R>,
): Welcome<C, R> {
  const log = {
    sessionsOf: () => sessions,
    submit: unchanged,
    isIdle: () => false,
    retryTimer: null as never,
  };
  const { state, effects } = onExecute({ waiting: before }, { ...asked, kind: "execute" }, log);
  const answer = effects[0]?.decision;
  if (answer !== undefined) return { kind: "answered", answer: withoutKind(answer) };
  const { waiting } = state;
  return waiting === before
    ? { kind: "left" }
    : { kind: "waits", wish: itemAt(waiting, asked.client)!, waiting };
}

/** @deprecated Use {@link answerClients}. */
export function served<C, R>(
  before: Waiting<C>,
  sessions: Sessions<R>,
  clients: readonly { readonly client: number }[] | null,
): { readonly waiting: Waiting<C>; readonly answers: readonly Answer<R>[] } {
  const { state, effects } = answerClients({ waiting: before }, sessions, clients);
  return { waiting: state.waiting, answers: effects.map(({ decision }) => withoutKind(decision)) };
}

const withoutKind = <R>({ client, sequence, result }: Answered<R>): Answer<R> => ({
  client,
  sequence,
  result,
});

/** @deprecated Use {@link waitingCommands}. */
export const wishesIn = waitingCommands;
