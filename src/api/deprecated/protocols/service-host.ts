import {
  unchanged,
  itemAt,
  answerClients,
  onExecute,
  type Answer,
  type Answered,
  type Waiting,
  type ClientCommand,
  type Sessions,
} from "../../../protocols/core/index.ts";

export type Welcome<C, R> =
  | { readonly kind: "answered"; readonly answer: Answer<R> }
  | { readonly kind: "left" }
  | { readonly kind: "waits"; readonly wish: ClientCommand<C>; readonly waiting: Waiting<C> };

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
