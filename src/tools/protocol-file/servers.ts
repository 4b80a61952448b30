import {
  clientPlanOf,
  type ClientPlan,
  namesOf,
  type ClientCall,
  type ClientReply,
  type Model,
} from "../../engine/check/index.ts";
import type {
  Answered,
  Duration,
  Effect,
  Execute,
  Input,
  NodeId,
  Protocol,
  ProtocolTypes,
  Transition,
} from "../../protocols/core/index.ts";
import { judgesCalls, type Judges } from "../../protocols/properties/index.ts";
import { FileError, isExecute } from "./import.ts";

/**
 * The servers of a model, adapted for external clients. A client sends an {@link Execute} to a node, and some node responds by
 * emitting an {@link Answered} as a decision.
 */
export interface Servers {
  readonly protocol: Protocol<ProtocolTypes>;
  /** How many nodes are servers. */
  readonly count: number;
  /** The commands that the model's clients submit. */
  readonly commands: readonly unknown[];
  /** The sequential specification of the service. */
  readonly specification: Judges<ProtocolTypes>["specification"];
  /** `operationOf` and `resultOf` translate a command and its result into the terms of the specification. */
  readonly operationOf: (command: unknown) => unknown;
  readonly resultOf: (result: unknown) => unknown;
  /** Whether a client may retry with the same sequence number. */
  readonly canRepeat: boolean;
  /** The client's retry timeout, if the model specifies one. */
  readonly timeout?: Duration;
  /** The servers that must not crash, because `crashes.nodes` excludes them. */
  readonly spared: readonly NodeId[];
  /** Null if any server will do. */
  readonly serverFor: ((client: number, attempt: number) => NodeId) | null;
}

/** @throws FileError if external clients cannot use the model, or if it has no property that checks their answers. */
export function serversOf(model: Model<ProtocolTypes>, path: string): Servers {
  const plan = clientPlanOf(model.protocol);
  const { requests = [] } = model;
  if (requests.length === 0 || (plan === null && !requests.every(({ request }) => isExecute(request)))) {
    throw new FileError(
      `${path} has no clients for the cluster to run: add them with \`withClients\`, as \`paxoslab new protocol\` does.`,
    );
  }
  const judges = judgesOf(model);
  if (judges === null) {
    throw new FileError(
      `${path} does not specify which answers are correct: a cluster needs \`linearizability\` among the \`properties\`.`,
    );
  }
  return plan === null ? executeServers(model, judges) : callReplyServers(model, plan, judges);
}

/** The specification and adapter of the model's linearizability property; null if it has none. */
export const judgesOf = ({ properties = [] }: Model<ProtocolTypes>): Judges<ProtocolTypes> | null =>
  properties.find(judgesCalls)?.judges ?? null;

const protectedServers = (
  { crashes }: { readonly crashes?: Model<ProtocolTypes>["crashes"] },
  servers: number,
): readonly NodeId[] => [...Array(servers).keys()].filter((node) => crashes?.nodes?.includes(node) === false);

/** Adapts a model whose requests are already {@link Execute} commands. */
function executeServers(
  model: Model<ProtocolTypes>,
  { specification, lens }: Judges<ProtocolTypes>,
): Servers {
  const [sample] = model.requests!;
  return {
    protocol: model.protocol,
    count: namesOf(model).length,
    commands: model.requests!.map(({ request }) => (request as Execute).command),
    specification,
    operationOf(command) {
      const request = { ...(sample!.request as Execute), command };
      const seen = lens(sample!.node, { kind: "request", request });
      return seen?.kind === "invoke" ? seen.operation : command;
    },
    resultOf(result) {
      const decision: Answered = { kind: "answered", client: 1, sequence: 1, result };
      const seen = lens(sample!.node, { kind: "decide", decision });
      return seen?.kind === "return" ? seen.result : result;
    },
    canRepeat: true,
    spared: protectedServers(model, namesOf(model).length),
    serverFor: null,
  };
}

/**
 * Adapts a model built by `withClients`, whose servers receive a {@link ClientCall} and send back a
 * {@link ClientReply}.
 */
function callReplyServers(
  { protocol, requests, crashes }: Model<ProtocolTypes>,
  { servers, clients, attempts, timeout, serverFor }: ClientPlan,
  { specification }: Judges<ProtocolTypes>,
): Servers {
  return {
    protocol: withExternalClients(protocol, servers),
    count: servers,
    commands: requests!.filter(({ node }) => node >= servers).map(({ request }) => request),
    specification,
    operationOf: (command) => command,
    resultOf: (result) => result,
    canRepeat: attempts > 1,
    ...(attempts > 1 && { timeout }),
    spared: protectedServers({ crashes }, servers),
    // The model's `serverFor` knows only its own clients, so external ones are mapped onto them.
    serverFor: serverFor && ((client, attempt) => serverFor(servers + (client % clients), attempt)),
  };
}

/** Turns an {@link Execute} into a client's call, and a reply into an {@link Answered}. */
export function withExternalClients(
  protocol: Protocol<ProtocolTypes>,
  servers: number,
): Protocol<ProtocolTypes> {
  return {
    name: protocol.name,
    initial: (self) => protocol.initial(self),
    step(before, input, context) {
      const result = protocol.step(
        before,
        input.kind === "request" ? callOf(input, servers) : input,
        context,
      );
      // The guard around this protocol explains a malformed result.
      if (!isRunnable(result)) return result;
      return { state: result.state, effects: result.effects.flatMap((effect) => answerIn(effect, servers)) };
    },
  };
}

/** Whether a step's result has a list of effects. A cluster accepts more than a search does, such as a fractional timeout. */
export const isRunnable = (result: Transition<ProtocolTypes> | undefined): boolean =>
  Array.isArray(result?.effects) && result.effects.every(Boolean);

function callOf(
  { request }: Extract<Input<ProtocolTypes>, { readonly kind: "request" }>,
  servers: number,
): Input<ProtocolTypes> {
  const { client, sequence, command } = request as Execute;
  const message: ClientCall<unknown> = { kind: "call", sequence, operation: command };
  return { kind: "message", from: servers + client, message };
}

function answerIn(effect: Effect<ProtocolTypes>, servers: number): readonly Effect<ProtocolTypes>[] {
  if (effect.kind !== "send" || effect.to < servers) return [effect];
  const { kind, sequence, result } = effect.message as ClientReply<unknown>;
  if (kind !== "reply") return [];
  const decision: Answered = { kind: "answered", client: effect.to - servers, sequence, result };
  return [{ kind: "decide", decision }];
}
