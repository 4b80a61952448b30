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

/** `S` is the type of the service's state, `C` that of its commands, and `R` that of their results. */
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

/** Executes the value of the next slot, and returns the new replica together with the commands that were applied. */
export function execute<S, C, R>(
  replica: Replica<S, R>,
  value: Value<C>,
  machine: Service<S, C, R>,
): Execution<S, C, R> {
  let { service, sessions } = replica;
  const executed: Executed<C, R>[] = [];
  for (const { client, sequence, command } of commandsIn(value)) {
    // TODO: This executes every copy of a command.
    const { state, result } = machine.apply(service, command);
    service = state;
    sessions = withItem(sessions, client, { sequence, result });
    executed.push({ client, sequence, command, result });
  }
  return { replica: { ...replica, next: replica.next + 1, service, sessions }, executed };
}

/** `value` is chosen in `slot`. Slots arrive in any order, and possibly more than once. */
export function onChosen<S, C, R>(
  state: ReplicaState<S, C, R>,
  _slot: Slot,
  value: Value<C>,
  machine: Service<S, C, R>,
): Step<S, C, R> {
  // TODO: This executes each slot as soon as it arrives, and answers nobody.
  return { state: { ...state, replica: execute(state.replica, value, machine).replica }, answers: [] };
}

/** A client sends a command, or sends it again because the answer was lost. Other code proposes it. */
export function onAsked<S, C, R>(state: ReplicaState<S, C, R>, request: ClientCommand<C>): Step<S, C, R> {
  // TODO: This makes the client wait, even if its result is already known.
  return { state: { ...state, waiting: withItem(state.waiting, request.client, request) }, answers: [] };
}
