import {
  markPure,
  milliseconds,
  unchanged,
  type Input,
  type NodeId,
  type Protocol,
  type ProtocolTypes,
  type Transition,
} from "../../protocols/core/index.ts";
import type { ClientReply } from "../check/clients.ts";
import { nameOf } from "../check/step-limits.ts";
import { guardedServer } from "./guard.ts";
import type { Schedule } from "./schedule.ts";
import type { System } from "./system.ts";

/** How long a client waits for a reply before it repeats its call. */
export const retryInterval = milliseconds(150);

interface ClientState {
  readonly sequence: number;
  /** The operation of the open call, if there is one. */
  readonly waitingFor: unknown;
}

/**
 * Adds clients to untrusted servers. Unlike those of `withClients`, they never give up, take any number of operations, and call
 * the server that the schedule picks.
 */
export function withScheduledClients(
  server: Protocol<ProtocolTypes>,
  { servers, clients }: Pick<Schedule, "servers" | "clients">,
): Pick<System, "names" | "protocol"> {
  const names = Array.from({ length: servers + clients }, (_, node) => nameOf(node, servers));
  return {
    names,
    protocol(serverFor, isTrusted = false) {
      const guarded = isTrusted ? server : guardedServer(server, servers, names.length);
      // The guard freezes all data, so the simulator need not copy it.
      return markPure<Protocol<ProtocolTypes>>({
        name: guarded.name,
        initial: (self) => (self < servers ? guarded.initial(self) : { sequence: 0, waitingFor: null }),
        step: (state, input, context) =>
          context.self < servers
            ? guarded.step(state, input, context)
            : clientStep(state as ClientState, input, serverFor(context.self)),
      });
    },
  };
}

function clientStep(
  state: ClientState,
  input: Input<ProtocolTypes>,
  server: NodeId,
): Transition<ProtocolTypes> {
  switch (input.kind) {
    case "start":
      return unchanged(state);
    case "request":
      return call({ sequence: state.sequence + 1, waitingFor: Object.freeze(input.request) }, server);
    case "timer":
      return call(state, server);
    case "message": {
      const { sequence, result } = input.message as ClientReply<unknown>;
      if (state.waitingFor === null || sequence !== state.sequence) return unchanged(state);
      return {
        state: { sequence, waitingFor: null },
        effects: [
          { kind: "cancel-timer", timer: "retry" },
          { kind: "decide", decision: result },
        ],
      };
    }
  }
}

function call(state: ClientState, to: NodeId): Transition<ProtocolTypes> {
  const message = Object.freeze({ kind: "call", sequence: state.sequence, operation: state.waitingFor });
  return {
    state,
    effects: [
      { kind: "send", to, message },
      { kind: "set-timer", timer: "retry", after: { min: retryInterval, max: retryInterval } },
    ],
  };
}
