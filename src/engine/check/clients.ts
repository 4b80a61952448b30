import {
  forServers,
  formatValue,
  type Duration,
  type Input,
  type NodeId,
  type Protocol,
  type Transition,
  type ProtocolTypes,
  seconds,
  unchanged,
  type ClientRequest,
  type Model,
  type Property,
} from "../../protocols/core/index.ts";
import { judgesCalls, linearizability, requestsAndDecisions } from "../../protocols/properties/index.ts";
import { isRecord } from "../../text/index.ts";

/** The type of the operations in a server's `ClientCall` messages. */
type OperationIn<Server extends ProtocolTypes> =
  Extract<Server["message"], ClientCall<unknown>> extends ClientCall<infer Operation> ? Operation : never;
/** The type of the results in a server's `ClientReply` messages. */
type ResultIn<Server extends ProtocolTypes> =
  Extract<Server["message"], ClientReply<unknown>> extends ClientReply<infer Result> ? Result : never;

/**
 * The types of a protocol extended by {@link withClients}. A client takes operations as requests, and reports their
 * results as decisions.
 */
export interface WithClients<Server extends ProtocolTypes> {
  readonly state: Server["state"] | ClientState<OperationIn<Server>>;
  readonly message: Server["message"];
  readonly request: OperationIn<Server>;
  readonly persisted: Server["persisted"] | number;
  readonly timer: Server["timer"] | ClientTimer;
  readonly decision: Server["decision"] | ResultIn<Server>;
}

/** The servers and clients of {@link withClients}, and how the clients retry. */
export interface ClientsOptions<Operation> {
  /** The number of servers, or their names. They are the first nodes. */
  readonly servers: number | readonly string[];
  /** The operations that each client performs in sequence, by client name. */
  readonly clients: Readonly<Record<string, readonly Operation[]>>;
  /** The maximum number of times that a client sends a call. The default is 1: it never retries. */
  readonly attempts?: number;
  /** How long a client waits for a reply before it retries. The default is one second. */
  readonly timeout?: Duration;
  /** Picks the server for each attempt of a call, counted from 1. By default, clients start at different servers and rotate. */
  readonly serverFor?: (client: NodeId, attempt: number) => NodeId;
}

/** The client settings of a model, for programs that run their own clients, such as a cluster of real processes. */
export interface ClientPlan {
  /** The number of servers, which are the first nodes. */
  readonly servers: number;
  /** The number of clients, which follow the servers. */
  readonly clients: number;
  readonly attempts: number;
  readonly timeout: Duration;
  /** Null if any server will do. */
  readonly serverFor: ((client: NodeId, attempt: number) => NodeId) | null;
}

/** Returns null if the protocol was not created by {@link withClients}. */
export function clientPlanOf(protocol: object): ClientPlan | null {
  return "clientPlan" in protocol ? (protocol.clientPlan as ClientPlan) : null;
}

/** Whether a node's next request has to wait for a decision. A request to a server, such as an operator's, is no call. */
export const awaitsAnswer = (
  { protocol, requestOrder }: { readonly protocol: object; readonly requestOrder?: string },
  node: NodeId,
): boolean => requestOrder === "one at a time" && node >= (clientPlanOf(protocol)?.servers ?? 0);

/** Hides the requests to the servers of {@link withClients} from `linearizability`, which takes every node for a client. */
export function withServerRequests<V extends ProtocolTypes>(model: Model<V>): Model<V> {
  // The model has not been validated yet.
  const { protocol, requests, properties } = Object(model) as Model<V>;
  const { servers = 0 } = clientPlanOf(Object(protocol) as object) ?? {};
  if (servers === 0 || !Array.isArray(requests) || !Array.isArray(properties)) return model;
  if (!requests.some((request?: ClientRequest<V>) => request && request.node < servers)) return model;
  const forClients = (property: Property<V>): Property<V> => {
    if (!isRecord(property) || !judgesCalls(property) || property.judges?.lens !== requestsAndDecisions)
      return property;
    const observe: Property<V>["observe"] = (memory, node, event) =>
      node < servers ? memory : property.observe(memory, node, event);
    const { history, judged, judges } = linearizability<V, unknown, unknown, unknown>(
      property.judges.specification,
      (node, event) => (node < servers ? null : requestsAndDecisions(node, event)),
    );
    return { ...property, observe, history, judged, judges } as Property<V>;
  };
  return { ...model, properties: properties.map(forClients) };
}

/**
 * Adds client nodes to a server protocol, and returns the corresponding fields of a model. Each client sends its
 * operations one at a time as a {@link ClientCall} and waits for a {@link ClientReply}. Spread the result into a
 * model, as in `{ ...withClients(server, options), properties: [linearizability(register(0))] }`.
 *
 * @throws RangeError if there is no server, or `attempts` or `timeout` is not a positive integer.
 */
export function withClients<Server extends ProtocolTypes>(
  server: Protocol<Server>,
  { servers, clients, attempts = 1, timeout = seconds(1), serverFor }: ClientsOptions<OperationIn<Server>>,
): Required<Pick<Model<WithClients<Server>>, "protocol" | "nodes" | "requests" | "requestOrder">> {
  if (typeof server === "function")
    throw new TypeError(
      "withClients needs a protocol. For a class, write withClients(protocolOf(Server, n), …).",
    );
  const names = typeof servers === "number" ? serverNames(servers) : servers;
  const count = names.length;
  if (count === 0) throw new RangeError("`servers` must be at least 1, or a list of names.");
  if (!(Number.isInteger(attempts) && attempts >= 1)) {
    throw new RangeError(`\`attempts\` must be a positive integer; got ${formatValue(attempts)}.`);
  }
  if (!(Number.isInteger(timeout) && timeout >= 1)) {
    throw new RangeError(
      `\`timeout\` must be a positive integer number of microseconds, such as milliseconds(200); got ${formatValue(timeout)}.`,
    );
  }
  const pickServer =
    serverFor ?? ((client: NodeId, attempt: number): NodeId => (client + attempt - 1) % count);
  const programs = Object.values(clients);
  const settings = programs.map(({ length }) => ({
    calls: length,
    attempts,
    timeout,
    serverFor: pickServer,
  }));
  const clientPlan: ClientPlan = {
    servers: count,
    clients: programs.length,
    attempts,
    timeout,
    serverFor: serverFor ?? null,
  };
  return {
    protocol: { ...clientsAndServers(forServers(server, count), count, settings), clientPlan } as Protocol<
      WithClients<Server>
    >,
    nodes: [...names, ...Object.keys(clients)],
    requests: programs.flatMap((operations, client) =>
      operations.map((request): ClientRequest<WithClients<Server>> => ({ node: count + client, request })),
    ),
    requestOrder: "one at a time",
  };
}

const serverNames = (count: number): readonly string[] =>
  count === 1 ? ["server"] : Array.from({ length: count }, (_, server) => `server ${server}`);

function clientsAndServers<Server extends ProtocolTypes>(
  server: Protocol<Server>,
  servers: number,
  settings: readonly ClientSettings[],
): Protocol<WithClients<Server>> {
  type Client = Clients<OperationIn<Server>, ResultIn<Server>>;
  return {
    name: server.name,
    initial: (self) => (self < servers ? server.initial(self) : newClient),
    step(state, input, context) {
      const { self } = context;
      // The node id determines whether the state and input are a server's or a client's.
      if (self < servers) {
        return server.step(state, input, context) as Transition<WithClients<Server>>;
      }
      const client = state as Client["state"];
      return clientStep(client, input as Input<Client>, self, settings[self - servers]!);
    },
  };
}

/** The message in which a client sends an operation to a server. A retry has the same sequence number. */
export interface ClientCall<Operation> {
  readonly kind: "call";
  /** 1 for the client's first call, 2 for its second, and so on. */
  readonly sequence: number;
  readonly operation: Operation;
}

/** A server's response to the {@link ClientCall} with the same sequence number. */
export interface ClientReply<Result> {
  readonly kind: "reply";
  /** The sequence number of the call. */
  readonly sequence: number;
  readonly result: Result;
}

/** The state of a client that `withClients` adds. */
export interface ClientState<Operation> {
  /** The sequence number of the latest call. It is persisted, so that numbers are not reused after a crash. */
  readonly sequence: number;
  /** The call that is still waiting for a reply. */
  readonly waiting: { readonly operation: Operation; readonly attempt: number } | null;
}

/** The timer of a client. */
export type ClientTimer = "call again";

/** How one client retries, and which servers it contacts. */
export interface ClientSettings {
  /**
   * The total number of the client's operations. It ignores any further request, because the checker's analysis of which messages
   * can still have an effect repeats each request without limit, and would otherwise never end.
   */
  readonly calls: number;
  readonly attempts: number;
  readonly timeout: Duration;
  readonly serverFor: (client: NodeId, attempt: number) => NodeId;
}

/** The protocol types of a single client. {@link WithClients} combines them with those of the servers. */
export interface Clients<Operation, Result> {
  readonly state: ClientState<Operation>;
  readonly message: ClientCall<Operation> | ClientReply<Result>;
  readonly request: Operation;
  readonly persisted: number;
  readonly timer: ClientTimer;
  readonly decision: Result;
}

const newClient: ClientState<never> = { sequence: 0, waiting: null };

/** A client sends a call, waits for the reply and retries after a timeout. It reports the reply as its decision. */
function clientStep<Operation, Result>(
  state: ClientState<Operation>,
  input: Input<Clients<Operation, Result>>,
  self: NodeId,
  settings: ClientSettings,
): Transition<Clients<Operation, Result>> {
  switch (input.kind) {
    case "start":
      return input.persisted === null
        ? unchanged(state)
        : unchanged({ ...newClient, sequence: input.persisted });
    case "request": {
      if (state.sequence >= settings.calls) return unchanged(state);
      const sequence = state.sequence + 1;
      const { state: next, effects } = call<Operation, Result>(sequence, input.request, 1, self, settings);
      return { state: next, effects: [{ kind: "persist", value: sequence }, ...effects] };
    }
    case "timer": {
      if (state.waiting === null) return unchanged(state);
      const { operation, attempt } = state.waiting;
      return call(state.sequence, operation, attempt + 1, self, settings);
    }
    case "message": {
      const { message } = input;
      const isAwaited =
        message.kind === "reply" && message.sequence === state.sequence && state.waiting !== null;
      if (!isAwaited) return unchanged(state);
      const hasRetryTimer = state.waiting.attempt < settings.attempts;
      return {
        state: { ...state, waiting: null },
        effects: [
          ...(hasRetryTimer ? [{ kind: "cancel-timer", timer: "call again" } as const] : []),
          { kind: "decide", decision: message.result },
        ],
      };
    }
  }
}

function call<Operation, Result>(
  sequence: number,
  operation: Operation,
  attempt: number,
  self: NodeId,
  { attempts, timeout, serverFor }: ClientSettings,
): Transition<Clients<Operation, Result>> {
  const wait = { kind: "set-timer", timer: "call again", after: { min: timeout, max: timeout } } as const;
  return {
    state: { sequence, waiting: { operation, attempt } },
    effects: [
      { kind: "send", to: serverFor(self, attempt), message: { kind: "call", sequence, operation } },
      ...(attempt < attempts ? [wait] : []),
    ],
  };
}
