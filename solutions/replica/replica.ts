import { emptyArray, itemAt, withItem, withoutItem, type Service, type SparseArray } from "paxoslab/core";
import {
  blank,
  commandsIn,
  type ClientCommand,
  type Executed,
  type Execution,
  type Replica,
  type Slot,
  type Value,
} from "paxoslab/protocols/multi-paxos";

export interface ReplicaState<S, C, R> {
  readonly replica: Replica<S, R>;
  /** By slot, the values that are chosen but cannot be executed yet. */
  readonly chosen: SparseArray<Value<C>>;
  /** By client, the request that it has sent here and that is not answered yet. */
  readonly waiting: SparseArray<ClientCommand<C>>;
}

export interface Answer<R> {
  readonly client: number;
  readonly sequence: number;
  readonly result: R;
}

export interface Step<S, C, R> {
  readonly state: ReplicaState<S, C, R>;
  /** The answers to send, in order. */
  readonly answers: readonly Answer<R>[];
}

export function initial<S, C, R>(service: Service<S, C, R>): ReplicaState<S, C, R> {
  return { replica: blank(service), chosen: emptyArray, waiting: emptyArray };
}

/**
 * Sessions are part of the replicated state, so whether a command is executed depends only on the log before it. All replicas
 * therefore skip the same copies.
 */
export function execute<S, C, R>(
  replica: Replica<S, R>,
  value: Value<C>,
  machine: Service<S, C, R>,
): Execution<S, C, R> {
  let { service, sessions } = replica;
  const executed: Executed<C, R>[] = [];
  for (const request of commandsIn(value)) {
    const last = itemAt(sessions, request.client);
    if (last !== null && request.sequence <= last.sequence) continue;
    const { state, result } = machine.apply(service, request.command);
    service = state;
    sessions = withItem(sessions, request.client, { sequence: request.sequence, result });
    executed.push({ ...request, result });
  }
  return { replica: { ...replica, next: replica.next + 1, service, sessions }, executed };
}

/** Buffers a slot that arrives early, ignores one that is already executed, and executes up to the first gap. */
export function onChosen<S, C, R>(
  state: ReplicaState<S, C, R>,
  slot: Slot,
  value: Value<C>,
  machine: Service<S, C, R>,
): Step<S, C, R> {
  let { replica, waiting } = state;
  if (slot < replica.next) return { state, answers: [] };
  let chosen = withItem(state.chosen, slot, value);
  const answers: Answer<R>[] = [];
  for (let ready = itemAt(chosen, replica.next); ready !== null; ready = itemAt(chosen, replica.next)) {
    chosen = withoutItem(chosen, replica.next);
    ({ replica } = execute(replica, ready, machine));
    for (const { client } of commandsIn(ready)) {
      const step = answer({ replica, chosen, waiting }, client);
      ({ waiting } = step.state);
      answers.push(...step.answers);
    }
  }
  return { state: { replica, chosen, waiting }, answers };
}

/** A late copy of an old request must not displace the newer one that the client is waiting for. */
export function onAsked<S, C, R>(state: ReplicaState<S, C, R>, request: ClientCommand<C>): Step<S, C, R> {
  const known = itemAt(state.waiting, request.client);
  if (known !== null && known.sequence > request.sequence) return { state, answers: [] };
  return answer({ ...state, waiting: withItem(state.waiting, request.client, request) }, request.client);
}

/** Answers a client whose session has reached its request, and drops a request that the session has passed. */
function answer<S, C, R>(state: ReplicaState<S, C, R>, client: number): Step<S, C, R> {
  const request = itemAt(state.waiting, client);
  const session = itemAt(state.replica.sessions, client);
  if (request === null || session === null || request.sequence > session.sequence)
    return { state, answers: [] };
  const served = { ...state, waiting: withoutItem(state.waiting, client) };
  const { sequence, result } = session;
  return { state: served, answers: request.sequence === sequence ? [{ client, sequence, result }] : [] };
}
