import {
  unchanged,
  withoutItem,
  type Answered,
  type Context,
  type Duration,
  type Effect,
  type Execute,
  type Input,
  type NodeId,
  type Protocol,
  type Time,
  type Transition,
  type ProtocolTypes,
} from "../../../protocols/core/index.ts";
import type { Trace } from "../../../engine/sim/index.ts";
import { decide, send, setTimer } from "../../scenarios/effects.ts";
import type {
  Call,
  ClientServer,
  ClientServerOptions,
  FrontTurn,
  ReplicatedLog,
  Reply,
  ServerState,
  ServerView,
} from "./vocabulary.ts";

/**
 * A client's RPC state. It has one call outstanding at a time, which it retries at the next server on a
 * timeout.
 */
export interface Caller<C> {
  readonly server: NodeId;
  /** The sequence number of the latest call. */
  readonly sequence: number;
  /** The command that is awaiting a reply, if any. */
  readonly waiting: C | null;
}

export const callerAt = <C>(server: NodeId): Caller<C> => ({ server, sequence: -1, waiting: null });

type CallEffect<C> =
  | { readonly kind: "send"; readonly to: NodeId; readonly message: Call<C> }
  | { readonly kind: "set-timer"; readonly timer: "call"; readonly after: { min: Duration; max: Duration } }
  | { readonly kind: "cancel-timer"; readonly timer: "call" };

interface CallResult<C> {
  readonly caller: Caller<C>;
  readonly effects: readonly CallEffect<C>[];
}

/** How long a client waits for a reply before it tries the next server. */
const callTimeout: Duration = 400_000;

/** Sends a command, abandoning any call that is still outstanding. */
export function call<C>(caller: Caller<C>, command: C, now: Time): CallResult<C> {
  // The sequence number is derived from the clock, so that a restarted client never reuses one.
  const sequence = Math.max(now, caller.sequence + 1);
  const next = { ...caller, sequence, waiting: command };
  return { caller: next, effects: sendCall(next, command) };
}

/** Handles the `call` timeout by resending the command to the next server. */
export function callAgain<C>(caller: Caller<C>, servers: number): CallResult<C> {
  if (caller.waiting === null) return { caller, effects: [] };
  const next = { ...caller, server: (caller.server + 1) % servers };
  return { caller: next, effects: sendCall(next, caller.waiting) };
}

/** Whether this reply is for the outstanding call. A retried call may be answered twice. */
export function isAwaited(caller: Caller<unknown>, reply: Reply<unknown>): boolean {
  return caller.waiting !== null && reply.sequence === caller.sequence;
}

/** Completes the outstanding call and cancels its timeout. */
export function answered<C>(caller: Caller<C>): CallResult<C> {
  return { caller: { ...caller, waiting: null }, effects: [{ kind: "cancel-timer", timer: "call" }] };
}

const sendCall = <C>({ server, sequence }: Caller<C>, command: C): readonly CallEffect<C>[] => [
  send(server, { kind: "call", sequence, command }),
  setTimer("call", callTimeout),
];

/**
 * Combines a replicated service and its clients into one protocol, so that faults can hit either.
 *
 * Nodes below `servers` run the log protocol unmodified, and the rest run `programs`. A server routes each
 * input as follows:
 *
 * - a message from another server, or any timer but the tick, goes to the log;
 * - a client's `call` becomes an `execute` request to the log, whose answer is sent back as a `reply`;
 * - any other client message, and the tick, go to the {@link Front}.
 *
 * Invariant: the replicated service changes only through the log. A front can read it and submit commands.
 */
export function clientServer<S, C, F, P extends ProtocolTypes>(
  options: ClientServerOptions<S, C, F, P>,
): Protocol<ClientServer<S, F, P>> {
  const { servers, log, front, programs } = options;
  return {
    name: programs.name,
    initial: (self) =>
      self < servers
        ? { kind: "server", log: log.initial(self), front: front.initial }
        : programs.initial(self),
    step: (state, input, context) =>
      context.self < servers
        ? new ServerStep(state as ServerState<S, F>, context, options).take(input)
        : programs.step(state, input, context),
  };
}

const tick = "tick";

/** Accumulates the state and effects of one server step, which may involve both the log and the front. */
class ServerStep<S, C, F, P extends ProtocolTypes> {
  #state: ServerState<S, F>;
  readonly #context: Context;
  readonly #options: ClientServerOptions<S, C, F, P>;
  readonly #effects: Effect<ClientServer<S, F, P>>[] = [];

  constructor(state: ServerState<S, F>, context: Context, options: ClientServerOptions<S, C, F, P>) {
    this.#state = state;
    this.#context = context;
    this.#options = options;
  }

  take(input: Input<ClientServer<S, F, P>>): Transition<ClientServer<S, F, P>> {
    const before = this.#state;
    const { front, servers } = this.#options;
    if (input.kind === "timer" && input.timer === tick) {
      this.#setTick();
      this.#apply(front.onTick(this.#state.front, this.#view));
    } else if (input.kind === "message" && input.from >= servers) {
      this.#fromClient(input.from, input.message);
    } else {
      if (input.kind === "start") this.#setTick();
      this.#stepLog(input);
    }
    return this.#state === before && this.#effects.length === 0
      ? unchanged(before)
      : { state: this.#state, effects: this.#effects };
  }

  #fromClient(client: number, message: P["message"]): void {
    const { front } = this.#options;
    const call = message as Call<C>;
    if (call.kind === "call") this.#execute(client, call);
    else this.#apply(front.onMessage(this.#state.front, client, message, this.#view));
  }

  #execute(client: number, { sequence, command }: Omit<Call<C>, "kind">): void {
    const request: Execute<C> = { kind: "execute", client, sequence, command };
    this.#stepLog({ kind: "request", request });
  }

  #stepLog(input: Input<ReplicatedLog<S>>): void {
    const { log, front } = this.#options;
    const before = this.#state.log;
    const { state, effects } = log.step(before, input, this.#context);
    if (state !== before) this.#state = { ...this.#state, log: state };
    for (const effect of effects) {
      if (effect.kind !== "decide") this.#effects.push(effect);
      else this.#reply(effect.decision as Answered);
    }
    const { service } = before.replica;
    if (state.replica.service !== service) {
      this.#apply(front.onChange(this.#state.front, service, this.#view));
    }
  }

  /** Sends a command's result to its client, whose ID is its node ID. Commands that a server submitted itself get no reply. */
  #reply({ kind, client, sequence, result }: Answered): void {
    if (kind !== "answered" || client < this.#options.servers) return;
    const message: Reply<unknown> = { kind: "reply", sequence, result };
    this.#effects.push(send(client, message));
  }

  #apply({ front, send = [], command = null, announce }: FrontTurn<F, C, P["message"], P["decision"]>): void {
    if (front !== this.#state.front) this.#state = { ...this.#state, front };
    for (const { to, message } of send) this.#effects.push({ kind: "send", to, message });
    if (announce !== undefined) this.#effects.push(decide(announce));
    // A server's own command uses the clock as its sequence number, because the clock keeps increasing across crashes.
    if (command === null) return;
    const { self, now } = this.#context;
    this.#execute(self, { sequence: now, command });
    const { log } = this.#state;
    this.#state = { ...this.#state, log: { ...log, waiting: withoutItem(log.waiting, self) } };
  }

  get #view(): ServerView<S> {
    const { replica, role } = this.#state.log;
    const isLeader = role.kind === "leader" || role.kind === "leading";
    return { ...this.#context, isLeader, service: replica.service };
  }

  #setTick(): void {
    const { tick: after } = this.#options;
    this.#effects.push(setTimer(tick, after));
  }
}

/**
 * When each client's lease expires, by the leader's clock. Only the leader tracks leases, and only in memory; at all other
 * servers the value is null. Renewals bypass the log, but an expiry is committed through it.
 */
export type Leases = Readonly<Record<NodeId, Time>> | null;

type View = Pick<ServerView<unknown>, "isLeader" | "now">;

/** Renews a client's lease after a keep-alive. */
export function renewed(leases: Leases, client: NodeId, length: Duration, { isLeader, now }: View): Leases {
  return isLeader ? { ...leases, [client]: now + length } : null;
}

/**
 * Returns the leases of the given clients, and the clients whose leases have expired.
 *
 * A new leader does not know what its predecessor granted, so it gives every client a full lease (Burrows,
 * section 2.9).
 */
export function checked(
  leases: Leases,
  clients: readonly NodeId[],
  length: Duration,
  { isLeader, now }: View,
): { readonly leases: Leases; readonly ended: readonly NodeId[] } {
  if (!isLeader) return { leases: null, ended: [] };
  const all = Object.fromEntries(clients.map((client) => [client, leases?.[client] ?? now + length]));
  return { leases: all, ended: clients.filter((client) => all[client]! <= now) };
}

/** Removes timer events from a trace, because the constant ticks would clutter a space-time diagram. */
export function withoutTimers(trace: Trace): Trace {
  return { ...trace, events: trace.events.filter(({ kind }) => kind !== "timer") };
}
